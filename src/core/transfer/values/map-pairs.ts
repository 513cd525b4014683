/** Runs the stages that look inside the values of a copy, in time slices. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { toSourcePath } from '../mapped-subtrees.ts';
import { getSubtreeRoot } from '../read-subtree.ts';
import { isSameNodeData, type NodeRecord } from '../record.ts';
import { SiblingTracker } from '../sibling-tracker.ts';
import { asNodeRecord, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ZnodeEntryPair, ZnodePairStream } from '../walk/pairs.ts';
import type { CopySides } from '../write/rule-context.ts';
import type { ComparedValues, InspectedValue } from './ports.ts';

/** Here `a` is the znode as it is and `b` as the source has it, so that a patch has the old value before the new one. */
export type ValueChange = ComparedValues;

export type ValueStage = (change: ValueChange, pair: ZnodeEntryPair) => TimeSlicedTask<InspectedValue | void>;

export const changesData = ({ a, b }: ValueChange): boolean =>
  a === null || b === null ? a !== b : b.implied !== true && !isSameNodeData(a.data, b.data);

/** A change archive names a znode that its job has created in order to delete it. */
function toWantedRecord(entry: ZnodeRecordOrSkippedEntry | null): NodeRecord | null {
  const source = asNodeRecord(entry);
  return source?.write?.action === 'create' ? null : source;
}

function addFindings(pair: ZnodeEntryPair, { source, ...findings }: InspectedValue): ZnodeEntryPair {
  return { ...pair, a: source ?? pair.a, findings: { ...pair.findings, ...findings } };
}

export async function* mapPairs(
  sides: CopySides & Pick<ComparedValues, 'items'>,
  pairs: ZnodePairStream,
  inspect: ValueStage,
): ZnodePairStream {
  const { run, from, to, mappings, items } = sides;
  const sourceRoot = getSubtreeRoot(from);
  const siblings = new SiblingTracker();

  function* mapBatch(batch: readonly ZnodeEntryPair[]): TimeSlicedTask<ZnodeEntryPair[]> {
    const mapped: ZnodeEntryPair[] = [];
    for (const pair of batch) {
      const { path } = pair;
      const change = {
        path,
        absolutePaths: [toAbsolutePath(sourceRoot, toSourcePath(mappings, path)), toAbsolutePath(to.path, path)],
        a: asNodeRecord(pair.b),
        b: toWantedRecord(pair.a),
        siblings: siblings.getSiblings(path),
        items,
      };
      const inspected = yield* inspect(change, pair);
      mapped.push(inspected ? addFindings(pair, inspected) : pair);
      yield;
    }
    return mapped;
  }

  for await (const batch of pairs) {
    siblings.add(batch.flatMap(({ a, b }) => [a, b].flatMap((entry) => asNodeRecord(entry) ?? [])));
    yield await run.control.slicer.run(mapBatch(batch));
  }
}
