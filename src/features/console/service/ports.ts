/** The interfaces that the console needs from its host, which is either the console panel or `zooscope sh`. */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { ConsoleLine } from '../contract.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import type { findMatchingNodes } from '#features/search/service/find-nodes.ts';
import type { createTransferJob } from '#core/transfer/job.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import type * as undoEngine from '#app/history/service/undo-engine.ts';
import type { MoveLookup } from '#app/history/service/move-route.ts';
import type { UndoJournal } from '#app/history/service/journal.ts';
import type { ExportFileSystem, Sha1Hasher, LogFolder } from '#app/shared/service/ports.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import type { EnsembleTarget } from '#app/connections/contract/target.ts';
import type { FilterRunner } from '#app/shared/service/filter-ports.ts';
import type { CustomFormat } from '#app/values/contract/custom-formats.ts';
import type { ChangeWriter } from '#app/writes/service/change-writer.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { PatchRequest, ValueComparer } from '#core/transfer/values/ports.ts';

/** The console's dedicated session. As in zkCli, `close`, `addauth` and `removewatches` affect only this session. */
export interface ConsoleSession {
  /** The id under which History records the operations on this ensemble. */
  readonly profileId: string;
  readonly target: EnsembleTarget;
  /** See `HistoryOperation.connectOptions`. */
  readonly connectOptions?: HistoryOperation['connectOptions'];
  readonly name: string;
  readonly production: boolean;
  readonly readOnly: boolean;
  /** Whether the session logs in with SASL or Kerberos. */
  readonly usesSasl?: boolean;
  /** Whether the session's connection has changed to another login since the session was opened. */
  readonly hasOutdatedLogin?: () => boolean;
  /** Set for a data directory. It throws if the tree is too incomplete to be copied. */
  readonly requireComplete?: (() => void) | undefined;
  readonly client: ZooKeeper;
  /** The window's connection, whose feed and caches learn about the console's writes. */
  readonly connection?: ActiveEnsembleConnection;
  readonly serverQueries: ServerQueryDeps;
  /** Lets subtree jobs, such as copy and move, run on this session. */
  readonly source: JobSessionProvider;
  /** Returns the reason why the initial connection attempt failed, or null if no failure is known yet. */
  readonly getConnectError?: () => string | null;
  /** Called before each write. The command line uses it to warn about production, and to read the fingerprint. */
  readonly beforeWrite?: () => Promise<void>;
  close(): Promise<void>;
}

export interface UndoSideDeps {
  /** Makes one change of the undos of all sides. */
  readonly jobId: string | undefined;
  readonly moves: MoveLookup;
  /** The part that is undone before this one. */
  readonly earlierSide: HistoryOperation | undefined;
}

export interface ConsolePlatformDeps {
  readonly version: string;
  readonly clock: Clock;
  readonly hash: Sha1Hasher;
  readonly tools: TransferPlatformUtils;
  readonly journal: UndoJournal;
  readonly writer: ChangeWriter;
  /** Set by `zooscope undo`, which undoes each side of a change in a console on that side's ensemble. */
  readonly undoSide?: UndoSideDeps | undefined;
  readonly machine: ConsoleEnvironment;
  /** `zooscope sh` loads the jobs, the undo and the export formats on first use, because most commands need none. */
  loadUndoEngine(): Promise<typeof undoEngine>;
  loadJobFactory(): Promise<typeof createTransferJob>;
  loadSearch(): Promise<typeof findMatchingNodes>;
  loadExports(): Promise<Pick<ExportFileSystem, 'input' | 'output' | 'exists'>>;
  /** Makes a finished export a source of its ensemble's history. */
  recordExport(file: string, target: EnsembleTarget): Promise<void>;
  loadCustomFormats(): Promise<{ readonly formats: readonly CustomFormat[]; readonly runFilter: FilterRunner }>;
  /**
   * Opens a new session.
   *
   * @param hosts A connect string, or null for the ensemble that the console was opened for.
   * @throws ZooError or ConsoleError if the session cannot be opened.
   */
  open(hosts: string | null, signal: CancelSignal): Promise<ConsoleSession>;
  /**
   * Opens a text in the user's editor, and passes the result to `save`. If `save` fails, the edited text is not lost.
   * This field is undefined if no editor is available.
   */
  readonly edit?: ((text: string, save: (edited: string) => Promise<void>) => Promise<void>) | undefined;
}

/** The fields of one result in `--json` output. */
export type JsonResultFields = Readonly<Record<string, unknown>>;

export interface ConsoleOutput {
  /** Whether the output goes to a pipe or file, in which case values are written as raw bytes. */
  readonly piped: boolean;
  /** Whether the console is interactive, so that the user can be prompted. */
  readonly canAsk: boolean;
  line(line: ConsoleLine): void;
  /** Prints the error of a failed command, if it is not to be printed as a line. */
  readonly reportError?: ((error: { readonly code: string; readonly message: string }) => void) | undefined;
  /** Writes raw bytes. It is called only if `piped` is true. */
  bytes(data: Uint8Array): void;
  /** Shows the progress of a long command. Null removes the progress text. */
  progress(text: string | null): void;
  /**
   * Prompts the user.
   *
   * @returns The answer, or null if the prompt ended without one.
   */
  ask(question: string, signal: CancelSignal): Promise<string | null>;
  /** Resolves when the output is ready to accept more lines (backpressure). */
  drain(): Promise<void>;
  clear(): void;
}

/** Gives the console access to files and the time zone. File methods throw UsageError FileFailed. */
export interface ConsoleEnvironment {
  /** Loads the parsers and the lenses, which `diff` needs only for its options. */
  loadPatchComparer(request: PatchRequest): Promise<ValueComparer>;
  /** The value of `process.platform`, which decides what a backslash in a file name means. */
  readonly platform: string;
  /** Resolves a file name that the user typed to an absolute path. */
  locate(name: string): string;
  readFile(name: string, bytesMax: number): Promise<Uint8Array>;
  /** Whether standard input is anything but a regular file. It is absent if `-` does not name standard input. */
  readonly isInputPiped?: () => boolean;
  writeFile(name: string, data: Uint8Array): Promise<void>;
  timeText(atMs: number): string;
  zoneMinutes(): number;
  /** The command history, with one log per ensemble. */
  readonly histories: LogFolder;
}
