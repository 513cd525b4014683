/** What the steps of copying a server's files share. */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { selectSnapshotFiles, selectTxnLogFiles, type LogOrSnapshotFile } from '#server/log/file-names.ts';
import type { CompressionCodec } from '#server/log/stream-codec.ts';
import type { Manifest } from '../manifest.ts';
import type { BackupEvent } from '../run-options.ts';
import type { FileSource, SourceFile } from '../source.ts';
import type { ArchiveStore } from '../store.ts';
import type { SnapshotScan } from './snapshot-scanner.ts';

export interface CopyDeps {
  readonly store: ArchiveStore;
  readonly clock: Clock;
  readonly gzip: CompressionCodec;
  readonly signal: CancelSignal;
  readonly emit: (event: BackupEvent) => void;
  /** Called for each chunk that is copied. */
  readonly onCopied: (file: string, bytes: number) => void;
}

export interface CopyContext extends CopyDeps {
  readonly source: FileSource;
  /** The read buffers that are not in use. Reusing them keeps the memory flat at any write rate. */
  readonly buffers: Uint8Array[];
  /** The latest scan of each listed snapshot, by file name. */
  readonly scans: Map<string, { readonly stamp: string; readonly scan: SnapshotScan }>;
}

/** The part of the context that only reads the source. */
export type SourceContext = Pick<CopyContext, 'source' | 'buffers' | 'scans' | 'gzip' | 'signal'>;

export type ListedFile = SourceFile & LogOrSnapshotFile;

/** A listing of the source. Both lists are ordered from oldest to newest. */
export interface SourceState {
  readonly snapshots: readonly ListedFile[];
  readonly logs: readonly ListedFile[];
  readonly acceptedEpoch: number | null;
  readonly isStandalone?: boolean | undefined;
}

const BUFFER_BYTES = 2 * 1024 * 1024;
/** Matches only the names that a server writes. Leftovers such as `log.5.bak` or `snapshot.5.tmp` are not copied. */
const FILE_NAME_PATTERN = /^(?:log\.[0-9a-f]+|snapshot\.[0-9a-f]+(?:\.gz|\.snappy)?)$/;
/** The smallest value that Apache's server accepts for autopurge.snapRetainCount. */
const MIN_RETAINED_SNAPSHOTS = 3;

export const takeBuffer = ({ buffers }: SourceContext): Uint8Array => buffers.pop() ?? new Uint8Array(BUFFER_BYTES);

export async function listSource({ source, signal, scans }: SourceContext): Promise<SourceState> {
  throwIfCancelled(signal);
  const { files, acceptedEpoch, isStandalone } = await source.list(signal);
  const byName = new Map(files.filter(({ name }) => FILE_NAME_PATTERN.test(name)).map((file) => [file.name, file]));
  for (const name of scans.keys()) if (!byName.has(name)) scans.delete(name);
  const names = [...byName.keys()];
  const withDetails = (file: LogOrSnapshotFile): ListedFile => ({ ...(byName.get(file.name) as SourceFile), ...file });
  return {
    snapshots: selectSnapshotFiles(names).map(withDetails),
    logs: selectTxnLogFiles(names).map(withDetails),
    acceptedEpoch,
    isStandalone,
  };
}

/** Whether autopurge may have removed a snapshot that was newer than `zxid`. */
export const mayHavePurgedAfter = ({ snapshots }: SourceState, zxid: bigint): boolean =>
  snapshots.length >= MIN_RETAINED_SNAPSHOTS && snapshots.every((file) => file.zxid > zxid);

/** Returns the highest zxid of the archive's logs and snapshots, or -1 for an empty archive. */
export function getNewestZxid({ logs, snapshots }: Manifest): bigint {
  const logged = logs.at(-1)?.last.zxid ?? -1n;
  const snapshot = snapshots.at(-1)?.zxid ?? -1n;
  return logged > snapshot ? logged : snapshot;
}
