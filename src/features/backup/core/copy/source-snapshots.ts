/** Reads the snapshots of a source. */

import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { SnapshotCodecs } from '#server/log/compression.ts';
import { getCompressionExtension } from '#server/log/file-names.ts';
import { hasSnapshotEndMarker, MIN_SNAPSHOT_BYTES } from '#server/log/snapshot-format.ts';
import { getContentName, type ArchivedSnapshot } from '../manifest.ts';
import { takeBuffer, type SourceContext, type ListedFile } from './context.ts';
import { scanSnapshot, type SnapshotScan } from './snapshot-scanner.ts';

const getStamp = ({ bytes, modifiedMs }: ListedFile): string => `${bytes} ${modifiedMs}`;

export const isSameSnapshot = (archived: ArchivedSnapshot, file: ListedFile): boolean =>
  getContentName(archived) === file.name && archived.contentBytes === file.bytes;

/** Returns the result of an earlier scan of this version of the file. */
export function getCachedScan({ scans }: SourceContext, file: ListedFile): SnapshotScan | undefined {
  const entry = scans.get(file.name);
  return entry?.stamp === getStamp(file) ? entry.scan : undefined;
}

/** A cheap test that avoids reading most snapshots that are still being written. */
async function mayBeComplete({ source, signal }: SourceContext, { name, bytes }: ListedFile): Promise<boolean> {
  if (bytes < MIN_SNAPSHOT_BYTES) return false;
  if (getCompressionExtension(name) !== null) return true;
  const tail = new Uint8Array(MIN_SNAPSHOT_BYTES);
  return (await source.read(name, bytes - tail.length, tail, signal)) === tail.length && hasSnapshotEndMarker(tail);
}

/**
 * Reads and checks a snapshot.
 *
 * @param onChunk Receives the bytes of the file. It runs while the chunk is being checked.
 * @returns Null if the file was removed or changed after it was listed.
 */
export async function readSourceSnapshot(
  context: SourceContext,
  file: ListedFile,
  onChunk: (bytes: Uint8Array) => Promise<void> = () => Promise.resolve(),
): Promise<SnapshotScan | null> {
  const { source, signal } = context;
  const isCompressed = getCompressionExtension(file.name) !== null;
  const buffer = takeBuffer(context);

  // An error is kept here, because the decompressor would report it as damage.
  const reading: { bytes: number; failure?: { error: unknown }; busy?: Promise<unknown> } = { bytes: 0 };
  const keepFailure = (error: unknown): null => {
    reading.failure ??= { error };
    return null;
  };
  async function* readChunks(): AsyncGenerator<Uint8Array> {
    while (reading.failure === undefined && !signal.aborted) {
      const read = source.read(file.name, reading.bytes, buffer, signal).catch(keepFailure);
      reading.busy = read;
      const length = (await read) ?? 0;
      if (length === 0) return;
      reading.bytes += length;
      const chunk = buffer.subarray(0, length);
      reading.busy = onChunk(chunk).catch(keepFailure);
      // A decompressor reads ahead, and so needs its own copy.
      yield isCompressed ? chunk.slice() : chunk;
      await reading.busy;
    }
  }

  const chunks = readChunks();
  let scan: SnapshotScan | null = 'incomplete';
  try {
    if (await mayBeComplete(context, file)) {
      scan = await scanSnapshot(new SnapshotCodecs(context.gzip).decompress(file.name, chunks));
      if (scan !== 'damaged' && reading.bytes !== file.bytes) scan = null;
    } else if ((await source.read(file.name, file.bytes, buffer.subarray(0, 1), signal)) !== 0) scan = null;
  } finally {
    await chunks.return(undefined);
    await reading.busy;
    context.buffers.push(buffer);
  }

  if (reading.failure !== undefined) throw reading.failure.error;
  throwIfCancelled(signal);
  if (scan !== null) context.scans.set(file.name, { stamp: getStamp(file), scan });
  return scan;
}

export const inspectSourceSnapshot = async (context: SourceContext, file: ListedFile): Promise<SnapshotScan | null> =>
  getCachedScan(context, file) ?? readSourceSnapshot(context, file);
