/** Reads the source or target of a job as a stream of znodes. */

import { exportFileMessages } from '../messages/export-file.ts';
import type { KeyLayout } from '../model/config-formats.ts';
import { CancelledError, UsageError } from '../model/errors.ts';
import { waitForBoth } from '../tasks/pool.ts';
import type { SelectedTransferZnode, ExportFileSubtreeRef, LiveSubtreeRef, SubtreeMapping, SubtreeRef } from './api.ts';
import { matchKeysToZnodes, type MatchedKeys } from './config-files/match-keys.ts';
import { createExclusionMatcher } from './exclusions.ts';
import { MOVE_ARCHIVE_SUBTREES } from './format/layout.ts';
import { validateExportFile } from './format/open.ts';
import {
  compareInTraversalOrder,
  isInRelativeSubtree,
  toAbsolutePath,
  toRelativePath,
} from '../model/relative-path.ts';
import { concatenateSubtrees, toSourcePath, toTargetPaths } from './mapped-subtrees.ts';
import {
  countOmittedChildren,
  findIncompleteParents,
  listIncompleteBackupParents,
  type IncompleteParents,
} from './omitted-znodes.ts';
import type { NodeRecord } from './record.ts';
import { throwIfSubtreeRootMissing, type TransferJobRun } from './run.ts';
import {
  isSkippedEntry,
  type NodeRecordSource,
  type ValidatedExportFile,
  type ZnodeRecordOrSkippedEntry,
} from './source.ts';
import { LiveSubtreeWalker, type LiveWalkOptions } from './walk/live-walk.ts';

/** A subtree that is ready to be read. `nodesTotal` is null if its size is unknown. */
export interface OpenedSubtree {
  readonly source: NodeRecordSource;
  readonly nodesTotal: number | null;
  /** For a live subtree, the last zxid before any znode is read. */
  readonly syncedZxid?: bigint;
  /** Absent for a live subtree. */
  readonly file?: ValidatedExportFile;
  /** Set for a configuration file. */
  readonly keys?: MatchedKeys | undefined;
  /** Set for an export or a backup that could not read some znodes. See `markOmittedZnodes`. */
  readonly incompleteParents?: IncompleteParents;
}

export interface SubtreeReadOptions extends Pick<
  LiveWalkOptions,
  'data' | 'largeValues' | 'acl' | 'ephemerals' | 'knownZnodes'
> {
  /** Set for the source of a job that copies znodes. See `ValidatedExportFile.records`. */
  readonly includesCreated?: boolean;
  /** If true, the subtree's root must exist and be readable. If 'unread', the root must exist but may be unreadable. */
  readonly needsRoot: boolean | 'unread';
  /** Whether the other side is read even where an export has excluded znodes. */
  readonly ignoresFileExclusions?: boolean;
  /** Znodes modified after this zxid are marked as changed. The default is the current last zxid. */
  readonly since?: bigint | null;
  /** The result of `getSyncedZxid`, if the caller has just sent a sync. */
  readonly syncedZxid?: bigint | null | undefined;
  /** The size of a live subtree, if the caller has already counted it. */
  readonly nodesTotal?: number | null | undefined;
  /**
   * Restricts which znodes are read; see `LiveWalkOptions.within`. This option is ignored for a file, which is always
   * read completely.
   */
  readonly within?: ((relative: string) => boolean) | null;
  /** The job's other side. The keys of a configuration file take the paths that they have there. */
  readonly counterpart?: SubtreeRef | undefined;
  /** The layout that an interrupted run chose for those keys. */
  readonly keyLayout?: KeyLayout | undefined;
  /** Reads only these subtrees, and streams each under its target path. It replaces `within`. */
  readonly mappings?: readonly SubtreeMapping[] | undefined;
}

/** Returns the absolute path of a subtree in its ensemble or file. */
export const getSubtreeRoot = (side: SubtreeRef): string => (side.kind === 'live' ? side.path : `/${side.below}`);

/**
 * Prepares a subtree for reading. For a live subtree it connects to the ensemble. For an export file it validates the
 * whole file.
 *
 * @throws UsageError BadExport, FileFailed or NotInFile, and the errors of `TransferEnsembleConnection.prepare`.
 */
export function openSubtreeForReading(
  run: TransferJobRun,
  subtree: SubtreeRef,
  options: SubtreeReadOptions,
): Promise<OpenedSubtree> {
  return subtree.kind === 'live' ? openLive(run, subtree, options) : openFile(run, subtree, options);
}

/** A job that lets znodes inherit their ACLs must still know which ones are private (see `guardInheritedAcls`). */
export function chooseAclMode(
  run: TransferJobRun,
  { acl, includesCreated }: Pick<SubtreeReadOptions, 'acl' | 'includesCreated'>,
): LiveWalkOptions['acl'] {
  return acl === false && includesCreated === true && run.options.openAcl !== true ? 'ifPermitted' : acl;
}

async function openLive(
  run: TransferJobRun,
  subtree: LiveSubtreeRef,
  options: SubtreeReadOptions,
): Promise<OpenedSubtree> {
  const endpoint = run.endpoint(subtree);
  await endpoint.prepare();
  // A server handles a session's requests in order, so it counts after the sync.
  const [last, nodesTotal] = await waitForBoth(
    Promise.resolve(options.syncedZxid ?? endpoint.getSyncedZxid(subtree.path)),
    Promise.resolve(options.nodesTotal ?? run.countSubtree(subtree)),
  );
  run.zxidBefore ??= last;
  const since = options.since ?? last;
  const { acl, data, largeValues, ephemerals, knownZnodes } = options;
  const kinds = subtree.kinds ?? null;
  const selected = options.mappings === undefined ? (options.within ?? null) : null;
  const aclMode = chooseAclMode(run, options);
  const walkOptions = { acl: aclMode, data, largeValues, ephemerals, isExcluded: run.exclusions.has, kinds, since };
  const { omittedChildren } = subtree.source;
  const read = createSubtreeReader(options, (relative, after, within) => {
    const root = toAbsolutePath(subtree.path, relative);
    const walked = new LiveSubtreeWalker(endpoint, root, {
      ...walkOptions,
      knownZnodes,
      within: within ?? selected,
    }).read(after);
    const entries = omittedChildren === undefined ? walked : countOmittedChildren(walked, root, omittedChildren);
    if (options.needsRoot === false) return entries;
    // As in a selection, one unreadable subtree among several is reported as skipped.
    return throwIfSubtreeRootMissing(entries, root, options.needsRoot !== 'unread' && relative === '');
  });

  const incomplete = toTargetPaths(options.mappings, new Set(listIncompleteBackupParents(subtree)));
  return {
    source: { kinds: kinds !== null, acls: acl !== false, read },
    nodesTotal,
    syncedZxid: last,
    ...(incomplete.size > 0 && { incompleteParents: { paths: incomplete, endZxid: undefined } }),
  };
}

/** @param readBelow Streams the subtree at a relative path. */
function createSubtreeReader(
  { mappings }: SubtreeReadOptions,
  readBelow: (relative: string, ...range: Parameters<NodeRecordSource['read']>) => ReturnType<NodeRecordSource['read']>,
): NodeRecordSource['read'] {
  if (mappings === undefined) return (after, within) => readBelow('', after, within);
  const subtrees = mappings.map(({ from, to }) => ({ path: to, read: (at: string | null) => readBelow(from, at) }));
  return (after) => concatenateSubtrees(subtrees, after);
}

async function openFile(
  run: TransferJobRun,
  subtree: ExportFileSubtreeRef,
  options: SubtreeReadOptions,
): Promise<OpenedSubtree> {
  run.begin('checking', null);
  const validated = await validateExportFile(subtree.input, run.deps.tools, (nodes) => {
    run.meter.nodes = nodes;
    run.scheduleProgress();
    if (run.control.cancelled) throw new CancelledError();
  });

  const { config } = subtree.input;
  const keys =
    config &&
    (await matchKeysToZnodes(run, validated, subtree.below, options.counterpart, config.keys ?? options.keyLayout));
  const checked = keys?.file ?? validated;

  const { kinds, acls, changes, lacksUnreadable, excluded, mayBeOutdated, root } = checked.metadata;
  if (mayBeOutdated) run.report.warnOnce('readOnlyServer', root ?? '/');
  const toPathInFile = (relative: string): string => [subtree.below, relative].filter(Boolean).join('/');
  if (excluded !== undefined && options.ignoresFileExclusions !== true) {
    // What the export excluded is unknown rather than missing, so the other side of the job skips it too.
    const wasExcluded = createExclusionMatcher(excluded);
    run.exclusions.add((path) => wasExcluded(toPathInFile(toSourcePath(options.mappings, path))));
  }

  // An archive is empty if its job wrote nothing. The same applies to each side of a move.
  const mayBeEmpty =
    changes === 'move'
      ? Object.values<string>(MOVE_ARCHIVE_SUBTREES).includes(subtree.below)
      : changes !== undefined && subtree.below === '';
  const read = createSubtreeReader(options, (relative, after) =>
    extractSubtreeEntries(checked.records(options.includesCreated), toPathInFile(relative), after, mayBeEmpty),
  );
  const incomplete = lacksUnreadable && (await findIncompleteParents(checked, subtree.below));

  return {
    source: { kinds, acls, read: (after) => run.exclusions.mark(read(after)) },
    file: checked,
    keys,
    nodesTotal: subtree.below === '' && changes === undefined ? checked.nodes : null,
    ...(incomplete && {
      incompleteParents: { ...incomplete, paths: toTargetPaths(options.mappings, incomplete.paths) },
    }),
  };
}

/**
 * Yields the entries in the subtree whose root is the path `below`. Their paths are made relative to that root. If
 * `after` is given, the stream starts after that path.
 */
export async function* extractSubtreeEntries(
  batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
  below: string,
  after: string | null,
  mayBeEmpty = false,
): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[]> {
  let found = false;
  for await (const batch of batches) {
    const out: ZnodeRecordOrSkippedEntry[] = [];
    for (const entry of batch) {
      if (!isInRelativeSubtree(entry.path, below)) continue;
      found = true;
      const path = below === '' ? entry.path : toRelativePath(below, entry.path);
      if (after === null || compareInTraversalOrder(path, after) > 0)
        out.push(below === '' ? entry : { ...entry, path });
    }
    if (out.length > 0) yield out;
  }
  if (!found && !mayBeEmpty) throw new UsageError('NotInFile', exportFileMessages.notInFile({ path: `/${below}` }));
}

/** Filters a stream to the selected znodes. A null selection keeps everything. */
export async function* filterSelectedEntries(
  batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
  selection: readonly SelectedTransferZnode[] | null,
  onDroppedAncestor?: (ancestor: NodeRecord) => void,
): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[]> {
  if (selection === null) {
    yield* batches;
    return;
  }
  const isSelected = createSelectionMatcher(selection);
  const shouldVisit = createSelectionWalkFilter(selection);
  const implied = new Set(selection.filter(({ ifMissing }) => ifMissing).map(({ path }) => path));
  const isDroppedAncestor = (path: string): boolean =>
    (path === '' || shouldVisit?.(path) === true) && !isSelected(path);

  for await (const batch of batches) {
    if (onDroppedAncestor !== undefined)
      for (const entry of batch) if (!isSkippedEntry(entry) && isDroppedAncestor(entry.path)) onDroppedAncestor(entry);

    // Keep the entry for a skipped znode if it is an ancestor of selected znodes. Without that entry, the selected
    // znodes would be reported as missing instead of skipped.
    const out = batch.filter(
      (entry) => isSelected(entry.path) || (isSkippedEntry(entry) && shouldVisit?.(entry.path) === true),
    );
    if (out.length > 0)
      yield out.map((entry) =>
        implied.has(entry.path) && !isSkippedEntry(entry) ? { ...entry, implied: true } : entry,
      );
  }
}

/** Returns a predicate that accepts the selected znodes and their ancestors. Returns null if everything is selected. */
export function createSelectionWalkFilter(
  selection: readonly SelectedTransferZnode[] | null,
): ((path: string) => boolean) | null {
  if (selection === null) return null;
  const ancestors = new Set<string>();
  for (const { path } of selection)
    for (let at = path.indexOf('/'); at > 0; at = path.indexOf('/', at + 1)) ancestors.add(path.slice(0, at));
  const isSelected = createSelectionMatcher(selection);
  return (path) => ancestors.has(path) || isSelected(path);
}

/** Returns a predicate that accepts a znode if it is selected directly or as part of a selected subtree. */
function createSelectionMatcher(selection: readonly SelectedTransferZnode[]): (path: string) => boolean {
  const single = new Set(selection.map(({ path }) => path));
  const subtrees = new Set(selection.filter(({ below }) => below).map(({ path }) => path));
  return (path) => {
    if (single.has(path) || subtrees.has('')) return true;
    for (let at = path.length; at > 0; at = path.lastIndexOf('/', at - 1)) {
      if (subtrees.has(path.slice(0, at))) return true;
    }
    return false;
  };
}
