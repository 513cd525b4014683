/** Offers the exports or AdminServer snapshots of an archive as evidence. The data-dir feature offers its logs. */

import type { EvidenceOffer, EvidenceQuery } from '#app/history/service/evidence-source.ts';
import { getErrorText, toTextFields } from '#core/base/keyed-message.ts';
import { isPointReached } from '#core/filter/parse-time.ts';
import { UsageError } from '#core/model/errors.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { compareArchiveWithEnsemble, hasSameChroot } from '../core/archive-identity.ts';
import { getConfirmedMs, isFileSourceKind, omitDamagedFiles, type Manifest } from '../core/manifest.ts';
import { findManifest } from './archive-documents.ts';
import { openArchiveFileSet } from './archive-file-set.ts';
import { getArchiveIdentityFile } from './register-archive-format.ts';

function listPoints(manifest: Manifest) {
  const { snapshots, exports } = omitDamagedFiles(manifest);
  return [
    ...snapshots.map((file) => ({ ...file, confirmedMs: file.timeMs, unreadable: 0 })),
    ...exports.map((file) => ({ ...file, confirmedMs: getConfirmedMs(file) })),
  ];
}

async function findOriginProblem(manifest: Manifest, { connection, signal }: EvidenceQuery) {
  const { client, profile } = connection;
  if (manifest.source.kind === 'export' && !hasSameChroot(manifest, client)) return 'otherEnsemble';

  const match = await compareArchiveWithEnsemble({ manifest }, client, signal);
  if (match === 'same' || (match === 'plausible' && manifest.source.label === profile.connectString)) return null;
  return match === 'other' ? 'otherEnsemble' : 'unproven';
}

/** An export's zxid is in its file, which may be encrypted. */
async function findZxid(archive: string, atMs: number, { signal }: EvidenceQuery): Promise<bigint | undefined> {
  const files = await openArchiveFileSet(archive, { signal, identityFile: getArchiveIdentityFile(archive) });
  try {
    return files.history?.findZxidsAtTime(atMs).firstZxid;
  } finally {
    await files.close();
  }
}

async function findPoint(archive: string, query: EvidenceQuery): Promise<EvidenceOffer> {
  const { connection, path, sinceMs } = query;
  const origin = { kind: 'backup', name: archive } as const;
  const manifest = await findManifest(archive);
  if (manifest === null || isFileSourceKind(manifest.source.kind) || !isInSubtree(path, manifest.source.subtree ?? '/'))
    return { found: [], skipped: [] };

  const points = listPoints(manifest);
  const problem = points.length === 0 ? null : await findOriginProblem(manifest, query);
  if (problem !== null) return { found: [], skipped: [{ kind: problem, origin }] };

  const earlier = points.filter(({ timeMs }) => isPointReached(timeMs, sinceMs));
  const point = earlier.at(-1);
  const laterTimesMs = points.filter((each) => !earlier.includes(each)).map(({ timeMs }) => timeMs);
  if (point === undefined) return { found: [], skipped: [], laterTimesMs };

  const { timeMs: atMs, confirmedMs, contentBytes: bytes } = point;
  const lacksUnreadable = point.unreadable > 0;
  const below = toAbsolutePath(connection.client.chroot || '/', path.slice(1)).slice(1);
  const side = { file: archive, below, zxid: await findZxid(archive, atMs, query) };
  return {
    found: [{ kind: 'point', origin, atMs, confirmedMs, ...side, bytes, transactions: 0, lacksUnreadable }],
    skipped: [],
    laterTimesMs,
  };
}

export async function findArchiveEvidence(archive: string, query: EvidenceQuery): Promise<EvidenceOffer> {
  try {
    return await findPoint(archive, query);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const kind = error.code === 'SecretsMissing' ? 'locked' : 'failed';
    const detail = toTextFields('detail', getErrorText(error));
    return { found: [], skipped: [{ kind, origin: { kind: 'backup', name: archive }, ...detail }] };
  }
}
