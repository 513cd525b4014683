import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hbase.HBaseConfiguration;
import org.apache.hadoop.hbase.ServerName;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.Admin;
import org.apache.hadoop.hbase.client.ColumnFamilyDescriptorBuilder;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.Put;
import org.apache.hadoop.hbase.client.Table;
import org.apache.hadoop.hbase.client.TableDescriptorBuilder;
import org.apache.hadoop.hbase.master.HMaster;
import org.apache.hadoop.hbase.regionserver.HRegionServer;
import org.apache.hadoop.hbase.replication.ReplicationPeerConfig;
import org.apache.hadoop.hbase.util.Bytes;
import org.apache.hadoop.metrics2.lib.DefaultMetricsSystem;

/**
 * Runs masters and region servers in one JVM, each with its own ZooKeeper session. Commands with the name of an HBase
 * shell command make the Admin call that the shell makes.
 */
public final class HBaseLauncher {
  private static final Configuration SETTINGS = HBaseConfiguration.create();
  private static final Map<String, HRegionServer> SERVERS = new HashMap<>();
  private static final TableName TABLE = TableName.valueOf("orders");
  private static final byte[] FAMILY = Bytes.toBytes("f");

  public static void main(String[] args) throws Exception {
    DefaultMetricsSystem.setMiniClusterMode(true);
    CommandLoop.run(HBaseLauncher::run);
  }

  private static void run(String[] args) throws Exception {
    switch (args[0]) {
      case "set" -> SETTINGS.set(args[1], args[2]);
      case "start" -> start(args[1]);
      case "stop" -> {
        HRegionServer server = SERVERS.remove(args[1]);
        if (server instanceof HMaster master) master.stopMaster();
        else server.stop("Stopped by the test");
        server.join();
      }
      case "initialized" -> System.out.print(((HMaster) SERVERS.get(args[1])).isInitialized());
      case "regions" -> System.out.print(SERVERS.get(args[1]).getNumberOfOnlineRegions());
      default -> {
        // A new connection has no cached locations, so it shows what a client that starts now would see.
        try (Connection connection = ConnectionFactory.createConnection(SETTINGS); Admin admin = connection.getAdmin()) {
          runClient(connection, admin, args[0], args.length > 1 ? args[1].replace("'", "") : "");
        }
      }
    }
  }

  /** Starts a master, a master with --backup, or a region server, and prints its server name. */
  private static void start(String kind) throws Exception {
    Configuration conf = new Configuration(SETTINGS);
    conf.setBoolean("hbase.master.backup", kind.equals("backup"));
    HRegionServer server = kind.equals("regionserver") ? new HRegionServer(conf) : new HMaster(conf);
    // Without an active master, a master with --backup sleeps for this time, and misses a shutdown meanwhile. Its own
    // session keeps the default of 90 s, which the constructor has already read.
    if (kind.equals("backup")) conf.setInt("zookeeper.session.timeout", 5_000);
    server.start();
    SERVERS.put(server.getServerName().toString(), server);
    System.out.print(server.getServerName());
  }

  private static void runClient(Connection connection, Admin admin, String command, String argument) throws Exception {
    switch (command) {
      case "create" -> admin.createTable(TableDescriptorBuilder.newBuilder(TABLE)
          .setColumnFamily(ColumnFamilyDescriptorBuilder.newBuilder(FAMILY).setScope(1).build()).build());
      case "put" -> put(connection);
      case "roll" -> {
        for (int round = 0; round < Integer.parseInt(argument); round++) {
          put(connection);
          for (ServerName server : admin.getRegionServers()) admin.rollWALWriter(server);
        }
      }
      case "locate" -> {
        System.out.print(admin.getMaster() + " ");
        System.out.print(connection.getRegionLocator(TableName.META_TABLE_NAME).getAllRegionLocations().get(0).getServerName());
      }
      case "shutdown" -> admin.shutdown();
      case "balance_switch" -> admin.balancerSwitch(Boolean.parseBoolean(argument), false);
      case "balancer_enabled" -> System.out.print(admin.isBalancerEnabled());
      case "other_switches" -> {
        boolean enabled = Boolean.parseBoolean(argument);
        admin.normalizerSwitch(enabled);
        admin.splitSwitch(enabled, false);
        admin.mergeSwitch(enabled, false);
        admin.snapshotCleanupSwitch(enabled, false);
      }
      case "decommission_regionservers" -> admin.decommissionRegionServers(List.of(ServerName.valueOf(argument)), false);
      case "unload" -> admin.decommissionRegionServers(List.of(ServerName.valueOf(argument)), true);
      case "recommission_regionserver" -> admin.recommissionRegionServer(ServerName.valueOf(argument), List.of());
      case "add_peer" -> admin.addReplicationPeer("dr", ReplicationPeerConfig.newBuilder().setClusterKey(argument).build());
      case "enable_peer" -> admin.enableReplicationPeer(argument);
      case "disable_peer" -> admin.disableReplicationPeer(argument);
      case "remove_peer" -> admin.removeReplicationPeer(argument);
      case "status" -> admin.getClusterMetrics().getLiveServerMetrics().values().forEach(server ->
          server.getReplicationLoadSourceList().forEach(source -> System.out.println(source.getSizeOfLogQueue())));
      default -> throw new IllegalArgumentException("Unknown command: " + command);
    }
  }

  private static void put(Connection connection) throws Exception {
    try (Table table = connection.getTable(TABLE)) {
      table.put(new Put(Bytes.toBytes(System.nanoTime())).addColumn(FAMILY, FAMILY, FAMILY));
    }
  }
}
