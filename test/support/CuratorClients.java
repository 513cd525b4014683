// Runs Apache Curator's recipes, with one session for each client. It replies to each input line `recipe client path`.

import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.barriers.*;
import org.apache.curator.framework.recipes.leader.*;
import org.apache.curator.framework.recipes.locks.*;
import org.apache.curator.framework.recipes.nodes.*;
import org.apache.curator.framework.recipes.queue.*;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.*;

public class CuratorClients {
  /** The clients that believe they hold a recipe, by path and name, each with the action that releases it. */
  static final Map<String, Map<String, CountDownLatch>> holders = new ConcurrentHashMap<>();

  public static void main(String[] args) throws Exception {
    var clients = new HashMap<String, CuratorFramework>();
    for (var in = new Scanner(System.in); in.hasNext();) {
      String what = in.next(), name = in.next(), path = in.next();
      var client = clients.computeIfAbsent(name, key -> {
        var made = CuratorFrameworkFactory.builder().connectString(args[0]).retryPolicy(new RetryOneTime(100)).defaultData(name.getBytes()).build();
        made.start();
        return made;
      });
      var here = holders.computeIfAbsent(path, key -> new ConcurrentSkipListMap<>());
      var answer = new TreeSet<String>();
      if (what.equals("holders")) answer.addAll(here.keySet());
      else if (what.equals("release")) {
        while (!here.containsKey(name)) Thread.sleep(5);
        here.remove(name).countDown();
      } else if (what.equals("instances")) for (var one : discovery(client, path).queryForInstances("pay")) answer.add(one.getAddress() + ":" + one.getPort());
      else new Thread(() -> {
        try {
          take(what, client, name, path);
        } catch (Exception error) {
          error.printStackTrace();
          System.exit(1);
        }
      }).start();
      System.out.println("= " + String.join(" ", answer));
    }
    System.exit(0);
  }

  static void take(String recipe, CuratorFramework client, String name, String path) throws Exception {
    switch (recipe) {
      case "mutex": lock(new InterProcessMutex(client, path), name, path); break;
      case "semaphoreMutex": lock(new InterProcessSemaphoreMutex(client, path), name, path); break;
      case "read": lock(new InterProcessReadWriteLock(client, path).readLock(), name, path); break;
      case "write": lock(new InterProcessReadWriteLock(client, path).writeLock(), name, path); break;
      case "semaphore":
        try (var lease = new InterProcessSemaphoreV2(client, path, 2).acquire()) { hold(name, path); }
        break;
      case "latch":
        try (var latch = new LeaderLatch(client, path, name)) { latch.start(); latch.await(); hold(name, path); }
        break;
      case "selector":
        var selector = new LeaderSelector(client, path, new LeaderSelectorListenerAdapter() {
          public void takeLeadership(CuratorFramework leader) throws Exception { hold(name, path); }
        });
        selector.setId(name);
        selector.start();
        break;
      case "member":
        try (var member = new GroupMember(client, path, name, name.getBytes())) { member.start(); hold(name, path); }
        break;
      case "barrier": new DistributedDoubleBarrier(client, path, 2).enter(); break;
      case "queue": new SimpleDistributedQueue(client, path).offer(name.getBytes()); break;
      case "service": discovery(client, path).registerService(ServiceInstance.<Void>builder().name("pay").address(name).port(1).build()); break;
      default: throw new IllegalArgumentException(recipe);
    }
  }

  static ServiceDiscovery<Void> discovery(CuratorFramework client, String path) {
    return ServiceDiscoveryBuilder.builder(Void.class).client(client).basePath(path).build();
  }

  static void lock(InterProcessLock lock, String name, String path) throws Exception {
    lock.acquire();
    hold(name, path);
    lock.release();
  }

  static void hold(String name, String path) throws InterruptedException {
    var released = new CountDownLatch(1);
    holders.get(path).put(name, released);
    released.await();
  }
}
