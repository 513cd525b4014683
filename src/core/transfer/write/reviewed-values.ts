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
import type { NodeWriteDecision } from './decide.ts';
import type { NodeWriteStrategy } from './strategy.ts';

type ReviewedSpec = Pick<
  Extract<JobSpec, { kind: 'write' }>,
  'from' | 'to' | 'mappings' | 'compareValues' | 'listsVersions'
>;

const writesData = ({ action, differences }: NodeWriteDecision): boolean =>
  action === 'create' || action === 'remove' || (action === 'change' && differences.includes('data'));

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

  adapt(strategy: NodeWriteStrategy): NodeWriteStrategy {
    return {
      ...strategy,
      choose: (path, a, b, isOwnChange) => {
        const choice = strategy.choose(path, a, b, isOwnChange);
        if (choice === null) return null;

        const { decision } = choice;
        const values = writesData(decision) ? this.#details.get(path) : undefined;
        const needsVersions = this.#spec.listsVersions ?? values?.settings;
        const versions = needsVersions && listZnodeVersions(asNodeRecord(a), asNodeRecord(b));
        const review = decision.review && {
          ...decision.review,
          ...(values && { values }),
          ...(versions && { versions }),
        };
        const warnings = values?.marked && [...(decision.warnings ?? []), 'changesMarked' as const];
        return { ...choice, decision: { ...decision, ...(review && { review }), ...(warnings && { warnings }) } };
      },
    };
  }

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
