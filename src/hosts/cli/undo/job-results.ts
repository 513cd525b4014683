/** Turns the results of an undo into those of a transfer, which scripts know: one for each znode, below one root. */

import type { HistoryOperation, OnlyCopy } from '#app/history/contract/history.ts';
import type { UndoPlan } from '#app/history/service/undo-plan.ts';
import type { UndoDetailsListener } from '#app/history/service/undo-run.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import type { JobNodeResult, JobProgress, JobResult, TransferZnodeAction } from '#core/transfer/api.ts';
import { CONSOLE_UNDO_TEXTS_EN } from '#features/console/core/texts/undo.ts';

const REASON_TEXTS: Readonly<Record<string, string>> = CONSOLE_UNDO_TEXTS_EN;
const RULE_REASONS = ['ephemeral', 'exposesValue', 'aclMasked', 'writesFailed'];
const SUBSTITUTE_ACL_REMARK = 'with a substitute ACL, because its own was hidden';
/** Of two results for one znode, the one with the later action is reported. */
const ACTIONS_BY_WEIGHT: readonly TransferZnodeAction[] = ['same', 'change', 'create', 'remove', 'leave', 'fail'];

export class UndoJobResults implements UndoDetailsListener {
  readonly #operation: HistoryOperation;
  readonly #counts = { create: 0, change: 0, remove: 0, same: 0, leave: 0, fail: 0 };
  readonly #leftOut: Record<string, number> = {};
  readonly #parents = { createdParents: [] as string[], deletedParents: [] as string[] };
  #pairedPaths: ReadonlySet<string> = new Set();
  readonly #firstOfPair = new Map<string, JobNodeResult>();
  /** The reasons of all results. */
  readonly reasons = new Set<string | null>();
  /** Names the ClickHouse tables whose versions are left unequal. */
  unequalTables: string | undefined;
  /** Shows the ACLs that would replace hidden ones. */
  substitutes: readonly KeyedMessage[] = [];

  constructor(operation: HistoryOperation) {
    this.#operation = operation;
  }

  onPlan({ dataAndAclPaths }: UndoPlan): void {
    this.#pairedPaths = dataAndAclPaths;
  }

  onUnequalTables(paths: string): void {
    this.unequalTables = paths;
  }

  onSubstitutes(substitutes: readonly KeyedMessage[]): void {
    this.substitutes = substitutes;
  }

  onOnlyCopy(onlyCopy: OnlyCopy): never {
    const target = escapeForDisplay(this.#operation.path);
    throw new UsageError('OnlyCopy', `${target} was left as it is, because ${describeOnlyCopy(onlyCopy)}`);
  }

  /** Returns the results that are complete. */
  add(items: readonly JobNodeResult[]): JobNodeResult[] {
    return items.flatMap((item) => (this.#takeAside(item) ? [] : this.#pair(item))).map((item) => this.#count(item));
  }

  /** Returns the results that still lack their second half, because the job has ended early. */
  flush(): JobNodeResult[] {
    return [...this.#firstOfPair.values()].map((item) => this.#count(item));
  }

  toProgress(progress: JobProgress): JobProgress {
    return { ...progress, counts: { ...this.#counts }, leftOut: { ...this.#leftOut } };
  }

  toResult(result: JobResult): JobResult {
    const parents = Object.entries(this.#parents).filter(([, paths]) => paths.length > 0);
    const progress = this.toProgress(result.progress);
    return { ...result, ...Object.fromEntries(parents), progress, resumable: result.state !== 'done' };
  }

  /** The ancestors of the root have absolute paths, and are listed in the summary. A partial archive has a notice. */
  #takeAside({ path, action, reason }: JobNodeResult): boolean {
    if (reason === 'HistoryDamaged' && this.#operation.archive?.isPartial === true) return true;
    if (reason !== 'emptyParent' && !(path.startsWith('/') && (action === 'remove' || action === 'create')))
      return false;

    const absolute = path.startsWith('/') ? path : toAbsolutePath(this.#operation.path, path);
    this.#parents[action === 'remove' ? 'deletedParents' : 'createdParents'].push(absolute);
    return true;
  }

  #pair(item: JobNodeResult): JobNodeResult[] {
    if (this.#pairedPaths.size === 0 || !this.#pairedPaths.has(toAbsolutePath(this.#operation.path, item.path)))
      return [item];

    const first = this.#firstOfPair.get(item.path);
    if (first === undefined) {
      this.#firstOfPair.set(item.path, item);
      return [];
    }
    this.#firstOfPair.delete(item.path);
    const weightier = ACTIONS_BY_WEIGHT.indexOf(item.action) > ACTIONS_BY_WEIGHT.indexOf(first.action) ? item : first;
    const differences = (['data', 'acl'] as const).filter((each) =>
      [first, item].some((half) => half.differences.includes(each)),
    );
    return [{ ...first, ...item, ...weightier, differences, dataLength: Math.max(first.dataLength, item.dataLength) }];
  }

  #count(item: JobNodeResult): JobNodeResult {
    const { action, reason, message } = item;
    this.#counts[action]++;
    if (reason === null) return item;

    this.reasons.add(reason);
    if (action === 'leave' && RULE_REASONS.includes(reason)) this.#leftOut[reason] = (this.#leftOut[reason] ?? 0) + 1;
    if (action === 'create' && reason === 'aclMasked') return { ...item, message: SUBSTITUTE_ACL_REMARK };
    return { ...item, message: message ?? REASON_TEXTS[`undoReason.${reason}`] ?? null };
  }
}

export function describeOnlyCopy({ path, originalPath }: OnlyCopy): string {
  const original = originalPath === null ? 'its original' : escapeForDisplay(originalPath);
  return `${escapeForDisplay(path)} may be the only copy: ${original} is missing, unreadable or different now. Compare both sides with "zooscope diff", copy back what you need, and delete the rest yourself. If a later command moved or deleted the source and is not undone yet, you can undo that one first instead`;
}
