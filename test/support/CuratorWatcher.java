// One Curator client with an ephemeral znode and watches of each kind. "start NAME HOSTS TIMEOUT" replaces the client,
// and replies with its session. "log" replies with its connection states as STATE@MILLISECONDS.

import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.*;
import org.apache.zookeeper.client.*;

public class CuratorWatcher {
  static CuratorFramework client;
  static List<String> log;

  public static void main(String[] args) throws Exception {
    for (var in = new Scanner(System.in); in.hasNextLine();) {
      var words = in.nextLine().split(" ");
      if (words[0].equals("start")) System.out.println("= " + start(words[1], words[2], Integer.parseInt(words[3])));
      else System.out.println("= " + String.join(" ", log));
    }
    System.exit(0);
  }

  static long start(String name, String hosts, int timeoutMs) throws Exception {
    if (client != null) client.close();
    // The client starts on the first server, so that a test can choose it.
    client = CuratorFrameworkFactory.builder().connectString(hosts).sessionTimeoutMs(timeoutMs).ensembleTracker(false)
        .zookeeperFactory((connect, timeout, watcher, readOnly) -> new ZooKeeper(connect, timeout, watcher, readOnly, inOrder(connect)))
        .retryPolicy(new RetryForever(100)).build();
    var states = log = new CopyOnWriteArrayList<String>();
    client.getConnectionStateListenable().addListener((source, state) -> states.add(state + "@" + System.currentTimeMillis()));
    client.start();
    client.blockUntilConnected();

    Watcher watcher = event -> {};
    client.create().withMode(CreateMode.EPHEMERAL).forPath("/" + name);
    client.getData().usingWatcher(watcher).forPath("/config");
    client.getChildren().usingWatcher(watcher).forPath("/config");
    client.checkExists().usingWatcher(watcher).forPath("/missing");
    client.watchers().add().withMode(AddWatchMode.PERSISTENT_RECURSIVE).usingWatcher(watcher).forPath("/config");
    return client.getZookeeperClient().getZooKeeper().getSessionId();
  }

  static HostProvider inOrder(String connect) {
    var servers = new ConnectStringParser(connect).getServerAddresses();
    return new HostProvider() {
      int next = 0;

      public int size() { return servers.size(); }
      public void onConnected() {}
      public boolean updateServerList(Collection<java.net.InetSocketAddress> list, java.net.InetSocketAddress current) { return false; }
      public java.net.InetSocketAddress next(long spinDelay) {
        var server = servers.get(next++ % servers.size());
        return new java.net.InetSocketAddress(server.getHostString(), server.getPort());
      }
    };
  }
}
