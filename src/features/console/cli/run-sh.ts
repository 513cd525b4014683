/**
 * Runs `zooscope sh`. The session is closed on every exit path, so that its ephemeral znodes are deleted immediately.
 */

import { setMaxListeners } from 'node:events';
import { createReadStream, fstatSync } from 'node:fs';
import { addAbortSignal } from 'node:stream';
import { formatQuantity } from '#core/base/units.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { UsageError } from '#core/model/errors.ts';
import { escapeControlCharacters, escapeForDisplay } from '#core/model/display-escape.ts';
import { createNodeJsConsoleEnvironment, readStreamWithLimit } from '../node/console-machine.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeSha1Hasher } from '#platform/runtime/node-hash.ts';
import { Trash } from '#platform/files/trash.ts';
import { chooseWritableDirectory } from '#platform/files/writable-directory.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { describeCommandError, type CommandOutcome } from '../service/console-error.ts';
import type { ConsolePlatformDeps, UndoSideDeps } from '../service/ports.ts';
import { ConsoleShell } from '../service/shell.ts';
import { findLastUndoId } from '../service/writing/undo-stack.ts';
import { openCommandLineJournal } from './journal.ts';
import { openMoveSource } from './move-source.ts';
import { COMMAND_HISTORY_FOLDER } from '#app/history/node/history-folders.ts';
import { EXIT_USAGE, getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import type { OpenEnsembleDeps } from '#app/ensemble/cli/ensemble-connection.ts';
import { isAttachedToTerminal } from '#app/shared/cli/terminal.ts';
import { checkPipedInput } from '#app/shared/cli/windows-pipes.ts';
import { SH_ADVICE, SINGLE_COMMAND_ADVICE } from './advice.ts';
import { checkArgumentEncoding, hasReplacementCharacter, REPLACEMENT_CHARACTER_WARNING } from './argument-encoding.ts';
import { checkBareDash } from './bare-dash.ts';
import type { ParsedConsoleCommand } from './command.ts';
import { createExternalEditor } from './editor.ts';
import { createUnreadableConsoleError, isConsoleUnreadable } from '#app/shared/cli/unreadable-console.ts';
import { readScriptCommands, readInteractiveCommands } from './input.ts';
import { createConsoleSessionOpener } from './sessions.ts';
import { TerminalOutput } from './terminal-output.ts';
import type { ErrorReporter } from '#app/shared/cli/report-error.ts';
import { ChangeWriter } from '#app/writes/service/change-writer.ts';
import { TaskManager } from '#app/shared/service/shell/tasks.ts';

const EXIT_CODES: Readonly<Record<CommandOutcome, number>> = {
  done: 0,
  failed: 1,
  usage: EXIT_USAGE,
  unreached: 3,
  cancelled: getExitCodeForSignal('SIGINT'),
};

/**
 * The exit code if standard output is closed early. It is the code that shells report for SIGPIPE. It must not be 0,
 * because the rest of the script was not run.
 */
const EXIT_BROKEN_PIPE = 141;

export interface RunShOptions extends Omit<OpenEnsembleDeps, 'signal'> {
  readonly command: ParsedConsoleCommand;
  readonly version: string;
  readonly reportError: ErrorReporter;
  /** Set by `zooscope undo`. `source` connects to the other ensemble of a move, whose originals the undo checks. */
  readonly undoSide?: Omit<UndoSideDeps, 'moves'> & { readonly source: ParsedConsoleCommand | undefined };
}

const readsCommandsFromStdin = ({ texts, words, file }: ParsedConsoleCommand): boolean =>
  texts.length + words.length === 0 && (file ?? '-') === '-';

function createConsoleHost(options: RunShOptions, output: TerminalOutput, signal: AbortSignal): ConsolePlatformDeps {
  const { command, version, dataDirectory, logger, terminal, stderr } = options;
  const machine = createNodeJsConsoleEnvironment({ dataDirectory, folder: process.cwd(), writesToDevices: true });
  let input: Promise<Uint8Array> | undefined;
  const readInput = (maxBytes: number): Promise<Uint8Array> =>
    (input ??= readsCommandsFromStdin(command)
      ? Promise.reject(
          new UsageError(
            'FileFailed',
            'cannot use @- while commands are read from standard input. Pass the commands with -c or -f',
          ),
        )
      : readStreamWithLimit(
          'standard input',
          checkPipedInput(addAbortSignal(signal, process.stdin), 'value'),
          maxBytes,
        ));
  let hasReportedEviction = false;
  const chooseHome = async (): Promise<string> => {
    const { directory, warning } = await chooseWritableDirectory(dataDirectory, COMMAND_HISTORY_FOLDER);
    if (warning !== undefined) stderr(`zooscope: warning: ${warning}\n`);
    return directory;
  };
  const journal = openCommandLineJournal(dataDirectory, {
    logger,
    chooseHome,
    origin: command.kind === 'basic' ? 'command' : 'sh',
    onEvicted({ text }) {
      // Once the history is full, each further write of a long script would repeat the notice.
      const isInteractive = readsCommandsFromStdin(command) && terminal.isTty;
      if (isInteractive || !hasReportedEviction) stderr(`zooscope: ${text}\n`);
      hasReportedEviction = true;
    },
  });
  return {
    version,
    journal,
    writer: new ChangeWriter({
      journal,
      tools: nodeJsTransferPlatformUtils,
      clock: nodeJsClock,
      tasks: new TaskManager(),
    }),
    clock: nodeJsClock,
    hash: nodeSha1Hasher,
    tools: nodeJsTransferPlatformUtils,
    loadUndoEngine: () => import('#app/history/service/undo-engine.ts'),
    loadJobFactory: async () => (await import('#core/transfer/job.ts')).createTransferJob,
    loadSearch: async () => (await import('#features/search/service/find-nodes.ts')).findMatchingNodes,
    async loadExports() {
      const { createNodeExportFiles } = await import('#platform/transfer/export-files.ts');
      return createNodeExportFiles(process.cwd(), new Trash(dataDirectory));
    },
    async recordExport(file, target) {
      const { openKnownFiles } = await import('#app/history/node/known-files.ts');
      await openKnownFiles(dataDirectory).recordExport(file, target);
    },
    loadCustomFormats: async () => (await import('#app/values/cli/load-formats.ts')).loadCustomFormats(dataDirectory),
    machine: {
      ...machine,
      readFile: (name, maxBytes) => (name === '-' ? readInput(maxBytes) : machine.readFile(name, maxBytes)),
      isInputPiped: () => !fstatSync(0).isFile(),
      // For /dev/stdout, write to the existing standard output stream instead of opening the path. If the output is
      // redirected to a file, opening the path would truncate that file. If it is a socket, opening would fail.
      writeFile: async (name, data) => (name === '/dev/stdout' ? output.bytes(data) : machine.writeFile(name, data)),
    },
    open: createConsoleSessionOpener(command, options),
    edit: terminal.isTty ? createExternalEditor(stderr) : undefined,
  };
}

/**
 * Handles process signals. At the interactive prompt, Ctrl+C cancels only the running command. Any other signal, or a
 * closed standard output, ends the console.
 */
class InterruptHandler {
  readonly #consoleAbort = new AbortController();
  #commandAbort: AbortController | null = null;
  exitCode = 0;

  constructor() {
    setMaxListeners(Infinity);
    for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
      process.on(name, () => {
        if (this.signal.aborted) process.exit(getExitCodeForSignal(name));
        if (name === 'SIGINT' && this.#commandAbort?.signal.aborted === false) this.#commandAbort.abort();
        else this.#end(getExitCodeForSignal(name));
      });
    }
    setMaxListeners(Infinity, this.signal);
    process.stdout.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE' && !this.signal.aborted)
        process.stderr.write(`zooscope: cannot write to standard output: ${error.message}\n`);
      this.#end(error.code === 'EPIPE' ? EXIT_BROKEN_PIPE : EXIT_CODES.failed);
    });
  }

  get signal(): AbortSignal {
    return this.#consoleAbort.signal;
  }

  createCommandSignal(): AbortSignal {
    return (this.#commandAbort = new AbortController()).signal;
  }

  #end(exitCode: number): void {
    this.exitCode = exitCode;
    this.#consoleAbort.abort();
    this.#commandAbort?.abort();
  }
}

async function runInteractive(
  shell: ConsoleShell,
  output: TerminalOutput,
  interrupts: InterruptHandler,
): Promise<CommandOutcome> {
  const { state } = shell;
  const session = await state.session(interrupts.signal);
  state.history.chroot = session.client.chroot;
  const notice = await state.history.open(state.host.machine.histories, session.profileId);
  if (notice !== null) output.line({ kind: 'note', parts: [{ text: notice.text }] });

  const failure = session.getConnectError?.() ?? null;
  const text =
    failure === null
      ? 'Type "help" to list the commands. Press Tab to complete, or Ctrl+D to exit.'
      : `Not connected yet: ${failure}. Run "srvr --all" to check each server.`;
  output.line({ kind: failure === null ? 'note' : 'error', parts: [{ text }] });

  let name = '';
  const updatePromptName = async (): Promise<void> => {
    name = await state.session(interrupts.signal).then(
      (now) => `${now.name.replace(/,.*/, ',…')}${now.readOnly ? ' (read-only)' : ''}`,
      () => '(closed)',
    );
  };
  await updatePromptName();

  for await (const typed of readInteractiveCommands(
    shell,
    output,
    () => `${escapeControlCharacters(name)} ${escapeForDisplay(state.directory)}> `,
    interrupts.signal,
  )) {
    if (hasReplacementCharacter(typed.text))
      output.line({ kind: 'note', parts: [{ text: REPLACEMENT_CHARACTER_WARNING }] });
    if ((await shell.run(typed.text, interrupts.createCommandSignal())) !== 'done') typed.discardPastedLines();
    if (state.ended || interrupts.signal.aborted) break;
    await updatePromptName();
  }
  return 'done';
}

/** Counts the lines of the `-c` options that follow a failed command. Returns null if there are none. */
function describeLinesNotRun(texts: readonly string[], failedLine: number, failedText: string): string | null {
  const laterLines = texts
    .join('\n')
    .split('\n')
    .slice(failedLine - 1 + failedText.split('\n').length);
  const count = laterLines.filter((line) => line.trim() !== '').length;
  return count === 0 ? null : `did not run ${formatQuantity(count, 'later line')}`;
}

/**
 * Runs the commands from `-c`, a script file or standard input.
 *
 * @returns The outcome of the first command that failed, or `done` if none failed.
 */
async function runScript(
  shell: ConsoleShell,
  { command: { texts, file, keepGoing, at }, stderr }: RunShOptions,
  signal: AbortSignal,
): Promise<CommandOutcome> {
  const name = file === null || file === '-' ? 'standard input' : file;
  async function* chunks(): AsyncGenerator<Uint8Array> {
    try {
      yield* texts.length > 0
        ? [encodeUtf8(texts.join('\n'))]
        : name === file
          ? addAbortSignal(signal, createReadStream(file))
          : checkPipedInput(addAbortSignal(signal, process.stdin), 'text');
    } catch (error) {
      throw toFileError(name, error);
    }
  }
  let firstFailure: CommandOutcome = 'done';
  for await (const { text, line } of readScriptCommands(name, chunks(), () => shell.state.quoting)) {
    const outcome = await shell.run(text, signal, texts.length > 0 ? null : line);
    if (firstFailure === 'done') firstFailure = outcome;
    if (shell.state.ended || signal.aborted) break;
    if (outcome === 'done' || keepGoing) continue;

    const stop = texts.length === 0 ? `stopped at line ${line} of ${name}` : describeLinesNotRun(texts, line, text);
    if (stop !== null && !at.json) stderr(`zooscope: ${stop}. Use --keep-going to continue after errors\n`);
    break;
  }
  return firstFailure;
}

/** Cron mails any output, and some scripts take it for a failure, so only a user at a terminal gets this hint. */
async function printUndoCommand({ state }: ConsoleShell, { command, terminal, stderr }: RunShOptions): Promise<void> {
  const credentials = command.at.auth.length > 0 ? ' with the same credentials' : '';
  const id = terminal.isTty && !command.at.json ? await findLastUndoId(state) : undefined;
  if (id !== undefined) stderr(`To undo this, run${credentials}:\n  zooscope undo ${id}\n`);
}

/** Runs `zooscope sh` and returns the exit code. */
export async function runShCommand(requested: RunShOptions): Promise<number> {
  // A console that reads its commands from a terminal has a user, even if `CI` is set.
  const isTyped = readsCommandsFromStdin(requested.command) && isAttachedToTerminal();
  const options = isTyped ? { ...requested, terminal: { ...requested.terminal, isTty: true } } : requested;
  const { command, terminal, stderr, reportError } = options;

  const interrupts = new InterruptHandler();
  const { signal } = interrupts;
  const output = new TerminalOutput(terminal, command.kind === 'basic' ? reportError : undefined);
  const moves = openMoveSource(options.undoSide ?? {}, options, signal);
  const undoSide = options.undoSide && { ...options.undoSide, moves };
  const shell = new ConsoleShell({ ...createConsoleHost(options, output, signal), undoSide }, output);

  shell.state.flags = { json: command.at.json, yes: command.yes, dryRun: command.dryRun };
  shell.state.isSingleCommand = command.kind === 'basic';
  shell.state.translation = command.kind === 'basic' ? SINGLE_COMMAND_ADVICE : SH_ADVICE;
  if (command.zkcli) shell.state.quoting = 'zkcli';

  try {
    if (command.hasBareDash === true) await checkBareDash(stderr);
    if (readsCommandsFromStdin(command) && isConsoleUnreadable())
      throw createUnreadableConsoleError('To run commands here, pass them with -c or -f, or through a pipe');
    await checkArgumentEncoding([...command.texts, ...command.words], stderr);
    const outcome = await (command.words.length > 0
      ? shell.runArguments(command.words, signal)
      : readsCommandsFromStdin(command) && terminal.isTty
        ? runInteractive(shell, output, interrupts)
        : runScript(shell, options, signal));
    if (command.kind === 'basic') await printUndoCommand(shell, options);
    if (signal.aborted) return interrupts.exitCode;
    // What a script has read from a damaged data directory must not pass as whole.
    return EXIT_CODES[outcome === 'done' && !isTyped && shell.state.hasReadIncompleteTree ? 'failed' : outcome];
  } catch (error) {
    if (signal.aborted) return interrupts.exitCode;
    const { outcome, code, message } = describeCommandError(error, shell.state.translation);
    reportError({ ...(error as object), code, message });
    return EXIT_CODES[outcome];
  } finally {
    await shell.state.close();
    await moves.close();
  }
}
