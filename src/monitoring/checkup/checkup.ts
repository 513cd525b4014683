/** The check-up: from what an ensemble told once to what is wrong, risky and fine. Must hold: what nobody told is never called fine. */

import type { ServerStatus } from '../../contract/cluster.ts';
import type { CheckupPoint, HealthFinding } from '../../contract/monitoring.ts';
import type { Quota } from '../../contract/quotas.ts';
import { Perms, type Acl } from '../../model/acl.ts';
import type { EnsembleMember } from '../../model/server-names.ts';
import { valueOf } from '../metrics.ts';
import { breachesOf, findingOf, type Evidence } from '../rules/breaches.ts';
import { RULES, type RuleName, type Rules } from '../rules/rules.ts';
import { figureOf } from '../sampler.ts';
import { DAY, HOUR, MINUTE } from '../units.ts';
import { POINT_NAMES, type PointName } from '../words/points.ts';
import { WHITELIST } from '../words/wording.ts';
import { knownFaults } from './known-faults.ts';

/** Of one server that serves. Null: it did not tell. */
export interface ServerDetails {
  readonly status: ServerStatus;
  /** Under the names of `conf`. */
  readonly settings: ReadonlyMap<string, string> | null;
  readonly clients: readonly { readonly host: string; readonly sinceMs: number | null }[] | null;
  readonly snapshotAtMs: number | null;
}

export interface CheckupFacts extends Evidence {
  readonly session: 'stands' | 'loginFailed' | 'loginMissing' | 'none';
  readonly details: readonly ServerDetails[];
  /** Empty for a server alone, and where the configuration is not known. */
  readonly members: readonly EnsembleMember[];
  /** Of the root and its children. Null here and below: they could not be read. */
  readonly acls: ReadonlyMap<string, readonly Acl[]> | null;
  readonly quotas: readonly Quota[] | null;
}

/** Null: it cannot be told. */
type Findings = HealthFinding[] | null;

const NEARLY = 0.8;
const VOTERS_MAX = 7;
const SHARED_SETTINGS = [
  'tickTime',
  'initLimit',
  'syncLimit',
  'maxClientCnxns',
  'minSessionTimeout',
  'maxSessionTimeout',
  'membership',
];
/** Three snapshots with their logs take far less than this, and so many times the data. */
const PURGED = { bytes: 2e9, factor: 20 };
const SNAPSHOT_AGE_MS = 7 * DAY;
const EXPIRIES_AN_HOUR = 20;
const NEW_CONNECTIONS_MIN = 20;

/** A point about each server is fine only when all of them told. */
function ofEach({ details }: CheckupFacts, judge: (one: ServerDetails, server: string) => Findings): Findings {
  const all = details.map((one) => judge(one, one.status.server));
  const found = all.flatMap((findings) => findings ?? []);
  const worst = found.toSorted((a, b) => Number(b.facts['value']) - Number(a.facts['value']))[0];
  if (worst !== undefined)
    return [
      {
        ...worst,
        servers: [
          ...new Set([worst, ...found].filter(({ code }) => code === worst.code).flatMap(({ servers }) => servers)),
        ],
      },
    ];
  return all.length === 0 || all.includes(null) ? null : [];
}

function voters({ members, details }: CheckupFacts): Findings {
  const value = members.filter(({ votes }) => votes).length;
  if (value === 1 || details.some(({ status }) => status.role === 'standalone')) return [findingOf('alone', 'risky')];
  if (value === 0) return null;
  if (value % 2 === 0) return [findingOf('evenVoters', 'risky', [], { value, fewer: value - 1 })];
  return value > VOTERS_MAX ? [findingOf('manyVoters', 'risky', [], { value })] : [];
}

function hosts({ members }: CheckupFacts): Findings {
  const all = members.filter(({ votes }) => votes).map((member) => member.hosts[0] ?? '');
  if (all.length === 0) return null;
  return [...tally(all)]
    .filter(([, value]) => value > 1)
    .map(([host, value]) =>
      findingOf('sameHost', 'risky', [], { host, value, left: all.length - value, all: all.length }),
    );
}

function tally(names: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return counts;
}

function differing(
  setting: string,
  details: readonly ServerDetails[],
  read: (one: ServerDetails) => string | null | undefined,
): HealthFinding[] {
  const values = [...new Set(details.flatMap((one) => read(one) ?? []))];
  const listed = values.map(
    (value) =>
      `${value} (${details
        .filter((one) => read(one) === value)
        .map(({ status }) => status.server)
        .join(', ')})`,
  );
  return values.length < 2
    ? []
    : [findingOf('differs', setting === 'membership' ? 'wrong' : 'risky', [], { setting, values: listed.join('; ') })];
}

function settings({ details }: CheckupFacts): Findings {
  const found = [
    ...differing('version', details, ({ status }) => status.version),
    ...SHARED_SETTINGS.flatMap((name) => differing(name, details, (one) => one.settings?.get(name))),
  ];
  return found.length === 0 && (details.length < 2 || details.some((one) => one.settings === null)) ? null : found;
}

function version({ details }: CheckupFacts): Findings {
  const versions = [...new Set(details.flatMap(({ status }) => status.version ?? []))];
  return versions.length === 0
    ? null
    : versions.flatMap((release) => {
        const { faults, mended } = knownFaults(release);
        return faults.length === 0
          ? []
          : [findingOf('knownFaults', 'risky', [], { release, faults: faults.join(', '), mended })];
      });
}

function acl({ acls }: CheckupFacts): Findings {
  if (acls === null) return null;
  const paths = [...acls]
    .filter(([, entries]) => entries.some(({ id, perms }) => id.scheme === 'world' && (perms & ~Perms.READ) !== 0))
    .map(([path]) => path);
  return paths.length === 0
    ? []
    : [{ ...findingOf('openAcl', 'risky', [], { value: paths.length, all: acls.size }), paths }];
}

function quotas(facts: CheckupFacts): Findings {
  return (
    facts.quotas?.flatMap(({ path, limits, used }) => {
      const shareOf = (amount: number | null, ...bounds: (number | null)[]): number =>
        (amount ?? 0) / Math.max(1, Math.min(...bounds.map((bound) => bound ?? Infinity)));
      const share = Math.max(
        shareOf(used.count, limits.count, limits.countHardLimit),
        shareOf(used.bytes, limits.bytes, limits.byteHardLimit),
      );
      return share < NEARLY
        ? []
        : [
            {
              ...findingOf('quota', share >= 1 ? 'wrong' : 'risky', [], { path, value: share * 100, unit: 'percent' }),
              paths: [path],
            },
          ];
    }) ?? null
  );
}

function clients(one: ServerDetails, server: string): Findings {
  const limit = Number(one.settings?.get('maxClientCnxns'));
  if (limit === 0) return [];
  if (one.clients === null || Number.isNaN(limit)) return null;
  return [...tally(one.clients.map(({ host }) => host))]
    .filter(([, value]) => value >= limit * NEARLY)
    .map(([client, value]) =>
      findingOf('clientLimit', value >= limit ? 'wrong' : 'risky', [server], { client, value, limit }),
    );
}

function sessions({ status, clients: all }: ServerDetails, server: string): Findings {
  const uptimeMs = figureOf(status, 'uptime');
  const expired = figureOf(status, 'stale_sessions_expired');
  const fresh = all?.filter(({ sinceMs }) => sinceMs !== null && Math.abs(status.atMs - sinceMs) < MINUTE).length ?? 0;
  if (all !== null && uptimeMs > 5 * MINUTE && fresh >= Math.max(NEW_CONNECTIONS_MIN, all.length / 2)) {
    return [findingOf('reconnecting', 'risky', [server], { value: fresh, all: all.length })];
  }
  if (Number.isNaN(expired + uptimeMs)) return null;
  // Only a leader ends sessions: a follower's count is from a time as one.
  const ends = status.role === 'leader' || status.role === 'standalone';
  return ends && expired / Math.max(1, uptimeMs / HOUR) > EXPIRIES_AN_HOUR
    ? [findingOf('flapping', 'risky', [server], { value: expired })]
    : [];
}

function snapshots({ status, snapshotAtMs }: ServerDetails, server: string): Findings {
  const uptimeMs = figureOf(status, 'uptime');
  const taken = figureOf(status, 'cnt_snapshottime');
  // Without an AdminServer only their mean distance is known.
  const value = snapshotAtMs === null ? uptimeMs / Math.max(1, taken) : status.atMs - snapshotAtMs;
  if (Number.isNaN(value)) return null;
  return value > SNAPSHOT_AGE_MS ? [findingOf('oldSnapshot', 'risky', [server], { value, unit: 'ms' })] : [];
}

const SETUP: Readonly<Record<Exclude<PointName, RuleName | 'path'>, (facts: CheckupFacts) => Findings>> = {
  voters,
  hosts,
  settings,
  version,
  acl,
  quotas,
  login: ({ session }) => [findingOf(session === 'loginMissing' ? session : 'loginFailed', 'wrong')],
  clients: (facts) => ofEach(facts, clients),
  sessions: (facts) => ofEach(facts, sessions),
  snapshots: (facts) => ofEach(facts, snapshots),
  listed({ members, status }) {
    if (members.length === 0) return null;
    return members.length > status.servers.length
      ? [findingOf('unlisted', 'note', [], { value: status.servers.length, all: members.length })]
      : [];
  },
  words({ status, details }) {
    const silent = details.filter(
      (one) => one.settings === null || one.clients === null || Number.isNaN(figureOf(one.status, 'watch_count')),
    );
    const servers = [
      ...status.servers.filter(({ refused }) => refused.includes('srvr')),
      ...silent.map((one) => one.status),
    ].map(({ server }) => server);
    return servers.length > 0
      ? [findingOf('words', 'note', servers, { setting: WHITELIST })]
      : details.length === 0
        ? null
        : [];
  },
  purge: (facts) =>
    ofEach(facts, (_one, server) => {
      const value = valueOf(facts.sample, server, 'disk');
      const data = valueOf(facts.sample, server, 'data');
      if (Number.isNaN(value + data)) return null;
      return value > PURGED.bytes + PURGED.factor * data
        ? [findingOf('noPurge', 'risky', [server], { value, unit: 'bytes' })]
        : [];
    }),
  log: (facts) =>
    ofEach(facts, ({ settings: own }, server) => {
      if (own?.has('dataDir') !== true) return null;
      return own.get('dataDir') === own.get('dataLogDir') ? [findingOf('sharedLog', 'note', [server])] : [];
    }),
};

const STATES = ['wrong', 'risky', 'note', 'unknown', 'fine'] as const;
const OF_ENSEMBLES: readonly PointName[] = ['leader', 'lag', 'hosts', 'settings', 'listed'];
const isSetup = (point: PointName): point is keyof typeof SETUP => point in SETUP;

function whyUnknown(point: PointName, { session, details }: CheckupFacts): NonNullable<CheckupPoint['reason']> {
  if (['acl', 'quotas', 'path'].includes(point)) return session === 'stands' ? 'nodes' : 'noSession';
  if (['voters', 'hosts', 'listed'].includes(point)) return session === 'stands' ? 'members' : 'noSession';
  if (details.length === 0) return 'noServer';
  return point === 'settings' && details.length === 1 ? 'oneServer' : 'untold';
}

/** Every point that applies, the worst first. Rules count without their durations. */
export function judgeCheckup(rules: Rules, facts: CheckupFacts): CheckupPoint[] {
  const breaches = breachesOf(rules, facts);
  const isAlone = facts.status.servers.length === 1 && facts.health.verdict === 'single';
  const applies = (point: PointName): boolean => {
    // Never called fine: a server takes a wrong digest password without a word.
    if (point === 'login') return facts.session === 'loginFailed' || facts.session === 'loginMissing';
    return (
      !(isAlone && OF_ENSEMBLES.includes(point)) &&
      (point === 'path' ? rules.paths.length > 0 : isSetup(point) || rules.settings[point].on)
    );
  };
  const findingsOn = (point: PointName): Findings => {
    if (isSetup(point)) return SETUP[point](facts);
    const found = breaches
      .filter(({ rule }) => rule === point || (rule === 'unreachable' && point === 'down'))
      .map(({ finding }) => finding);
    // One moment of a figure that jumps about proves nothing yet.
    if (found.length > 0)
      return point !== 'path' && RULES[point].lullMs !== undefined
        ? found.map((each) => ({ ...each, tone: 'risky' }))
        : found;
    if (point === 'path') return facts.paths.size < rules.paths.length ? null : [];
    const { metric } = RULES[point];
    const told = facts.details.filter(
      ({ status }) => metric === undefined || !Number.isNaN(valueOf(facts.sample, status.server, metric)),
    );
    // Every write passes the leader, so its word on their size is enough.
    return told.length > 0 && (told.length === facts.details.length || point === 'packet') ? [] : null;
  };
  return POINT_NAMES.filter(applies)
    .map((point): CheckupPoint => {
      const findings = findingsOn(point);
      if (findings === null) return { point, state: 'unknown', reason: whyUnknown(point, facts), findings: [] };
      return { point, state: STATES.find((each) => findings.some(({ tone }) => tone === each)) ?? 'fine', findings };
    })
    .sort((a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state));
}
