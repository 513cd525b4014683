/** Defines the input of the health checks, and the outcome of one check. */

import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { Forecast, HealthCheckResult, HealthFinding } from '../../contract.ts';
import type { Quota } from '#features/quotas/contract.ts';
import type { Acl } from '#core/model/acl.ts';
import type { IncompleteReasons } from '#core/model/completeness.ts';
import type { EnsembleMember } from '#core/model/server-address.ts';
import type { HealthCheckName } from '../messages/health-checks.ts';
import type { AlertRuleInput } from '../rules/violations.ts';

/** The data that the health checks collect from one running server. A field is null if the server did not report it. */
export interface HealthCheckServerDetails {
  readonly status: ServerStatus;
  /** The server's settings, keyed by their names in the output of `conf`. */
  readonly settings: ReadonlyMap<string, string> | null;
  readonly clients: readonly { readonly host: string; readonly sinceMs: number | null }[] | null;
  readonly snapshotAtMs: number | null;
  /** The four-letter commands that the server does not allow. */
  readonly refused: readonly string[];
}

export interface HealthCheckInput extends AlertRuleInput {
  readonly session: 'stands' | 'loginFailed' | 'loginMissing' | 'none';
  readonly details: readonly HealthCheckServerDetails[];
  /** The ensemble's members. Empty for a standalone server, or if the configuration is unknown. */
  readonly members: readonly EnsembleMember[];
  /** The readable ACLs of the root and its children, by path. Null if none could be read. */
  readonly acls: ReadonlyMap<string, readonly Acl[]> | null;
  /** Null if the quotas could not be read. */
  readonly quotas: readonly Quota[] | null;
  readonly forecasts: readonly Forecast[];
  /** Whether the tree was scanned for the forecasts. */
  readonly isScanned: boolean;
  /** For the checks that read znodes, why they have not seen all of them. Such a check cannot pass. */
  readonly incomplete: Readonly<Partial<Record<HealthCheckName, IncompleteReasons>>>;
}

export type InconclusiveHealthCheckReason = NonNullable<HealthCheckResult['reason']>;

/**
 * The outcome of one health check. An array holds the findings, and is empty if the check passed. A string is the
 * reason why the result is unknown. Null means that the check's input is missing.
 */
export type HealthCheckOutcome = HealthFinding[] | InconclusiveHealthCheckReason | null;
