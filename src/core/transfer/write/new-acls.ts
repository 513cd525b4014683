/** Chooses the ACL of each new znode, and warns about its consequences. */

import { expandAuthSchemeAclEntries } from '../../model/acl-change.ts';
import { maskDigestHashes } from '../../model/acl-comparison.ts';
import { listAuthenticatedIdentities } from '../../model/acl-rights.ts';
import { hasMaskedDigest, OPEN_ACL, type Acl } from '../../model/acl.ts';
import type { HazardKind } from '../../model/hazards.ts';
import { getPublicPerms } from '../../model/public-access.ts';
import type { JobOptions, NewAclChoice } from '../api.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import {
  addsReader,
  chooseInitialAcl,
  findCounterBlockedByAcl,
  findDefaultCounterBlockedByAcl,
  findTemporaryPerms,
  ignoreOwnLogin,
  inheritsAcl,
  type CounterOptions,
  type InitialAclPlan,
  type NodeWriteRefusal,
} from './acl-rules.ts';
import { findAclWarnings } from './acl-warnings.ts';
import {
  getFormerParent,
  getProtectedPerms,
  inheritParentAcl,
  isWiderThanParent,
  type ParentAcls,
} from './ancestor-acls.ts';
import { createDecision } from './decide.ts';
import type { RuleContext } from './rule-context.ts';
import { addWarnings, refuseWrite, toStep, type WriteRule, type ZnodeStep } from './step.ts';
import type { WideningGuard } from './widening-guard.ts';

/** Lets a job give a new znode its parent's ACL, where that of the source would open the parent. */
export interface ParentAclDefault {
  /** Whether the user or a saved plan has chosen the source's ACL for this znode. */
  readonly keepsSourceAcl: (path: string) => boolean;
  /** It replaces a parent's ACL that is hidden. */
  readonly stated: readonly Acl[] | undefined;
}

interface NewAclContext extends RuleContext {
  readonly widening: WideningGuard | undefined;
  readonly parentAclDefault: ParentAclDefault | undefined;
}

interface FinalAcl extends Pick<NodeRecord, 'acl' | 'aclMasked'> {
  readonly choice?: NewAclChoice;
}

/** Its warning replaces those that the step already has. */
const SUBSTITUTE_ACL: Pick<ZnodeStep, 'reason' | 'message' | 'warnings'> = {
  reason: 'aclMasked',
  warnings: ['aclNotCopied'],
  message:
    "the source ACL is only partly known, so the znode was created with the known entries and this session's identities",
};

/** A saved plan shows the ACL of a new znode as this login sees it, even if masked, because another one applies it. */
const isForOtherLogin = ({ run }: RuleContext): boolean => run.options.plannedLogin === 'other';

/** With `--inherit-acl`, the user says that the login which applies the plan can read the hashes that this one cannot. */
export const leavesAclToAdmin = ({ plannedLogin, acl, newAcl }: JobOptions): boolean =>
  plannedLogin === 'other' && !acl && newAcl === undefined;

export const INHERIT_ACL_HINT = 'If the login that applies the plan has ADMIN permission, use --inherit-acl';

const opensAcls = ({ run: { options } }: RuleContext): boolean => !options.acl && options.openAcl === true;

/** A resumed job may find a znode that it has created with its parent's ACL. That is no difference from the source. */
export function keepChosenAcls({ run, parentAclDefault }: NewAclContext): WriteRule | undefined {
  if (!run.resumed || parentAclDefault === undefined) return undefined;

  return (step) => {
    const { path, want, differences } = step;
    const current = asNodeRecord(step.target);
    if (run.log.findEarlierWrite(path) !== 'create' || differences.join() !== 'acl' || current === null) return step;

    const isSourceOpen = want?.acl != null && getPublicPerms(want.acl) !== 0;
    const hasFinalAcl = current.stat?.aversion === 0 && findTemporaryPerms(current) === null;
    return isSourceOpen && hasFinalAcl ? toStep(step, createDecision('same'), null) : step;
  };
}

/** Sets the `newAcl` of each create, or fails the create if it can get no ACL. */
export function chooseNewAcl(context: NewAclContext, counters: Omit<CounterOptions, 'session'>): WriteRule {
  const { session, copiesAcls } = context;
  const counterOptions = { ...counters, session };

  return (step) => {
    const { path, action, want, hasChildren, parentAcls } = step;
    if (action !== 'create' || want === null || parentAcls === null) return step;

    const wanted = chooseProtectingAcl(context, path, want, parentAcls) ?? chooseFinalAcl(context, want, parentAcls);
    if ('reason' in wanted) return refuseWrite(step, 'fail', wanted);

    const counter =
      findCounterBlockedByAcl(counterOptions, want, wanted.acl, hasChildren) ??
      findDefaultCounterBlockedByAcl(counterOptions, want, wanted.acl, hasChildren);
    const grant =
      isForOtherLogin(context) && wanted.acl !== null
        ? { acl: wanted.acl, final: null, masked: false }
        : chooseInitialAcl(wanted, hasChildren, session, counter !== undefined);
    if ('reason' in grant) return refuseWrite(step, 'fail', grant);

    const newAcl = {
      acl: grant.final ?? grant.acl,
      temporary: grant.final === null ? null : grant.acl,
      isDefault: grant.masked || inheritsAcl(want, copiesAcls) || replacesSourceAcl(wanted.choice),
      counter,
      choice: wanted.choice,
    };
    const chosen = grant.masked ? { ...step, ...SUBSTITUTE_ACL, newAcl } : { ...step, newAcl };
    return addWarnings(chosen, ...listWarnings(context, want, parentAcls, grant, wanted.choice));
  };
}

const replacesSourceAcl = (choice: NewAclChoice | undefined): boolean => choice === 'parent' || choice === 'stated';

/** If the parent's hashes are hidden, digest users are compared by name. An unreadable ACL is no evidence. */
const parentAddsReader = (source: readonly Acl[], { acl }: ParentAcls): boolean =>
  acl !== null && addsReader(hasMaskedDigest(acl) ? maskDigestHashes(source) : source, acl);

/** Returns null unless the source's ACL would open the parent, and the job may use the parent's instead. */
function chooseProtectingAcl(
  { run, session, widening, parentAclDefault }: NewAclContext,
  path: string,
  source: NodeRecord,
  parentAcls: ParentAcls,
): FinalAcl | null {
  const parent = getFormerParent(parentAcls);
  if (parentAclDefault === undefined || source.acl === null || widening?.wouldOpen(source, parent) !== true)
    return null;
  if (parentAddsReader(source.acl, parent)) return null;

  const { keepsSourceAcl, stated } = parentAclDefault;
  const ofSource = { acl: source.acl, aclMasked: source.aclMasked };
  if (keepsSourceAcl(path)) return { ...ofSource, choice: 'source' };

  const inherited = inheritParentAcl(parent, null, listAuthenticatedIdentities(session), leavesAclToAdmin(run.options));
  if (!('reason' in inherited)) return { ...inherited, aclMasked: false, choice: 'parent' };
  return stated ? { acl: stated, aclMasked: false, choice: 'stated' } : { ...ofSource, choice: 'unstated' };
}

/** Returns the ACL that a new znode should end up with: the open or stated ACL, an inherited one, or that of the source. */
function chooseFinalAcl(context: NewAclContext, source: NodeRecord, parent: ParentAcls): FinalAcl | NodeWriteRefusal {
  const { run, session, copiesAcls } = context;
  const { newAcl: stated } = run.options;
  if (stated || opensAcls(context)) return { acl: stated ?? OPEN_ACL, aclMasked: false };
  if (!inheritsAcl(source, copiesAcls)) return source;

  const limit = copiesAcls && source.defaultAcl !== true ? source.acl : null;
  const inherited = inheritParentAcl(
    parent,
    limit,
    listAuthenticatedIdentities(session),
    leavesAclToAdmin(run.options),
  );
  if (!('reason' in inherited)) return { aclMasked: false, ...inherited };

  const forHiddenParent = limit === null ? context.parentAclDefault?.stated : undefined;
  if (forHiddenParent) return { acl: forHiddenParent, aclMasked: false, choice: 'stated' };

  const needsHint = isForOtherLogin(context) && run.options.acl && inherited.reason === 'parentAclUnknown';
  return needsHint ? { ...inherited, message: `${inherited.message}. ${INHERIT_ACL_HINT}` } : inherited;
}

function listWarnings(
  context: RuleContext,
  source: NodeRecord,
  parent: ParentAcls,
  grant: InitialAclPlan,
  choice: NewAclChoice | undefined,
): HazardKind[] {
  const { run, session, copiesAcls } = context;
  const acl = grant.final ?? grant.acl;
  const stated = choice === 'stated' ? acl : run.options.newAcl;
  const warnings = isForOtherLogin(context) ? [] : findAclWarnings(null, acl, session);

  // A substitute ACL has its own warning, so it counts only if the ACL of the source is wider too.
  const compared = grant.masked && source.acl !== null ? [acl, source.acl] : [acl];
  // A parent that this job creates may have `auth` entries too.
  const expand = (each: readonly Acl[]) => expandAuthSchemeAclEntries(each, session);
  const storedParent = { ...parent, acl: parent.acl && expand(parent.acl) };
  const isWider = opensAcls(context)
    ? getProtectedPerms(parent) !== 0
    : compared.every((each) => isWiderThanParent(storedParent, expand(each)));
  if (isWider) warnings.push('widerThanParent');
  if (stated && (getPublicPerms(stated) & getProtectedPerms(parent)) !== 0) warnings.push('opensParent');

  const statedInsteadOf = choice === 'stated' && !inheritsAcl(source, copiesAcls) ? source.acl : null;
  if (statedInsteadOf !== null && addsReader(statedInsteadOf, ignoreOwnLogin(acl))) warnings.push('exposesValue');
  return warnings;
}
