/**
 * The console's interpreter, shared by the console panel and the terminal. It stops at the first command that fails,
 * because later commands may depend on it (`cd /a; deleteall b`).
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ConsoleOffers } from '../contract.ts';
import type { CommandWord } from '../../../core/model/command-words.ts';
import { jsonText } from '../../../core/model/report-json.ts';
import { toZkCliWord } from '../core/zkcli-words.ts';
import { throwIfCancelled } from '../../../core/tasks/cancel.ts';
import { Arguments, syntaxOf } from './arguments.ts';
import { commandNamed, usageLine } from './commands/table.ts';
import { Completer } from './completer.ts';
import { ConsoleError, explain, misuse, type Outcome } from './console-error.ts';
import { Invocation, type Interpreter, type Scope } from './invocation.ts';
import type { ConsoleHost, ConsoleOutput } from './ports.ts';
import { splitByMode } from './quoting.ts';
import { ShellState } from './shell-state.ts';
import { isTextKey, textIn, type TextKey, type TextValues } from './texts/texts.ts';
import { TypedHistory } from './typed-history.ts';
import { refuseReadOnly } from './writing/consent.ts';
import { findZkCliDifferences, type ZkCliDifference } from './zkcli-differences.ts';
import { findIgnoredArguments } from './zkcli-syntax.ts';

/** Limits how deeply `loop`, `time`, `echo` and `redo` can be nested. */
const DEPTH_MAX = 8;
/** The errors that are printed together with the command's usage line. */
const OF_FORM: readonly TextKey[] = [
  'missingWord',
  'extraWord',
  'unknownFlag',
  'flagNeedsValue',
  'notBoolean',
  'notInteger',
  'oneOf',
];

export class Shell implements Interpreter {
  readonly state: ShellState;
  readonly #completer: Completer;
  /** The name of the command that was parsed last, for printing its usage after an error. */
  #name = '';

  constructor(host: ConsoleHost, output: ConsoleOutput) {
    this.state = new ShellState(host, output, new TypedHistory());
    this.#completer = new Completer(this.state);
  }

  /** Runs the text that the user typed and prints any error. The promise rejects only if there is a bug. */
  async run(text: string, signal: CancelSignal, scriptLine: number | null = null): Promise<Outcome> {
    const { output, flags, history } = this.state;
    await history.add(text);
    return this.#reporting(() => this.execute(text, { signal, output, flags, depth: 0 }, scriptLine));
  }

  /** Like `run`, but for one command whose arguments the system shell has already split. */
  runWords(texts: readonly string[], signal: CancelSignal): Promise<Outcome> {
    const { output, flags } = this.state;
    const isZkCli = this.state.quoting === 'zkcli';
    const words = texts.map((text) => (isZkCli ? toZkCliWord(text) : { text, plain: true, start: 0, end: 0 }));
    return this.#reporting(() => this.runCommand(words, { signal, output, flags, depth: 0 }));
  }

  complete(text: string, signal: CancelSignal): Promise<ConsoleOffers> {
    return this.#completer.offers(text, signal);
  }

  /** @param scriptLine The line number at which the text starts, if it comes from a script. */
  async execute(text: string, scope: Scope, scriptLine: number | null = null): Promise<void> {
    const { quoting } = this.state;
    const { commands, open } = splitByMode(text, quoting);
    const warns = quoting === 'default' && scope.depth === 0;
    const differences = warns ? findZkCliDifferences(text, scriptLine !== null) : [];
    const firstLine = scriptLine ?? (text.includes('\n') ? 1 : null);
    // A pasted block may start with a `quoting` command that selects the rules under which its quotes are valid.
    if (open !== null && commands[0]?.[0]?.text !== 'quoting') {
      for (const difference of differences) this.#warnOfDifference(difference, firstLine);
      throw misuse('unclosed', { quote: open });
    }
    if (scope.depth > DEPTH_MAX) throw misuse('tooDeep', { most: DEPTH_MAX });
    const differenceAt = new Map(differences.map((difference) => [difference.start, difference]));
    for (const words of commands) {
      if (words.length === 0 || this.state.ended) continue;
      const difference = differenceAt.get(words[0]?.start ?? -1);
      if (difference !== undefined) this.#warnOfDifference(difference, firstLine);
      await this.runCommand(words, scope);
      const rest = (): string => text.slice(words.at(-1)?.end).replace(/^[ \t]*;/, '');
      if (this.state.quoting !== quoting) return this.execute(rest(), scope, scriptLine);
      if (open !== null) throw misuse('unclosed', { quote: open });
    }
  }

  async prepare([first, ...words]: readonly CommandWord[], scope: Scope): Promise<Invocation> {
    const { name, command } = commandNamed(first?.text ?? '');
    this.#name = name;
    const args = new Arguments(syntaxOf(command), words);
    if (args.missing !== undefined) throw misuse('missingWord', { name: args.missing });
    const session = command.needs === 'nothing' ? null : await this.state.session(scope.signal);
    if (session !== null && command.needs === 'write') refuseReadOnly(session);
    if (session !== null && command.needs !== 'servers') await this.state.awaitConnected(session, scope.signal);
    return new Invocation({ shell: this, name, args, scope, session });
  }

  async runCommand(typed: readonly CommandWord[], scope: Scope): Promise<void> {
    throwIfCancelled(scope.signal);
    this.state.writeStarted = false;
    const words = this.state.quoting === 'zkcli' ? this.#dropIgnoredArguments(typed) : typed;
    const [first, second] = words;
    const wantsHelp = first !== undefined && second?.plain === true && ['-?', '-h', '--help'].includes(second.text);
    const call = await this.prepare(wantsHelp ? [{ ...first, text: 'help' }, first] : words, scope);
    try {
      await commandNamed(call.name).command.run(call);
    } catch (error) {
      // A dry run ends where the command would begin to write.
      if (!(error instanceof ConsoleError) || error.outcome !== 'done') throw error;
      call.note(error.key);
    } finally {
      scope.output.progress(null);
    }
    await scope.output.drain();
  }

  #dropIgnoredArguments(words: readonly CommandWord[]): readonly CommandWord[] {
    const ignored = new Set(findIgnoredArguments(words));
    if (ignored.size === 0) return words;
    this.#warn('zkcliIgnored', { command: words[0]?.text ?? '', count: ignored.size });
    return words.filter((word) => !ignored.has(word));
  }

  #warnOfDifference({ key, values, line }: ZkCliDifference, firstLine: number | null): void {
    const difference = textIn(this.state.language, key, values);
    if (firstLine === null) this.#warn('zkcliWarning', { difference });
    else this.#warn('zkcliWarningAtLine', { difference, line: String(firstLine + line) });
  }

  #warn(key: TextKey, values: TextValues): void {
    const { output, language } = this.state;
    output.line({ kind: 'note', parts: [{ text: textIn(language, key, values), strong: true }] });
  }

  /**
   * Prints the usage line. For an unknown flag it also prints the help text, because the user may know the flag from
   * another tool and need the equivalent.
   */
  #showUsage(mistake: TextKey): void {
    const { output, language } = this.state;
    const help = `help.${this.#name}`;
    output.line({ kind: 'note', parts: [{ text: usageLine(commandNamed(this.#name)) }] });
    if (mistake === 'unknownFlag' && isTextKey(help))
      output.line({ kind: 'note', parts: [{ text: textIn(language, help) }] });
  }

  async #reporting(work: () => Promise<void>): Promise<Outcome> {
    const { output, flags, language } = this.state;
    try {
      await work();
      return 'done';
    } catch (error) {
      const { outcome, code, message } = explain(error, language, this.state.writeStarted);
      if (outcome === 'cancelled' && output.piped) return outcome;
      output.line({ kind: 'error', parts: [{ text: flags.json ? jsonText({ error: code, message }) : message }] });
      if (!flags.json && error instanceof ConsoleError && OF_FORM.includes(error.key)) this.#showUsage(error.key);
      return outcome;
    } finally {
      this.#completer.forget();
    }
  }
}
