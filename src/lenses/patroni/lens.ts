/** Patroni's PostgreSQL clusters: who leads, who lags, and why nobody is promoted. */

import type { LensAnswer, LensFinding, LensTable } from '../../contract/lenses.ts';
import { nodeName } from '../../model/zpath.ts';
import { asNumber, asText, fieldsOf } from '../kit/fields.ts';
import { countOf, type Lens } from '../kit/lens.ts';
import { counted, joined, say, size, span } from '../kit/phrases.ts';
import { answerTo, findingsBy, namesOr, NONE, tableOf, toned } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import { readCluster, type Cluster, type Member } from './cluster.ts';
import { FINDINGS, NODES, QUESTIONS, TABLES, WORDS } from './texts.ts';

const finding = findingsBy(FINDINGS);

/** Old releases have a password in conn_url. */
const addressOf = (member: Member | undefined): string =>
  asText(member?.json['conn_url'])
    .replace(/^\w+:\/\/(.*@)?/s, '')
    .split('/', 1)[0] ?? '';
const replicasOf = ({ members, leader }: Cluster): Member[] => members.filter(({ name }) => name !== leader?.text);
const primaryOf = ({ members, leader }: Cluster): Member | undefined =>
  members.find(({ name }) => name === leader?.text);

export const patroni: Lens = {
  id: 'patroni',
  name: 'Patroni',
  usual: ['service/*', '*patroni*/*'],
  telltales: ['initialize', 'members'],
  nodes: NODES,

  async recognise(tree, names) {
    if (!names.includes('members') || countOf(names, ['initialize', 'config', 'leader', 'status', 'optime']) === 0)
      return null;
    const members = await tree.live?.names('members');
    const member = members?.[0] === undefined ? undefined : await tree.json(`members/${members[0]}`);
    const certain =
      asText(member?.json['conn_url']).startsWith('postgres') ||
      (/^\d{18,20}$/.test((await tree.read('initialize'))?.text ?? '') && (await tree.json('config')) != null);
    return certain
      ? { certain, brief: members === undefined ? 'PostgreSQL' : counted([WORDS.members, members.length]) }
      : null;
  },

  async read(tree) {
    const cluster = await readCluster(tree);
    const { leader } = cluster;
    return {
      headline:
        leader === undefined ? null : say(leader === null ? WORDS.noLeader : WORDS.leads, { name: leader?.text ?? '' }),
      findings: findingsOf(cluster, tree),
      answers: answersOf(cluster, tree),
      tables: tablesOf(cluster, tree),
    };
  },
};

function whyNoLeader({ members, allSeen, initialize, isPaused }: Cluster): keyof typeof FINDINGS {
  if (allSeen && members.length === 0) return 'noMembers';
  if (initialize?.text === '') return 'bootstrapping';
  // Members that were shut down stay, as stopped, until their sessions expire.
  if (
    allSeen &&
    initialize &&
    members.every(({ state }) => state === 'stopped') &&
    members.some(({ json }) => json['role'] === 'uninitialized')
  )
    return 'waitsForBootstrap';
  if (isPaused) return 'pausedWithoutLeader';
  return allSeen && members.every(({ obstacle }) => obstacle !== null) ? 'nobodyFit' : 'noLeader';
}

function findingsOf(cluster: Cluster, tree: Tree): LensFinding[] {
  const { leader, members, allSeen, failover, isPaused } = cluster;
  const replicas = replicasOf(cluster);
  const primary = primaryOf(cluster);
  const facts = {
    last: asText(cluster.history?.at(-1)?.[4]) || say(WORDS.lastLeader),
    scope: nodeName(tree.root) || 'SCOPE',
    why:
      replicas.length === 0
        ? say(WORDS.noReplica)
        : joined(
            replicas.flatMap(({ obstacle }) => obstacle ?? []),
            ['; ', '；'],
          ),
    best:
      replicas.filter(({ runs }) => runs).sort((a, b) => (a.lag ?? Infinity) - (b.lag ?? Infinity))[0]?.name ??
      'MEMBER',
    to: asText(failover?.json['member']) || say(WORDS.anyReplica),
    at: asText(failover?.json['scheduled_at']),
  };
  const when = (holds: boolean, code: keyof typeof FINDINGS, node: string) =>
    finding(code, holds ? [{ name: '', path: tree.path(node) }] : [], () => facts);
  const each = (code: keyof typeof FINDINGS, those: readonly Member[]) =>
    finding(code, leader ? those : [], ({ state, lag, timeline }) => ({
      ...facts,
      state,
      lag: size(lag ?? 0),
      timeline: timeline ?? 0,
      current: primary?.timeline ?? 0,
    }));
  const reason = whyNoLeader(cluster);
  return [
    ...when(leader === null, reason, reason === 'waitsForBootstrap' ? 'initialize' : 'members'),
    ...when(leader?.session === null, 'persistentLeader', 'leader'),
    ...each(
      'secondPrimary',
      replicas.filter(({ runs, json }) => runs && /^(master|primary)$/.test(asText(json['role']))),
    ),
    ...when(leader != null && cluster.lacksStrictStandby, 'noSyncStandby', 'sync'),
    ...each(
      'notRunning',
      members.filter(({ runs }) => !runs),
    ),
    ...when(isPaused && leader !== null, 'paused', 'config'),
    ...each(
      'oldTimeline',
      replicas.filter(({ timeline = Infinity }) => timeline < (primary?.timeline ?? 0)),
    ),
    ...each(
      'lagging',
      replicas.filter(({ lags }) => lags),
    ),
    ...when(leader != null && allSeen && replicas.every(({ obstacle }) => obstacle !== null), 'noSuccessor', 'members'),
    ...when(facts.at !== '', 'scheduled', 'failover'),
    ...each(
      'pendingRestart',
      members.filter(({ json }) => json['pending_restart'] === true),
    ),
  ];
}

function answersOf(cluster: Cluster, tree: Tree): LensAnswer[] {
  const { leader, history, config, isPaused } = cluster;
  const last = history?.at(-1);
  const leads =
    leader &&
    say(WORDS.leader, { name: leader.text, address: addressOf(primaryOf(cluster)) || '?', age: span(leader.ageMs) });
  return [
    answerTo(QUESTIONS.leader, leads === null ? NONE : leads, leader?.path),
    answerTo(
      QUESTIONS.successors,
      tree.reader.isWhole
        ? namesOr(
            replicasOf(cluster).filter(({ obstacle }) => obstacle === null),
            true,
          )
        : undefined,
    ),
    answerTo(
      QUESTIONS.automatic,
      config === undefined ? undefined : say(isPaused ? WORDS.off : WORDS.on),
      config?.path,
    ),
    last === undefined
      ? answerTo(QUESTIONS.promoted, history && NONE)
      : answerTo(QUESTIONS.promoted, timeOf(last[3]) || undefined, tree.path('history')),
  ];
}

const timeOf = (value: unknown): string => asText(value).replace('T', ' ').replace(/\.\d+/, '');

function tablesOf({ members, leader, history = [], config }: Cluster, tree: Tree): LensTable[] {
  return [
    tableOf(TABLES.members, members, (member) => {
      const { name, path, session, json, state, runs, isSync, timeline, lag } = member;
      const leads = name === leader?.text;
      const role = leads
        ? toned('leads', json['role'] === 'standby_leader' ? WORDS.standbyLeader : WORDS.roleLeader)
        : say(isSync ? WORDS.syncStandby : WORDS.replica);
      return {
        path,
        session,
        fields: fieldsOf(json),
        cells: {
          member: name,
          role: leader === undefined ? null : role,
          state: runs ? asText(json['replication_state']) || state : toned('wrong', state),
          address: addressOf(member),
          timeline,
          lagBytes: leads ? null : lag,
        },
      };
    }),
    tableOf(TABLES.history, history.toReversed(), ([timeline, , reason, time, next]) => ({
      path: tree.path('history'),
      cells: { time: timeOf(time), leader: asText(next), reason: asText(reason), timeline: asNumber(timeline) },
    })),
    tableOf(TABLES.settings, fieldsOf(config?.json), ([setting, value]) => ({
      path: tree.path('config'),
      cells: { setting, value },
    })),
  ];
}
