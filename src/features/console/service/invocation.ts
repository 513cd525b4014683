/** The context of one running console command: its arguments, its session and its output. */

import { invariant } from '#core/base/invariant.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ReadOptions, ZooKeeper } from '#core/client/api.ts';
import type { ConsoleLine, ConsoleLineSegment } from '../contract.ts';
import type { CommandToken } from '#core/model/command-tokenizer.ts';
import { formatJsonLine } from '#core/model/report-json.ts';
import type { Stat } from '#core/model/stat.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getLocalFileNameFromToken } from '#core/model/windows-file-tokens.ts';
import type { CommandArguments } from './arguments.ts';
import type { CommandUsage } from './usage.ts';
import { formatZkCliStat } from './formats.ts';
import { resolveConsolePath, resolveConsoleWritePath } from './paths.ts';
import type { ConsolePlatformDeps, ConsoleOutput, ConsoleSession, JsonResultFields } from './ports.ts';
import type { ConsoleShellState } from './shell-state.ts';
import {
  formatConsoleSegments,
  formatConsoleText,
  type ConsoleTextKey,
  type ConsoleTextParams,
} from './texts/texts.ts';

export interface ConsoleCommand extends CommandUsage {
  readonly aliases?: readonly string[];
  /**
   * What the command requires. The default is a connected session.
   * - `write`: a connected session that is not read-only.
   * - `servers`: only a network route to the servers.
   * - `nothing`: no session.
   */
  readonly needs?: 'write' | 'servers' | 'nothing';
  readonly run: (call: CommandInvocation) => Promise<void> | void;
}

/**
 * Console commands by name. The type accepts a name only if the console's messages have a help text with the key
 * `help.<name>`.
 */
export type ConsoleCommandGroup = {
  readonly [Key in ConsoleTextKey as Key extends `help.${infer Name}` ? Name : never]?: ConsoleCommand;
};

/** The state that a command passes on to the commands that it runs. */
export interface ConsoleCommandRunOptions {
  readonly signal: CancelSignal;
  readonly output: ConsoleOutput;
  readonly flags: ConsoleShellState['flags'];
  /** The nesting depth, for commands that run other commands. */
  readonly depth: number;
}

/** The part of the shell that commands can call. */
export interface CommandInterpreter {
  readonly state: ConsoleShellState;
  /**
   * Parses one command without running it.
   *
   * @throws ConsoleError if the command is invalid or the session that it needs is unavailable.
   */
  prepare(words: readonly CommandToken[], scope: ConsoleCommandRunOptions): Promise<CommandInvocation>;
  /** Runs one command that is already split into arguments. */
  runCommand(words: readonly CommandToken[], scope: ConsoleCommandRunOptions): Promise<void>;
  /**
   * Parses and runs a text of one or more commands.
   *
   * @throws The error of the first command that fails.
   */
  execute(text: string, scope: ConsoleCommandRunOptions): Promise<void>;
}

interface InvocationDeps {
  readonly shell: CommandInterpreter;
  readonly name: string;
  readonly args: CommandArguments;
  readonly scope: ConsoleCommandRunOptions;
  readonly session: ConsoleSession | null;
}

type PrintableLine = string | readonly (string | ConsoleLineSegment)[];

const PROGRESS_INTERVAL_MS = 500;

export class CommandInvocation {
  readonly shell: CommandInterpreter;
  readonly state: ConsoleShellState;
  readonly host: ConsolePlatformDeps;
  readonly name: string;
  readonly args: CommandArguments;
  readonly scope: ConsoleCommandRunOptions;
  readonly signal: CancelSignal;
  readonly output: ConsoleOutput;
  readonly #session: ConsoleSession | null;
  #progressAtMs: number;
  #hasReportedWait = false;
  #hasWarned = false;

  constructor({ shell, name, args, scope, session }: InvocationDeps) {
    this.shell = shell;
    this.state = shell.state;
    this.host = shell.state.host;
    this.name = name;
    this.args = args;
    const { json, yes, dryRun } = scope.flags;
    this.scope = {
      ...scope,
      depth: scope.depth + 1,
      flags: {
        json: json || args.isEnabled('--json'),
        yes: yes || args.isEnabled('--yes', '-y'),
        dryRun: dryRun || args.isEnabled('--dry-run'),
      },
    };
    this.signal = scope.signal;
    this.output = scope.output;
    this.#session = session;
    this.#progressAtMs = this.host.clock.monotonicMs();
  }

  get session(): ConsoleSession {
    invariant(this.#session !== null, `${this.name} said that it needs no session`);
    return this.#session;
  }

  get client(): ZooKeeper {
    return this.session.client;
  }

  /** The options for a read request: the command's cancel signal, and a watcher if `-w` was given. */
  get readOptions(): ReadOptions {
    return { signal: this.signal, watch: this.args.isEnabled('-w', 'watch') ? this.state.watcher : undefined };
  }

  /** Resolves the path of a znode to read. The default is the current directory. */
  path(typed = this.args.text('path')): string {
    return resolveConsolePath(this.state.directory, this.#escapeForZkCli(typed));
  }

  /**
   * Resolves the path of a znode that the command will write to. Unlike the `path` method, this method rejects empty
   * path segments, as in `/a//b`.
   */
  targetPath(typed = this.args.text('path')): string {
    return resolveConsoleWritePath(this.state.directory, this.#escapeForZkCli(typed));
  }

  /** Returns an argument as a local file name. On Windows, its backslashes are separators and not escapes. */
  fileName(name: string): string {
    const word = this.args.word(name);
    return word === undefined ? '' : getLocalFileNameFromToken(word, this.host.machine.platform);
  }

  /**
   * In zkCli quoting mode, escapes the path so that `\uXXXX` is not decoded later. zkCli treats that sequence as
   * literal text.
   */
  #escapeForZkCli(typed: string): string {
    return this.state.quoting === 'zkcli' ? escapeForDisplay(typed) : typed;
  }

  text(key: ConsoleTextKey, values?: ConsoleTextParams): string {
    return formatConsoleText(this.state.translation, key, values);
  }

  /**
   * Prints one result. With `--json` it prints `fields`, and otherwise `textForm`. If that argument is null, nothing is
   * printed.
   */
  printResult(textForm: PrintableLine | null, fields: JsonResultFields | null, kind: 'data' | 'event' = 'data'): void {
    const line = this.scope.flags.json ? fields && formatJsonLine(fields) : textForm;
    if (line !== null) this.print(kind, line);
  }

  /** Prints the stat as text if `-s` was given. JSON results always include the stat, so nothing is added to them. */
  printStat(stat: Stat, wanted = this.args.isEnabled('-s')): void {
    if (wanted) this.printResult(formatZkCliStat(stat, this.host.machine), null);
  }

  print(kind: ConsoleLine['kind'], textForm: PrintableLine): void {
    this.output.line({
      kind,
      parts: (typeof textForm === 'string' ? [textForm] : textForm).map((part) =>
        typeof part === 'string' ? { text: part } : part,
      ),
    });
  }

  note(key: ConsoleTextKey, values?: ConsoleTextParams): void {
    this.print('note', formatConsoleSegments(this.state.translation, key, values));
  }

  /** Prints a note that must not be overlooked. */
  warn(key: ConsoleTextKey, values?: ConsoleTextParams): void {
    this.#hasWarned = true;
    this.print('note', [{ text: this.text(key, values), strong: true }]);
  }

  get hasWarned(): boolean {
    return this.#hasWarned;
  }

  /** Prints a hint at most once per console, and only in interactive use. */
  hint(key: ConsoleTextKey): void {
    if (this.output.canAsk && !this.state.shownHints.has(key)) this.note(key);
    this.state.shownHints.add(key);
  }

  /** Says once why the command stalls, if it waits for a spare server. An earlier command may have caused that wait. */
  reportWait(): void {
    const { wait } = this.client.readPolicy.backoff;
    if (wait === null || this.#hasReportedWait) return;
    this.#hasReportedWait = true;
    this.note('waiting', { reason: wait.reason });
  }

  /** Reports the number of znodes processed so far, at most once per PROGRESS_INTERVAL_MS. */
  reportProgress(nodes: number): void {
    const nowMs = this.host.clock.monotonicMs();
    if (nowMs - this.#progressAtMs < PROGRESS_INTERVAL_MS) return;
    this.#progressAtMs = nowMs;
    this.output.progress(this.text('progress', { nodes }));
  }
}
