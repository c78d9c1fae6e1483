/*
 * Runs one step for each line of its input, and prints the result. steps.py does the same with kazoo.
 * The words of a step are separated by "|".
 */

import java.io.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.cache.*;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.*;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.*;

public class Steps {
  static String hosts;
  static ZooKeeper zk;
  static final Watcher watcher = event -> {};

  public static void main(String[] args) throws Exception {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      try {
        System.out.println(run(line.split("\\|")));
      } catch (KeeperException error) {
        System.out.println(error.code().intValue());
      }
    }
    System.exit(0);
  }

  static Object run(String[] words) throws Exception {
    switch (words[0]) {
      case "hosts" -> hosts = words[1];
      case "connect", "login", "tls" -> {
        return connect(words);
      }
      case "auth" -> zk.addAuthInfo(words[1], words[2].getBytes());
      case "create" -> {
        List<ACL> acl = Arrays.asList(new ACL(31, new Id(words[2], words.length > 3 ? words[3] : "")));
        zk.create(words[1], null, acl, CreateMode.PERSISTENT);
      }
      case "ephemeral" ->
          zk.create("/e", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
      case "set" -> zk.setData(words[1], null, -1);
      case "acl" -> {
        return String.join(" ", zk.getACL(words[1], null).stream()
            .map(item -> item.getId().getScheme() + ":" + item.getId().getId()).sorted().toList());
      }
      case "session" -> {
        return zk.getSessionId();
      }
      case "watch" -> zk.getData(words[1], watcher, null);
      case "unwatch" -> zk.removeAllWatches(words[1], Watcher.WatcherType.Any, false);
      case "cache" -> {
        return cached(words[1]);
      }
      default -> throw new IllegalArgumentException(words[0]);
    }
    return 0;
  }

  static String connect(String[] words) throws Exception {
    if (zk != null) zk.close();
    boolean isSasl = words[0].equals("login");
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty("zookeeper.sasl.client", "" + isSasl);
    if (isSasl) config.setProperty("zookeeper.sasl.clientconfig", words[1]);
    if (words[0].equals("tls")) {
      config.setProperty("zookeeper.client.secure", "true");
      config.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
      config.setProperty("zookeeper.ssl.trustStore.location", words[1]);
      if (words.length > 2) config.setProperty("zookeeper.ssl.keyStore.location", words[2]);
    }
    CompletableFuture<String> outcome = new CompletableFuture<>();
    zk = new ZooKeeper(hosts, 20_000, event -> {
      switch (event.getState()) {
        case AuthFailed -> outcome.complete("-115");
        case SaslAuthenticated -> outcome.complete("0");
        default -> {}
      }
    }, true, config);
    if (isSasl) return outcome.get();
    zk.exists("/", false);
    return "0";
  }

  static int cached(String path) throws Exception {
    try (CuratorFramework client = CuratorFrameworkFactory.newClient(hosts, new RetryOneTime(100))) {
      TreeCache cache = new TreeCache(client, path);
      CountDownLatch complete = new CountDownLatch(1);
      cache.getListenable().addListener((ignored, event) -> {
        if (event.getType() == TreeCacheEvent.Type.INITIALIZED) complete.countDown();
      });
      client.start();
      cache.start();
      complete.await();
      return cache.getCurrentChildren(path).size();
    }
  }
}
