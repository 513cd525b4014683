/** Reads the archive of a command's job as the entries of its operations. */

import { ZooError } from '#core/model/errors.ts';
import { getRelativeParent, isInRelativeSubtree, toAbsolutePath, toRelativePath } from '#core/model/relative-path.ts';
import { isInSubtree, listPathsFromRoot } from '#core/model/znode-path.ts';
import type { ExportHeader } from '#core/transfer/format/layout.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import { readExport } from '#core/transfer/format/read.ts';
import { hashNodeData } from '#core/transfer/hashes.ts';
import { findIncompleteParents } from '#core/transfer/omitted-znodes.ts';
import type { ExportInput } from '#core/transfer/ports.ts';
import type { CreationRange, NodeRecord } from '#core/transfer/record.ts';
import type { ValidatedExportFile } from '#core/transfer/source.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import type { JournalEntry } from '../contract/stored-changes.ts';
import { UNKNOWN_STAT } from '../service/read-before-image.ts';
import { getArchiveSubtree } from './archived-operations.ts';
import type { RecordedJob, RecordedStep } from './recorded-job.ts';

const ANY_CREATION = { firstZxid: 0n, lastZxid: null, firstTime: 0n };

/** After a crash, the file has no trailer. */
function toInput({ record }: RecordedJob, file: string): ExportInput {
  const edited = record.steps.some(({ mayLackTrailer }) => mayLackTrailer);
  return { ...createFileExportInput(file), ...(edited && { edited }) };
}

/** Returns undefined if it cannot be read. Reading the entries then says why. */
export async function readArchiveHeader(job: RecordedJob, file: string): Promise<ExportHeader | undefined> {
  try {
    for await (const part of readExport(toInput(job, file), tools)) if (part.kind === 'header') return part.header;
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
  }
  return undefined;
}

export interface OpenedArchive {
  readonly file: ValidatedExportFile;
  /** For a filtered deletion, the znodes that stayed although the archive does not mark them as ancestors. */
  readonly stayed: ReadonlySet<string>;
}

/**
 * Validates the whole file, so that no undo begins with a damaged one.
 *
 * @throws UsageError BadExport or FileFailed.
 */
export async function openArchive(job: RecordedJob, path: string): Promise<OpenedArchive> {
  const file = await validateExportFile(toInput(job, path), tools, () => undefined);
  if (file.metadata.deletion !== true) return { file, stayed: new Set() };

  // A znode certainly stayed if the trailer says so, or if the archive lacks one of its descendants.
  const stayed = new Set(['']);
  for (const parent of (await findIncompleteParents(file, '')).paths)
    for (let each = parent; !stayed.has(each); each = getRelativeParent(each) ?? '') stayed.add(each);
  for (const path of file.metadata.kept ?? []) stayed.add(path);
  return { file, stayed };
}

/** Yields the entries of one step, parents first. */
export async function* readArchiveEntries(
  { file, stayed }: OpenedArchive,
  job: RecordedJob,
  step: RecordedStep,
): AsyncGenerator<readonly JournalEntry[]> {
  if (step.side === 'TO') yield toCreatedParents(step.path, file.metadata.createdParents ?? []);

  const subtree = getArchiveSubtree(job, step);
  const ancestors = new AncestorFilter();
  for await (const records of file.records(true)) {
    const entries = records.flatMap((record) => {
      if (record.implied === true || !isInRelativeSubtree(record.path, subtree)) return [];
      const path = toAbsolutePath(step.path, subtree === '' ? record.path : toRelativePath(subtree, record.path));
      const own = toEntries(path, record, stayed.has(record.path));
      return record.superseded === undefined ? own : [...toSupersededEntries(path, record.superseded), ...own];
    });
    yield ancestors.select(entries);
  }
}

/** A saved znode that the job did not delete matters only as the ancestor of one that it did. */
class AncestorFilter {
  /** The ancestors of the current path that have no deleted descendant so far. */
  readonly #waiting: JournalEntry[] = [];

  /** @param entries The next ones in traversal order. */
  select(entries: readonly JournalEntry[]): JournalEntry[] {
    const waiting = this.#waiting;
    const selected: JournalEntry[] = [];
    for (const entry of entries) {
      while (waiting.length > 0 && !isInSubtree(entry.path, waiting.at(-1)?.path ?? '/')) waiting.pop();
      if (entry.isAncestor) waiting.push(entry);
      else if (entry.action === 'delete' && waiting.length > 0) selected.push(...waiting.splice(0), entry);
      else selected.push(entry);
    }
    return selected;
  }
}

/** The archive has only the czxids of the ancestors that `--parents` created. They had no data. */
function toCreatedParents(root: string, decimalCzxids: readonly string[]): JournalEntry[] {
  const czxids = decimalCzxids.map(BigInt).sort((a, b) => Number(a - b));
  const [firstZxid] = czxids;
  if (firstZxid === undefined) return [];

  const createdIn = { ...ANY_CREATION, firstZxid, lastZxid: czxids.at(-1) ?? firstZxid };
  const content = { data: null, acl: null, aclMasked: false, kind: 'persistent', ttlMs: null } as const;
  const entry = { ...content, action: 'create', stat: UNKNOWN_STAT, after: hashNodeData(tools, null) } as const;
  return listPathsFromRoot(root)
    .slice(1, -1)
    .map((path) => ({ ...entry, path, createdIn, isAncestor: true }));
}

const toSupersededEntries = (path: string, records: readonly NodeRecord[]): JournalEntry[] =>
  records.flatMap((record) => toEntries(path, record, false)).map((entry) => ({ ...entry, isSuperseded: true }));

function toEntries(path: string, record: NodeRecord, hasStayed: boolean): JournalEntry[] {
  const { data, acl, aclMasked, kind, ttlMs, write } = record;
  const stat = record.stat ?? UNKNOWN_STAT;
  const entry: JournalEntry = { path, action: 'delete', data, acl, aclMasked, kind, ttlMs, stat, after: null };

  // The archive of a filtered deletion is a plain export.
  if (write === undefined)
    return [record.isAncestor === true || hasStayed ? { ...entry, isAncestor: true } : { ...entry, isMatch: true }];
  const { action, dataHash, aclHash } = write;

  if (action === 'create') {
    // The job may have replaced the first ACL itself.
    const written = { data: null, acl: aclHash === undefined ? acl : null, after: dataHash ?? null };
    return [{ ...entry, ...written, action, createdIn: toCreationLimits(write.created) }];
  }
  if (action === 'delete') return [write.hasStayed ? { ...entry, isAncestor: true } : entry];
  return [
    ...(dataHash === undefined ? [] : [{ ...entry, action: 'setData' as const, after: dataHash }]),
    ...(aclHash === undefined ? [] : [{ ...entry, action: 'setAcl' as const, after: aclHash }]),
  ];
}

/** The lines of a run share one range. */
const parsedRanges = new WeakMap<CreationRange, NonNullable<JournalEntry['createdIn']>>();

function toCreationLimits(range: CreationRange | undefined): NonNullable<JournalEntry['createdIn']> {
  if (range === undefined) return ANY_CREATION;
  const limits = parsedRanges.get(range) ?? {
    firstZxid: BigInt(range.firstZxid),
    lastZxid: BigInt(range.lastZxid),
    firstTime: BigInt(range.firstTime),
  };
  parsedRanges.set(range, limits);
  return limits;
}
