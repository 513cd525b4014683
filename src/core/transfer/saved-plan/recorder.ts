/** Follows a dry run, and turns it into a plan. */

import { InvariantError } from '../../base/invariant.ts';
import { describeHazard, labelHazard } from '../../model/hazard-refusal.ts';
import type { HazardFinding, HazardKind } from '../../model/hazards.ts';
import { escapeForDisplay } from '../../model/display-escape.ts';
import { isUncomparedKind } from '../../model/job-warnings.ts';
import { isMostOfTarget } from '../../model/mass-deletion.ts';
import type { JobNodeResult, JobResult, SelectedTransferZnode } from '../api.ts';
import { mapPairs } from '../values/map-pairs.ts';
import type { ValueComparer } from '../values/ports.ts';
import type { ExtendedJob, WriteExtension, WritePassHooks } from '../write/extensions.ts';
import { WriteDescriber } from './describe-writes.ts';
import { limitToListed } from './limit-writes.ts';
import {
  createPlanTooLargeError,
  MAX_PLAN_LENGTH,
  MAX_PLAN_ZNODES,
  type PlannedZnode,
  type PlanOptions,
  type SavedPlan,
} from './plan.ts';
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

export class PlanRecorder implements WriteExtension {
  readonly #compareValues: ValueComparer;
  readonly #selection: PlanSelection | undefined;
  #sides: PlanSides | undefined;
  #znodes: PlannedZnode[] = [];
  #length = 0;

  /** @param compareValues It must mask secrets, as that of `--patch` does. */
  constructor(compareValues: ValueComparer, selection?: PlanSelection) {
    this.#compareValues = compareValues;
    this.#selection = selection;
  }

  async prepare(job: ExtendedJob): Promise<void> {
    this.#sides = await recordSides(job);
  }

  beginPass(job: ExtendedJob): WritePassHooks {
    const describer = new WriteDescriber(job, this.#compareValues);
    const selection = this.#selection;
    const checkSize = (): void => {
      if (this.#znodes.length > MAX_PLAN_ZNODES || this.#length > MAX_PLAN_LENGTH) throw createPlanTooLargeError();
    };
    this.#znodes = [];
    this.#length = 0;

    return {
      stage: (pairs) =>
        mapPairs(job, pairs, function* describe(change) {
          checkSize();
          if (selection?.has(change.path) !== false) yield* describer.observe(change);
        }),
      limits: selection ? [limitToListed((path) => selection.has(path))] : [],
      guards: [describer.noteNewAcl],
      inspectResult: (item) => {
        const znode = describer.describe(item);
        if (znode !== null) this.#add(znode, item);
        return item;
      },
      finish: () => Promise.resolve().then(checkSize),
    };
  }

  #add({ targetVersion, sourceVersion, ...znode }: PlannedZnode, { path, warnings = [] }: JobNodeResult): void {
    const { settings, keepsAcl } = this.#selection?.get(path) ?? {};
    const hazards = [...new Set(warnings.filter(isShown))].map((kind) => labelHazard(kind).text);
    this.#length += JSON.stringify(znode).length;
    this.#znodes.push({
      ...znode,
      ...(settings && { onlyListedSettings: true }),
      ...(keepsAcl && { keepsAcl }),
      ...(hazards.length > 0 && { hazards }),
      targetVersion,
      sourceVersion,
    });
  }

  /** Call this after the dry run is done. */
  toPlan(options: PlanOptions, result: JobResult): SavedPlan {
    if (this.#sides === undefined) throw new InvariantError('the dry run of the plan has not run');

    const { source, target, fingerprints } = this.#sides;
    const hazards = this.#listHazards(result);
    const parents = result.createdParents?.map(escapeForDisplay);
    return {
      source,
      target,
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
      .map((finding: HazardFinding) => describeHazard({ ...finding, details: [] }).text);
  }
}
