/**
 * Health checks for the aspects of an ensemble's setup that no alert rule covers. A check passes only if all the data
 * that it needs was available.
 */

import { MS_PER_DAY, MS_PER_HOUR, MS_PER_MINUTE } from '#core/base/units.ts';
import type { HealthFinding } from '../../contract.ts';
import { Perms } from '#core/model/acl.ts';
import { getMetricValueFromSample } from '../metrics.ts';
import { createHealthFinding, createUnlistedFinding } from '../rules/create-finding.ts';
import { findDataDivergence } from '../rules/violations.ts';
import type { AlertRuleName } from '../rules/rules.ts';
import { getMntrMetric } from '../sampler.ts';
import type { HealthCheckName } from '../messages/health-checks.ts';
import { CLICKHOUSE_KEEPER_4LW_COMMANDS } from '../messages/format-findings.ts';
import { FOUR_LETTER_WHITELIST_CONFIG_LINE } from '#app/ensemble/core/whitelist.ts';
import type { HealthCheckOutcome, HealthCheckInput, HealthCheckServerDetails } from './check-input.ts';
import type { ForecastCheckName } from './forecast-checks.ts';
import { findSecurityAdvisories } from './security-advisories.ts';

const NEAR_LIMIT_RATIO = 0.8;
const MAX_VOTERS = 7;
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
/**
 * If a server uses more disk space than `bytes` + `factor` * data size, we assume that it does not purge old snapshots.
 * Three snapshots and their logs need far less space.
 */
const PURGED_DISK_LIMIT = { bytes: 2e9, factor: 20 };
const MAX_SNAPSHOT_AGE_MS = 7 * MS_PER_DAY;
const MAX_EXPIRIES_PER_HOUR = 20;
const MIN_NEW_CONNECTIONS = 20;

/** Runs a check on each server and reports the worst finding. The check passes only if every server replied. */
function checkEachServer(
  { details }: HealthCheckInput,
  check: (detail: HealthCheckServerDetails, server: string) => HealthCheckOutcome,
): HealthCheckOutcome {
  const all = details.map((detail) => check(detail, detail.status.server));
  const findings = all.flatMap((result) => (Array.isArray(result) ? result : []));
  const worst = findings.toSorted((a, b) => Number(b.facts['value']) - Number(a.facts['value']))[0];
  if (worst !== undefined)
    return [
      {
        ...worst,
        servers: [
          ...new Set([worst, ...findings].filter(({ code }) => code === worst.code).flatMap(({ servers }) => servers)),
        ],
      },
    ];
  return all.length === 0 || all.includes(null) ? null : (all.find((result) => typeof result === 'string') ?? []);
}

function checkVoters({ members, details }: HealthCheckInput): HealthCheckOutcome {
  const value = members.filter(({ votes }) => votes).length;
  if (value === 1 || details.some(({ status }) => status.role === 'standalone'))
    return [createHealthFinding('alone', 'warning')];
  if (value === 0) return null;
  if (value % 2 === 0) return [createHealthFinding('evenVoters', 'warning', [], { value, fewer: value - 1 })];
  return value > MAX_VOTERS ? [createHealthFinding('manyVoters', 'warning', [], { value })] : [];
}

function checkHosts({ members }: HealthCheckInput): HealthCheckOutcome {
  const all = members.filter(({ votes }) => votes).map((member) => member.hosts[0] ?? '');
  if (all.length === 0 || all.includes('')) return null;
  return [...countOccurrences(all)]
    .filter(([, value]) => value > 1)
    .map(([host, value]) =>
      createHealthFinding('sameHost', 'warning', [], { host, value, left: all.length - value, all: all.length }),
    );
}

function countOccurrences(names: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return counts;
}

function findDifferences(
  setting: string,
  details: readonly HealthCheckServerDetails[],
  read: (detail: HealthCheckServerDetails) => string | null | undefined,
): HealthFinding[] {
  const values = [...new Set(details.flatMap((detail) => read(detail) ?? []))];
  const listed = values.map(
    (value) =>
      `${value} (${details
        .filter((detail) => read(detail) === value)
        .map(({ status }) => status.server)
        .join(', ')})`,
  );
  return values.length < 2
    ? []
    : [
        createHealthFinding('differs', setting === 'membership' ? 'error' : 'warning', [], {
          setting,
          values: listed.join('; '),
        }),
      ];
}

function checkSettings({ details }: HealthCheckInput): HealthCheckOutcome {
  const findings = [
    ...findDifferences('version', details, ({ status }) => status.version),
    ...SHARED_SETTINGS.flatMap((name) => findDifferences(name, details, (detail) => detail.settings?.get(name))),
  ];
  if (findings.length > 0) return findings;
  if (details.length === 1) return 'oneServer';
  const compared = SHARED_SETTINGS.filter((name) => details.every((detail) => detail.settings?.has(name)));
  return details.length === 0 || compared.length === 0 ? null : [];
}

function checkVersion({ details }: HealthCheckInput): HealthCheckOutcome {
  const releases = details
    .filter(({ status }) => status.product !== 'zooscope')
    .map(({ status }) => status.version ?? '');
  if (releases.length === 0) return null;
  const results = [...new Set(releases)].map((release) => ({ release, known: findSecurityAdvisories(release) }));
  const findings = results.flatMap(({ release, known }) =>
    known === null || known.faults.length === 0
      ? []
      : [
          createHealthFinding('knownFaults', 'warning', [], {
            release,
            faults: known.faults.join(', '),
            mended: known.fixedIn,
          }),
        ],
  );
  return findings.length === 0 && results.some(({ known }) => known === null) ? 'advisories' : findings;
}

function checkAcls({ acls }: HealthCheckInput): HealthCheckOutcome {
  if (acls === null) return null;
  const paths = [...acls]
    .filter(([, entries]) => entries.some(({ id, perms }) => id.scheme === 'world' && (perms & ~Perms.READ) !== 0))
    .map(([path]) => path);
  return paths.length === 0
    ? []
    : [{ ...createHealthFinding('openAcl', 'warning', [], { value: paths.length, all: acls.size }), paths }];
}

function checkQuotas({ quotas: list }: HealthCheckInput): HealthCheckOutcome {
  if (list === null) return null;
  const getUsageRatio = (amount: number | null, ...bounds: (number | null)[]): number =>
    (amount ?? 0) / Math.max(1, Math.min(...bounds.map((bound) => bound ?? Infinity)));
  const findings = list.flatMap(({ path, limits, used }) => {
    const share = Math.max(
      getUsageRatio(used.count, limits.count, limits.countHardLimit),
      getUsageRatio(used.bytes, limits.bytes, limits.byteHardLimit),
    );
    const facts = { path, value: share * 100, unit: 'percent' };
    return share < NEAR_LIMIT_RATIO
      ? []
      : [{ ...createHealthFinding('quota', share >= 1 ? 'error' : 'warning', [], facts), paths: [path] }];
  });
  if (findings.length > 0) return findings;
  return list.some(({ used }) => used.count === null || used.bytes === null) ? null : [];
}

/**
 * Recommends adding a four-letter command to the whitelist, but only if a server has rejected the command. A timeout
 * does not show whether the command is allowed.
 */
function checkAllowedCommands({ status, details }: HealthCheckInput): HealthCheckOutcome {
  const listMissingCommands = ({
    status: serverValues,
    settings: conf,
    clients: cons,
  }: HealthCheckServerDetails): string[] => [
    ...(Number.isNaN(getMntrMetric(serverValues, 'watch_count')) ? ['mntr'] : []),
    ...(conf === null ? ['conf'] : []),
    ...(cons === null && serverValues.product !== 'keeper' ? ['cons'] : []),
  ];
  const refusing = details.filter(
    (detail) =>
      detail.status.reach === 'up' && listMissingCommands(detail).some((command) => detail.refused.includes(command)),
  );
  const servers = [
    ...status.servers.filter(({ refused }) => refused.includes('srvr')),
    ...refusing.map((detail) => detail.status),
  ].map(({ server }) => server);
  const setting = status.isKeeper === true ? CLICKHOUSE_KEEPER_4LW_COMMANDS : FOUR_LETTER_WHITELIST_CONFIG_LINE;
  if (servers.length > 0) return [createHealthFinding('words', 'info', servers, { setting })];
  return details.length === 0 || details.some((detail) => listMissingCommands(detail).length > 0) ? null : [];
}

function checkClientLimit(detail: HealthCheckServerDetails, server: string): HealthCheckOutcome {
  const limit = Number(detail.settings?.get('maxClientCnxns'));
  if (limit === 0) return [];
  if (detail.clients === null || Number.isNaN(limit)) return null;
  const findings = [...countOccurrences(detail.clients.map(({ host }) => host))]
    .filter(([, value]) => value >= limit * NEAR_LIMIT_RATIO)
    .map(([client, value]) =>
      createHealthFinding('clientLimit', value >= limit ? 'error' : 'warning', [server], { client, value, limit }),
    );
  // `cons` lists only the connections of the port that it was sent to. If the server has a second client port, the
  // result is therefore inconclusive.
  const hasTwoPorts = ['clientPort', 'secureClientPort'].every((name) => Number(detail.settings?.get(name)) > 0);
  return findings.length === 0 && hasTwoPorts ? 'otherPort' : findings;
}

function checkSessionChurn({ status, clients: all }: HealthCheckServerDetails, server: string): HealthCheckOutcome {
  const uptimeMs = getMntrMetric(status, 'uptime');
  const expired = getMntrMetric(status, 'stale_sessions_expired');
  const fresh =
    all?.filter(({ sinceMs }) => sinceMs !== null && Math.abs(status.atMs - sinceMs) < MS_PER_MINUTE).length ?? 0;
  if (all !== null && uptimeMs > 5 * MS_PER_MINUTE && fresh >= Math.max(MIN_NEW_CONNECTIONS, all.length / 2)) {
    return [createHealthFinding('reconnecting', 'warning', [server], { value: fresh, all: all.length })];
  }
  if (Number.isNaN(expired + uptimeMs)) return null;
  // Only a leader or a standalone server expires sessions. If a follower reports expired sessions, they are from an
  // earlier time when it was the leader.
  const expiresSessions = status.role === 'leader' || status.role === 'standalone';
  return expiresSessions && expired / Math.max(1, uptimeMs / MS_PER_HOUR) > MAX_EXPIRIES_PER_HOUR
    ? [createHealthFinding('flapping', 'warning', [server], { value: expired })]
    : [];
}

function checkSnapshotAge({ status, snapshotAtMs }: HealthCheckServerDetails, server: string): HealthCheckOutcome {
  const uptimeMs = getMntrMetric(status, 'uptime');
  const taken = getMntrMetric(status, 'cnt_snapshottime');
  // Only the AdminServer reports the time of the last snapshot. Without that time, estimate the snapshot's age as the
  // mean interval between snapshots.
  const value = snapshotAtMs === null ? uptimeMs / Math.max(1, taken) : status.atMs - snapshotAtMs;
  if (Number.isNaN(value)) return null;
  const confidence = snapshotAtMs === null ? 'inferred' : 'confirmed';
  return value > MAX_SNAPSHOT_AGE_MS
    ? [{ ...createHealthFinding('oldSnapshot', 'warning', [server], { value, unit: 'ms' }), confidence }]
    : [];
}

export const ENSEMBLE_CONFIG_HEALTH_CHECKS: Readonly<
  Record<
    Exclude<HealthCheckName, AlertRuleName | ForecastCheckName | 'path' | 'backup'>,
    (facts: HealthCheckInput) => HealthCheckOutcome
  >
> = {
  voters: checkVoters,
  hosts: checkHosts,
  settings: checkSettings,
  version: checkVersion,
  acl: checkAcls,
  quotas: checkQuotas,
  consistency: (facts) =>
    findDataDivergence(facts) ??
    (facts.details.length === 0 ? null : facts.details.length === 1 ? 'oneServer' : 'zxid'),
  login: ({ session }) => [createHealthFinding(session === 'loginMissing' ? session : 'loginFailed', 'error')],
  clients: (facts) => checkEachServer(facts, checkClientLimit),
  sessions: (facts) => checkEachServer(facts, checkSessionChurn),
  snapshots: (facts) => checkEachServer(facts, checkSnapshotAge),
  listed({ members, status }) {
    if (members.length === 0) return null;
    return members.length > status.servers.length ? [createUnlistedFinding(status, members.length)] : [];
  },
  words: checkAllowedCommands,
  purge: (facts) =>
    checkEachServer(facts, (_detail, server) => {
      const value = getMetricValueFromSample(facts.sample, server, 'disk');
      const data = getMetricValueFromSample(facts.sample, server, 'data');
      if (Number.isNaN(value + data)) return null;
      return value > PURGED_DISK_LIMIT.bytes + PURGED_DISK_LIMIT.factor * data
        ? [createHealthFinding('noPurge', 'warning', [server], { value, unit: 'bytes' })]
        : [];
    }),
  log: (facts) =>
    checkEachServer(facts, ({ settings: serverValues }, server) => {
      if (serverValues?.has('dataDir') !== true || !serverValues.has('dataLogDir')) return null;
      return serverValues.get('dataDir') === serverValues.get('dataLogDir')
        ? [createHealthFinding('sharedLog', 'info', [server])]
        : [];
    }),
};
