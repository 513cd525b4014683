/**
 * The console's interpreter, shared by the console panel and the terminal. It stops at the first command that fails,
 * because later commands may depend on it (`cd /a; deleteall b`).
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ConsoleCompletions } from '../contract.ts';
import type { CommandToken } from '#core/model/command-tokenizer.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatJsonLine } from '#core/model/report-json.ts';
import { isKeeperError, ZooError } from '#core/model/errors.ts';
import { isChrootMissing, isNoAuthError } from '#core/client/znode-existence.ts';
import { findSaslAclEvidence } from '#core/model/sasl-acl.ts';
import { toZkCliToken } from '../core/zkcli-tokenizer.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { CommandArguments } from './arguments.ts';
import { parseCommandUsage } from './usage.ts';
import { getConsoleCommand, formatUsageLine } from './commands/registry.ts';
import { ConsoleCompleter } from './completer.ts';
import { ConsoleError, describeCommandError, createUsageError, type CommandOutcome } from './console-error.ts';
import { CommandInvocation, type CommandInterpreter, type ConsoleCommandRunOptions } from './invocation.ts';
import { throwIfBackslashIsLost } from './lost-backslashes.ts';
import { throwIfQuoteIsLost } from './lost-quotes.ts';
import type { ConsolePlatformDeps, ConsoleOutput } from './ports.ts';
import { tokenizeCommandsWithQuotingMode } from './quoting.ts';
import { ConsoleShellState } from './shell-state.ts';
import {
  isConsoleTextKey,
  formatConsoleSegments,
  formatConsoleText,
  type ConsoleTextKey,
  type ConsoleTextParams,
} from './texts/texts.ts';
import { CommandHistory } from './command-history.ts';
import { throwIfSessionReadOnly } from './writing/confirm-write.ts';
import { findZkCliParsingDifferences, type ZkCliParsingDifference } from './zkcli-differences.ts';
import { findArgumentsIgnoredByZkCli } from './zkcli-syntax.ts';

/** Limits how deeply `loop`, `time`, `echo` and `redo` can be nested. */
const MAX_NESTING_DEPTH = 8;
/** The errors that are printed together with the command's usage line. */
const SYNTAX_ERROR_KEYS: readonly ConsoleTextKey[] = [
  'missingWord',
  'extraWord',
  'unknownFlag',
  'flagNeedsValue',
  'notBoolean',
  'notInteger',
  'oneOf',
];

/** The commands of the user's text that have not been started. */
interface PendingCommands {
  readonly count: number;
  /** The end of the user's text, from the first of these commands. */
  readonly text: string;
}

export class ConsoleShell implements CommandInterpreter {
  readonly state: ConsoleShellState;
  readonly #completer: ConsoleCompleter;
  /** The name of the command that was parsed last, for printing its usage after an error. */
  #lastCommandName = '';
  /** Whether the command that was parsed last has its own `--json`. */
  #hasJsonFlag = false;
  #pending: PendingCommands = { count: 0, text: '' };

  constructor(host: ConsolePlatformDeps, output: ConsoleOutput) {
    this.state = new ConsoleShellState(host, output, new CommandHistory());
    this.#completer = new ConsoleCompleter(this.state);
  }

  /** Runs the text that the user typed and prints any error. The promise rejects only if there is a bug. */
  async run(text: string, signal: CancelSignal, scriptLine: number | null = null): Promise<CommandOutcome> {
    const { output, flags, history } = this.state;
    await history.add(text, this.state);

    const scope = { signal, output, flags, depth: 0 };
    const outcome = await this.#runAndReportErrors(signal, () => this.execute(text, scope, scriptLine));
    if (outcome !== 'done') this.#reportPendingCommands(text, scriptLine, outcome);
    return outcome;
  }

  /** Like `run`, but for one command whose arguments the system shell has already split. */
  runArguments(texts: readonly string[], signal: CancelSignal): Promise<CommandOutcome> {
    const { output, flags } = this.state;
    const isZkCli = this.state.quoting === 'zkcli';
    const tokens = texts.map((text) => (isZkCli ? toZkCliToken(text) : { text, plain: true, start: 0, end: 0 }));
    return this.#runAndReportErrors(signal, () => this.runCommand(tokens, { signal, output, flags, depth: 0 }));
  }

  complete(text: string, signal: CancelSignal): Promise<ConsoleCompletions> {
    return this.#completer.complete(text, signal);
  }

  /**
   * Parses and runs a text of one or more commands.
   *
   * @param scriptLine The line number at which the text starts, if it comes from a script.
   */
  async execute(text: string, scope: ConsoleCommandRunOptions, scriptLine: number | null = null): Promise<void> {
    const { quoting } = this.state;
    const { commands: parsed, open } = tokenizeCommandsWithQuotingMode(text, quoting);
    const commands = parsed.filter((tokens) => tokens.length > 0);
    const markPendingFrom = (index: number): void => {
      if (scope.depth > 0) return;
      this.#pending = { count: commands.length - index, text: text.slice(commands[index]?.[0]?.start) };
    };
    // The error of a single command already says that it did not run.
    markPendingFrom(commands.length > 1 ? 0 : commands.length);

    const warns = quoting === 'default' && scope.depth === 0;
    const differences = warns ? findZkCliParsingDifferences(text, scriptLine !== null) : [];
    const firstLine = scriptLine ?? (text.includes('\n') ? 1 : null);
    // Reject an unclosed quote, unless the text starts with the console's `quoting` command. That command changes the
    // quoting rules, and the rest of the text may be valid under the new rules.
    if (open !== null && commands[0]?.[0]?.text !== 'quoting') {
      for (const difference of differences) this.#warnOfDifference(difference, firstLine);
      throw createUsageError('unclosed', { quote: open });
    }
    if (scope.depth > MAX_NESTING_DEPTH) throw createUsageError('tooDeep', { most: MAX_NESTING_DEPTH });
    const differenceAt = new Map(differences.map((difference) => [difference.start, difference]));
    for (const [index, tokens] of commands.entries()) {
      if (this.state.ended) return;
      markPendingFrom(index + 1);
      throwIfBackslashIsLost(this.state, tokens);
      const difference = differenceAt.get(tokens[0]?.start ?? -1);
      if (warns && firstLine !== null) throwIfQuoteIsLost({ text, firstLine }, tokens, difference);
      if (difference !== undefined) this.#warnOfDifference(difference, firstLine);
      await this.runCommand(tokens, scope);
      const rest = (): string => text.slice(tokens.at(-1)?.end).replace(/^[ \t]*;/, '');
      if (this.state.quoting !== quoting) return this.execute(rest(), scope, scriptLine);
      if (open !== null) throw createUsageError('unclosed', { quote: open });
    }
  }

  async prepare(
    [first, ...tokens]: readonly CommandToken[],
    scope: ConsoleCommandRunOptions,
  ): Promise<CommandInvocation> {
    this.#hasJsonFlag = false;
    const { name, command } = getConsoleCommand(first?.text ?? '');
    this.#lastCommandName = name;
    const args = new CommandArguments(parseCommandUsage(command), tokens);
    this.#hasJsonFlag = args.isEnabled('--json');
    if (args.missing !== undefined) throw createUsageError('missingWord', { name: args.missing });
    if (await this.state.endOutdatedSession()) this.#warn('loginChanged', {});
    const session = command.needs === 'nothing' ? null : await this.state.session(scope.signal);
    if (session?.source.lacksTransactions === true) this.state.hasReadIncompleteTree = true;
    if (session !== null && command.needs === 'write') throwIfSessionReadOnly(session);
    if (session !== null && command.needs !== 'servers') await this.state.awaitConnected(session, scope.signal);
    return new CommandInvocation({ shell: this, name, args, scope, session });
  }

  async runCommand(typed: readonly CommandToken[], scope: ConsoleCommandRunOptions): Promise<void> {
    throwIfCancelled(scope.signal);
    this.state.writeStarted = false;
    const tokens = this.state.quoting === 'zkcli' ? this.#dropIgnoredArguments(typed) : typed;
    const [first, second] = tokens;
    const wantsHelp = first !== undefined && second?.plain === true && ['-?', '-h', '--help'].includes(second.text);
    const call = await this.prepare(wantsHelp ? [{ ...first, text: 'help' }, first] : tokens, scope);
    try {
      await getConsoleCommand(call.name).command.run(call);
    } catch (error) {
      // A dry run stops the command by throwing a ConsoleError with the outcome `done`, which is not a failure.
      if (!(error instanceof ConsoleError) || error.outcome !== 'done') throw error;
      call.note(error.key);
    } finally {
      scope.output.progress(null);
    }
    await scope.output.drain();
  }

  #dropIgnoredArguments(tokens: readonly CommandToken[]): readonly CommandToken[] {
    const ignored = new Set(findArgumentsIgnoredByZkCli(tokens));
    if (ignored.size === 0) return tokens;
    this.#warn('zkcliIgnored', { command: tokens[0]?.text ?? '', count: ignored.size });
    return tokens.filter((word) => !ignored.has(word));
  }

  #warnOfDifference({ key, values, line }: ZkCliParsingDifference, firstLine: number | null): void {
    const difference = formatConsoleText(this.state.translation, key, values);
    if (firstLine === null) this.#warn('zkcliWarning', { difference });
    else this.#warn('zkcliWarningAtLine', { difference, line: String(firstLine + line) });
  }

  #reportPendingCommands(text: string, scriptLine: number | null, outcome: CommandOutcome): void {
    const { output, flags } = this.state;
    const { count, text: pendingText } = this.#pending;
    if (count === 0 || flags.json || (outcome === 'cancelled' && output.piped)) return;
    if (scriptLine === null && !text.includes('\n')) return this.#warn('notRun', { count });

    const linesBefore = text.split('\n').length - pendingText.split('\n').length;
    this.#warn('notRunFromLine', { count, line: String((scriptLine ?? 1) + linesBefore) });
  }

  #warn(key: ConsoleTextKey, values: ConsoleTextParams): void {
    const { output, translation } = this.state;
    output.line({ kind: 'note', parts: [{ text: formatConsoleText(translation, key, values), strong: true }] });
  }

  /**
   * Prints the command's usage line. After an unknown flag, it also prints the command's help text. The user may know
   * that flag from another tool, and the help text shows the equivalent.
   */
  #showUsage(errorKey: ConsoleTextKey): void {
    const { output, translation } = this.state;
    const help = `help.${this.#lastCommandName}`;
    output.line({ kind: 'note', parts: [{ text: formatUsageLine(getConsoleCommand(this.#lastCommandName)) }] });
    if (errorKey === 'unknownFlag' && isConsoleTextKey(help))
      output.line({ kind: 'note', parts: [{ text: formatConsoleText(translation, help) }] });
  }

  /** After NoAuth, tells a digest user that the znode may expect a SASL login instead. Its ACL is often unreadable. */
  async #suggestSasl(deniedPath: string, signal: CancelSignal): Promise<void> {
    const { output, translation, identities } = this.state;
    const { client, source, usesSasl } = await this.state.session(signal);
    if (usesSasl) return;
    const users = [...source.identities, ...identities].flatMap(({ scheme, id }) =>
      scheme === 'digest' ? id.split(':', 1) : [],
    );
    const evidence = await findSaslAclEvidence((path) => client.getACL(path, { signal }), deniedPath, users);
    if (evidence !== null)
      output.line({ kind: 'note', parts: formatConsoleSegments(translation, 'saslAcl', { ...evidence }) });
    else if (users.length > 0) this.#warn('digestDenied', { users: escapeForDisplay([...new Set(users)].join(', ')) });
  }

  /** If the chroot is missing, so is every path. Returns an error that names the chroot, or else the given one. */
  async #explainMissingChroot(error: unknown, signal: CancelSignal): Promise<unknown> {
    if (!(error instanceof ZooError) || error.code !== 'NoNode') return error;
    try {
      const { client } = await this.state.session(signal);
      if (!(await isChrootMissing(client, { signal }))) return error;

      const path = isKeeperError(error, 'NoNode') ? (error.path ?? '/') : '/';
      const outcome = error.category === 'usage' ? 'usage' : 'failed';
      return new ConsoleError(outcome, 'noChroot', { path, chroot: client.chroot }, 'NoNode');
    } catch (checkError) {
      if (checkError instanceof ZooError || checkError instanceof ConsoleError) return error;
      throw checkError;
    }
  }

  async #runAndReportErrors(signal: CancelSignal, work: () => Promise<void>): Promise<CommandOutcome> {
    const { output, flags, translation } = this.state;
    try {
      await work();
      return 'done';
    } catch (thrown) {
      const error = await this.#explainMissingChroot(thrown, signal);
      const { outcome, code, message, parts } = describeCommandError(error, translation, this.state.writeStarted);
      if (outcome === 'cancelled' && output.piped) return outcome;
      const json = flags.json || this.#hasJsonFlag;
      const { candidates } = error as { candidates?: readonly object[] };
      const details = { message, ...(candidates && { candidates }) };
      if (output.reportError !== undefined) output.reportError({ code, ...details });
      else
        output.line({ kind: 'error', parts: json ? [{ text: formatJsonLine({ error: code, ...details }) }] : parts });
      if (!json && error instanceof ConsoleError && SYNTAX_ERROR_KEYS.includes(error.key)) this.#showUsage(error.key);
      if (!json && isNoAuthError(error) && error.path !== null && error.denial === undefined)
        await this.#suggestSasl(error.path, signal);
      return outcome;
    } finally {
      this.#hasJsonFlag = false;
      this.#completer.clearCache();
    }
  }
}
