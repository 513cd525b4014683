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
import type { RuleContext } from '../write/rule-context.ts';
import { skipZnode, toStep, type WriteRule } from '../write/step.ts';
import { isConfigFormat, type KeyLayout } from '../../model/config-formats.ts';
import type { MatchedKeys } from './match-keys.ts';
import { findUnsupportedReason } from './unsupported.ts';

/** Never deletes a znode that the format cannot hold. */
export function keepUnsupportedZnodes({ opened }: RuleContext): WriteRule | undefined {
  const format = opened.file?.metadata.format;
  if (!isConfigFormat(format)) return undefined;

  return (step) => {
    const current = asNodeRecord(step.target);
    if (step.action !== 'remove' || current === null) return step;

    const reason = findUnsupportedReason(format, step.path, current.data);
    if (reason === null) return step;
    return skipZnode(step, reason, `the ${format} format cannot store this znode, so it is not deleted`, true);
  };
}

/** Spring reads the data that a parent keeps as a property, so such a parent is reported. */
export function warnAboutParentData(context: RuleContext): WriteRule | undefined {
  if (!isConfigFormat(context.opened.file?.metadata.format) || context.review !== undefined) return undefined;

  return (step) => {
    const keepsData = asNodeRecord(step.source)?.implied && asNodeRecord(step.target)?.data?.length;
    return step.action === 'same' && keepsData ? { ...step, warnings: ['dataNotCompared'] } : step;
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
export function markLeftoverItems({ opened: { keys }, review }: RuleContext): WriteRule | undefined {
  if (keys === undefined || review !== 'list') return undefined;

  return (step) =>
    step.action === 'remove' && keys.leftovers.has(step.path) ? { ...step, warnings: ['leftoverItem'] } : step;
}

/** Under the policy `stop`, a list that has lost an item conflicts as any other changed value does. */
export function stopAtLeftoverItems({ opened, trimLists, policy }: RuleContext): WriteRule | undefined {
  if (opened.keys === undefined || !trimLists || policy !== 'stop') return undefined;

  return (step) => (step.action === 'remove' ? toStep(step, LEFTOVER_CONFLICT, null) : step);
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
