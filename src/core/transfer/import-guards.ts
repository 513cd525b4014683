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
import { asNodeRecord, type ExportFileMetadata, type ValidatedExportFile } from './source.ts';
import { formatZkuiLine } from './third-party/zkui-line.ts';
import { createDecision } from './write/decide.ts';
import type { RuleContext } from './write/rule-context.ts';
import { isReported, skipZnode, toStep, type WriteRule } from './write/step.ts';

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
  const { below } = placement;
  const { format, changes, isPartial } = file.metadata;
  if (changes === 'move' && below === '')
    throw new UsageError('BadOptions', jobMessages.importMoveArchive(MOVE_ARCHIVE_SUBTREES));
  if (isConfigFormat(format)) {
    if (file.nodes === 1) throw createBadExportError(0, configFileMessages.noKeys());
    if (isPartial && placement.trimLists) throw new UsageError('BadOptions', jobMessages.importPartial());
  } else if (format !== 'zooscope' && format !== 'dir' && below === '') await validateThirdPartyRoot(file, placement);

  if (placement.removeExtra) await validateDeletions(file, placement);
}

/** A znode is extra only if the file could have had it. */
async function validateDeletions(file: ValidatedExportFile, placement: ImportPlacement): Promise<void> {
  const { below, target } = placement;
  const { format, isPartial, lacksUnreadable, excluded, exportedSubtree } = file.metadata;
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
  const subtree = guessExportedSubtree(format, paths);
  if (subtree !== '') throw createOutsideExportError(subtree, toAbsolutePath(target, subtree));
}

/** The file does not say what was exported. It may be any znode on the chain that leads to the first branch. */
function guessExportedSubtree(format: ExportFileMetadata['format'], paths: readonly string[]): string {
  if (format === 'zoonavigator') return paths[1] ?? '';

  const last = paths.at(-1) ?? '';
  const branch = paths.findIndex((path) => !isInRelativeSubtree(last, path));
  return paths[branch < 0 ? Math.max(1, paths.length - 2) : branch - 1] ?? '';
}

/** Keeps the data of a znode whose folder has no data file. A review lets the user choose to erase it. */
export function guardUnstatedData(context: RuleContext): WriteRule | undefined {
  const isReviewed = context.review !== undefined;
  if (context.opened.file?.metadata.format !== 'dir' || (context.removeExtra && !isReviewed)) return undefined;

  return (step) => {
    const erases = asNodeRecord(step.source)?.lacksData && asNodeRecord(step.target)?.data?.length;
    if (!erases || !isReported(step) || step.blocks) return step;

    if (!isReviewed) return toStep(step, { ...createDecision('same'), warnings: ['dataNotCompared'] }, step.want);
    return step.action === 'change' ? { ...step, warnings: ['erasesData'] } : step;
  };
}

type Import = Pick<RuleContext, 'opened' | 'only'>;

/** Returns the format whose losses the job ignores. With a selection, the user has chosen each difference. */
const getLossyFormat = ({ opened, only }: Import): ExportFileMetadata['format'] | undefined =>
  only === null ? opened.file?.metadata.format : undefined;

/** Whether the source stores null data as an empty value. */
export function lacksNullData(job: Import): boolean {
  if (job.opened.file?.metadata.format === 'properties') return true;

  const format = getLossyFormat(job);
  return format === 'zkui' || format === 'zoonavigator' || format === 'dir';
}

/** Git may have converted the line endings of a folder's files. */
export function warnAboutLineEndings(context: RuleContext): WriteRule | undefined {
  if (getLossyFormat(context) !== 'dir') return undefined;

  return (step) =>
    step.action === 'change' && isSameWithoutCr(step.want?.data, asNodeRecord(step.target)?.data)
      ? { ...step, warnings: ['lineEndings'] }
      : step;
}

/** Never deletes a znode that the zkui format cannot hold. */
export function keepZnodesUnfitForZkui(context: RuleContext): WriteRule | undefined {
  if (getLossyFormat(context) !== 'zkui') return undefined;

  return (step) => {
    const current = asNodeRecord(step.target);
    if (step.action !== 'remove' || current === null) return step;

    const line = formatZkuiLine(`/${step.path}`, current.data);
    if (!('unfit' in line)) return step;
    return skipZnode(step, line.unfit, 'the zkui format cannot store this znode, so it is not deleted', true);
  };
}
