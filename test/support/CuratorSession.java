// One Curator client. "work" sends a fixed series of requests, and "states" replies with its connection states so far.

import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.*;

public class CuratorSession {
  public static void main(String[] args) throws Exception {
    // The session timeout is long, so that only a server can end the session, and not Curator's own timer.
    var client = CuratorFrameworkFactory.builder().connectString(args[0]).sessionTimeoutMs(40_000).ensembleTracker(false)
        .retryPolicy(new RetryForever(100)).build();
    var states = new CopyOnWriteArrayList<String>();
    client.getConnectionStateListenable().addListener((source, state) -> states.add(state.name()));
    client.start();
    client.blockUntilConnected();
    for (var in = new Scanner(System.in); in.hasNextLine();) {
      if (in.nextLine().equals("work")) System.out.println("= " + work(client));
      else System.out.println("= " + String.join(" ", states));
    }
    System.exit(0);
  }

  static long work(CuratorFramework client) throws Exception {
    var fired = new CountDownLatch(1);
    Watcher watcher = event -> fired.countDown();
    client.create().withMode(CreateMode.CONTAINER).forPath("/curator");
    client.watchers().add().withMode(AddWatchMode.PERSISTENT_RECURSIVE).usingWatcher(watcher).forPath("/curator");
    client.create().withMode(CreateMode.EPHEMERAL).forPath("/curator/member");
    fired.await();
    try {
      var op = client.transactionOp();
      client.transaction().forOperations(op.setData().forPath("/curator"), op.delete().withVersion(7).forPath("/curator/member"));
    } catch (KeeperException.BadVersionException expected) {
      // The timeline must show the failure that this client swallows.
    }
    return client.getZookeeperClient().getZooKeeper().getSessionId();
  }
}
