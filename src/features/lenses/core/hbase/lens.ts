/** Defines the lens for HBase: masters, region servers, the location of hbase:meta, switches and replication. */

import type { LensAnswer, Phrase } from '../../contract.ts';
import type { Fields } from '../kit/fields.ts';
import { countOf, type Lens } from '../kit/lens.ts';
import { counted, say } from '../kit/phrases.ts';
import { answerTo, NONE } from '../kit/report.ts';
import type { ZNode } from '../kit/tree.ts';
import { isUnregistered, META, readCluster, type Cluster } from './cluster.ts';
import { checkCluster } from './findings.ts';
import { buildTables } from './tables.ts';
import { NODES, QUESTIONS, WORDS } from './texts.ts';
import {
  decodeClusterId,
  decodeMaster,
  decodeMetaLocation,
  decodePeer,
  decodePeerState,
  decodeRegionServer,
  decodeSwitch,
  decodeWalPosition,
  type Decoder,
} from './values.ts';

type Scalar = string | number | bigint | boolean | undefined;

/** Returns a function that decodes a znode's value into fields for display. */
function showFields(decode: Decoder<Readonly<Record<string, Scalar>>>): (znode: ZNode) => Fields {
  return ({ data }) =>
    Object.entries(decode(data) ?? {}).flatMap(([name, value]): Fields =>
      value === undefined ? [] : [[name, String(value)]],
    );
}

function describeCluster(cluster: Cluster): Phrase | null {
  const { isRunning, master, regionServers, meta } = cluster;
  if (isRunning === false) return say(master === null ? WORDS.shutDown : WORDS.notRunning);
  if (isRunning === undefined || master === undefined || regionServers === undefined) return null;
  if (master === null) return say(WORDS.noMaster);
  if (meta && (meta.state !== 'OPEN' || isUnregistered(cluster, meta.server))) return say(WORDS.metaUnavailable);
  return say(WORDS.running, { n: regionServers.length });
}

function answerQuestions(cluster: Cluster): LensAnswer[] {
  const { master, meta, switches } = cluster;
  const balancer = switches.get('balancer');
  const location =
    meta &&
    say(isUnregistered(cluster, meta.server) ? WORDS.lastLocation : WORDS.location, {
      server: meta.server,
      state: meta.state,
    });
  return [
    answerTo(QUESTIONS.master, master === null ? NONE : master?.server, master?.path),
    answerTo(QUESTIONS.meta, location ?? undefined, meta?.path),
    answerTo(
      QUESTIONS.balancer,
      balancer === null ? say(WORDS.notStored) : balancer && say(balancer.enabled ? WORDS.enabled : WORDS.disabled),
      balancer?.path,
    ),
  ];
}

export const hbase: Lens = {
  id: 'hbase',
  name: 'HBase',
  usual: ['*hbase*'],
  telltales: ['hbaseid', META, 'backup-masters'],
  nodes: [
    ['', NODES.root],
    ['hbaseid', NODES.clusterId, showFields(decodeClusterId)],
    ['running', NODES.running],
    ['master', NODES.master, showFields(decodeMaster)],
    ['backup-masters', NODES.backupMasters],
    ['backup-masters/{server}', NODES.backupMaster, showFields(decodeMaster)],
    ['rs', NODES.regionServers],
    ['rs/{server}', NODES.regionServer, showFields(decodeRegionServer)],
    [`${META}*`, NODES.meta, showFields(decodeMetaLocation)],
    ['draining/**', NODES.draining],
    ['{balancer,normalizer,snapshot-cleanup}', NODES.switch, showFields(decodeSwitch)],
    ['switch/**', NODES.switch, showFields(decodeSwitch)],
    ['replication/peers/{peer}', NODES.peer, showFields(decodePeer)],
    ['replication/peers/{peer}/peer-state', NODES.peerState, showFields(decodePeerState)],
    ['replication/rs/{server}/*/*', NODES.wal, showFields(decodeWalPosition)],
    ['replication/**', NODES.replication],
    ['{table,namespace}/**', NODES.mirror],
    ['splitWAL/**', NODES.splitWal],
    ['master-maintenance/**', NODES.maintenance],
    ['{flush-table-proc,online-snapshot}/**', NODES.procedures],
    ['tokenauth/**', NODES.tokenKeys, 'secret'],
  ],

  async recognise(tree, names) {
    if (countOf(names, ['hbaseid', 'rs']) < 2) return null;
    const id = await tree.read('hbaseid');
    const certain = id != null && decodeClusterId(id.data) !== null;
    if (!certain && id != null && id.data.length > 0) return null;
    const regionServers = tree.reader.source.hasEphemerals ? await tree.count('rs') : undefined;
    return { certain, brief: counted([WORDS.regionServers, regionServers]) };
  },

  async read(tree) {
    const cluster = await readCluster(tree);
    return {
      headline: describeCluster(cluster),
      findings: checkCluster(cluster),
      answers: answerQuestions(cluster),
      tables: buildTables(cluster),
    };
  },
};
