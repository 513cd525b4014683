/**
 * The texts of the problems that the Patroni lens can report. Each problem that is marked `confirmed` is reproduced
 * with a real Patroni in test/products.
 */

import { defineLensTexts } from '../kit/templates.ts';
import type { LensFindingTexts, RemediationStepTexts } from '../kit/report.ts';

/** In the suggested commands below, `{cluster}` is replaced with the patronictl arguments that select the cluster. */
const RESUME = {
  en: 'When the maintenance is finished, resume automatic failover.',
  command: 'patronictl resume {cluster}',
} as const;
const READ_LOGS = { en: 'Look for the cause in the Patroni and PostgreSQL logs on {name}.' } as const;
const REINITIALIZE = {
  en: 'Reinitialise the replica if its data is corrupt, if its data has diverged from the leader’s, or if it needs WAL files that are no longer available. Reinitialising erases the data directory of {name}.',
  command: 'patronictl reinit {cluster} {name}',
  risk: 'destructive',
} as const;

export const PATRONI_FINDING_TEXTS = defineLensTexts('patroniFindings', {
  noMembers: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: 'No member of {scope} is registered' },
    text: {
      en: 'On every host, Patroni is either stopped or unable to reach ZooKeeper. Start Patroni on the previous leader before you start the other members.',
    },
  },
  bootstrapping: {
    severity: 'info',
    confidence: 'confirmed',
    title: { en: 'The cluster is being bootstrapped' },
    text: { en: 'During the bootstrap, one member creates the database while the other members wait.' },
  },
  waitsForBootstrap: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: 'Members that have no data are stuck in the state “waiting for leader to bootstrap”' },
    text: {
      en: 'PostgreSQL is not running on any member. The “initialize” znode indicates that cluster {scope} already exists, so no member runs initdb.',
    },
    steps: [
      { en: 'To keep the data, start a member that still has its data directory, or restore a backup on one member.' },
      {
        en: 'To start with an empty database, stop Patroni on every member, delete the cluster’s znodes, and start Patroni again. After that, members that still have the old data cannot join the cluster.',
        command: 'patronictl remove {cluster}',
        risk: 'destructive',
      },
    ],
  },
  electing: {
    severity: 'info',
    title: { en: 'A leader election is in progress' },
    text: {
      en: 'The leader lock was released less than {ttl} ago, which is normal during a switchover. Writes fail until a replica is promoted.',
    },
  },
  pausedWithoutLeader: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: 'The cluster is paused and has no leader' },
    text: {
      en: 'While the cluster is paused (maintenance mode), Patroni does not start PostgreSQL or promote a replica.',
    },
    steps: [RESUME],
  },
  nobodyFit: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: 'No member is healthy enough to be promoted' },
    text: { en: '{reasons}.' },
    steps: [
      { en: 'To recover without losing data, start {last}.' },
      {
        en: 'If you cannot start {last}, make sure that PostgreSQL is stopped on that host. Then promote the most up-to-date eligible replica. Transactions that {best} has not received are lost.',
        command: 'patronictl failover {cluster} --candidate {best}',
        risk: 'destructive',
      },
    ],
  },
  noLeader: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: 'No member holds the leader lock' },
    text: {
      en: 'An election normally takes a few seconds. If no leader is elected, check the Patroni logs. Some causes, such as an unavailable watchdog device, are not visible in ZooKeeper.',
    },
  },
  persistentLeader: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: 'The leader lock is a persistent znode' },
    text: {
      en: 'The lock znode was imported or created manually, and it never expires. Patroni cannot promote a replica while this znode exists.',
    },
    steps: [
      { en: 'Start Patroni on {leader}. Patroni then replaces the lock with an ephemeral znode.' },
      {
        en: 'If you cannot start Patroni on {leader}, make sure that PostgreSQL is stopped on that host. Then delete {path}. Transactions that were not replicated are lost.',
        risk: 'destructive',
      },
    ],
  },
  secondPrimary: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: '{names} {n|runs as a primary|run as primaries} without the leader lock' },
    text: {
      en: 'Writes to {name} do not reach the leader and will be lost. Do not let clients connect to {name}. Patroni demotes this member unless the cluster is paused.',
    },
  },
  noSyncStandby: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: 'Commits are waiting for a synchronous standby' },
    text: { en: 'synchronous_mode_strict is on, and no synchronous standby is connected. Start a replica.' },
  },
  notRunning: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: 'PostgreSQL is not running on {names}' },
    text: { en: 'Patroni on {name} reports the state “{state}”.' },
    steps: [READ_LOGS, REINITIALIZE],
  },
  restarting: {
    severity: 'info',
    confidence: 'confirmed',
    title: { en: 'PostgreSQL is starting or stopping on {names}' },
    text: {
      en: '{name} reports the state “{state}”, which is normal during a restart or while a replica is being created. If this state keeps recurring, check the Patroni log.',
    },
  },
  paused: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: 'The cluster is paused' },
    text: { en: 'While the cluster is paused, Patroni does not fail over automatically if the leader fails.' },
    steps: [RESUME],
  },
  oldTimeline: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: '{names} {n|is|are} on an old timeline' },
    text: {
      en: '{name} is on timeline {timeline}, but the leader is on timeline {current}. The replica did not switch to the new timeline after the last promotion.',
    },
    steps: [READ_LOGS, REINITIALIZE],
  },
  lagging: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: '{n|{name} is {lag}|{names} are} behind the leader' },
    text: {
      en: 'The replication lag of {name} exceeds maximum_lag_on_failover. Patroni will not promote this replica automatically until it has caught up.',
    },
    steps: [READ_LOGS, REINITIALIZE],
  },
  maybeLagging: {
    severity: 'info',
    confidence: 'unknown',
    title: { en: '{names} may be behind the leader' },
    text: {
      en: 'The last WAL position that {name} reported is {lag} behind the leader. That position may be out of date, or the replica may be catching up after a restart or a switchover. Check again in {ttl}.',
    },
  },
  noSuccessor: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: 'No replica can be promoted if the leader fails' },
    text: { en: '{reasons}.' },
  },
  scheduled: {
    severity: 'info',
    confidence: 'confirmed',
    title: { en: 'A switchover to {to} is scheduled' },
    text: { en: 'The scheduled time is {at}.' },
    steps: [{ en: 'To cancel the switchover, run this command.', command: 'patronictl flush {cluster} switchover' }],
  },
  pendingRestart: {
    severity: 'info',
    confidence: 'confirmed',
    title: { en: '{names} {n|needs|need} a restart' },
    text: { en: 'A changed PostgreSQL setting takes effect only after a restart.' },
    steps: [
      {
        en: 'Restart PostgreSQL on {name}. The restart disconnects all clients of that member.',
        command: 'patronictl restart {cluster} {name} --pending',
      },
    ],
  },
} as const satisfies Record<string, LensFindingTexts>);

export type PatroniFindingCode = keyof typeof PATRONI_FINDING_TEXTS;

/**
 * Returns the texts of all Patroni findings, with `{cluster}` replaced in each suggested command.
 *
 * @param clusterArguments The template for the patronictl arguments that select the cluster.
 */
export function createPatroniFindingTexts(clusterArguments: string): Record<PatroniFindingCode, LensFindingTexts> {
  const fill = (step: RemediationStepTexts): RemediationStepTexts => ({
    ...step,
    command: step.command?.replace('{cluster}', clusterArguments),
  });
  const entries = Object.entries<LensFindingTexts>(PATRONI_FINDING_TEXTS).map(([code, texts]) => [
    code,
    { ...texts, steps: texts.steps?.map(fill) ?? [] },
  ]);
  return Object.fromEntries(entries) as Record<PatroniFindingCode, LensFindingTexts>;
}
