/** What the console needs of whoever runs it: the window's panel, or `zooscope sh`. */

import type { Clock } from '../../../core/base/clock.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import type { ConsoleLine } from '../contract.ts';
import type { EndpointSource } from '../../../core/transfer/endpoint.ts';
import type { TransferTools } from '../../../core/transfer/ports.ts';
import type { Journal } from '../../../app/service/history/journal.ts';
import type { ExportFiles, Hash, LogFolder } from '../../../app/service/ports.ts';
import type { Asking } from '../../../app/service/server-queries/asking.ts';

/** A session that is the console's own, as zkCli's is: `close`, `addauth` and `removewatches` touch nobody else. */
export interface ConsoleSession {
  /** What History knows the ensemble by. */
  readonly profileId: string;
  readonly name: string;
  readonly production: boolean;
  readonly readOnly: boolean;
  readonly client: ZooKeeper;
  readonly asking: Asking;
  /** The same session, for jobs. */
  readonly source: EndpointSource;
  /** Why it does not stand, where it was waited for in vain already; else null. */
  readonly trouble?: () => string | null;
  /** Called before each write. The command line uses it to warn about production servers. */
  readonly beforeWrite?: () => void;
  close(): Promise<void>;
}

export interface ConsoleHost {
  readonly version: string;
  readonly clock: Clock;
  readonly hash: Hash;
  readonly tools: TransferTools;
  readonly journal: Journal;
  readonly machine: ConsoleMachine;
  readonly exports: Pick<ExportFiles, 'input' | 'output' | 'exists'>;
  /** @param hosts null: the ensemble that the console was opened for @throws ZooError, ConsoleError */
  open(hosts: string | null, signal: CancelSignal): Promise<ConsoleSession>;
  /** Lets the person change a text in their editor, and keeps it for them when `save` fails. Left out where there is none. */
  readonly edit?: ((text: string, save: (edited: string) => Promise<void>) => Promise<void>) | undefined;
}

/** A result for programs. */
export type Fields = Readonly<Record<string, unknown>>;

export interface ConsoleOutput {
  /** Whether a program takes the results: it gets values as their bytes. */
  readonly piped: boolean;
  /** Whether somebody is there to answer. */
  readonly canAsk: boolean;
  line(line: ConsoleLine): void;
  /** Only where it is `piped`. */
  bytes(data: Uint8Array): void;
  /** How far long work is; null at its end. */
  progress(text: string | null): void;
  /** @returns null when no answer came */
  ask(question: string, signal: CancelSignal): Promise<string | null>;
  /** Resolves when more may be printed. */
  drain(): Promise<void>;
  clear(): void;
}

/** The files and the time zone that the console sees. All that take a name throw UsageError FileFailed. */
export interface ConsoleMachine {
  /** process.platform, which decides what a backslash in a file name means. */
  readonly platform: string;
  /** The absolute path of a file as it was typed. */
  locate(name: string): string;
  readFile(name: string, bytesMax: number): Promise<Uint8Array>;
  writeFile(name: string, data: Uint8Array): Promise<void>;
  timeText(atMs: number): string;
  zoneMinutes(): number;
  /** Typed lines, one log for each ensemble. */
  readonly histories: LogFolder;
}
