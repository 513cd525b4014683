/**
 * Checks the parts of an ensemble's setup that have no alert rule. A check passes only if it examined all of its input.
 */

import type { HealthFinding } from '../../contract.ts';
import { Perms } from '../../../../core/model/acl.ts';
import { valueOf } from '../metrics.ts';
import { findDivergence, findingOf } from '../rules/breaches.ts';
import type { RuleName } from '../rules/rules.ts';
import { figureOf } from '../sampler.ts';
import { DAY, HOUR, MINUTE } from '../units.ts';
import type { PointName } from '../messages/points.ts';
import { KEEPER_COMMANDS } from '../messages/wording.ts';
import { WHITELIST } from '../../../../app/core/cluster/whitelist.ts';
import type { CheckResult, CheckupFacts, ServerDetails } from './facts.ts';
import { knownFaults } from './known-faults.ts';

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
  // The remaining settings belong to ClickHouse Keeper.
  'sessionTimeoutMs',
  'minSessionTimeoutMs',
  'operationTimeoutMs',
  'heartBeatIntervalMs',
  'electionTimeoutLowerBoundMs',
  'electionTimeoutUpperBoundMs',
];
/** Three snapshots and their logs take far less disk space than `bytes` plus `factor` times the data size. */
const PURGED = { bytes: 2e9, factor: 20 };
const SNAPSHOT_AGE_MS = 7 * DAY;
const EXPIRIES_AN_HOUR = 20;
const NEW_CONNECTIONS_MIN = 20;

/** Runs a check on each server and reports the worst finding. It passes only if every server replied. */
function ofEach({ details }: CheckupFacts, judge: (one: ServerDetails, server: string) => CheckResult): CheckResult {
  const all = details.map((one) => judge(one, one.status.server));
  const found = all.flatMap((result) => (Array.isArray(result) ? result : []));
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
  return all.length === 0 || all.includes(null) ? null : (all.find((result) => typeof result === 'string') ?? []);
}

function voters({ members, details }: CheckupFacts): CheckResult {
  const value = members.filter(({ votes }) => votes).length;
  if (value === 1 || details.some(({ status }) => status.role === 'standalone')) return [findingOf('alone', 'risky')];
  if (value === 0) return null;
  if (value % 2 === 0) return [findingOf('evenVoters', 'risky', [], { value, fewer: value - 1 })];
  return value > VOTERS_MAX ? [findingOf('manyVoters', 'risky', [], { value })] : [];
}

function hosts({ members }: CheckupFacts): CheckResult {
  const all = members.filter(({ votes }) => votes).map((member) => member.hosts[0] ?? '');
  if (all.length === 0 || all.includes('')) return null;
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

function settings({ details }: CheckupFacts): CheckResult {
  const found = [
    ...differing('version', details, ({ status }) => status.version),
    ...SHARED_SETTINGS.flatMap((name) => differing(name, details, (one) => one.settings?.get(name))),
  ];
  if (found.length > 0) return found;
  if (details.length === 1) return 'oneServer';
  const compared = SHARED_SETTINGS.filter((name) => details.every((one) => one.settings?.has(name)));
  return details.length === 0 || compared.length === 0 ? null : [];
}

function version({ details }: CheckupFacts): CheckResult {
  const releases = details
    .filter(({ status }) => status.product !== 'zooscope')
    .map(({ status }) => status.version ?? '');
  if (releases.length === 0) return null;
  const results = [...new Set(releases)].map((release) => ({ release, known: knownFaults(release) }));
  const found = results.flatMap(({ release, known }) =>
    known === null || known.faults.length === 0
      ? []
      : [findingOf('knownFaults', 'risky', [], { release, faults: known.faults.join(', '), mended: known.fixedIn })],
  );
  return found.length === 0 && results.some(({ known }) => known === null) ? 'advisories' : found;
}

function acl({ acls }: CheckupFacts): CheckResult {
  if (acls === null) return null;
  const { byPath, more } = acls;
  const paths = [...byPath]
    .filter(([, entries]) => entries?.some(({ id, perms }) => id.scheme === 'world' && (perms & ~Perms.READ) !== 0))
    .map(([path]) => path);
  if (paths.length > 0)
    return [{ ...findingOf('openAcl', 'risky', [], { value: paths.length, all: byPath.size }), paths }];
  // An ACL that cannot be read may still let everyone write or delete.
  if ([...byPath.values()].includes(null)) return null;
  return more ? 'tooLarge' : [];
}

function quotas({ quotas: list }: CheckupFacts): CheckResult {
  if (list === null) return null;
  const shareOf = (amount: number | null, ...bounds: (number | null)[]): number =>
    (amount ?? 0) / Math.max(1, Math.min(...bounds.map((bound) => bound ?? Infinity)));
  const found = list.quotas.flatMap(({ path, limits, used }) => {
    const share = Math.max(
      shareOf(used.count, limits.count, limits.countHardLimit),
      shareOf(used.bytes, limits.bytes, limits.byteHardLimit),
    );
    const facts = { path, value: share * 100, unit: 'percent' };
    return share < NEARLY ? [] : [{ ...findingOf('quota', share >= 1 ? 'wrong' : 'risky', [], facts), paths: [path] }];
  });
  if (found.length > 0) return found;
  if (list.quotas.some(({ used }) => used.count === null || used.bytes === null)) return null;
  return list.more ? 'tooLarge' : [];
}

/**
 * Recommends allowing a four-letter command only if a server refused it. A timeout says nothing about the
 * configuration.
 */
function words({ status, details }: CheckupFacts): CheckResult {
  const missingAt = ({ status: own, settings: conf, clients: cons }: ServerDetails): string[] => [
    ...(Number.isNaN(figureOf(own, 'watch_count')) ? ['mntr'] : []),
    ...(conf === null ? ['conf'] : []),
    ...(cons === null && own.product !== 'keeper' ? ['cons'] : []),
  ];
  const refusing = details.filter((one) => missingAt(one).some((command) => one.refused.includes(command)));
  const servers = [
    ...status.servers.filter(({ refused }) => refused.includes('srvr')),
    ...refusing.map((one) => one.status),
  ].map(({ server }) => server);
  const setting = status.isKeeper === true ? KEEPER_COMMANDS : WHITELIST;
  if (servers.length > 0) return [findingOf('words', 'note', servers, { setting })];
  return details.length === 0 || details.some((one) => missingAt(one).length > 0) ? null : [];
}

function clients(one: ServerDetails, server: string): CheckResult {
  const limit = Number(one.settings?.get('maxClientCnxns'));
  if (limit === 0) return [];
  if (one.clients === null || Number.isNaN(limit)) return null;
  const found = [...tally(one.clients.map(({ host }) => host))]
    .filter(([, value]) => value >= limit * NEARLY)
    .map(([client, value]) =>
      findingOf('clientLimit', value >= limit ? 'wrong' : 'risky', [server], { client, value, limit }),
    );
  // `cons` lists only the connections of the port that it was sent to.
  const hasTwoPorts = ['clientPort', 'secureClientPort'].every((name) => Number(one.settings?.get(name)) > 0);
  return found.length === 0 && hasTwoPorts ? 'otherPort' : found;
}

function sessions({ status, clients: all }: ServerDetails, server: string): CheckResult {
  const uptimeMs = figureOf(status, 'uptime');
  const expired = figureOf(status, 'stale_sessions_expired');
  const fresh = all?.filter(({ sinceMs }) => sinceMs !== null && Math.abs(status.atMs - sinceMs) < MINUTE).length ?? 0;
  if (all !== null && uptimeMs > 5 * MINUTE && fresh >= Math.max(NEW_CONNECTIONS_MIN, all.length / 2)) {
    return [findingOf('reconnecting', 'risky', [server], { value: fresh, all: all.length })];
  }
  if (Number.isNaN(expired + uptimeMs)) return null;
  // Only a leader expires sessions. A follower's count dates from when it was the leader.
  const ends = status.role === 'leader' || status.role === 'standalone';
  return ends && expired / Math.max(1, uptimeMs / HOUR) > EXPIRIES_AN_HOUR
    ? [findingOf('flapping', 'risky', [server], { value: expired })]
    : [];
}

function snapshots({ status, snapshotAtMs }: ServerDetails, server: string): CheckResult {
  const uptimeMs = figureOf(status, 'uptime');
  const taken = figureOf(status, 'cnt_snapshottime');
  // Without an AdminServer, only the mean interval between snapshots is known.
  const value = snapshotAtMs === null ? uptimeMs / Math.max(1, taken) : status.atMs - snapshotAtMs;
  if (Number.isNaN(value)) return null;
  const confidence = snapshotAtMs === null ? 'inferred' : 'confirmed';
  return value > SNAPSHOT_AGE_MS
    ? [{ ...findingOf('oldSnapshot', 'risky', [server], { value, unit: 'ms' }), confidence }]
    : [];
}

export const SETUP_CHECKS: Readonly<
  Record<Exclude<PointName, RuleName | 'path'>, (facts: CheckupFacts) => CheckResult>
> = {
  voters,
  hosts,
  settings,
  version,
  acl,
  quotas,
  consistency: (facts) =>
    findDivergence(facts) ?? (facts.details.length === 0 ? null : facts.details.length === 1 ? 'oneServer' : 'zxid'),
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
  words,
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
      if (own?.has('dataDir') !== true || !own.has('dataLogDir')) return null;
      return own.get('dataDir') === own.get('dataLogDir') ? [findingOf('sharedLog', 'note', [server])] : [];
    }),
};
