/** The context of one running console command: its arguments, its session and its output. */

import { invariant } from '../../../core/base/invariant.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ReadOptions, ZooKeeper } from '../../../core/client/api.ts';
import type { ConsoleLine, ConsolePart } from '../contract.ts';
import type { CommandWord } from '../../../core/model/command-words.ts';
import { jsonText } from '../../../core/model/report-json.ts';
import type { Stat } from '../../../core/model/stat.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { toFileName } from '../../../core/model/windows-words.ts';
import type { Arguments, Usage } from './arguments.ts';
import { statText } from './formats.ts';
import { resolvePath, resolveTarget } from './paths.ts';
import type { ConsoleHost, ConsoleOutput, ConsoleSession, Fields } from './ports.ts';
import type { ShellState } from './shell-state.ts';
import { textIn, type TextKey, type TextValues } from './texts/texts.ts';

export interface ConsoleCommand extends Usage {
  readonly aliases?: readonly string[];
  /**
   * What the command requires. The default is a connected session. `write` also requires that it is not read-only,
   * `servers` requires only a route to the servers, and `nothing` requires no session.
   */
  readonly needs?: 'write' | 'servers' | 'nothing';
  readonly run: (call: Invocation) => Promise<void> | void;
}

/** Console commands by name. The type allows only names that have a `help.*` text. */
export type CommandGroup = {
  readonly [Key in TextKey as Key extends `help.${infer Name}` ? Name : never]?: ConsoleCommand;
};

/** The state that a command passes on to the commands that it runs. */
export interface Scope {
  readonly signal: CancelSignal;
  readonly output: ConsoleOutput;
  readonly flags: ShellState['flags'];
  /** The nesting depth, for commands that run other commands. */
  readonly depth: number;
}

/** The part of the shell that commands can call. */
export interface Interpreter {
  readonly state: ShellState;
  /**
   * Parses one command without running it.
   *
   * @throws ConsoleError if the command is invalid or the session that it needs is unavailable.
   */
  prepare(words: readonly CommandWord[], scope: Scope): Promise<Invocation>;
  /** Runs one command that is already split into arguments. */
  runCommand(words: readonly CommandWord[], scope: Scope): Promise<void>;
  /**
   * Parses and runs a text of one or more commands.
   *
   * @throws The error of the first command that fails.
   */
  execute(text: string, scope: Scope): Promise<void>;
}

interface InvocationParts {
  readonly shell: Interpreter;
  readonly name: string;
  readonly args: Arguments;
  readonly scope: Scope;
  readonly session: ConsoleSession | null;
}

type Printed = string | readonly (string | ConsolePart)[];

const PROGRESS_EVERY_MS = 500;

export class Invocation {
  readonly shell: Interpreter;
  readonly state: ShellState;
  readonly host: ConsoleHost;
  readonly name: string;
  readonly args: Arguments;
  readonly scope: Scope;
  readonly signal: CancelSignal;
  readonly output: ConsoleOutput;
  readonly #session: ConsoleSession | null;
  #progressAtMs: number;

  constructor({ shell, name, args, scope, session }: InvocationParts) {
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
        json: json || args.on('--json'),
        yes: yes || args.on('--yes', '-y'),
        dryRun: dryRun || args.on('--dry-run'),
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
  get reading(): ReadOptions {
    return { signal: this.signal, watch: this.args.on('-w', 'watch') ? this.state.watcher : undefined };
  }

  /** Resolves the path of a znode to read. The default is the current directory. */
  path(typed = this.args.text('path')): string {
    return resolvePath(this.state.directory, this.#protectEscapes(typed));
  }

  /** Resolves the path of a znode to write. Unlike `path`, it rejects empty path segments. */
  target(typed = this.args.text('path')): string {
    return resolveTarget(this.state.directory, this.#protectEscapes(typed));
  }

  /** Returns an argument as a local file name. On Windows, its backslashes are separators and not escapes. */
  fileName(name: string): string {
    const word = this.args.word(name);
    return word === undefined ? '' : toFileName(word, this.host.machine.platform);
  }

  /** zkCli has no `\uXXXX` escapes in paths, so with its rules those characters are part of the name. */
  #protectEscapes(typed: string): string {
    return this.state.quoting === 'zkcli' ? visible(typed) : typed;
  }

  text(key: TextKey, values?: TextValues): string {
    return textIn(this.state.language, key, values);
  }

  /**
   * Prints one result: `fields` with `--json`, otherwise `printed`. Nothing is printed if the selected form is null.
   */
  result(printed: Printed | null, fields: Fields | null, kind: 'data' | 'event' = 'data'): void {
    const line = this.scope.flags.json ? fields && jsonText(fields) : printed;
    if (line !== null) this.print(kind, line);
  }

  /** Prints the stat as text if `-s` was given. JSON results always include the stat, so nothing is added to them. */
  printStat(stat: Stat, wanted = this.args.on('-s')): void {
    if (wanted) this.result(statText(stat, this.host.machine), null);
  }

  print(kind: ConsoleLine['kind'], printed: Printed): void {
    this.output.line({
      kind,
      parts: (typeof printed === 'string' ? [printed] : printed).map((part) =>
        typeof part === 'string' ? { text: part } : part,
      ),
    });
  }

  note(key: TextKey, values?: TextValues): void {
    this.print('note', this.text(key, values));
  }

  /** Prints a note that must not be overlooked. */
  warn(key: TextKey, values?: TextValues): void {
    this.print('note', [{ text: this.text(key, values), strong: true }]);
  }

  /** Prints a hint at most once per console, and only in interactive use. */
  hint(key: TextKey): void {
    if (this.output.canAsk && !this.state.said.has(key)) this.note(key);
    this.state.said.add(key);
  }

  /** Reports the number of znodes processed so far, at most once per PROGRESS_INTERVAL_MS. */
  progress(nodes: number): void {
    const nowMs = this.host.clock.monotonicMs();
    if (nowMs - this.#progressAtMs < PROGRESS_EVERY_MS) return;
    this.#progressAtMs = nowMs;
    this.output.progress(this.text('progress', { nodes }));
  }
}
