/**
 * Finds the harm of an ACL that neither the source nor an option states: one that the job chooses for a new znode, or
 * one that an overwritten znode keeps.
 */

import { listAuthenticatedIdentities, type SessionIdentities } from '../../model/acl-rights.ts';
import type { Acl } from '../../model/acl.ts';
import { findAclRisksForMissingParents } from '../../model/inherited-acl.ts';
import type { SkipReason } from '../../model/skip-reasons.ts';
import type { RaiseHazardFn } from '../hazard-gate.ts';
import { isSameNodeData, type NodeDifference, type NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import { addsReader, wouldExposeValue } from './acl-rules.ts';
import { addReportWarnings } from './node-reports.ts';
import type { PrivateValueIndex } from './private-values.ts';
import { skipZnode, type NodeWriteStrategy } from './strategy.ts';

const EXPOSED = "the znode has the value of a private znode, but would inherit its parent's more permissive ACL";
const REPLACES_PRIVATE =
  "the znode may replace a private sibling or namesake that the source lacks, but would inherit its parent's more permissive ACL";
const EXPOSED_BY_UPDATE = 'the value is that of a private znode, but this znode has a more permissive ACL';
const EXPOSED_BY_UNDO = 'the old value was private, and the znode has more readers now';
const EXPOSED_BY_OLD_ACL = 'the znode has a newer value, and the old ACL would give it more readers';
const HIDDEN = "the digest hashes in the znode's ACL are hidden without ADMIN permission, and a substitute ACL";

function describeSubstituteHarm(
  original: readonly Acl[] | null,
  substitute: readonly Acl[],
  session: SessionIdentities,
): string | null {
  if (original === null) return "the znode's ACL is unknown, and a substitute ACL may lock its users out";
  const { droppedUsers } = findAclRisksForMissingParents(original, substitute, listAuthenticatedIdentities(session));
  if (droppedUsers.length > 0) return `${HIDDEN} would lock out ${droppedUsers.join(', ')}`;
  return addsReader(original, substitute) ? `${HIDDEN} would let this session's user read it` : null;
}

/** Returns why the ACL that a new znode inherits would give a private value more readers. */
function describeInheritedHarm(
  path: string,
  { data }: NodeRecord,
  acl: readonly Acl[],
  privateValues: PrivateValueIndex | null,
): string | null {
  const value = data?.length ? data : null;
  if (value !== null && privateValues?.isExposedBy(path, value, acl)) return EXPOSED;
  return privateValues?.isWiderThanExtraSibling(path, acl, value !== null) ? REPLACES_PRIVATE : null;
}

/** Returns why an update of only the data, or an undo of only the ACL, would give a private value more readers. */
function findExposure(
  differences: readonly NodeDifference[],
  source: NodeRecord,
  current: NodeRecord,
  privateValues: PrivateValueIndex | null,
): { readonly reason: SkipReason; readonly message: string } | null {
  const isUndo = source.write !== undefined;
  const writesData = differences.includes('data');

  if (differences.includes('acl')) {
    const keepsLaterValue = isUndo && !writesData && !isSameNodeData(source.data, current.data);
    const isExposed = keepsLaterValue && wouldExposeValue(current, source.acl);
    return isExposed ? { reason: 'exposesValue', message: EXPOSED_BY_OLD_ACL } : null;
  }

  if (!writesData || current.acl === null) return null;
  if (isUndo)
    return wouldExposeValue(source, current.acl) ? { reason: 'exposesValue', message: EXPOSED_BY_UNDO } : null;
  const isExposed = privateValues?.isExposedByUpdate(source, current.acl) === true;
  return isExposed ? { reason: 'aclNotStated', message: EXPOSED_BY_UPDATE } : null;
}

export function guardUnstatedAcls(
  strategy: NodeWriteStrategy,
  privateValues: PrivateValueIndex | null,
  session: SessionIdentities,
  raise: RaiseHazardFn,
): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      const source = asNodeRecord(a);
      const current = asNodeRecord(b);
      if (choice?.decision.action !== 'change' || source === null || current === null) return choice;

      const exposure = findExposure(choice.decision.differences, source, current, privateValues);
      if (exposure === null) return choice;
      if (!raise('exposesValue', path)) return skipZnode(exposure.reason, exposure.message, false);

      const warnings = [...(choice.decision.warnings ?? []), 'exposesValue' as const];
      return { ...choice, decision: { ...choice.decision, warnings } };
    },
    reviewCreate(path, planned, want, acl, source) {
      const isSubstitute = planned.reason === 'aclMasked';
      const inherits = !isSubstitute && want.defaultAcl === true;
      const exposure = inherits ? describeInheritedHarm(path, want, acl, privateValues) : null;
      const message = isSubstitute ? describeSubstituteHarm(source.acl, acl, session) : exposure;
      const isSkipped =
        message !== null && !(isSubstitute ? raise('substituteAcl', path, message) : raise('exposesValue', path));
      if (isSkipped) return { ...planned, action: 'leave', reason: 'aclNotStated', message };

      let report = planned;
      if (exposure !== null) report = addReportWarnings(planned, ['exposesValue']);
      else if (inherits && want.data?.length && privateValues?.isWiderThanExtra(acl))
        report = addReportWarnings(planned, ['replacesPrivate']);
      return strategy.reviewCreate?.(path, report, want, acl, source) ?? report;
    },
  };
}
