/** The input of the check-up, and the result of one check. */

import type { ServerStatus } from '../../../../app/contract/cluster.ts';
import type { CheckupPoint, HealthFinding } from '../../contract.ts';
import type { Quota } from '../../../quotas/contract.ts';
import type { Acl } from '../../../../core/model/acl.ts';
import type { EnsembleMember } from '../../../../core/model/server-names.ts';
import type { Evidence } from '../rules/breaches.ts';

/** Of one server that serves. Null: it did not tell. */
export interface ServerDetails {
  readonly status: ServerStatus;
  /** Under the names of `conf`. */
  readonly settings: ReadonlyMap<string, string> | null;
  readonly clients: readonly { readonly host: string; readonly sinceMs: number | null }[] | null;
  readonly snapshotAtMs: number | null;
  /** The four-letter commands that it does not allow. */
  readonly refused: readonly string[];
}

/** The ACLs of the root and its children. */
export interface TopAcls {
  /** Null for an ACL that this connection may not read. */
  readonly byPath: ReadonlyMap<string, readonly Acl[] | null>;
  /** Whether the root has more children than were read. */
  readonly more: boolean;
}

export interface CheckupFacts extends Evidence {
  readonly session: 'stands' | 'loginFailed' | 'loginMissing' | 'none';
  readonly details: readonly ServerDetails[];
  /** Empty for a server alone, and where the configuration is not known. */
  readonly members: readonly EnsembleMember[];
  /** Null here and below if nothing could be read. */
  readonly acls: TopAcls | null;
  /** `more` is true if the list is incomplete. */
  readonly quotas: { readonly quotas: readonly Quota[]; readonly more: boolean } | null;
}

export type UnknownReason = NonNullable<CheckupPoint['reason']>;

/** Findings, of which a pass has none; or why the result is unknown. Null means that the input of the check is missing. */
export type CheckResult = HealthFinding[] | UnknownReason | null;
