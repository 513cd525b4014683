/**
 * Guards a job that ignores the ACLs of its source. Such a job must not publish a znode that is private in the source,
 * or create an open znode below a protected parent, unless the user agrees.
 */

import type { Acl } from '../../model/acl.ts';
import type { RaiseHazardFn } from '../hazard-gate.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import { isPrivateAcl } from './acl-rules.ts';
import { addReportWarnings } from './node-reports.ts';
import type { NodeWriteStrategy } from './strategy.ts';

/** Whether everyone could read a private source znode under this ACL. An unknown ACL is no evidence of that. */
const isPublishedBy = (source: NodeRecord, acl: readonly Acl[] | null): boolean =>
  source.defaultAcl !== true && isPrivateAcl(source.acl) && acl !== null && !isPrivateAcl(acl);

/** Guards a job whose new znodes get `world:anyone:cdrwa`. */
export function guardOpenAcls(strategy: NodeWriteStrategy, raise: RaiseHazardFn): NodeWriteStrategy {
  return {
    ...strategy,
    reviewCreate(path, planned, ...rest) {
      const report = strategy.reviewCreate?.(path, planned, ...rest) ?? planned;
      if (report.action === 'create' && report.warnings?.includes('widerThanParent')) raise('opensParent', path);
      return report;
    },
  };
}

/** Guards a job whose znodes keep their ACL, or get their parent's or a stated one. */
export function guardInheritedAcls(strategy: NodeWriteStrategy, raise: RaiseHazardFn): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      if (choice?.decision.action !== 'change' || choice.want === null) return choice;
      if (!isPublishedBy(choice.want, asNodeRecord(b)?.acl ?? null)) return choice;

      raise('publishesValue', path);
      const warnings = [...new Set([...(choice.decision.warnings ?? []), 'exposesValue' as const])];
      return { ...choice, decision: { ...choice.decision, warnings } };
    },
    reviewCreate(path, planned, want, acl, source) {
      const isPublished = isPublishedBy(source, acl);
      const warned = isPublished ? addReportWarnings(planned, ['exposesValue']) : planned;
      const report = strategy.reviewCreate?.(path, warned, want, acl, source) ?? warned;
      if (report.action !== 'create') return report;

      if (isPublished) raise('publishesValue', path);
      if (report.warnings?.includes('opensParent')) raise('opensParent', path);
      return report;
    },
  };
}
