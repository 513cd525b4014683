/** Compares the steps of a dry run with a saved plan. */

import { joinMessages, prefixMessage, type KeyedMessage } from '../../base/keyed-message.ts';
import { znodeExists } from '../../client/znode-existence.ts';
import { planMessages } from '../../messages/plans.ts';
import { escapeForDisplay, unescapeDisplayText } from '../../model/display-escape.ts';
import { UsageError } from '../../model/errors.ts';
import { isUnwritable } from '../../model/skip-reasons.ts';
import { findPathViolation, isInSubtree } from '../../model/znode-path.ts';
import { listMissingParents } from '../write/create-parents.ts';
import { describeUnwritable } from '../write/node-reports.ts';
import type { CopySides } from '../write/rule-context.ts';
import type { StepReader } from '../write/show-steps.ts';
import { isReported, type ReportedStep } from '../write/step.ts';
import { compareVersions, compareWrites } from './compare-znodes.ts';
import { describeStep, describeVersions, type PlannedVersions } from './describe-writes.ts';
import type { PlannedZnode, SavedPlan } from './plan.ts';

const MAX_NAMED_DIFFERENCES = 20;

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

  constructor(job: CopySides, plan: SavedPlan, find: (relative: string) => PlannedZnode | undefined) {
    this.#job = job;
    this.#plan = plan;
    this.#find = find;
  }

  readonly read: StepReader = (step) => {
    const planned = this.#find(step.path);
    if (planned === undefined) return;

    const hasResult = step.findings.hasPlannedResult === true;
    this.#states.set(planned, { ...describeVersions(this.#job, step), hasResult });
    // Of two steps for a znode, each must pass.
    if (isReported(step) && step.reason !== 'below' && this.#verdicts.get(planned) == null)
      this.#verdicts.set(planned, this.#judge(planned, step));
  };

  #judge(planned: PlannedZnode, step: ReportedStep): KeyedMessage | null {
    if (step.action === 'same') return this.#judgeUnwritten(planned);

    // The hazard `writeFails` refuses a forbidden write with its explanation, unless the job would keep going.
    const write = describeStep(this.#job, step);
    const isRefusedAnyway = isUnwritable(step) && !this.#job.run.hazards.accepts('writeFails');
    if (write !== null && (step.action !== 'fail' || isRefusedAnyway)) return compareWrites(planned, write);

    const state = step.reason === 'unreadable' ? undefined : this.#states.get(planned);
    return (state && compareVersions(planned, state)) ?? planMessages.skipped({ reason: describeUnwritable(step) });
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

    const differences = [
      ...(await this.#listUnlistedParents()).map((path) => prefixMessage(path, planMessages.unlistedParent())),
      ...znodes.flatMap((planned) => {
        const verdict = this.#verdicts.get(planned);
        return verdict == null ? [] : [prefixMessage(planned.path, verdict)];
      }),
    ];
    if (differences.length === 0) return;

    const n = differences.length - MAX_NAMED_DIFFERENCES;
    const lines = [...differences.slice(0, MAX_NAMED_DIFFERENCES), ...(n > 0 ? [planMessages.more({ n })] : [])];
    throw new UsageError('PlanMismatch', joinMessages('line', [planMessages.differs(), ...lines]));
  }

  async #listUnlistedParents(): Promise<string[]> {
    const { run, to } = this.#job;
    const missing = (await listMissingParents(run, to)).map(escapeForDisplay);
    return missing.filter((path) => this.#plan.parents?.includes(path) !== true);
  }
}
