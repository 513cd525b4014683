/**
 * Ensures that importing an export at the path that it came from changes nothing, or is refused. A file can differ from
 * its subtree in three ways: its paths start at another root, it omits znodes, or its format loses information.
 */

import { configFileMessages } from '../messages/config-file.ts';
import { jobMessages } from '../messages/jobs.ts';
import { UsageError } from '../model/errors.ts';
import { isConfigFormat } from '../model/config-formats.ts';
import { createBadExportError, MOVE_ARCHIVE_SUBTREES } from './format/layout.ts';
import { isInRelativeSubtree, splitRelativePath, toAbsolutePath } from '../model/relative-path.ts';
import { findIncompleteParents } from './omitted-znodes.ts';
import type { WriteOptions } from './options.ts';
import { isSameWithoutCr } from './record.ts';
import { asNodeRecord, isSkippedEntry, type ExportFileMetadata, type ValidatedExportFile } from './source.ts';
import { formatZkuiLine } from './third-party/zkui-line.ts';
import { createDecision } from './write/decide.ts';
import { skipZnode, type NodeWriteStrategy } from './write/strategy.ts';

export interface ImportPlacement extends WriteOptions {
  /** The imported subtree, relative to the file's root. */
  readonly below: string;
  readonly chroot: string;
  /** The absolute path of the target, without the chroot. */
  readonly target: string;
  readonly isReviewed: boolean;
  /** Returns the names of the target's children, without the server's own subtree. */
  listTargetChildren(): Promise<readonly string[]>;
  /** Returns whether the import could delete any of those children. It never deletes an ephemeral one. */
  hasDeletableChild(): Promise<boolean>;
}

/** @throws UsageError BadOptions if the import would nest a subtree in itself, or delete what was never exported. */
export async function validateImport(file: ValidatedExportFile, placement: ImportPlacement): Promise<void> {
  const { below, target, removeExtra } = placement;
  const { format, changes, isPartial, lacksUnreadable, excluded, exportedSubtree } = file.metadata;
  if (changes === 'move' && below === '')
    throw new UsageError('BadOptions', jobMessages.importMoveArchive(MOVE_ARCHIVE_SUBTREES));
  if (isConfigFormat(format)) {
    if (file.nodes === 1) throw createBadExportError(0, configFileMessages.noKeys());
    if (isPartial && placement.trimLists) throw new UsageError('BadOptions', jobMessages.importPartial());
  } else if (format !== 'zooscope' && format !== 'dir' && below === '') await validateThirdPartyRoot(file, placement);
  if (!removeExtra) return;
  if (exportedSubtree !== undefined && exportedSubtree !== below && isInRelativeSubtree(exportedSubtree, below)) {
    const rest = splitRelativePath(exportedSubtree).slice(splitRelativePath(below).length);
    throw createOutsideExportError(exportedSubtree, toAbsolutePath(target, rest.join('/')));
  }
  // A review tells the unreadable znodes from the new ones, and deletes only what the user selects. The job
  // itself skips what the export excluded.
  const needsAllZnodes =
    isPartial === true && !(lacksUnreadable === true ? placement.isReviewed : excluded !== undefined);
  if (needsAllZnodes && (await findIncompleteParents(file, below)).paths.size > 0)
    throw new UsageError('BadOptions', jobMessages.importPartial());
  if (format === 'dir' || (isConfigFormat(format) && !placement.isReviewed))
    await rejectUnrelatedSource(file, placement);
}

/** Any folder or configuration file is a valid source, so a wrong or empty one would delete the whole target. */
async function rejectUnrelatedSource(file: ValidatedExportFile, placement: ImportPlacement): Promise<void> {
  const { below, target } = placement;
  const existing = new Set(
    (await placement.listTargetChildren()).map((name) => (below === '' ? name : `${below}/${name}`)),
  );
  if (existing.size === 0) return;
  for await (const batch of file.records()) if (batch.some(({ path }) => existing.has(path))) return;
  if (!(await placement.hasDeletableChild())) return;
  const describe = file.metadata.format === 'dir' ? jobMessages.importUnrelatedFolder : configFileMessages.unrelated;
  throw new UsageError('BadOptions', describe({ target }));
}

const createOutsideExportError = (subtree: string, target: string): UsageError =>
  new UsageError('BadOptions', jobMessages.importOutsideExport({ subpath: `/${subtree}`, target }));

/** The paths in these formats include the name of the exported znode, and in most of them its ancestors too. */
async function validateThirdPartyRoot(file: ValidatedExportFile, placement: ImportPlacement): Promise<void> {
  const { chroot, target, removeExtra } = placement;
  const { format, exportedSubtree } = file.metadata;
  if (exportedSubtree === '' && target === '/') return;

  const paths: string[] = [];
  for await (const batch of file.records()) {
    // zk_shell can store a subtree at the file's root. Its paths are then relative, as in Zooscope's own format.
    if (batch[0]?.path === '' && batch[0].implied !== true) return;
    for (const { path } of batch) paths.push(path);
  }

  // The export may have used any chroot, so every suffix of the target's path on the server is a candidate.
  const names = `${chroot}${target}`.split('/').filter((name) => name !== '');
  for (const suffix of names.map((_, index) => names.slice(index).join('/'))) {
    if (!paths.includes(suffix)) continue;
    const isWholeFile = paths.every((path) => isInRelativeSubtree(path, suffix) || isInRelativeSubtree(suffix, path));
    if (!isWholeFile && !(removeExtra && target === `/${suffix}`)) continue;
    const nested = toAbsolutePath(target, suffix);
    throw new UsageError('BadOptions', jobMessages.importNested({ subpath: `/${suffix}`, target, nested }));
  }

  if (!removeExtra || exportedSubtree !== undefined) return;
  // The file does not say what was exported. It may be any znode on the chain that leads to the first branch.
  const last = paths.at(-1) ?? '';
  const branch = paths.findIndex((path) => !isInRelativeSubtree(last, path));
  const common = paths[branch < 0 ? Math.max(1, paths.length - 2) : branch - 1] ?? '';
  const subtree = format === 'zoonavigator' ? (paths[1] ?? '') : common;
  if (subtree !== '') throw createOutsideExportError(subtree, toAbsolutePath(target, subtree));
}

/** Keeps the data of a znode whose folder has no data file. A review lets the user choose to erase it. */
export function guardUnstatedData(strategy: NodeWriteStrategy, isReviewed: boolean): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      if (choice === null || choice.decision.blocks || !asNodeRecord(a)?.lacksData || !asNodeRecord(b)?.data?.length)
        return choice;
      if (!isReviewed) return { ...choice, decision: { ...createDecision('same'), warnings: ['dataNotCompared'] } };
      return choice.decision.action === 'change'
        ? { ...choice, decision: { ...choice.decision, warnings: ['erasesData'] } }
        : choice;
    },
  };
}

/** Makes a strategy ignore the differences that only result from what the file's format cannot store. */
export function ignoreFormatLosses(
  strategy: NodeWriteStrategy,
  format: ExportFileMetadata['format'] | undefined,
): NodeWriteStrategy {
  if (format !== 'zkui' && format !== 'zoonavigator' && format !== 'dir') return strategy;
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      if (b === null || isSkippedEntry(b)) return strategy.choose(path, a, b, isOwnChange);
      const mayBeNull = a !== null && !isSkippedEntry(a) && a.data?.length === 0 && b.data === null;
      const choice = strategy.choose(path, mayBeNull ? { ...a, data: null } : a, b, isOwnChange);
      if (format === 'dir' && choice?.decision.action === 'change' && isSameWithoutCr(choice.want?.data, b.data))
        return { ...choice, decision: { ...choice.decision, warnings: ['lineEndings'] } };
      if (format !== 'zkui' || choice?.decision.action !== 'remove') return choice;
      const line = formatZkuiLine(`/${path}`, b.data);
      if (!('unfit' in line)) return choice;
      const message = 'the zkui format cannot store this znode, so it is not deleted';
      return skipZnode(line.unfit, message, true);
    },
  };
}
