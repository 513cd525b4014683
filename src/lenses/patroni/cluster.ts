/** Reads a Patroni cluster (`patroni/dcs/__init__.py`), and tells who could be promoted (`Ha.is_healthiest_node`). */

import type { Phrase } from '../../contract/lenses.ts';
import { asList, asNumber, asObject, asText, commaList, parseAny, type Json } from '../kit/fields.ts';
import { say, size } from '../kit/phrases.ts';
import type { Seen } from '../kit/reader.ts';
import type { JsonZNode, Tree, ZNode } from '../kit/tree.ts';
import { OBSTACLES } from './texts.ts';

/** Patroni's default of maximum_lag_on_failover, bytes. */
const LAG_DEFAULT = 1_048_576;

export interface Member extends JsonZNode {
  readonly state: string;
  readonly runs: boolean;
  readonly timeline: number | undefined;
  /** Bytes behind the position that a leader wrote last. */
  readonly lag: number | undefined;
  readonly lags: boolean;
  readonly isSync: boolean;
  /** Why it would not be promoted; null where the nodes show no reason. */
  readonly obstacle: Phrase | null;
}

export interface Cluster {
  readonly leader: Seen<ZNode>;
  readonly initialize: Seen<ZNode>;
  readonly config: Seen<JsonZNode>;
  readonly failover: Seen<JsonZNode>;
  readonly isPaused: boolean;
  readonly lacksStrictStandby: boolean;
  readonly members: readonly Member[];
  /** Whether these are all members. */
  readonly allSeen: boolean;
  /** Timeline, position, reason, time and new leader of each promotion. */
  readonly history: readonly (readonly unknown[])[] | undefined;
}

const isOn = (value: unknown): boolean => /^(true|on|yes|1|quorum)$/i.test(asText(value));

/** All of it: a cluster has a dozen nodes. */
export async function readCluster(tree: Tree): Promise<Cluster> {
  const [leader, initialize, config, failover, sync, status, history, names] = await Promise.all([
    tree.live?.read('leader'),
    tree.read('initialize'),
    tree.json('config'),
    tree.json('failover'),
    tree.json('sync'),
    tree.json('status'),
    tree.read('history'),
    tree.live?.names('members'),
  ]);
  const settings: Json = config?.json ?? {};
  const position = asNumber(status === null ? (await tree.read('optime/leader'))?.text : status?.json['optime']);
  const lagMax = config === undefined ? Infinity : (asNumber(settings['maximum_lag_on_failover']) ?? LAG_DEFAULT);
  const standbys = commaList(sync?.json['sync_standby']).map((name) => name.toLowerCase());
  const syncLeader = isOn(settings['synchronous_mode']) ? asText(sync?.json['leader']).toLowerCase() : '';
  const members = (await tree.each(names, (name) => tree.json(`members/${name}`))).map((node): Member => {
    const state = asText(node.json['state']);
    const own = asNumber(node.json['xlog_location']);
    const tags = asObject(node.json['tags']);
    const lag = position === undefined || own === undefined ? undefined : Math.max(0, position - own);
    const runs = state === 'running';
    const lags = (lag ?? 0) > lagMax;
    const isSync = standbys.includes(node.name.toLowerCase());
    const words = [
      !runs && OBSTACLES.state,
      (isOn(tags['nofailover']) || asNumber(tags['failover_priority']) === 0) && OBSTACLES.tag,
      syncLeader !== '' && !isSync && node.name.toLowerCase() !== syncLeader && OBSTACLES.notSync,
      lags && OBSTACLES.lag,
    ].find((each) => each !== false);
    const obstacle =
      words === undefined ? null : say(words, { name: node.name, state, lag: size(lag ?? 0), most: size(lagMax) });
    return { ...node, state, runs, lag, lags, isSync, obstacle, timeline: asNumber(node.json['timeline']) };
  });
  return {
    leader,
    initialize,
    config,
    failover,
    members,
    isPaused: isOn(settings['pause']),
    allSeen: names?.length === members.length,
    lacksStrictStandby: syncLeader !== '' && isOn(settings['synchronous_mode_strict']) && standbys.length === 0,
    history: history === undefined ? undefined : asList(parseAny(history?.text ?? '')).map(asList),
  };
}
