/** A server's files as the platform hands them in. Nothing here can change one. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { Chunks, StreamCodec } from '../../../server/log/stream-codec.ts';

/** What the first bytes of a file show. */
export interface FileContent {
  readonly kind: 'snapshot' | 'log' | 'other' | 'unreadable';
  readonly compression: 'gz' | 'snappy' | null;
}

export interface DataFile {
  /** Without its folder. */
  readonly name: string;
  readonly bytes: number;
  readonly content: FileContent;
  /** Its bytes from one offset to before another. @throws UsageError FileFailed */
  chunks(from?: number, to?: number): AsyncIterable<Uint8Array>;
  /** Whether a server has written to it since it was listed. */
  hasChanged(): Promise<boolean>;
  /** What `keepIndex` was given for this state of the file; null for nothing. */
  keptIndex(): Promise<Uint8Array | null>;
  /** Beside the app's data. Never rejects: what is not kept is made again. */
  keepIndex(index: Uint8Array): Promise<void>;
}

export interface DataFiles {
  /** Of the folder, file or archive; absolute. */
  readonly path: string;
  /** What `path` names. Only a zoo.cfg (`config`) is certain to cover both dataDir and dataLogDir. */
  readonly scope: 'file' | 'folder' | 'config';
  /** Everything in the folders of one server's snapshots and logs, and its `myid`. */
  readonly files: readonly DataFile[];
  /** The paths of snapshots and logs in other folders, which are not read. */
  readonly elsewhere: readonly string[];
  /** The paths of logs in dataDir and of snapshots in dataLogDir, if zoo.cfg sets both. */
  readonly misplaced: readonly string[];
  /** Audit logs and server logs that lie with them. */
  readonly texts: readonly DataFile[];
  readonly gzip: StreamCodec;
  /** Removes what was unpacked. */
  close(): Promise<void>;
}

/** Files by their paths within a new data directory. */
export type NewFiles = ReadonlyMap<string, Chunks>;

/** Long reading: how it is stopped, and who hears of it. */
export interface ReadWatch {
  readonly signal: CancelSignal;
  /** Nodes of a snapshot that were read so far. */
  readonly onNodes?: (nodes: number) => void;
  /** The part of the logs that is indexed, 0 to 1. */
  readonly onPart?: (part: number) => void;
}

export interface DataDisk {
  /** Whether a path names a server's files, and so no export. */
  recognises(path: string): Promise<boolean>;
  /** @throws UsageError BadDataDirectory, FileFailed; CancelledError */
  open(path: string, signal: CancelSignal): Promise<DataFiles>;
  /** Into a folder that is new or empty, and not within `original`; whole or not at all. @throws UsageError FileExists, BadFileName, FileFailed */
  write(folder: string, files: NewFiles, original: string): Promise<void>;
  /** As `write`, for the one server of a local ensemble that has never run. */
  seed(ensembleDirectory: string, files: NewFiles): Promise<void>;
}
