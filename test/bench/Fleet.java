import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** `fleet-load.js` with ZooKeeper's own client. Arguments: addresses, count, timeout in ms. */
public class Fleet implements Watcher {
  static long lost, moved, away, awayMsMax, backAt;
  final CountDownLatch connected = new CountDownLatch(1);
  long leftAt;

  public void process(WatchedEvent event) {
    synchronized (Fleet.class) {
      var now = System.currentTimeMillis();
      var state = event.getState();
      if (state == Event.KeeperState.SyncConnected) connected.countDown();
      if (state == Event.KeeperState.Expired) lost++;
      if ((state == Event.KeeperState.Disconnected) == (leftAt != 0)) return;
      if (leftAt == 0) {
        leftAt = now;
        moved++;
        away++;
        return;
      }
      away--;
      backAt = now;
      awayMsMax = Math.max(awayMsMax, now - leftAt);
      leftAt = 0;
    }
  }

  public static void main(String[] given) throws Exception {
    for (int at = 0; at < Integer.parseInt(given[1]); at++) {
      var holder = new Fleet();
      var client = new ZooKeeper(given[0], Integer.parseInt(given[2]), holder);
      holder.connected.await();
      client.create("/lock-", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    }
    var input = new BufferedReader(new InputStreamReader(System.in));
    var line = "{\"lost\":%d,\"moved\":%d,\"away\":%d,\"awayMsMax\":%d,\"backAt\":%d}%n";
    do {
      synchronized (Fleet.class) {
        System.out.printf(line, lost, moved, away, awayMsMax, backAt);
      }
    } while (input.readLine() != null);
    Runtime.getRuntime().halt(0);
  }
}
