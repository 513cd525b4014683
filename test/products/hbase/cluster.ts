/** Starts HBase on the local file system, with an Apache ZooKeeper server of its own. */

import { startApacheStandalone } from '../../support/apache.ts';
import { resolveClasspath } from '../../support/maven.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { HADOOP_VERSION, startHadoopLauncher, type HadoopLauncher } from '../hadoop/launcher.ts';
import { ProductZnodeRecorder } from '../support/recorder.ts';

export const HBASE_CLIENT_RETRIES = 9;

export interface HBaseCluster extends HadoopLauncher {
  readonly recorder: ProductZnodeRecorder;
  readonly connectString: string;
  close(): Promise<void>;
}

/** Starts ZooKeeper and the launcher JVM, and configures HBase. The caller starts the HBase servers. */
export async function prepareHBaseCluster(version: string): Promise<HBaseCluster> {
  const libraries = await resolveClasspath([
    `org.apache.hbase:hbase-server:${version}-hadoop3`,
    // The Hadoop that HBase depends on calls Subject.getSubject, which Java 25 rejects.
    ...['common', 'auth', 'hdfs-client'].map((each) => `org.apache.hadoop:hadoop-${each}:${HADOOP_VERSION}`),
  ]);
  const zooKeeper = await startApacheStandalone({ config: { maxSessionTimeout: '90000', maxClientCnxns: '0' } });
  const { connectString } = zooKeeper;
  const launcher = await startHadoopLauncher(`hbase-${version}`, libraries, 'test/products/hbase', 'HBaseLauncher');
  const folder = createTemporaryDirectory();
  await launcher.configure({
    'hbase.tmp.dir': folder,
    'hbase.rootdir': `file://${folder}/data`,
    'hbase.cluster.distributed': true,
    'hbase.zookeeper.quorum': connectString,
    'hbase.unsafe.stream.capability.enforce': false,
    'hbase.wal.provider': 'filesystem',
    'hbase.master.hostname': 'localhost',
    'hbase.unsafe.regionserver.hostname': 'localhost',
    'hbase.master.ipc.address': '127.0.0.1',
    'hbase.regionserver.ipc.address': '127.0.0.1',
    'hbase.master.port': 0,
    'hbase.regionserver.port': 0,
    'hbase.master.info.port': -1,
    'hbase.regionserver.info.port': -1,
    'hbase.status.published': false,
    'hbase.shutdown.hook': false,
    'hbase.master.wait.on.regionservers.interval': 500,
    'hbase.regionserver.handler.count': 4,
    'hbase.regionserver.metahandler.count': 6,
    'hbase.hregion.memstore.mslab.enabled': false,
    'hbase.netty.worker.count': 1,
    'hbase.client.retries.number': HBASE_CLIENT_RETRIES,
    'replication.source.maxretriesmultiplier': 3,
  });
  const recorder = await ProductZnodeRecorder.open({
    connectString,
    product: `HBase ${version}`,
    name: 'hbase',
    lens: { id: 'hbase', root: '/hbase' },
  });
  return {
    ...launcher,
    recorder,
    connectString,
    async close() {
      await recorder.close();
      await launcher.process.stop('SIGKILL');
      await zooKeeper.stopAll();
    },
  };
}
