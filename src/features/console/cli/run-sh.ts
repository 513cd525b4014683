/** `zooscope sh`, to its end. Must hold: the session is closed however it ends, so that its ephemerals go at once. */

import { setMaxListeners } from 'node:events';
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { addAbortSignal } from 'node:stream';
import { encodeUtf8 } from '../../../core/base/text.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { harmless, oneLine, visible } from '../../../core/model/visible-text.ts';
import { nodeConsoleMachine, readBounded } from '../node/console-machine.ts';
import { sharedLogFolder } from '../node/shared-log.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { nodeHash } from '../../../platform/runtime/node-hash.ts';
import { nodeRandom } from '../../../platform/runtime/node-random.ts';
import { installNodeText } from '../../../platform/runtime/node-text.ts';
import { nodeExportFiles } from '../../../platform/transfer/export-files.ts';
import { fileFailure } from '../../../platform/files/file-failure.ts';
import { nodeTransferTools } from '../../../platform/transfer/tools.ts';
import { explain, type Outcome } from '../service/console-error.ts';
import type { ConsoleHost } from '../service/ports.ts';
import { Shell } from '../service/shell.ts';
import { HISTORY_INDEX, Journal } from '../../../app/service/history/journal.ts';
import { EXIT_USAGE, signalExitCode } from '../../../app/node/exit-codes.ts';
import type { OpenParts } from '../../../app/cli/one-ensemble.ts';
import { checkPipedInput } from '../../../app/cli/windows-pipes.ts';
import { checkArgumentEncoding, hasReplacementCharacter, REPLACEMENT_WARNING } from './argument-encoding.ts';
import type { ShCommand } from './command.ts';
import { editorOf } from './editor.ts';
import { scriptInput, typedInput } from './input.ts';
import { sessionOpener } from './sessions.ts';
import { TerminalOutput } from './terminal-output.ts';

const EXIT_CODES: Readonly<Record<Outcome, number>> = {
  done: 0,
  failed: 1,
  usage: EXIT_USAGE,
  unreached: 3,
  cancelled: signalExitCode('SIGINT'),
};

/** As a shell tells SIGPIPE. Not 0: the rest of a script was not run. */
const EXIT_BROKEN_PIPE = 141;

export interface ShOptions extends Omit<OpenParts, 'signal'> {
  readonly command: ShCommand;
  readonly version: string;
}

const readsCommands = ({ texts, words, file }: ShCommand): boolean =>
  texts.length + words.length === 0 && (file ?? '-') === '-';

function hostOf(options: ShOptions, output: TerminalOutput, signal: AbortSignal): ConsoleHost {
  const { command, version, dataDirectory, logger, terminal, stderr } = options;
  const machine = nodeConsoleMachine({ dataDirectory, folder: process.cwd(), writesToDevices: true });
  let input: Promise<Uint8Array> | undefined;
  const readInput = (bytesMax: number): Promise<Uint8Array> =>
    (input ??= readsCommands(command)
      ? Promise.reject(new UsageError('FileFailed', 'standard input has the commands: for @- give them by -c or -f'))
      : readBounded('standard input', checkPipedInput(addAbortSignal(signal, process.stdin), 'value'), bytesMax));
  const journal = new Journal({
    // Not the app's History, which only one process may write.
    folder: sharedLogFolder(join(dataDirectory, 'console', 'history'), (name) => name === HISTORY_INDEX),
    base64: nodeTransferTools.base64,
    clock: nodeClock,
    random: nodeRandom,
    logger,
    onChanged: () => undefined,
    onForgotten: () => undefined,
  });
  return {
    version,
    journal,
    clock: nodeClock,
    hash: nodeHash,
    tools: nodeTransferTools,
    exports: nodeExportFiles(process.cwd()),
    machine: {
      ...machine,
      readFile: (name, bytesMax) => (name === '-' ? readInput(bytesMax) : machine.readFile(name, bytesMax)),
      // Opening standard output again would truncate a redirected file, and fails for a socket.
      writeFile: async (name, data) => (name === '/dev/stdout' ? output.bytes(data) : machine.writeFile(name, data)),
    },
    open: sessionOpener(command, options),
    edit: terminal.isTty ? editorOf(stderr) : undefined,
  };
}

/** At a prompt Ctrl+C ends a command; every other signal, and a reader that leaves, ends the console. */
class Interruptions {
  readonly #all = new AbortController();
  #command: AbortController | null = null;
  exitCode = 0;

  constructor() {
    setMaxListeners(Infinity);
    for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
      process.on(name, () => {
        if (this.signal.aborted) process.exit(signalExitCode(name));
        if (name === 'SIGINT' && this.#command?.signal.aborted === false) this.#command.abort();
        else this.#end(signalExitCode(name));
      });
    }
    setMaxListeners(Infinity, this.signal);
    process.stdout.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE' && !this.signal.aborted)
        process.stderr.write(`zooscope: standard output: ${error.message}\n`);
      this.#end(error.code === 'EPIPE' ? EXIT_BROKEN_PIPE : EXIT_CODES.failed);
    });
  }

  get signal(): AbortSignal {
    return this.#all.signal;
  }

  ofCommand(): AbortSignal {
    return (this.#command = new AbortController()).signal;
  }

  #end(exitCode: number): void {
    this.exitCode = exitCode;
    this.#all.abort();
    this.#command?.abort();
  }
}

async function converse(shell: Shell, output: TerminalOutput, interruptions: Interruptions): Promise<Outcome> {
  const { state } = shell;
  const session = await state.session(interruptions.signal);
  await state.history.open(state.host.machine.histories, session.profileId);
  const trouble = session.trouble?.() ?? null;
  const text =
    trouble === null
      ? '"help" lists the commands, Tab completes, Ctrl+D ends.'
      : `No session yet: ${trouble}. "srvr --all" asks each server how it is.`;
  output.line({ kind: trouble === null ? 'note' : 'error', parts: [{ text }] });
  let name = '';
  const rename = async (): Promise<void> => {
    name = await state.session(interruptions.signal).then(
      (now) => `${now.name.replace(/,.*/, ',…')}${now.readOnly ? ' (read-only)' : ''}`,
      () => '(closed)',
    );
  };
  await rename();
  for await (const typed of typedInput(
    shell,
    output,
    () => `${harmless(name)} ${visible(state.directory)}> `,
    interruptions.signal,
  )) {
    if (hasReplacementCharacter(typed.text)) output.line({ kind: 'note', parts: [{ text: REPLACEMENT_WARNING }] });
    if ((await shell.run(typed.text, interruptions.ofCommand())) !== 'done') typed.dropRest();
    if (state.ended || interruptions.signal.aborted) break;
    await rename();
  }
  return 'done';
}

/** @returns how the first line ended that failed */
async function runScript(
  shell: Shell,
  { command: { texts, file, keepGoing, at }, stderr }: ShOptions,
  signal: AbortSignal,
): Promise<Outcome> {
  const name = file === null || file === '-' ? 'standard input' : file;
  async function* chunks(): AsyncGenerator<Uint8Array> {
    try {
      yield* texts.length > 0
        ? [encodeUtf8(texts.join('\n'))]
        : name === file
          ? addAbortSignal(signal, createReadStream(file))
          : checkPipedInput(addAbortSignal(signal, process.stdin), 'text');
    } catch (error) {
      throw fileFailure(name, error);
    }
  }
  let worst: Outcome = 'done';
  for await (const { text, line } of scriptInput(name, chunks(), () => shell.state.quoting)) {
    const outcome = await shell.run(text, signal, texts.length > 0 ? null : line);
    if (worst === 'done') worst = outcome;
    if (shell.state.ended || signal.aborted) break;
    if (outcome === 'done' || keepGoing) continue;
    if (texts.length === 0 && !at.json)
      stderr(`zooscope: stopped at line ${line} of ${name}; --keep-going goes on after a failure\n`);
    break;
  }
  return worst;
}

/** @returns the exit code */
export async function runSh(options: ShOptions): Promise<number> {
  const { command, terminal, stderr } = options;
  installNodeText();
  const interruptions = new Interruptions();
  const { signal } = interruptions;
  const output = new TerminalOutput(terminal);
  const shell = new Shell(hostOf(options, output, signal), output);
  shell.state.flags = { json: command.at.json, yes: command.yes, dryRun: command.dryRun };
  if (command.zkcli) shell.state.quoting = 'zkcli';
  try {
    await checkArgumentEncoding([...command.texts, ...command.words], stderr);
    const outcome = await (command.words.length > 0
      ? shell.runWords(command.words, signal)
      : readsCommands(command) && terminal.isTty
        ? converse(shell, output, interruptions)
        : runScript(shell, options, signal));
    return signal.aborted ? interruptions.exitCode : EXIT_CODES[outcome];
  } catch (error) {
    if (signal.aborted) return interruptions.exitCode;
    const { outcome, message } = explain(error, 'en');
    stderr(`zooscope: ${oneLine(message)}\n`);
    return EXIT_CODES[outcome];
  } finally {
    await shell.state.close();
  }
}
