/**
 * Defines what transfers need from the platform besides sockets and clocks: file streams, durable logs and checksums.
 */

import type { CancelSignal } from '../base/signal.ts';
import type { HazardKind } from '../model/hazards.ts';
import type { LocalFileChanges } from '../model/local-file-changes.ts';
import type { ConfigFileChoice } from '../model/config-formats.ts';
import type { replacesSecretWithChangeMe } from '../values/redaction/change-me.ts';
import type { replacesSecret } from '../values/redaction/replaced-secret.ts';
import type { findSyntaxHazard, ValueWrite } from '../values/syntax/broken-value.ts';
import type { ExportRedactionDeps } from './redaction/rules.ts';
import type { ConfigKey } from './config-files/keys.ts';

/** An incremental SHA-256 hash. */
export interface Sha256Hasher {
  update(bytes: Uint8Array): void;
  /** Returns the hash as 64 lowercase hex digits. `update` must not be called afterwards. */
  hex(): string;
}

/** The platform functions that every transfer uses. */
export interface TransferPlatformUtils {
  readonly sha256: () => Sha256Hasher;
  /** Lets other tasks on this thread run. */
  readonly yieldToEventLoop: () => Promise<void>;
  /** Most jobs do not need the YAML parser, which is slow to load. */
  readonly loadYamlReader: () => Promise<(text: string) => ConfigKey[][]>;
  /** These checks of a written value need parsers too. */
  readonly loadSyntaxCheck: () => Promise<typeof findSyntaxHazard>;
  readonly loadSecretCheck: () => Promise<typeof replacesSecret>;
  readonly loadChangeMeCheck: () => Promise<typeof replacesSecretWithChangeMe>;
  /** Redaction needs the parsers of all syntaxes. */
  readonly loadRedaction: () => Promise<{
    readonly redactExport: (
      input: ExportInput,
      output: ExportOutput,
      tools: TransferPlatformUtils,
      deps: ExportRedactionDeps,
    ) => Promise<void>;
    readonly createScratchExport: () => ScratchExport;
  }>;
}

export interface ValueHazard {
  readonly kind: HazardKind;
  readonly detail?: string;
}

/** Resolves to null if the write is harmless. The kind's effect must not be `skips`. */
export type ValueGuard = (write: ValueWrite, tools: TransferPlatformUtils) => Promise<ValueHazard | null>;

/** A temporary export that only this process can read. It stays readable after its output is closed. */
export interface ScratchExport {
  readonly output: ExportOutput;
  readonly input: ExportInput;
  discard(): Promise<void>;
}

export type ExportCompression = 'none' | 'gzip' | 'zstd';

/** What a job needs to know about the stray files of a folder. The paths are those of znodes, relative to the folder. */
export interface FolderStrays {
  /** Why a stray entry could not be read. Its record is only a placeholder. */
  readonly errors: ReadonlyMap<string, Error>;
  /** Whether the folder lacks this znode, and its file would be stray. */
  readonly isIgnoredAndMissing: (path: string) => boolean;
}

export interface ExportFolderContent {
  /** The znodes in any order, with relative paths. `data` is null for a folder without a data file. */
  readonly nodes: readonly {
    readonly path: string;
    readonly data: Uint8Array | null;
    readonly isStray: boolean;
    readonly hasGitLineEndings?: boolean;
    readonly hasLocalCrlf?: boolean;
  }[];
  /** Whether the export that wrote the folder omitted znodes. */
  readonly isPartial: boolean;
  /** Set if it omitted only the znodes that match these patterns. */
  readonly excluded: readonly string[] | undefined;
  readonly strays: FolderStrays;
}

export interface ExportFolderInput {
  exists(): Promise<boolean>;
  /**
   * @param onNodes Called with the number of znodes read so far. It may throw to abort.
   * @throws UsageError BadExport or FileFailed.
   */
  read(onNodes: (nodes: number) => void): Promise<ExportFolderContent>;
}

/** A readable export. It is decompressed while it is read. */
export interface ExportInput {
  /** The name to show in messages. */
  readonly name: string;
  /** Whether the user confirmed that the file was edited on purpose. Its counts and checksum are then not verified. */
  readonly edited?: boolean;
  /** Set if the user chose to read the input as a configuration file. */
  readonly config?: ConfigFileChoice | undefined;
  /** Reads the input instead of `chunks` if its name refers to a folder. */
  readonly folder?: ExportFolderInput;
  /**
   * Streams the file to its end. Each call starts a new stream.
   *
   * @param from The start offset in the uncompressed content. Earlier bytes are not read if the file allows seeking.
   * @throws UsageError FileFailed if the file cannot be read, or BadExport if decompression fails.
   */
  chunks(from?: number): AsyncIterable<Uint8Array>;
}

/** Is called before an export deletes files that have no znode. It throws to leave the folder unchanged. */
export type LocalDeletionConfirmer = (planned: LocalFileChanges) => Promise<void>;

/** An export that is being written. It has a temporary name until it is complete. */
export interface ExportOutput {
  readonly name: string;
  /** Whether to escape all non-ASCII characters in the JSON, because the destination may convert the encoding. */
  readonly prefersAscii?: boolean | undefined;
  /**
   * Streams the output of an interrupted run, which may end in a partial line. The stream is empty if there is no
   * usable output. Call this before the first write.
   */
  readPartial(): AsyncIterable<Uint8Array>;
  /**
   * Prepares the file for writing. The first `bytes` uncompressed bytes from an interrupted run are kept, and new
   * output follows them. Pass 0 to start from scratch, which also discards this run's output.
   *
   * @throws UsageError FileFailed if the file cannot be written.
   */
  begin(bytes: number): Promise<void>;
  /**
   * Writes complete lines, and resolves when more may be written. The caller must not reuse the buffer.
   *
   * @throws UsageError FileFailed, for example if the disk is full.
   */
  write(lines: Uint8Array): Promise<void>;
  /**
   * Makes everything written so far survive a crash.
   *
   * @throws UsageError FileFailed if the file cannot be written.
   */
  checkpoint(): Promise<void>;
  /**
   * Empties the output, and passes its former content to `copy`, which writes the final version. Only an output with
   * this method can hold a consistent export.
   *
   * @throws UsageError FileFailed if the file cannot be written.
   */
  readonly rewrite?: ((copy: (draft: AsyncIterable<Uint8Array>) => Promise<void>) => Promise<void>) | undefined;
  /**
   * Makes the file durable and gives it its final name.
   *
   * @throws UsageError FileFailed if the file cannot be written.
   */
  finish(signal?: CancelSignal, confirm?: LocalDeletionConfirmer): Promise<void>;
  /** Returns an output that writes nothing, but finds the same problems and local changes. A dry run uses it. */
  readonly preview?: (() => ExportOutput) | undefined;
  /** Returns what `finish` did, or would have done, to existing files. */
  readonly getLocalChanges?: (() => LocalFileChanges | undefined) | undefined;
  /**
   * Closes the unfinished file, so that the export can be resumed later. If the export failed right at its start, no
   * file is left behind. The returned promise never rejects.
   */
  close(): Promise<void>;
}

/** A durable log of text lines. */
export interface AppendOnlyLog {
  /**
   * Streams all lines, except a final line that is incomplete.
   *
   * @throws UsageError FileFailed if the log cannot be read.
   */
  read(): AsyncIterable<string>;
  /**
   * Appends lines, which are durable when the promise resolves.
   *
   * @param lines The lines, without line breaks.
   * @throws UsageError FileFailed if the log cannot be written.
   */
  append(lines: readonly string[]): Promise<void>;
  /**
   * Atomically replaces the whole log with these lines.
   *
   * @throws UsageError FileFailed if the log cannot be written.
   */
  replace(lines: readonly string[]): Promise<void>;
  /** Returns the size of the log in bytes. */
  size(): Promise<number>;
  close(): Promise<void>;
}
