import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.curator.framework.recipes.cache.*;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;

/** Runs Curator's recipes from three sessions, and prints what happened. The sessions take the arguments in turn as their servers. */
public class Recipes {
  static final List<CuratorFramework> clients = new ArrayList<>();

  interface Task {
    void run(CuratorFramework client) throws Exception;
  }

  static void inEverySession(Task task) throws Exception {
    var threads = Executors.newCachedThreadPool();
    var running = new ArrayList<Future<?>>();
    for (var client : clients) running.add(threads.submit(() -> { task.run(client); return null; }));
    for (var one : running) one.get();
    threads.shutdown();
  }

  /** The holder reads and writes without a version, so two holders would lose an update. */
  static String lock() throws Exception {
    clients.get(0).create().forPath("/tally", new byte[] {0});
    inEverySession(client -> {
      var mutex = new InterProcessMutex(client, "/apps/recipes/lock");
      for (int round = 0; round < 10; round++) {
        mutex.acquire();
        byte tally = client.getData().forPath("/tally")[0];
        client.setData().forPath("/tally", new byte[] {(byte) (tally + 1)});
        mutex.release();
      }
    });
    // The last holder may have used another gateway.
    clients.get(0).create().forPath("/tally/done");
    return "lock: tally " + clients.get(0).getData().forPath("/tally")[0];
  }

  static String counter() throws Exception {
    Set<Long> values = ConcurrentHashMap.newKeySet();
    inEverySession(client -> {
      var counter = new DistributedAtomicLong(client, "/apps/recipes/counter", new RetryForever(5));
      for (int round = 0; round < 10; round++) values.add(counter.increment().postValue());
    });
    return "counter: " + values.size() + " values up to " + Collections.max(values);
  }

  static String barrier() throws Exception {
    var arrived = new AtomicInteger();
    var entered = new CyclicBarrier(clients.size());
    var seen = new ConcurrentLinkedQueue<Integer>();
    inEverySession(client -> {
      var barrier = new DistributedDoubleBarrier(client, "/apps/recipes/barrier", clients.size());
      // Each session arrives only when those before it are waiting at the barrier.
      while (client.getZookeeperClient().getZooKeeper().getAllChildrenNumber("/apps/recipes/barrier") < clients.indexOf(client))
        Thread.sleep(10);
      arrived.incrementAndGet();
      barrier.enter();
      seen.add(arrived.get());
      // The last one to leave closes the barrier, so everybody must have noticed that it is open.
      entered.await();
      barrier.leave();
    });
    return "barrier: passed with " + seen;
  }

  static String cache() throws Exception {
    var events = new LinkedBlockingQueue<String>();
    var writer = clients.get(1);
    writer.create().forPath("/cached");
    try (var cache = CuratorCache.build(clients.get(0), "/cached")) {
      cache.listenable().addListener((type, before, after) -> events.add(type + " " + (after == null ? before : after).getPath()));
      cache.start();
      var seen = new ArrayList<>(List.of(events.take()));
      writer.create().forPath("/cached/a");
      seen.add(events.take());
      writer.setData().forPath("/cached/a", new byte[] {1});
      seen.add(events.take());
      writer.delete().forPath("/cached/a");
      seen.add(events.take());
      return "cache: " + seen;
    }
  }

  /** The leader's session ends without giving the leadership up. */
  static String election() throws Exception {
    var first = new LeaderLatch(clients.get(0), "/apps/recipes/leader", "first");
    var second = new LeaderLatch(clients.get(1), "/apps/recipes/leader", "second");
    first.start();
    first.await();
    second.start();
    while (second.getParticipants().size() < 2) Thread.sleep(10);
    String before = second.getLeader().getId() + " " + second.hasLeadership();
    clients.get(0).close();
    second.await();
    return "election: " + before + ", then " + second.getLeader().getId() + " " + second.hasLeadership();
  }

  public static void main(String[] args) throws Exception {
    for (int index = 0; index < 3; index++) {
      var client = CuratorFrameworkFactory.newClient(args[index % args.length], 40_000, 120_000, new RetryForever(100));
      client.start();
      clients.add(client);
    }
    clients.get(0).create().creatingParentContainersIfNeeded().forPath("/apps/recipes/barrier");
    for (String line : List.of(lock(), counter(), barrier(), cache(), election())) System.out.println(line);
    System.exit(0);
  }
}
