/** Lets an extension of a job look inside the values of its pairs, in time slices. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { getSubtreeRoot } from '../read-subtree.ts';
import { isSameNodeData, type NodeRecord } from '../record.ts';
import { SiblingTracker } from '../sibling-tracker.ts';
import { asNodeRecord } from '../source.ts';
import type { ZnodeEntryPair, ZnodePairStream } from '../walk/pairs.ts';
import type { ExtendedJob } from '../write/extensions.ts';
import type { ComparedValues } from './ports.ts';

/** Here `a` is the znode as it is and `b` as the source has it, so that a patch has the old value before the new one. */
export type ValueChange = ComparedValues;

export const changesData = ({ a, b }: ValueChange): boolean =>
  a === null || b === null ? a !== b : b.implied !== true && !isSameNodeData(a.data, b.data);

/** @param inspect It may return a record that replaces that of the source. */
export async function* mapPairs(
  { run, from, to }: ExtendedJob,
  pairs: ZnodePairStream,
  inspect: (change: ValueChange) => TimeSlicedTask<NodeRecord | void>,
): ZnodePairStream {
  const roots = [getSubtreeRoot(from), to.path];
  const siblings = new SiblingTracker();

  function* mapBatch(batch: readonly ZnodeEntryPair[]): TimeSlicedTask<ZnodeEntryPair[]> {
    const mapped: ZnodeEntryPair[] = [];
    for (const pair of batch) {
      const { path } = pair;
      const source = asNodeRecord(pair.a);
      const replaced = yield* inspect({
        path,
        absolutePaths: roots.map((root) => toAbsolutePath(root, path)),
        a: asNodeRecord(pair.b),
        // A change archive names a znode that its job has created in order to delete it.
        b: source?.write?.action === 'create' ? null : source,
        siblings: siblings.getSiblings(path),
      });
      mapped.push(replaced ? { ...pair, a: replaced } : pair);
      yield;
    }
    return mapped;
  }

  for await (const batch of pairs) {
    siblings.add(batch.flatMap(({ a, b }) => [a, b].flatMap((entry) => asNodeRecord(entry) ?? [])));
    yield await run.control.slicer.run(mapBatch(batch));
  }
}
