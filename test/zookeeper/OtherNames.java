import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.KeeperException;

/** Takes a lock with Curator's own names, and holds it until the end of its input. */
public class OtherNames {
  public static void main(String[] args) throws Exception {
    try (CuratorFramework client = CuratorFrameworkFactory.newClient(args[0], new RetryOneTime(100))) {
      client.start();
      String path = "/locks/key";
      if (args[1].equals("latch")) {
        LeaderLatch latch = new LeaderLatch(client, path);
        latch.start();
        System.out.println("got " + (latch.await(2, TimeUnit.SECONDS) ? "True" : "False"));
        System.in.read();
        latch.close();
        return;
      }
      InterProcessLock lock =
          switch (args[1]) {
            case "mutex" -> new InterProcessMutex(client, path);
            case "semaphore" -> new InterProcessSemaphoreMutex(client, path);
            default -> new InterProcessReadWriteLock(client, path).writeLock();
          };
      try {
        System.out.println("got " + (lock.acquire(2, TimeUnit.SECONDS) ? "True" : "False"));
      } catch (KeeperException.BadArgumentsException refused) {
        System.out.println("got refused");
      }
      System.in.read();
    }
  }
}
