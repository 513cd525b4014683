/** Defines the lens for Patroni's PostgreSQL clusters: the leader, replication lag, and why no replica is promoted. */

import type { LensAnswer, LensTable } from '../../contract.ts';
import { asNumber, asText, fieldsOf } from '../kit/fields.ts';
import { countOf, type Lens } from '../kit/lens.ts';
import { counted, say, span } from '../kit/phrases.ts';
import { answerTo, namesOr, NONE, tableOf, toned } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import { findLeader, isSyncStandby, listReplicas, readCluster, type Cluster } from './cluster.ts';
import { findProblems } from './findings.ts';
import type { Member } from './member.ts';
import { findObstacle } from './promotion.ts';
import { NODES, QUESTIONS, TABLES, WORDS } from './texts.ts';

/** Returns the host and port of `conn_url`. The user info is removed, because old releases include a password. */
const addressOf = (member: Member | undefined): string =>
  asText(member?.json['conn_url'])
    .replace(/^\w+:\/\/(.*@)?/s, '')
    .split('/', 1)[0] ?? '';

export const patroni: Lens = {
  id: 'patroni',
  name: 'Patroni',
  // The longer patterns match the groups of a Citus cluster.
  usual: ['service/*', '*patroni*/*', 'service/*/[0-9]*', '*patroni*/*/[0-9]*'],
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
      findings: findProblems(cluster, tree),
      answers: answersOf(cluster, tree),
      tables: tablesOf(cluster, tree),
    };
  },
};

function answersOf(cluster: Cluster, tree: Tree): LensAnswer[] {
  const { leader, history, config, isPaused } = cluster;
  const last = history?.at(-1);
  const leads =
    leader &&
    say(WORDS.leader, { name: leader.text, address: addressOf(findLeader(cluster)) || '?', age: span(leader.ageMs) });
  return [
    answerTo(QUESTIONS.leader, leads === null ? NONE : leads, leader?.path),
    answerTo(
      QUESTIONS.successors,
      tree.reader.isWhole
        ? namesOr(
            listReplicas(cluster).filter((member) => findObstacle(cluster, member) === null),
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

function tablesOf(cluster: Cluster, tree: Tree): LensTable[] {
  const { members, leader, history = [], config, sync } = cluster;
  const standby = sync?.quorum == null ? WORDS.syncStandby : WORDS.quorumStandby;
  return [
    tableOf(TABLES.members, members, (member) => {
      const { name, path, session, json, state, phase, timeline, lag } = member;
      const leads = name === leader?.text;
      const role = leads
        ? toned('leads', json['role'] === 'standby_leader' ? WORDS.standbyLeader : WORDS.roleLeader)
        : say(isSyncStandby(cluster, member) ? standby : WORDS.replica);
      return {
        path,
        session,
        fields: fieldsOf(json),
        cells: {
          member: name,
          role: leader === undefined ? null : role,
          state: phase === 'down' ? toned('wrong', state) : asText(json['replication_state']) || state,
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
