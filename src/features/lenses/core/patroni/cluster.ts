/** Reads the znodes of a Patroni cluster (`patroni/dcs/__init__.py`). */

import { joinPath, nodeName, parentPath } from '../../../../core/model/zpath.ts';
import { asList, asNumber, asObject, asText, commaList, parseAny, type Json } from '../kit/fields.ts';
import type { Seen } from '../kit/reader.ts';
import type { JsonZNode, Tree, ZNode } from '../kit/tree.ts';
import { toMember, type LeaderStatus, type Member } from './member.ts';

/** Patroni's defaults of maximum_lag_on_failover and ttl. */
const DEFAULT_MAX_LAG_BYTES = 1_048_576;
const DEFAULT_TTL_SECONDS = 30;

/** The content of the `sync` znode. Names are in lower case, because Patroni ignores their case. */
export interface SyncState {
  readonly leader: string;
  readonly standbys: readonly string[];
  readonly isStrict: boolean;
  /** In quorum mode, how many other voters a candidate must reach. Otherwise null. */
  readonly quorum: number | null;
  readonly unchangedMs: number | null;
}

export interface Cluster {
  readonly scope: string;
  /** The Citus group, or null in a plain cluster. */
  readonly group: string | null;
  readonly leader: Seen<ZNode>;
  readonly initialize: Seen<ZNode>;
  readonly config: Seen<JsonZNode>;
  readonly failover: Seen<JsonZNode>;
  readonly status: LeaderStatus;
  /** The synchronous replication state, or null unless synchronous mode is in effect. */
  readonly sync: SyncState | null;
  readonly isPaused: boolean;
  /** Patroni's `ttl`. Within this time, every live member reacts to a change and reports the result. */
  readonly ttlMs: number;
  readonly maxLagBytes: number;
  /** With check_timeline, the oldest timeline from which a replica may be promoted. Otherwise 0. */
  readonly minTimeline: number;
  readonly members: readonly Member[];
  readonly hasAllMembers: boolean;
  /** The timeline, position, reason, time and new leader of each promotion. */
  readonly history: readonly (readonly unknown[])[] | undefined;
}

const isOn = (value: unknown): boolean => /^(true|on|yes|1)$/i.test(asText(value));

export const listReplicas = ({ members, leader }: Cluster): Member[] =>
  members.filter(({ name }) => name !== leader?.text);
export const findLeader = ({ members, leader }: Cluster): Member | undefined =>
  members.find(({ name }) => name === leader?.text);
export const isSyncStandby = ({ sync }: Cluster, { name }: Member): boolean =>
  sync?.standbys.includes(name.toLowerCase()) === true;

/** Reads the whole cluster, which has about a dozen znodes. */
export async function readCluster(tree: Tree): Promise<Cluster> {
  const [leader, initialize, config, failover, sync, status, historyNode, names] = await Promise.all([
    tree.live?.read('leader'),
    tree.read('initialize'),
    tree.json('config'),
    tree.json('failover'),
    tree.json('sync'),
    readStatus(tree),
    tree.read('history'),
    tree.live?.names('members'),
  ]);
  const settings: Json = config?.json ?? {};
  const source = asObject(settings['standby_cluster']);
  const isStandbyCluster = ['host', 'port', 'restore_command'].some((key) => Boolean(source[key]));
  const ttlMs = (asNumber(settings['ttl']) ?? DEFAULT_TTL_SECONDS) * 1_000;
  const maxLagBytes =
    config === undefined ? Infinity : (asNumber(settings['maximum_lag_on_failover']) ?? DEFAULT_MAX_LAG_BYTES);
  const nodes = await tree.each(names, (name) => tree.json(`members/${name}`));
  const history = historyNode === undefined ? undefined : asList(parseAny(historyNode?.text ?? '')).map(asList);
  const checksTimeline = isOn(settings['check_timeline']) && !isStandbyCluster;
  return {
    ...(await readIdentity(tree)),
    leader,
    initialize,
    config,
    failover,
    status,
    history,
    ttlMs,
    maxLagBytes,
    // A standby cluster ignores synchronous_mode (`GlobalConfig.is_synchronous_mode`).
    sync: isStandbyCluster ? null : toSyncState(settings, sync),
    isPaused: isOn(settings['pause']),
    minTimeline: checksTimeline ? (asNumber(history?.at(-1)?.[0]) ?? 0) + 1 : 0,
    members: nodes.map((node) => toMember(node, { status, ttlMs, maxLagBytes })),
    hasAllMembers: names?.length === nodes.length,
  };
}

/** A Citus cluster is stored as NAMESPACE/SCOPE/GROUP, and its coordinator is group 0. */
async function readIdentity(tree: Tree): Promise<Pick<Cluster, 'scope' | 'group'>> {
  const name = nodeName(tree.root);
  const parent = parentPath(tree.root) ?? '/';
  const isGroup =
    /^(0|[1-9]\d*)$/.test(name) &&
    (parentPath(parent) === '/service' || (await tree.stat(joinPath(parent, '0'))) != null);
  return { scope: (isGroup ? nodeName(parent) : name) || 'SCOPE', group: isGroup ? name : null };
}

async function readStatus(tree: Tree): Promise<LeaderStatus> {
  const status = await tree.json('status');
  // Releases before 2.1 write only the position, to another znode.
  const legacy = status === null ? await tree.read('optime/leader') : undefined;
  return {
    position: asNumber(status?.json['optime'] ?? legacy?.text),
    slots: asObject(status?.json['slots']),
    unchangedMs: (status ?? legacy)?.unchangedMs ?? null,
  };
}

function toSyncState(settings: Json, node: Seen<JsonZNode>): SyncState | null {
  const isQuorum = asText(settings['synchronous_mode']).toLowerCase() === 'quorum';
  const leader = asText(node?.json['leader']).toLowerCase();
  if (node == null || leader === '' || !(isQuorum || isOn(settings['synchronous_mode']))) return null;
  return {
    leader,
    standbys: commaList(node.json['sync_standby']).map((name) => name.toLowerCase()),
    isStrict: isOn(settings['synchronous_mode_strict']),
    quorum: isQuorum ? (asNumber(node.json['quorum']) ?? 0) : null,
    unchangedMs: node.unchangedMs,
  };
}
