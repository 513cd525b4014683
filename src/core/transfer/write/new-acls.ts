/** Chooses the ACL of each new znode, and warns about its consequences. */

import { expandAuthSchemeAclEntries } from '../../model/acl-change.ts';
import { listAuthenticatedIdentities } from '../../model/acl-rights.ts';
import { OPEN_ACL } from '../../model/acl.ts';
import type { HazardKind } from '../../model/hazards.ts';
import { getPublicPerms } from '../../model/public-access.ts';
import type { JobOptions } from '../api.ts';
import type { NodeRecord } from '../record.ts';
import {
  chooseInitialAcl,
  findCounterBlockedByAcl,
  findDefaultCounterBlockedByAcl,
  inheritsAcl,
  type CounterOptions,
  type InitialAclPlan,
  type NodeWriteRefusal,
} from './acl-rules.ts';
import { findAclWarnings } from './acl-warnings.ts';
import { getProtectedPerms, inheritParentAcl, isWiderThanParent, type ParentAcls } from './ancestor-acls.ts';
import type { RuleContext } from './rule-context.ts';
import { addWarnings, refuseWrite, type WriteRule, type ZnodeStep } from './step.ts';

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

/** Sets the `newAcl` of each create, or fails the create if it can get no ACL. */
export function chooseNewAcl(context: RuleContext, counters: Omit<CounterOptions, 'session'>): WriteRule {
  const { session, copiesAcls } = context;
  const counterOptions = { ...counters, session };

  return (step) => {
    const { action, want, hasChildren, parentAcls } = step;
    if (action !== 'create' || want === null || parentAcls === null) return step;

    const wanted = chooseFinalAcl(context, want, parentAcls);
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
      isDefault: grant.masked || inheritsAcl(want, copiesAcls),
      counter,
    };
    const chosen = grant.masked ? { ...step, ...SUBSTITUTE_ACL, newAcl } : { ...step, newAcl };
    return addWarnings(chosen, ...listWarnings(context, want, parentAcls, grant));
  };
}

/** Returns the ACL that a new znode should end up with: the open or stated ACL, an inherited one, or that of the source. */
function chooseFinalAcl(
  context: RuleContext,
  source: NodeRecord,
  parent: ParentAcls,
): Pick<NodeRecord, 'acl' | 'aclMasked'> | NodeWriteRefusal {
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

  const needsHint = isForOtherLogin(context) && run.options.acl && inherited.reason === 'parentAclUnknown';
  return needsHint ? { ...inherited, message: `${inherited.message}. ${INHERIT_ACL_HINT}` } : inherited;
}

function listWarnings(
  context: RuleContext,
  source: NodeRecord,
  parent: ParentAcls,
  grant: InitialAclPlan,
): HazardKind[] {
  const { run, session } = context;
  const { newAcl: stated } = run.options;
  const acl = grant.final ?? grant.acl;
  const warnings = isForOtherLogin(context) ? [] : findAclWarnings(null, acl, session);

  // A substitute ACL has its own warning, so it counts only if the ACL of the source is wider too.
  const compared = grant.masked && source.acl !== null ? [acl, source.acl] : [acl];
  const isWider = opensAcls(context)
    ? getProtectedPerms(parent) !== 0
    : compared.every((each) => isWiderThanParent(parent, expandAuthSchemeAclEntries(each, session)));
  if (isWider) warnings.push('widerThanParent');
  if (stated && (getPublicPerms(stated) & getProtectedPerms(parent)) !== 0) warnings.push('opensParent');
  return warnings;
}
