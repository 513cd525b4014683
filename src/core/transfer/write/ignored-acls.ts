/**
 * Guards a job that ignores the ACLs of its source. Such a job must not publish a znode that is private in the source,
 * or create an open znode below a protected parent, unless the user agrees.
 */

import { asNodeRecord } from '../source.ts';
import { isPrivateAcl } from './acl-rules.ts';
import type { RuleContext } from './rule-context.ts';
import { addWarnings, isCreate, type WriteRule, type ZnodeStep } from './step.ts';

/** Whether everyone could read a private source znode after the step. An unknown ACL is no evidence of that. */
function publishesValue({ want, newAcl, target }: ZnodeStep): boolean {
  const acl = newAcl?.acl ?? asNodeRecord(target)?.acl ?? null;
  return want !== null && want.defaultAcl !== true && isPrivateAcl(want.acl) && acl !== null && !isPrivateAcl(acl);
}

/** Whether the job's znodes keep their ACL, or get their parent's or a stated one. */
const inheritsAcls = ({ run: { options } }: RuleContext): boolean => !options.acl && options.openAcl !== true;

/** Guards a job whose new znodes get `world:anyone:cdrwa`. */
export function guardOpenAcls({ run: { options }, raise }: RuleContext): WriteRule | undefined {
  if (options.acl || options.openAcl !== true) return undefined;

  return (step) => {
    if (isCreate(step) && step.warnings?.includes('widerThanParent')) raise('opensParent', step.path);
    return step;
  };
}

/** A review needs this warning for its token. `guardInheritedAcls` raises the hazard if the create remains. */
export function warnAboutPublishedCreates(context: RuleContext): WriteRule | undefined {
  if (!inheritsAcls(context)) return undefined;

  return (step) => (isCreate(step) && publishesValue(step) ? addWarnings(step, 'exposesValue') : step);
}

export function guardInheritedAcls(context: RuleContext): WriteRule | undefined {
  if (!inheritsAcls(context)) return undefined;

  const { raise } = context;
  return (step) => {
    if (isCreate(step)) {
      if (publishesValue(step)) raise('publishesValue', step.path);
      if (step.warnings?.includes('opensParent')) raise('opensParent', step.path);
      return step;
    }
    if (step.action !== 'change' || !publishesValue(step)) return step;

    raise('publishesValue', step.path);
    return { ...step, warnings: [...new Set([...(step.warnings ?? []), 'exposesValue' as const])] };
  };
}
