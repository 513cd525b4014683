/** Verifies an archive: the checksums of all files, and then a restore of every snapshot with its logs. */

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { toTextFields, type MessageText } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError } from '#core/model/errors.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import { SnapshotCodecs } from '#server/log/compression.ts';
import { backupArchiveErrors } from '../contract/archive-errors.ts';
import { isEncryptedFile, listArchivedFiles, type StoredFile } from '../core/manifest.ts';
import type { VerificationResult } from '../core/verification-record.ts';
import { findManifestProblems } from '../core/verify/check-manifest.ts';
import { replayArchive, type ArchiveProblem } from '../core/verify/replay-archive.ts';
import { MANIFEST_FILE, inspectManifest } from './archive-documents.ts';
import { findChecksumProblem, parseArchivedExport } from './archive-files.ts';
import { openArchive, type ArchiveReader } from './archive-reader.ts';
import { getIdentityRecipient, readIdentityFile } from './encryption.ts';
import { hasArchiveLayout } from './register-archive-format.ts';
import { recordVerification } from './verification-file.ts';

/** A run can remove a file while it is being verified. The verification then starts over. */
const MAX_ATTEMPTS = 3;
/** The share of the checksums in the reported progress. */
const CHECKSUM_SHARE = 0.2;

export interface VerifyOptions {
  readonly identityFile?: string | undefined;
  readonly signal: CancelSignal;
  /** Receives an estimate of the progress, from 0 to 1. */
  readonly onProgress?: ((fraction: number) => void) | undefined;
  /** Set for the verification that a follower starts. */
  readonly automatic?: {
    /** The follower's temporary identity. Files that it cannot decrypt are verified by their checksums. */
    readonly identity: string | null;
    /** The zxid up to which the previous verification has replayed. Older snapshots are verified by their checksums. */
    readonly verifiedZxid: bigint | null;
  };
}

export interface VerificationReport extends VerificationResult {
  readonly files: number;
  readonly bytes: number;
  /** The number of snapshots and exports that were restored. */
  readonly bases: number;
  readonly transactions: number;
  readonly problems: readonly NonNullable<VerificationResult['problem']>[];
}

const NOTHING_REPLAYED = {
  bases: 0,
  transactions: 0,
  digestsCompared: 0,
  replayed: null,
  reachedLatest: false,
  isIncomplete: false,
};

function toReport(
  files: readonly StoredFile[],
  found: readonly ArchiveProblem[],
  {
    reachedLatest,
    bases,
    transactions,
    digestsCompared,
    replayed,
  }: Omit<Awaited<ReturnType<typeof replayArchive>>, 'problems'>,
): VerificationReport {
  const problems = found.map(({ file, message }) => ({ file, ...toTextFields('message', message) }));
  return {
    finishedMs: Date.now(),
    outcome: problems.length > 0 ? 'failed' : reachedLatest ? 'verified' : 'checksumsOnly',
    files: files.length,
    bytes: files.reduce((sum, { bytes }) => sum + bytes, 0),
    bases,
    transactions,
    digestsCompared,
    replayed,
    problem: problems[0] ?? null,
    problems,
  };
}

async function checkOpenArchive(reader: ArchiveReader, options: VerifyOptions): Promise<VerificationReport> {
  const { signal, onProgress, automatic } = options;
  const files = listArchivedFiles(reader.manifest);
  const totalBytes = files.reduce((sum, { bytes }) => sum + bytes, 1);

  let progress = 0;
  const advance = (bytes: number, share: number): void =>
    onProgress?.(Math.min(1, (progress += (share * bytes) / totalBytes)));

  const problems: ArchiveProblem[] = [];
  for (const file of files) {
    const message = await findChecksumProblem(reader, file, signal, (bytes) => advance(bytes, CHECKSUM_SHARE));
    if (message !== null) problems.push({ file: file.path, message });
  }

  const damaged = new Set(problems.map(({ file }) => file));
  const recipient = automatic?.identity == null ? undefined : await getIdentityRecipient(automatic.identity);
  const canDecrypt = (file: StoredFile): boolean =>
    !isEncryptedFile(file) || options.identityFile !== undefined || file.temporaryRecipient === recipient;
  const replay = await replayArchive(reader.manifest, {
    canRead: (file) => canDecrypt(file) && !damaged.has(file.path),
    async *readContent(file, from) {
      for await (const chunk of reader.readContent(file, from)) {
        throwIfCancelled(signal);
        advance(chunk.length, 1 - CHECKSUM_SHARE);
        yield chunk;
      }
    },
    parseExport: parseArchivedExport,
    formatPath: (file) => join(reader.path, file.path),
    codecs: new SnapshotCodecs(nodeGzip),
    verifiedZxid: automatic?.verifiedZxid ?? null,
  });

  const listed = findManifestProblems(reader.manifest).map((message) => ({ file: MANIFEST_FILE, message }));
  const { problem, mayBeTransferred = false } = await inspectManifest(reader.path);
  if (problem !== null && !mayBeTransferred) problems.push({ file: MANIFEST_FILE, message: problem });

  const report = toReport(files, [...problems, ...replay.problems, ...listed], replay);
  return report.outcome === 'verified' && replay.isIncomplete ? { ...report, outcome: 'incomplete' } : report;
}

/** Returns the problem if `openArchive` has failed because of damage, and null if it has failed for another reason. */
async function findManifestDamage(archive: string, error: unknown): Promise<MessageText | null> {
  if (!(error instanceof UsageError) || error.code !== 'BadDataDirectory') return null;
  const file = join(resolve(archive), MANIFEST_FILE);
  if (!(await hasArchiveLayout(archive))) return null;
  if (!existsSync(file)) return backupArchiveErrors.missingFile({ file });
  const damage = [backupArchiveErrors.damagedDocument({ file }), backupArchiveErrors.checksumMismatch({ file })];
  return damage.some(({ text }) => text === error.message) ? error.text : null;
}

/**
 * Verifies an archive without recording the result. Damage is part of the result.
 *
 * @throws UsageError if the folder is not an archive or has a newer version, or if the identity does not fit.
 * @throws CancelledError if the signal is cancelled.
 */
export async function checkArchive(archive: string, options: VerifyOptions): Promise<VerificationReport> {
  const temporary = options.automatic?.identity == null ? [] : [options.automatic.identity];
  const identities = options.identityFile === undefined ? temporary : await readIdentityFile(options.identityFile);
  for (let attempt = 1; ; attempt++) {
    let reader: ArchiveReader | undefined;
    try {
      reader = await openArchive(archive, identities);
      return await checkOpenArchive(reader, options);
    } catch (error) {
      const message = await findManifestDamage(archive, error);
      if (message !== null) return toReport([], [{ file: MANIFEST_FILE, message }], NOTHING_REPLAYED);
      if (!(error instanceof UsageError) || error.code !== 'Busy' || attempt === MAX_ATTEMPTS) throw error;
    } finally {
      await reader?.close();
    }
  }
}

/**
 * Like `checkArchive`, but also records the result in the archive. `recorded` is false if that was impossible, for
 * example on a read-only disk.
 */
export async function verifyArchive(
  archive: string,
  options: VerifyOptions,
): Promise<VerificationReport & { readonly recorded: boolean }> {
  const report = await checkArchive(archive, options);
  return { ...report, recorded: await recordVerification(archive, report) };
}
