import java.util.concurrent.atomic.AtomicLong;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;

/** `contenders.js` with Curator: the same arguments and output. */
public class Contenders {
  public static void main(String[] given) throws Exception {
    var ports = given[0].split(",");
    var handOvers = new AtomicLong();
    for (int at = 0; at < Integer.parseInt(given[1]); at++) {
      var address = "127.0.0.1:" + ports[at % ports.length];
      var client = CuratorFrameworkFactory.builder().connectString(address)
          .ensembleTracker(false).retryPolicy(new RetryOneTime(100)).build();
      client.start();
      var lock = new InterProcessMutex(client, "/lock");
      new Thread(() -> {
        try {
          for (;;) {
            lock.acquire();
            handOvers.incrementAndGet();
            lock.release();
          }
        } catch (Exception error) {
          error.printStackTrace();
          Runtime.getRuntime().halt(1);
        }
      }).start();
    }
    for (;;) {
      System.out.println(handOvers.get());
      Thread.sleep(100);
    }
  }
}
