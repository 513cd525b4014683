/** Offers the exports that Zooscope has written, and those that the user has added, as a source of history. */

import { toAbsolutePath, toRelativePath } from '#core/model/relative-path.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { listPossibleChroots } from '#core/transfer/export-subtree.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import { readExport } from '#core/transfer/format/read.ts';
import type { ExportFileMetadata } from '#core/transfer/source.ts';
import { findTargetMismatch } from '../../connections/service/target.ts';
import type { TransferStorageAdapters } from '../../shared/service/ports.ts';
import type { AddedSource } from '../contract/points.ts';
import { compareExportWithEnsemble } from './export-proof.ts';
import { isFromSameEnsemble, toClientPath, toServerPath } from './history-source.ts';
import type { HistorySource, TimelineQuery } from './history-source.ts';
import { listOmissions, type KnownExport, type KnownFiles } from './known-files.ts';
import { createStoredStateSource, selectNodes, type StoredState } from './stored-states.ts';

type Storage = Pick<TransferStorageAdapters, 'files' | 'tools'>;
type ProblemsByTarget = Map<string, ReturnType<StoredState['findProblem']>>;

async function* readNodes({ files, tools }: Storage, { file, format }: KnownExport, from = '') {
  if (format === 'zooscope') yield* selectNodes(readExport(files.input(file), tools, from));
  else yield* (await validateExportFile(files.input(file), tools, () => undefined)).records();
}

function toPoint(query: TimelineQuery, { file, atMs, root }: KnownExport): StoredState['point'] {
  const origin = { kind: 'export', name: file } as const;
  return {
    id: `export ${file} ${atMs}`,
    kind: 'export',
    origin,
    atMs,
    path: toClientPath(query, root),
    file,
    canForget: true,
  };
}

function toState(storage: Storage, query: TimelineQuery, known: KnownExport, problems: ProblemsByTarget): StoredState {
  const { connection, signal } = query;
  const { target, root, atMs, bytes, omits, lacksUnreadable, modifiedMs, isConfirmed = false } = known;
  // The paths in a fingerprint are those below its chroot.
  const hasSameChroot = target.chroot === connection.target.chroot;

  async function findProblem() {
    const mismatch = hasSameChroot ? await findTargetMismatch(target, connection, { signal }) : undefined;
    if (mismatch === null) return null;
    if (mismatch?.code === 'OtherEnsemble') return 'otherEnsemble';

    const { problem } = await compareExportWithEnsemble(query, { root, atMs, nodes: readNodes(storage, known) });
    return problem === 'unproven' && isConfirmed ? null : problem;
  }

  // Exports with one fingerprint are from one ensemble, so a nightly series needs a single proof.
  const key = target.fingerprint === undefined ? known.file : JSON.stringify([target, isConfirmed]);
  return {
    point: toPoint(query, known),
    root,
    bytes,
    omits,
    lacksUnreadable,
    modifiedMs,
    readNodes: isConfirmed ? undefined : (from) => readNodes(storage, known, from),
    isProven: (stat) => isFromSameEnsemble(query, hasSameChroot ? target : undefined, stat),
    findProblem() {
      const problem = problems.get(key) ?? findProblem();
      problems.set(key, problem);
      return problem;
    },
  };
}

async function listStates(storage: Storage, knownFiles: KnownFiles, query: TimelineQuery): Promise<StoredState[]> {
  const path = toServerPath(query, query.path);
  const covering = (await knownFiles.list(query.connection.target))
    .filter((each) => each.kind === 'export')
    .filter(({ root }) => isInSubtree(path, root));

  const described = await Promise.all(covering.map(({ file }) => storage.files.describe(file)));
  const problems: ProblemsByTarget = new Map();
  return covering
    .filter(({ bytes, modifiedMs }, at) => described[at]?.bytes === bytes && described[at].modifiedMs === modifiedMs)
    .map((known) => toState(storage, query, known, problems));
}

/** Returns the paths on the server at which an export's root may have been, if the queried znode is below them. */
function listPossibleRoots(query: TimelineQuery, { source, root, changes }: ExportFileMetadata): string[] {
  const path = toServerPath(query, query.path);
  // A change archive has single znodes from different times, and a folder does not record its root.
  if (changes !== undefined) return [];
  if (root === null) return [path];

  const chroots = listPossibleChroots(source ?? '', { name: null, chroot: query.connection.client.chroot });
  return chroots
    .map((chroot) => toAbsolutePath(chroot || '/', root.slice(1)))
    .filter((each) => isInSubtree(path, each));
}

const PROBLEM_ORDER = [null, 'unproven', 'otherEnsemble'];

async function addExport(
  { files, tools }: Storage,
  knownFiles: KnownFiles,
  query: TimelineQuery,
  { file, isConfirmed }: { readonly file: string; readonly isConfirmed: boolean },
): Promise<AddedSource> {
  const described = await files.describe(file);
  const checked = await validateExportFile(files.input(file), tools, () => throwIfCancelled(query.signal));
  const { metadata } = checked;
  const { format, zxid, lacksUnreadable } = metadata;

  const matches = [];
  for (const root of listPossibleRoots(query, metadata))
    matches.push({
      root,
      ...(await compareExportWithEnsemble(query, { root, atMs: metadata.atMs, zxid, nodes: checked.records() })),
    });
  const [match] = matches
    .filter(({ hasPath }) => hasPath)
    .sort((a, b) => PROBLEM_ORDER.indexOf(a.problem) - PROBLEM_ORDER.indexOf(b.problem));
  if (match === undefined || described === null) return { outcome: 'absent', file };

  const { root, problem } = match;
  const below = toRelativePath(root, toServerPath(query, query.path));
  if (problem === 'otherEnsemble') return { outcome: 'contradicts', file, below };
  if (problem === 'unproven' && !isConfirmed) return { outcome: 'unproven', file, below };

  const atMs = metadata.atMs ?? Math.floor(described.modifiedMs);
  // Without a proof, a znode that the file lacks is not known to be new.
  const omits = listOmissions(problem === null ? metadata : { ...metadata, excluded: [] });
  const content = { format, root, atMs, omits, lacksUnreadable, ...described };
  const { target } = query.connection;
  const known: KnownExport = {
    kind: 'export',
    file,
    target,
    ...content,
    ...(problem !== null && { isConfirmed: true }),
  };
  await knownFiles.add(known);
  return { outcome: 'added', point: toPoint(query, known) };
}

export const createExportSource = (storage: Storage, knownFiles: KnownFiles): HistorySource => ({
  ...createStoredStateSource(async (query) => ({ states: await listStates(storage, knownFiles, query) })),
  addFile: (query, request) => addExport(storage, knownFiles, query, request),
});
