/** Turns the steps of a dry run into a saved plan. */

import { InvariantError } from '../../base/invariant.ts';
import { describeHazard, labelHazard } from '../../model/hazard-refusal.ts';
import type { HazardFinding, HazardKind } from '../../model/hazards.ts';
import { escapeForDisplay } from '../../model/display-escape.ts';
import { isUncomparedKind } from '../../model/job-warnings.ts';
import { isMostOfTarget } from '../../model/mass-deletion.ts';
import { formatHexId } from '../../model/zxid.ts';
import { maskZnodeNames } from '../../values/readable-names.ts';
import type { JobResult, SelectedTransferZnode } from '../api.ts';
import type { HazardGate } from '../hazard-gate.ts';
import type { ValueComparer } from '../values/ports.ts';
import type { CopySides, RuleContext } from '../write/rule-context.ts';
import type { StepReader } from '../write/show-steps.ts';
import { isWrite, type ZnodeStep } from '../write/step.ts';
import { describeStep, isLiveSource } from './describe-writes.ts';
import { withCommittedLineEndings } from './part-selector.ts';
import {
  createPlanTooLargeError,
  MAX_PLAN_LENGTH,
  MAX_PLAN_ZNODES,
  type PlannedZnode,
  type PlanOptions,
  type SavedPlan,
} from './plan.ts';
import { refuseSecretPaths } from './secret-paths.ts';
import { recordSides, type PlanSides } from './sides.ts';

/** These are about the login that saves the plan, and not the one that applies it. */
const LOGIN_HAZARDS: readonly HazardKind[] = [
  'lockout',
  'possibleLockout',
  'notUndoable',
  'notRestorable',
  'undoLimit',
];
const MAX_NAMED_DELETIONS = 5;

const isShown = (kind: HazardKind): boolean => !LOGIN_HAZARDS.includes(kind) && !isUncomparedKind(kind);

/** The znodes that a review has selected, by their relative paths. */
export type PlanSelection = ReadonlyMap<string, Pick<SelectedTransferZnode, 'settings' | 'keepsAcl'>>;

declare module '../api.ts' {
  interface SavedPlanFields {
    /** Turns a dry run into a saved plan. */
    readonly recorder?: PlanRecorder | undefined;
  }
}

export class PlanRecorder {
  readonly selection: PlanSelection | undefined;
  readonly #compareValues: ValueComparer;
  readonly #znodes: PlannedZnode[] = [];
  #sides: PlanSides | undefined;
  /** It is undefined unless the source is a file, and the job covers all of it. */
  #start: { readonly zxid: bigint; readonly hazards: HazardGate } | undefined;
  #length = 0;

  /** @param compareValues It must mask secrets, as that of `--patch` does. */
  constructor(compareValues: ValueComparer, selection?: PlanSelection) {
    this.#compareValues = compareValues;
    this.selection = selection;
  }

  readonly compareValues: ValueComparer = (change) =>
    this.#compareValues(this.#copiesSettings(change.path) ? change : withCommittedLineEndings(change));

  /** Single settings are copied into the target's text, which keeps its line endings. */
  #copiesSettings(path: string): boolean {
    return this.selection?.get(path)?.settings !== undefined;
  }

  async recordSides(job: CopySides & Pick<RuleContext, 'opened' | 'only' | 'removeExtra'>): Promise<void> {
    const { run, from, to, opened, only, removeExtra } = job;
    this.#sides = await recordSides(job);

    // A command deletes the leftover items of lists, but a review offers that only among the extra znodes.
    const omitsLeftovers = this.selection !== undefined && !removeExtra && Boolean(opened.keys?.leftovers.size);
    if (!isLiveSource(from) && only === null && !omitsLeftovers)
      this.#start = { zxid: await run.endpoint(to).getSyncedZxid(to.path), hazards: run.hazards };
  }

  /** The reader throws UsageError BadPlan as soon as the plan is too large. */
  createReader(sides: CopySides): StepReader {
    return (step) => {
      if (step.reason === 'notInPlan') this.#start = undefined;

      const znode = describeStep(sides, step);
      if (znode !== null) this.#add(znode, step);
      if (this.#znodes.length > MAX_PLAN_ZNODES || this.#length > MAX_PLAN_LENGTH) throw createPlanTooLargeError();
    };
  }

  #add({ targetVersion, sourceVersion, ...znode }: PlannedZnode, step: ZnodeStep): void {
    const warnings = isWrite(step) ? (step.warnings ?? []) : [];
    const { settings, keepsAcl } = this.selection?.get(step.path) ?? {};
    const hazards = [...new Set(warnings.filter(isShown))].map((kind) => labelHazard(kind).text);
    const hasLf = znode.action !== 'delete' && step.want?.hasLocalCrlf === true && settings === undefined;
    this.#length += JSON.stringify(znode).length;
    this.#znodes.push({
      ...znode,
      ...(settings && { onlyListedSettings: true }),
      ...((keepsAcl === true || step.newAcl?.choice === 'parent') && { keepsAcl: true }),
      ...(hasLf && { lineEndings: 'lf' }),
      ...(hazards.length > 0 && { hazards }),
      targetVersion,
      sourceVersion,
    });
  }

  /**
   * Call this after the dry run is done.
   *
   * @throws UsageError BadPlan if a listed path has a secret.
   */
  toPlan(options: PlanOptions, result: JobResult): SavedPlan {
    if (this.#sides === undefined) throw new InvariantError('the dry run of the plan has not run');

    const { source, target, fingerprints } = this.#sides;
    refuseSecretPaths([source.path, target.path, ...this.#znodes.map(({ path }) => path)]);

    const hazards = this.#listHazards(result);
    const parents = result.createdParents?.map(escapeForDisplay);
    return {
      source,
      target,
      ...(this.#start?.hazards.hasUnwritable === false && { targetZxid: formatHexId(this.#start.zxid) }),
      ...options,
      ...(hazards.length > 0 && { hazards }),
      parents,
      znodes: this.#znodes,
      fingerprints,
    };
  }

  /** The reader must also see the hazards that the saving command has accepted. */
  #listHazards({ hazards = [], warnings = [], targetNodes: total = Infinity }: JobResult): string[] {
    const paths = this.#znodes.filter(({ action }) => action === 'delete').map(({ path }) => path);
    const deletion: HazardFinding[] = isMostOfTarget({ deleted: paths.length, total })
      ? [{ kind: 'deletesMost', count: paths.length, paths: paths.slice(0, MAX_NAMED_DELETIONS), total }]
      : [];

    const byKind = new Map([...deletion, ...warnings, ...hazards].map((finding) => [finding.kind, finding]));
    // The details of a syntax error can quote a value.
    return [...byKind.values()]
      .filter(({ kind }) => isShown(kind))
      .map((finding: HazardFinding) => maskZnodeNames(describeHazard({ ...finding, details: [] }).text));
  }
}
