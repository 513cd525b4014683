/** Compares a pass that writes nothing with a saved plan. */

import { joinMessages, prefixMessage, type KeyedMessage } from '../../base/keyed-message.ts';
import { znodeExists } from '../../client/znode-existence.ts';
import { planMessages } from '../../messages/plans.ts';
import { escapeForDisplay, unescapeDisplayText } from '../../model/display-escape.ts';
import { UsageError } from '../../model/errors.ts';
import { isUnwritable } from '../../model/skip-reasons.ts';
import { findPathViolation, isInSubtree } from '../../model/znode-path.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import type { JobNodeResult } from '../api.ts';
import type { ValueChange } from '../values/map-pairs.ts';
import { toMaskedZnode } from '../values/masked-znode.ts';
import type { SecretPathTest } from '../values/ports.ts';
import { createChangeComparer } from '../values/value-comparers.ts';
import { listMissingParents } from '../write/create-parents.ts';
import type { ExtendedJob } from '../write/extensions.ts';
import { describeUnwritable } from '../write/node-reports.ts';
import { compareVersions, compareWrites, hasPlannedResult } from './compare-znodes.ts';
import { formatVersion, isLiveSource, WriteDescriber } from './describe-writes.ts';
import type { PlannedZnode, SavedPlan } from './plan.ts';

const MAX_NAMED_DIFFERENCES = 20;

interface ListedZnodeState extends Pick<PlannedZnode, 'targetVersion' | 'sourceVersion'> {
  readonly hasResult: boolean;
}

export class PlanCheck {
  readonly describer: WriteDescriber;
  readonly #job: ExtendedJob;
  readonly #plan: SavedPlan;
  readonly #isSecretPath: SecretPathTest;
  readonly #states = new Map<PlannedZnode, ListedZnodeState>();
  /** Null for a znode that is as the plan shows it. */
  readonly #verdicts = new Map<PlannedZnode, KeyedMessage | null>();

  constructor(job: ExtendedJob, plan: SavedPlan, isSecretPath: SecretPathTest) {
    this.describer = new WriteDescriber(job, createChangeComparer(isSecretPath));
    this.#job = job;
    this.#plan = plan;
    this.#isSecretPath = isSecretPath;
  }

  *observe(planned: PlannedZnode, change: ValueChange): TimeSlicedTask {
    const { a: target, b: source } = change;
    const targetVersion = formatVersion(target);
    const sourceVersion = isLiveSource(this.#job.from) ? formatVersion(source) : undefined;
    const isWritten = target !== null && targetVersion !== planned.targetVersion;
    const znode = toMaskedZnode(change, this.#isSecretPath);
    const hasResult = isWritten && (yield* hasPlannedResult(planned, target, znode));

    this.#states.set(planned, { targetVersion, sourceVersion, hasResult });
    yield* this.describer.observe(change);
  }

  addResult(planned: PlannedZnode, item: JobNodeResult): void {
    // Of two results for a znode, each must pass.
    if (this.#verdicts.get(planned) == null) this.#verdicts.set(planned, this.#judge(planned, item));
  }

  #judge(planned: PlannedZnode, item: JobNodeResult): KeyedMessage | null {
    const write = this.describer.describe(item);
    if (item.action === 'same') return this.#judgeUnwritten(planned);

    // The hazard `writeFails` refuses a forbidden write with its explanation, unless the job would keep going.
    const isRefusedAnyway = isUnwritable(item) && !this.#job.run.hazards.accepts('writeFails');
    if (write !== null && (item.action !== 'fail' || isRefusedAnyway)) return compareWrites(planned, write);

    const state = item.reason === 'unreadable' ? undefined : this.#states.get(planned);
    return (state && compareVersions(planned, state)) ?? planMessages.skipped({ reason: describeUnwritable(item) });
  }

  /** Judges a znode that equals its source. */
  #judgeUnwritten(planned: PlannedZnode): KeyedMessage | null {
    const state = this.#states.get(planned);
    if (state?.hasResult === true) return null;
    return (state && compareVersions(planned, state)) ?? planMessages.notWritten();
  }

  /** A review does not report identical znodes, and no pass reports one that neither side has. */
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
