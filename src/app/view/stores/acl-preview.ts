/**
 * Pure functions that compute the preview of a subtree ACL change, and the job that applies it, from a scan and the
 * edited entries.
 */

import type { AclScanResult, PathSample } from '../../contract/acl-editor.ts';
import type { TransferJobSpec } from '../../contract/jobs.ts';
import {
  toCanonicalAclKey,
  applyAclChange,
  assessAclChange,
  resolveAuthEntries,
  risksLockout,
  type AclChangeAssessment,
  type AclChangeMode,
} from '../../../core/model/acl-change.ts';
import { getEffectivePermissions, type SessionIdentities } from '../../../core/model/acl-rights.ts';
import type { Acl } from '../../../core/model/acl.ts';

export type { PathSample };

/** The effect of an ACL change on a set of znodes that currently share one ACL. */
export interface AssessedAclChange extends PathSample {
  readonly assessment: AclChangeAssessment;
}

export interface AclChangeGroup extends AssessedAclChange {
  /** Identifies the group by its current ACL, so the key stays the same when the entries are edited. */
  readonly key: string;
  readonly before: readonly Acl[];
  readonly after: readonly Acl[];
  /**
   * Whether the session appears to lack ADMIN. The group can still be included, because a server may skip ACL checks.
   */
  readonly denied: boolean;
}

export interface AclPreview {
  /**
   * The groups that change. Those that widen access come first, then those that risk a lockout, each sorted by
   * descending size.
   */
  readonly groups: readonly AclChangeGroup[];
  readonly unchanged: PathSample;
  /** The znodes whose ACL would have no entries left. */
  readonly emptied: PathSample;
  readonly masked: PathSample;
  readonly unreadable: PathSample;
}

export interface AclChange {
  readonly entries: readonly Acl[];
  readonly mode: AclChangeMode;
  readonly identities: SessionIdentities;
}

const MAX_SAMPLE_PATHS = 200;

export const sumZnodeCounts = (samples: readonly PathSample[]): number =>
  samples.reduce((sum, { count }) => sum + count, 0);

/** Computes what the change does to each group of the scan. */
export function buildAclPreview(scan: AclScanResult, { entries, mode, identities }: AclChange): AclPreview {
  const resolved = resolveAuthEntries(entries, identities);
  const groups: AclChangeGroup[] = [];
  const unchanged: PathSample[] = [];
  const emptied: PathSample[] = [];
  for (const { acl: before, ...sample } of scan.groups) {
    const key = toCanonicalAclKey(before);
    const after = applyAclChange(before, resolved, mode);
    if (after === null) emptied.push(sample);
    else if (toCanonicalAclKey(after) === key) unchanged.push(sample);
    else {
      const assessment = assessAclChange(before, after, identities);
      groups.push({
        ...sample,
        key,
        before,
        after,
        assessment,
        denied: getEffectivePermissions(before, identities).admin === false,
      });
    }
  }
  return {
    groups: groups.sort((a, b) => rankByRisk(a) - rankByRisk(b) || b.count - a.count),
    unchanged: mergeSamples(unchanged),
    emptied: mergeSamples(emptied),
    masked: scan.masked,
    unreadable: scan.unreadable,
  };
}

/** Builds the job that changes the included groups. The job skips excluded paths and znodes that have any other ACL. */
export function buildSetAclJobSpec(
  target: { readonly connectionId: string; readonly path: string },
  { entries, mode, identities }: AclChange,
  included: readonly AclChangeGroup[],
  excludePaths: readonly string[] = [],
): Extract<TransferJobSpec, { kind: 'setAcl' }> {
  // The server expands `auth` entries when it stores an ACL. A removal is computed by the client, so the entries must
  // be expanded to concrete IDs here.
  const acl = mode === 'remove' ? resolveAuthEntries(entries, identities) : entries;
  const onlyIfAcl = included.map(({ before }) => [...before]);
  const exclusions = excludePaths.length > 0 ? { excludePaths: [...excludePaths] } : {};
  return { kind: 'setAcl', ...target, acl: [...acl], mode, ephemerals: true, onlyIfAcl, ...exclusions };
}

function rankByRisk({ assessment, denied }: AclChangeGroup): number {
  if (denied) return 3;
  if (assessment.gained.length > 0) return 0;
  return risksLockout(assessment) ? 1 : 2;
}

function mergeSamples(samples: readonly PathSample[]): PathSample {
  return { count: sumZnodeCounts(samples), paths: samples.flatMap(({ paths }) => paths).slice(0, MAX_SAMPLE_PATHS) };
}
