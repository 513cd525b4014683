/**
 * Finds the harm of an ACL that neither the source nor an option states: one that the job chooses for a new znode, or
 * one that an overwritten znode keeps.
 */

import type { SessionIdentities } from '../../model/acl-rights.ts';
import type { Acl } from '../../model/acl.ts';
import type { SkipReason } from '../../model/skip-reasons.ts';
import { isSameNodeData, type NodeDifference, type NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import { addsReader, ignoreOwnLogin, wouldExposeValue } from './acl-rules.ts';
import type { PrivateValueIndex } from './private-values.ts';
import type { RuleContext } from './rule-context.ts';
import { addWarnings, isCreate, refuseWrite, skipZnode, type WriteRule, type ZnodeStep } from './step.ts';
import { describeSubstitute } from './substitute-acl.ts';

type PrivateValueContext = RuleContext & { readonly privateValues: PrivateValueIndex | null };

const EXPOSED = "the znode has the value of a private znode, but would inherit its parent's more permissive ACL";
const REPLACES_PRIVATE =
  "the znode may replace a private sibling or namesake that the source lacks, but would inherit its parent's more permissive ACL";
const EXPOSED_BY_UPDATE = 'the value is that of a private znode, but this znode has a more permissive ACL';
const EXPOSED_BY_UNDO = 'the old value was private, and the znode has more readers now';
const EXPOSED_BY_OLD_ACL = 'the znode has a newer value, and the old ACL would give it more readers';
const HIDDEN = "the digest hashes in the znode's ACL are hidden without ADMIN permission, and the substitute";

function describeSubstituteHarm(
  original: readonly Acl[] | null,
  substitute: readonly Acl[],
  session: SessionIdentities,
): string | null {
  const { acl, users } = describeSubstitute(original, substitute, session);
  if (original === null) return `the znode's ACL is unknown, and the substitute ${acl} may lock its users out`;
  if (users !== '') return `${HIDDEN} ${acl} would lock out ${users}`;
  return addsReader(original, substitute) ? `${HIDDEN} ${acl} would let this session's user read it` : null;
}

/** Returns why the ACL that a new znode inherits would give a private value more readers. */
function describeInheritedHarm(
  path: string,
  { data }: NodeRecord,
  acl: readonly Acl[],
  privateValues: PrivateValueIndex,
): string | null {
  const value = data?.length ? data : null;
  if (value !== null && privateValues.isExposedBy(path, value, acl)) return EXPOSED;
  return privateValues.isWiderThanExtraSibling(path, acl, value !== null) ? REPLACES_PRIVATE : null;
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

const skipWithoutSafeAcl = (step: ZnodeStep, message: string): ZnodeStep =>
  refuseWrite(step, 'leave', { reason: 'aclNotStated', message });

/** Guards a new znode whose source has hidden digest hashes. */
export function guardSubstituteAcls({ session, raise }: RuleContext): WriteRule {
  return (step) => {
    if (!isCreate(step) || step.reason !== 'aclMasked') return step;

    const harm = describeSubstituteHarm(step.want.acl, step.newAcl.acl, session);
    return harm === null || raise('substituteAcl', step.path, harm) ? step : skipWithoutSafeAcl(step, harm);
  };
}

/** Guards a new znode that may be a renamed private one, and that gets no ACL from its source. */
export function guardRenamedValues({ privateValues, raise }: PrivateValueContext): WriteRule | undefined {
  if (privateValues === null) return undefined;

  return (step) => {
    if (!isCreate(step) || !step.newAcl.isDefault || step.reason === 'aclMasked') return step;

    const { path, want } = step;
    const acl = ignoreOwnLogin(step.newAcl.acl);
    const harm = describeInheritedHarm(path, want, acl, privateValues);
    if (harm !== null)
      return raise('exposesValue', path) ? addWarnings(step, 'exposesValue') : skipWithoutSafeAcl(step, harm);

    const mayReplacePrivate = want.data?.length && privateValues.isWiderThanExtra(acl);
    return mayReplacePrivate ? addWarnings(step, 'replacesPrivate') : step;
  };
}

/** Guards an update that writes only one of the data and the ACL. */
export function guardExposingUpdates({ privateValues, raise }: PrivateValueContext): WriteRule {
  return (step) => {
    const source = asNodeRecord(step.source);
    const current = asNodeRecord(step.target);
    if (step.action !== 'change' || source === null || current === null) return step;

    const exposure = findExposure(step.differences, source, current, privateValues);
    if (exposure === null) return step;
    return raise('exposesValue', step.path)
      ? addWarnings(step, 'exposesValue')
      : skipZnode(step, exposure.reason, exposure.message, false);
  };
}
