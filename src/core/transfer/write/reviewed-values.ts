/** Looks inside the values of a review: it lists their differing settings, and warns of writes to marked ones. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import type { ValueDetails } from '../../model/value-details.ts';
import type { TimeSlicer } from '../../tasks/time-slicer.ts';
import { toSourcePath } from '../mapped-subtrees.ts';
import type { JobSpec } from '../api.ts';
import { getSubtreeRoot } from '../read-subtree.ts';
import { isSameNodeData } from '../record.ts';
import { SiblingTracker } from '../sibling-tracker.ts';
import { asNodeRecord } from '../source.ts';
import type { ZnodeEntryPair, ZnodePairStream } from '../walk/pairs.ts';
import { listZnodeVersions } from './before-images.ts';
import { addWarnings, overwritesData, type WriteRule, type ZnodeStep } from './step.ts';

type ReviewedSpec = Pick<
  Extract<JobSpec, { kind: 'write' }>,
  'from' | 'to' | 'mappings' | 'compareValues' | 'listsVersions'
>;

const writesData = (step: ZnodeStep): boolean =>
  step.action === 'create' || step.action === 'remove' || overwritesData(step);

export class ReviewedValues {
  readonly #spec: ReviewedSpec;
  readonly #slicer: TimeSlicer;
  readonly #siblings = new SiblingTracker();
  readonly #details = new Map<string, ValueDetails>();

  constructor(spec: ReviewedSpec, slicer: TimeSlicer) {
    this.#spec = spec;
    this.#slicer = slicer;
  }

  /** Parsing takes steps, so it happens before the strategy sees a pair. */
  async *observe(pairs: ZnodePairStream): ZnodePairStream {
    for await (const batch of pairs) {
      this.#siblings.add(batch.flatMap(({ a, b }) => [a, b].flatMap((entry) => asNodeRecord(entry) ?? [])));
      for (const pair of batch) await this.#inspect(pair);
      yield batch;
    }
  }

  readonly rule: WriteRule = (step) => {
    const values = writesData(step) ? this.#details.get(step.path) : undefined;
    const warned = values?.marked ? addWarnings(step, 'changesMarked') : step;
    if (step.review === undefined) return warned;

    const needsVersions = this.#spec.listsVersions ?? values?.settings;
    const versions = needsVersions && listZnodeVersions(asNodeRecord(step.source), asNodeRecord(step.target));
    return { ...warned, review: { ...step.review, ...(values && { values }), ...(versions && { versions }) } };
  };

  async #inspect(pair: ZnodeEntryPair): Promise<void> {
    const { from, to, mappings, compareValues } = this.#spec;
    const { path } = pair;
    const a = asNodeRecord(pair.a);
    const b = asNodeRecord(pair.b);
    if (compareValues === undefined || (a === null ? b === null : b !== null && isSameNodeData(a.data, b.data))) return;

    const sourcePath = toAbsolutePath(getSubtreeRoot(from), toSourcePath(mappings, path));
    const absolutePaths = [sourcePath, toAbsolutePath(to.path, path)];
    const siblings = this.#siblings.getSiblings(path);
    const details = await this.#slicer.run(compareValues({ path, absolutePaths, a, b, siblings }));
    if (Object.keys(details).length > 0) this.#details.set(path, details);
  }
}
