/** Lists the exports or AdminServer snapshots of an archive for History. The data-dir feature reads an archive's logs. */

import { getLiveFingerprint, isFromSameEnsemble, toServerPath } from '#app/history/service/history-source.ts';
import type { TimelineQuery } from '#app/history/service/history-source.ts';
import { selectNodes, toFailureNote } from '#app/history/service/stored-states.ts';
import type { StoredState, StoredStates, StoredZnode } from '#app/history/service/stored-states.ts';
import { listFingerprintZnodes } from '#core/client/ensemble-fingerprint.ts';
import { UsageError } from '#core/model/errors.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { DataDir } from '../../data-dir/core/data-dir.ts';
import { readSnapshotZnodes } from '../../data-dir/core/timeline-records.ts';
import { compareArchiveWithEnsemble, hasSameChroot, isSeparatedByRestore } from '../core/archive-identity.ts';
import {
  getConfirmedMs,
  isFileSourceKind,
  omitDamagedFiles,
  type Manifest,
  type StoredFile,
} from '../core/manifest.ts';
import { findManifest } from './archive-documents.ts';
import { openArchiveFileSet } from './archive-file-set.ts';
import { parseArchivedExport } from './archive-files.ts';
import { openArchive } from './archive-reader.ts';
import { readIdentityFile } from './encryption.ts';
import { getArchiveIdentityFile, hasArchiveLayout } from './register-archive-format.ts';

/** An archive with a damaged manifest counts as one with logs, whose source reports that. */
export async function hasOnlyStates(archive: string): Promise<boolean> {
  try {
    const manifest = (await hasArchiveLayout(archive)) ? await findManifest(archive) : null;
    return manifest !== null && !isFileSourceKind(manifest.source.kind);
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
}

async function findOriginProblem(manifest: Manifest, { connection, signal }: TimelineQuery) {
  const { client, profile } = connection;
  if (manifest.source.kind === 'export' && !hasSameChroot(manifest, client)) return 'otherEnsemble';

  const match = await compareArchiveWithEnsemble({ manifest }, client, signal);
  if (match === 'same' || (match === 'plausible' && manifest.source.label === profile.connectString)) return null;
  return match === 'other' ? 'otherEnsemble' : 'unproven';
}

/** Whether the archive has recorded the creation of a znode that the connection's fingerprint has too. */
function sharesCreation({ fingerprint, snapshots }: Manifest, { connection }: TimelineQuery): boolean {
  const archived = [...(fingerprint?.znodes ?? []), ...snapshots.flatMap(({ oldestZnode }) => oldestZnode ?? [])];
  return listFingerprintZnodes(getLiveFingerprint(connection)).some(({ czxid, ctime }) =>
    archived.some(({ zxid, timeMs }) => zxid === BigInt(czxid) && timeMs === Number(ctime)),
  );
}

const openFiles = (archive: string, { signal }: TimelineQuery) =>
  openArchiveFileSet(archive, { signal, identityFile: getArchiveIdentityFile(archive) });

/** An export's zxid is in its file, which may be encrypted. */
async function locateState(archive: string, atMs: number, query: TimelineQuery) {
  const files = await openFiles(archive, query);
  try {
    return { below: toServerPath(query, query.path).slice(1), zxid: files.history?.findZxidsAtTime(atMs).firstZxid };
  } finally {
    await files.close();
  }
}

async function* readExportedNodes(archive: string, file: StoredFile, from: string) {
  const identityFile = getArchiveIdentityFile(archive);
  const reader = await openArchive(archive, identityFile === undefined ? [] : await readIdentityFile(identityFile));
  try {
    yield* selectNodes(parseArchivedExport(file, reader.readContent(file), from));
  } finally {
    await reader.close();
  }
}

async function readSnapshotZnode(archive: string, zxid: bigint, query: TimelineQuery): Promise<StoredZnode | null> {
  const files = await openFiles(archive, query);
  try {
    const dir = await DataDir.open(files, query.signal);
    const snapshot = dir.snapshots.find((each) => each.zxid === zxid);
    const path = toServerPath(query, query.path);
    return (snapshot && (await readSnapshotZnodes(dir, snapshot, [path], { signal: query.signal })))?.get(path) ?? null;
  } finally {
    await files.close();
  }
}

function toStates(archive: string, manifest: Manifest, query: TimelineQuery): StoredState[] {
  const { client } = query.connection;
  const path = manifest.source.subtree ?? '/';
  const hasProof = sharesCreation(manifest, query);
  let problem: ReturnType<StoredState['findProblem']> | undefined;

  const toState = (file: StoredFile, atMs: number, untilMs = atMs): Omit<StoredState, 'omits'> => ({
    point: {
      id: `backup ${archive} ${file.path} ${atMs}`,
      kind: 'backup',
      origin: { kind: 'backup', name: archive },
      atMs,
      ...(untilMs > atMs && { untilMs }),
      path,
      file: archive,
    },
    root: toServerPath(query, path),
    bytes: file.contentBytes,
    isProven: (stat) =>
      !isSeparatedByRestore(manifest, client) && (hasProof || isFromSameEnsemble(query, undefined, stat)),
    findProblem: () => (problem ??= findOriginProblem(manifest, query)),
    locate: () => locateState(archive, atMs, query),
  });

  const { snapshots, exports } = omitDamagedFiles(manifest);
  return [
    ...snapshots.map((file): StoredState => ({
      ...toState(file, file.timeMs),
      omits: [],
      readZnode: () => readSnapshotZnode(archive, file.zxid, query),
    })),
    ...exports.map((file): StoredState => ({
      ...toState(file, file.timeMs, getConfirmedMs(file)),
      omits: ['ephemerals'],
      lacksUnreadable: file.unreadable > 0,
      readNodes: hasSameChroot(manifest, client) ? (from) => readExportedNodes(archive, file, from) : undefined,
    })),
  ];
}

/** Reads only the manifest. The states are listed oldest first. */
export async function listArchivedStates(archive: string, query: TimelineQuery): Promise<StoredStates> {
  try {
    const manifest = (await hasOnlyStates(archive)) ? await findManifest(archive) : null;
    const isCovered = manifest !== null && isInSubtree(query.path, manifest.source.subtree ?? '/');
    return { states: isCovered ? toStates(archive, manifest, query) : [] };
  } catch (error) {
    return { states: [], notes: [toFailureNote({ kind: 'backup', name: archive }, error)] };
  }
}
