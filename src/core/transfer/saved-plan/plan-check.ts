/** Compares the steps of a dry run with a saved plan. */

import { joinMessages, prefixMessage, type KeyedMessage } from '../../base/keyed-message.ts';
import { znodeExists } from '../../client/znode-existence.ts';
import { planMessages } from '../../messages/plans.ts';
import { escapeForDisplay, unescapeDisplayText } from '../../model/display-escape.ts';
import { UsageError } from '../../model/errors.ts';
import { isUnwritable } from '../../model/skip-reasons.ts';
import { findPathViolation, isInSubtree } from '../../model/znode-path.ts';
import { listMissingParents } from '../write/create-parents.ts';
import type { CopySides } from '../write/rule-context.ts';
import type { StepReader } from '../write/show-steps.ts';
import { isReported, isWrite, type ReportedStep, type ZnodeStep } from '../write/step.ts';
import { compareVersions, compareWrites } from './compare-znodes.ts';
import { describeStep, describeVersions, toPlannedPath, type PlannedVersions } from './describe-writes.ts';
import type { PlannedZnode, SavedPlan } from './plan.ts';

const MAX_NAMED_DIFFERENCES = 20;
const UNLISTED_MESSAGES: Partial<Record<ZnodeStep['action'], () => KeyedMessage>> = {
  create: planMessages.unlistedCreate,
  remove: planMessages.unlistedDeletion,
};

interface ListedZnodeState extends PlannedVersions {
  readonly hasResult: boolean;
}

export class PlanCheck {
  readonly #job: CopySides;
  readonly #plan: SavedPlan;
  readonly #find: (relative: string) => PlannedZnode | undefined;
  readonly #states = new Map<PlannedZnode, ListedZnodeState>();
  /** Null for a znode that is as the plan shows it. */
  readonly #verdicts = new Map<PlannedZnode, KeyedMessage | null>();
  /** The number of verdicts that a new plan would get too. */
  #obstacles = 0;
  /** The first writes that the plan lacks, and the number of all. */
  readonly #unlisted: KeyedMessage[] = [];
  #unlistedCount = 0;

  constructor(job: CopySides, plan: SavedPlan, find: (relative: string) => PlannedZnode | undefined) {
    this.#job = job;
    this.#plan = plan;
    this.#find = find;
  }

  readonly read: StepReader = (step) => {
    const planned = this.#find(step.path);
    if (planned === undefined) return this.#noteUnlisted(step);

    const hasResult = step.findings.hasPlannedResult === true;
    this.#states.set(planned, { ...describeVersions(this.#job, step), hasResult });
    // Of two steps for a znode, each must pass.
    if (isReported(step) && step.reason !== 'below' && this.#verdicts.get(planned) == null)
      this.#verdicts.set(planned, this.#judge(planned, step));
  };

  /** The job has skipped every unlisted write that does not make the plan outdated. */
  #noteUnlisted(step: ZnodeStep): void {
    if (!isWrite(step) && step.action !== 'fail') return;
    if (this.#unlistedCount++ >= MAX_NAMED_DIFFERENCES) return;

    const message = UNLISTED_MESSAGES[step.refusedAction ?? step.action] ?? planMessages.unlistedUpdate;
    this.#unlisted.push(prefixMessage(toPlannedPath(this.#job, step.path), message()));
  }

  #judge(planned: PlannedZnode, step: ReportedStep): KeyedMessage | null {
    if (step.action === 'same') return this.#judgeUnwritten(planned);

    // The hazard `writeFails` refuses a forbidden write with its explanation, unless the job would keep going.
    const write = describeStep(this.#job, step);
    const isRefusedAnyway = isUnwritable(step) && !this.#job.run.hazards.accepts('writeFails');
    if (write !== null && (step.action !== 'fail' || isRefusedAnyway)) return this.#judgeWrite(planned, write, step);

    const state = step.reason === 'unreadable' ? undefined : this.#states.get(planned);
    const moved = state && compareVersions(planned, state);
    return moved ?? this.#addObstacle(planMessages.skipped({ reason: step.message ?? step.reason ?? '' }));
  }

  /** The ACL of a new znode comes from the command and its login, and not from the plan. */
  #judgeWrite(planned: PlannedZnode, write: PlannedZnode, { reason }: ZnodeStep): KeyedMessage | null {
    const verdict = compareWrites(planned, write);
    const differsOnlyInAcl =
      write.action === 'create' && compareWrites(planned, { ...write, acl: planned.acl }) === null;
    if (verdict === null || !differsOnlyInAcl) return verdict;

    const advice = reason === 'aclMasked' ? planMessages.needsAdmin() : planMessages.needsAclOption();
    return this.#addObstacle(joinMessages('space', [verdict, advice]));
  }

  #addObstacle(verdict: KeyedMessage): KeyedMessage {
    this.#obstacles++;
    return verdict;
  }

  /** Judges a znode that equals its source. */
  #judgeUnwritten(planned: PlannedZnode): KeyedMessage | null {
    const state = this.#states.get(planned);
    if (state?.hasResult === true) return null;
    return (state && compareVersions(planned, state)) ?? planMessages.notWritten();
  }

  /** Judges a znode that the job ignores, or that neither side has. */
  async #judgeUnreported(planned: PlannedZnode): Promise<KeyedMessage | null> {
    if (planned.action !== 'delete') return this.#judgeUnwritten(planned);

    const { run, to } = this.#job;
    const path = unescapeDisplayText(planned.path);
    const isInTarget = findPathViolation(path) === null && isInSubtree(path, to.path);
    const isDeleted = isInTarget && !(await run.endpoint(to).read((client) => znodeExists(client, path)));
    return isDeleted ? null : planMessages.notWritten();
  }

  /** @throws UsageError PlanMismatch */
  async finish(): Promise<void> {
    const { run, to } = this.#job;
    const { znodes } = this.#plan;
    const unreported = znodes.filter((planned) => !this.#verdicts.has(planned));
    await run.endpoint(to).scheduler.map(unreported, undefined, async (planned) => {
      this.#verdicts.set(planned, await this.#judgeUnreported(planned));
    });

    const parents = await this.#listUnlistedParents();
    const differences = [
      ...parents.map((path) => prefixMessage(path, planMessages.unlistedParent())),
      ...znodes.flatMap((planned) => {
        const verdict = this.#verdicts.get(planned);
        return verdict == null ? [] : [prefixMessage(planned.path, verdict)];
      }),
    ];
    const total = differences.length + this.#unlistedCount;
    if (total === 0) return;

    const title = total === this.#obstacles ? planMessages.cannotApply() : planMessages.differs();
    const named = [...differences, ...this.#unlisted].slice(0, MAX_NAMED_DIFFERENCES);
    const more = total > named.length ? [planMessages.more({ n: total - named.length })] : [];
    throw new UsageError('PlanMismatch', joinMessages('line', [title, ...named, ...more]));
  }

  async #listUnlistedParents(): Promise<string[]> {
    const { run, to } = this.#job;
    const missing = (await listMissingParents(run, to)).map(escapeForDisplay);
    return missing.filter((path) => this.#plan.parents?.includes(path) !== true);
  }
}
