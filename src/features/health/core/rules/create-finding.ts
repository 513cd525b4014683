/** Creates the findings of alert rules and health checks. */

import type { ClusterStatus } from '#app/ensemble/contract/cluster.ts';
import type { Severity } from '#core/model/severity.ts';
import { toEnglish, type MessageText } from '#core/base/keyed-message.ts';
import type { HealthFinding } from '../../contract.ts';
import type { HealthFindingCode } from '../messages/format-findings.ts';

/**
 * The finding codes that always rest on an assumption and so have the confidence `inferred`. Other findings are
 * `confirmed` by default.
 */
const INFERRED_CODES: ReadonlySet<HealthFindingCode> = new Set([
  // Servers do not report jute.maxbuffer, so the value from the connection's settings is assumed.
  'packet',
  // The reported heap usage may be too high, because it includes garbage that has not been collected yet.
  'memory',
  // Through a proxy, a server that is down cannot be distinguished from a running server that rejects this client.
  'closes',
  // The member's client address is a guess.
  'refusing',
  // The test write also fails if a healthy server rejects the session that was opened for the test.
  'probeFailed',
  // Known bugs are looked up by version number, but a vendor may have backported a fix without changing the version.
  'knownFaults',
  // The rate of session expiries is the expiry count divided by the uptime. Each election resets the uptime but not the
  // count, so the rate may be too high.
  'flapping',
  // The age of a connection is the local time minus a timestamp from the server. The age is wrong if the two clocks
  // differ.
  'reconnecting',
  // Servers do not report their autopurge settings.
  'noPurge',
  // ZooKeeper has no ensemble ID, so zxids and their times are compared.
  'backupOtherEnsemble',
  // The client port may only be unreachable from where the backup runs.
  'backupSourceDown',
] as const);

/** Creates a finding with the default confidence of its code. */
export function createHealthFinding(
  code: HealthFindingCode,
  severity: Severity,
  servers: readonly string[] = [],
  facts: HealthFinding['facts'] = {},
): HealthFinding {
  const confidence = INFERRED_CODES.has(code) ? 'inferred' : 'confirmed';
  return { code, severity, confidence, servers: [...servers], facts, paths: [] };
}

/** Adds the fact `reason` in English, and its keyed form for the UI. */
export const withReason = (finding: HealthFinding, reason: MessageText): HealthFinding => ({
  ...finding,
  facts: { ...finding.facts, reason: toEnglish(reason) },
  ...(typeof reason !== 'string' && { reasonKeyed: reason }),
});

/** Reports that only some of the `all` members were found, and names the load balancer that may hide the others. */
export const createUnlistedFinding = ({ servers, balancers = [] }: ClusterStatus, all: number): HealthFinding =>
  createHealthFinding('unlisted', 'info', [], {
    value: servers.length,
    all,
    ...(balancers[0] !== undefined && { balancer: balancers[0] }),
  });
