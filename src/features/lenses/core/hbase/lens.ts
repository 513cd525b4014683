/**
 * Defines the lens (a product-specific report) for HBase. It shows the masters, the region servers, the location of
 * hbase:meta, HBase's on/off switches, and replication.
 */

import type { LensQuestionAndAnswer, LocalizedText } from '../../contract.ts';
import type { DisplayFieldPairs } from '../kit/fields.ts';
import { countExpectedNamesFound, type Lens } from '../kit/lens.ts';
import { formatLocalizedCounts, renderLensTemplate } from '../kit/phrases.ts';
import { createLensQuestionAndAnswer, LOCALIZED_NONE } from '../kit/report.ts';
import type { LensZnodeWithData } from '../kit/tree.ts';
import {
  isRegionServerUnregistered,
  HBASE_META_NODE_NAME,
  readHBaseCluster,
  type HBaseClusterState,
} from './cluster.ts';
import { findHBaseProblems } from './findings.ts';
import { buildHBaseLensTables } from './tables.ts';
import { HBASE_NODE_TEXTS, HBASE_DIAGNOSTIC_QUESTIONS, HBASE_LABELS } from './texts.ts';
import {
  decodeHBaseClusterId,
  decodeHBaseMaster,
  decodeHBaseMetaLocation,
  decodeHBasePeer,
  decodeHBasePeerState,
  decodeHBaseRegionServer,
  decodeHBaseOnOffSwitch,
  decodeHBaseWalPosition,
  type HBaseValueDecoder,
} from './values.ts';

type Scalar = string | number | bigint | boolean | undefined;

/** Returns a function that decodes a znode's value into fields for display. */
function createFieldFormatter(
  decode: HBaseValueDecoder<Readonly<Record<string, Scalar>>>,
): (znode: LensZnodeWithData) => DisplayFieldPairs {
  return ({ data }) =>
    Object.entries(decode(data) ?? {}).flatMap(([name, value]): DisplayFieldPairs =>
      value === undefined ? [] : [[name, String(value)]],
    );
}

function describeCluster(cluster: HBaseClusterState): LocalizedText | null {
  const { isRunning, master, regionServers, meta } = cluster;
  if (isRunning === false) return renderLensTemplate(master === null ? HBASE_LABELS.shutDown : HBASE_LABELS.notRunning);
  if (isRunning === undefined || master === undefined || regionServers === undefined) return null;
  if (master === null) return renderLensTemplate(HBASE_LABELS.noMaster);
  if (meta && (meta.state !== 'OPEN' || isRegionServerUnregistered(cluster, meta.server)))
    return renderLensTemplate(HBASE_LABELS.metaUnavailable);
  return renderLensTemplate(HBASE_LABELS.running, { n: regionServers.length });
}

function answerQuestions(cluster: HBaseClusterState): LensQuestionAndAnswer[] {
  const { master, meta, switches } = cluster;
  const balancer = switches.get('balancer');
  const location =
    meta &&
    renderLensTemplate(
      isRegionServerUnregistered(cluster, meta.server) ? HBASE_LABELS.lastLocation : HBASE_LABELS.location,
      {
        server: meta.server,
        state: meta.state,
      },
    );
  return [
    createLensQuestionAndAnswer(
      HBASE_DIAGNOSTIC_QUESTIONS.master,
      master === null ? LOCALIZED_NONE : master?.server,
      master?.path,
    ),
    createLensQuestionAndAnswer(HBASE_DIAGNOSTIC_QUESTIONS.meta, location ?? undefined, meta?.path),
    createLensQuestionAndAnswer(
      HBASE_DIAGNOSTIC_QUESTIONS.balancer,
      balancer === null
        ? renderLensTemplate(HBASE_LABELS.notStored)
        : balancer && renderLensTemplate(balancer.enabled ? HBASE_LABELS.enabled : HBASE_LABELS.disabled),
      balancer?.path,
    ),
  ];
}

export const hbaseLens: Lens = {
  id: 'hbase',
  name: 'HBase',
  defaultPaths: ['*hbase*'],
  markerNames: ['hbaseid', HBASE_META_NODE_NAME, 'backup-masters'],
  nodes: [
    ['', HBASE_NODE_TEXTS.root],
    ['hbaseid', HBASE_NODE_TEXTS.clusterId, createFieldFormatter(decodeHBaseClusterId)],
    ['running', HBASE_NODE_TEXTS.running],
    ['master', HBASE_NODE_TEXTS.master, createFieldFormatter(decodeHBaseMaster)],
    ['backup-masters', HBASE_NODE_TEXTS.backupMasters],
    ['backup-masters/{server}', HBASE_NODE_TEXTS.backupMaster, createFieldFormatter(decodeHBaseMaster)],
    ['rs', HBASE_NODE_TEXTS.regionServers],
    ['rs/{server}', HBASE_NODE_TEXTS.regionServer, createFieldFormatter(decodeHBaseRegionServer)],
    [`${HBASE_META_NODE_NAME}*`, HBASE_NODE_TEXTS.meta, createFieldFormatter(decodeHBaseMetaLocation)],
    ['draining/**', HBASE_NODE_TEXTS.draining],
    ['{balancer,normalizer,snapshot-cleanup}', HBASE_NODE_TEXTS.switch, createFieldFormatter(decodeHBaseOnOffSwitch)],
    ['switch/**', HBASE_NODE_TEXTS.switch, createFieldFormatter(decodeHBaseOnOffSwitch)],
    ['replication/peers/{peer}', HBASE_NODE_TEXTS.peer, createFieldFormatter(decodeHBasePeer)],
    ['replication/peers/{peer}/peer-state', HBASE_NODE_TEXTS.peerState, createFieldFormatter(decodeHBasePeerState)],
    ['replication/rs/{server}/*/*', HBASE_NODE_TEXTS.wal, createFieldFormatter(decodeHBaseWalPosition)],
    ['replication/**', HBASE_NODE_TEXTS.replication],
    ['{table,namespace}/**', HBASE_NODE_TEXTS.mirror],
    ['splitWAL/**', HBASE_NODE_TEXTS.splitWal],
    ['master-maintenance/**', HBASE_NODE_TEXTS.maintenance],
    ['{flush-table-proc,online-snapshot}/**', HBASE_NODE_TEXTS.procedures],
    ['tokenauth/**', HBASE_NODE_TEXTS.tokenKeys, 'secret'],
  ],

  async recognise(tree, names) {
    if (countExpectedNamesFound(names, ['hbaseid', 'rs']) < 2) return null;
    const [id, regionServers] = await Promise.all([
      tree.read('hbaseid'),
      tree.reader.source.hasEphemerals ? tree.countChildren('rs') : undefined,
    ]);
    const certain = id != null && decodeHBaseClusterId(id.data) !== null;
    if (!certain && id != null && id.data.length > 0) return null;
    return { certain, brief: formatLocalizedCounts([HBASE_LABELS.regionServers, regionServers]) };
  },

  async read(tree) {
    const cluster = await readHBaseCluster(tree);
    return {
      headline: describeCluster(cluster),
      findings: findHBaseProblems(cluster),
      answers: answerQuestions(cluster),
      tables: buildHBaseLensTables(cluster),
    };
  },
};
