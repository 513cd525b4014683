/** One command while it runs: its words, its session, and how it prints. */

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
  /** What it needs: a session that stands (left out), one that may write, only the way to the servers, or nothing. */
  readonly needs?: 'write' | 'servers' | 'nothing';
  readonly run: (call: Invocation) => Promise<void> | void;
}

/** Commands by their names, each of which has its line of help. */
export type CommandGroup = {
  readonly [Key in TextKey as Key extends `help.${infer Name}` ? Name : never]?: ConsoleCommand;
};

/** What a command hands on to those that it runs. */
export interface Scope {
  readonly signal: CancelSignal;
  readonly output: ConsoleOutput;
  readonly flags: ShellState['flags'];
  /** Of commands within commands. */
  readonly depth: number;
}

/** The shell, as far as commands call on it. */
export interface Interpreter {
  readonly state: ShellState;
  /** Reads one command without running it. @throws ConsoleError */
  prepare(words: readonly CommandWord[], scope: Scope): Promise<Invocation>;
  /** Runs one command that is already split into arguments. */
  runCommand(words: readonly CommandWord[], scope: Scope): Promise<void>;
  /** @throws what its first failing command throws */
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

  /** For a read: cancelled with the command, and with a watch where one is asked for. */
  get reading(): ReadOptions {
    return { signal: this.signal, watch: this.args.on('-w', 'watch') ? this.state.watcher : undefined };
  }

  /** The node that is read; the current one where none is named. */
  path(typed = this.args.text('path')): string {
    return resolvePath(this.state.directory, this.#protectEscapes(typed));
  }

  /** The node that is written. */
  target(typed = this.args.text('path')): string {
    return resolveTarget(this.state.directory, this.#protectEscapes(typed));
  }

  /** An argument that names a local file. On Windows, its backslashes are separators and not escapes. */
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

  /** One result, for people and for programs; either is null where they get none. */
  result(printed: Printed | null, fields: Fields | null, kind: 'data' | 'event' = 'data'): void {
    const line = this.scope.flags.json ? fields && jsonText(fields) : printed;
    if (line !== null) this.print(kind, line);
  }

  /** What `-s` adds for people; programs always get the stat. */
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

  /** Said once, and only to a person. */
  hint(key: TextKey): void {
    if (this.output.canAsk && !this.state.said.has(key)) this.note(key);
    this.state.said.add(key);
  }

  /** Says now and then how many nodes are through. */
  progress(nodes: number): void {
    const nowMs = this.host.clock.monotonicMs();
    if (nowMs - this.#progressAtMs < PROGRESS_EVERY_MS) return;
    this.#progressAtMs = nowMs;
    this.output.progress(this.text('progress', { nodes }));
  }
}
