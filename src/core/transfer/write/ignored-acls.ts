/**
 * Guards a job that ignores the ACLs of its source. Such a job must not publish a znode that is private in the source,
 * or create an open znode below a private parent, unless the user agrees.
 */

import type { Acl } from '../../model/acl.ts';
import { UsageError } from '../../model/errors.ts';
import { formatWarningPaths } from '../../model/job-warnings.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import { isPrivateAcl } from './acl-rules.ts';
import { addReportWarnings } from './node-reports.ts';
import type { NodeWriteStrategy } from './strategy.ts';

const MAX_EXAMPLES = 3;

interface IgnoredAclGuardOptions {
  /** The absolute path of the target. */
  readonly root: string;
  /** Whether new znodes get `world:anyone:cdrwa` instead of their parent's ACL. */
  readonly openAcl: boolean;
  /** Whether such a write needs consent. Otherwise it only gets a warning, which a review shows. */
  readonly refuses: boolean;
  /** A dry run collects all such writes. A real job ends at the first. */
  readonly dryRun: boolean;
}

export const createOpenBelowPrivateError = (paths: string): UsageError =>
  new UsageError(
    'AclNotAccepted',
    `--no-acl would create open znodes below a private parent: ${paths}. Use --inherit-acl instead to give them their parent's ACL, or add --accept-acl to open them to everyone`,
  );

const createPublishedError = (paths: string): UsageError =>
  new UsageError(
    'AclNotAccepted',
    `these znodes are private in the source, but everyone could read them in the target: ${paths}. Omit --inherit-acl to copy their ACLs, or add --accept-acl to publish them`,
  );

/** Whether everyone could read a private source znode under this ACL. An unknown ACL is no evidence of that. */
const isPublishedBy = (source: NodeRecord, acl: readonly Acl[] | null): boolean =>
  source.defaultAcl !== true && isPrivateAcl(source.acl) && acl !== null && !isPrivateAcl(acl);

export class IgnoredAclGuard {
  readonly #options: IgnoredAclGuardOptions;
  readonly #found = { count: 0, paths: [] as string[] };

  constructor(options: IgnoredAclGuardOptions) {
    this.#options = options;
  }

  /** The error that ends a real job, or undefined if no write so far needs consent. */
  get refusal(): UsageError | undefined {
    if (this.#found.count === 0) return undefined;
    const paths = formatWarningPaths(this.#found);
    return this.#options.openAcl ? createOpenBelowPrivateError(paths) : createPublishedError(paths);
  }

  adapt(strategy: NodeWriteStrategy): NodeWriteStrategy {
    return this.#options.openAcl ? this.#guardOpenAcls(strategy) : this.#guardInheritedAcls(strategy);
  }

  #guardOpenAcls(strategy: NodeWriteStrategy): NodeWriteStrategy {
    return {
      ...strategy,
      reviewCreate: (path, planned, ...rest) => {
        const report = strategy.reviewCreate?.(path, planned, ...rest) ?? planned;
        if (report.action === 'create' && report.warnings?.includes('widerThanParent')) this.#add(path);
        return report;
      },
    };
  }

  #guardInheritedAcls(strategy: NodeWriteStrategy): NodeWriteStrategy {
    return {
      ...strategy,
      choose: (path, a, b, isOwnChange) => {
        const choice = strategy.choose(path, a, b, isOwnChange);
        if (choice?.decision.action !== 'change' || choice.want === null) return choice;
        if (!isPublishedBy(choice.want, asNodeRecord(b)?.acl ?? null)) return choice;

        this.#add(path);
        const warnings = [...new Set([...(choice.decision.warnings ?? []), 'exposesValue' as const])];
        return { ...choice, decision: { ...choice.decision, warnings } };
      },
      reviewCreate: (path, planned, want, acl, source) => {
        const isPublished = isPublishedBy(source, acl);
        const warned = isPublished ? addReportWarnings(planned, ['exposesValue']) : planned;
        const report = strategy.reviewCreate?.(path, warned, want, acl, source) ?? warned;
        if (isPublished && report.action === 'create') this.#add(path);
        return report;
      },
    };
  }

  #add(path: string): void {
    const { root, refuses, dryRun } = this.#options;
    if (!refuses) return;
    if (++this.#found.count <= MAX_EXAMPLES) this.#found.paths.push(toAbsolutePath(root, path));

    const refusal = dryRun ? undefined : this.refusal;
    if (refusal !== undefined) throw refusal;
  }
}
