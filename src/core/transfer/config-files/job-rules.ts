/** Keeps an import or a comparison from acting on what a configuration file cannot say. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import type { SelectedTransferZnode } from '../api.ts';
import { filterSelectedEntries, type OpenedSubtree } from '../read-subtree.ts';
import type { WriteOptions } from '../options.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord, type ExportFileMetadata } from '../source.ts';
import { createImpliedParentRecord } from '../third-party/node-sorter.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';
import { LEFTOVER_CONFLICT } from '../write/decide.ts';
import { skipZnode, type NodeWriteStrategy } from '../write/strategy.ts';
import { isConfigFormat, type ConfigFormat, type KeyLayout } from '../../model/config-formats.ts';
import type { MatchedKeys } from './match-keys.ts';
import { findUnsupportedReason } from './unsupported.ts';

/**
 * Never deletes a znode that the format cannot hold, and keeps null data if the format has only empty values. Spring
 * reads the data that a parent keeps as a property, so such a parent is reported.
 */
export function ignoreConfigFileLosses(
  strategy: NodeWriteStrategy,
  format: ConfigFormat,
  isReviewed: boolean,
): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const wanted = asNodeRecord(a);
      const current = asNodeRecord(b);
      const mayBeNull = format === 'properties' && wanted?.data?.length === 0 && current?.data === null;
      const choice = strategy.choose(path, mayBeNull ? { ...wanted, data: null } : a, b, isOwnChange);
      if (!isReviewed && wanted?.implied && current?.data?.length && choice?.decision.action === 'same')
        return { ...choice, decision: { ...choice.decision, warnings: ['dataNotCompared'] } };
      if (current === null || choice?.decision.action !== 'remove') return choice;
      const reason = findUnsupportedReason(format, path, current.data);
      if (reason === null) return choice;
      return skipZnode(reason, `the ${format} format cannot store this znode, so it is not deleted`, true);
    },
  };
}

/** A znode that a configuration file cannot hold is not missing from it. Its data is reported as not compared. */
export function implyUnsupportedZnode(
  pair: ZnodeEntryPair,
  formats: Readonly<Record<'a' | 'b', ExportFileMetadata['format'] | undefined>>,
): ZnodeEntryPair {
  const side = pair.a === null ? 'a' : 'b';
  const format = formats[side];
  const other = asNodeRecord(pair.a ?? pair.b);
  if (pair[side] !== null || other === null || !isConfigFormat(format)) return pair;
  return findUnsupportedReason(format, pair.path, other.data) === null
    ? pair
    : { ...pair, [side]: createImpliedParentRecord(pair.path) };
}

/** Marks the deletions that a review selects from the start. */
export function markLeftoverItems(strategy: NodeWriteStrategy, leftovers: ReadonlySet<string>): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      return choice?.decision.action === 'remove' && leftovers.has(path)
        ? { ...choice, decision: { ...choice.decision, warnings: ['leftoverItem'] } }
        : choice;
    },
  };
}

/** Under the policy `stop`, a list that has lost an item conflicts as any other changed value does. */
export function stopAtLeftoverItems(strategy: NodeWriteStrategy): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      return choice?.decision.action === 'remove' ? { ...choice, decision: LEFTOVER_CONFLICT } : choice;
    },
  };
}

/** Selects the part of a target in which only the leftover items of lists are extra. */
export const selectKeysAndLeftovers = ({ paths, leftovers }: MatchedKeys): SelectedTransferZnode[] =>
  [...paths, ...leftovers].map((path) => ({ path, below: leftovers.has(path) }));

/** A job's own writes can change how its target looks, so a resumed job takes the layout from its checkpoint. */
export const getResumedKeyLayout = ({ report }: TransferJobRun): KeyLayout =>
  report.warnings.some(({ kind }) => kind === 'flatKeys') ? 'flat' : 'nested';

/** Whether an interrupted run has announced that it keeps leftover list items. The resumed job then keeps them too. */
export const hasKeptLeftovers = ({ report }: TransferJobRun): boolean =>
  report.warnings.some(({ kind }) => kind === 'leftoverItem');

/** Reports an inferred layout, and the znodes that Spring would read differently from the file. */
export async function warnAboutKeys(
  run: TransferJobRun,
  { source, keys }: OpenedSubtree,
  only: readonly SelectedTransferZnode[] | null,
  target: string,
  { removeExtra, trimLists }: Pick<WriteOptions, 'removeExtra' | 'trimLists'>,
): Promise<void> {
  if (keys === undefined) return;
  if (keys.followsFlatTarget) run.report.warn('flatKeys', target);
  if (!removeExtra)
    for (const path of keys.privateFields) run.report.warn('privateField', toAbsolutePath(target, path));
  if (!removeExtra && trimLists !== true)
    for (const path of keys.leftovers) run.report.warn('leftoverItem', toAbsolutePath(target, path));
  for await (const batch of filterSelectedEntries(source.read(null), only))
    for (const entry of batch)
      if (asNodeRecord(entry)?.isConvertedBySpring) run.report.warn('keptAsTyped', toAbsolutePath(target, entry.path));
}
