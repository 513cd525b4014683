/** Reads console commands from an interactive prompt or from a script. */

import { createInterface } from 'node:readline';
import { MAX_CONSOLE_INPUT_LENGTH } from '../contract.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { fileMessages } from '#core/messages/files.ts';
import { tokenizeCommands } from '#core/model/command-tokenizer.ts';
import { UsageError } from '#core/model/errors.ts';
import { decodeTextStream, openTextStream } from '#core/values/text-file.ts';
import { tokenizeCommandsWithQuotingMode, type QuotingMode } from '../service/quoting.ts';
import type { ConsoleShell } from '../service/shell.ts';
import { MAX_COMMAND_HISTORY_LINES } from '../service/command-history.ts';
import type { TerminalOutput } from './terminal-output.ts';

export interface ScriptCommand {
  readonly text: string;
  /** The number of the line on which the command starts, counted from 1. */
  readonly line: number;
}

/**
 * Yields the lines of a script as they arrive.
 *
 * @throws UsageError with code FileFailed if the encoding is invalid or a line is too long.
 */
async function* readScriptLines(name: string, chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let pending = '';
  let endedWithCarriageReturn = false;
  let linesRead = 0;
  const splitLines = (text: string): string[] =>
    (pending + (endedWithCarriageReturn ? text.replace(/^\n/, '') : text)).split(/\r\n?|\n/);
  const createEncodingError = (validText: string, cause: KeyedMessage): UsageError => {
    const line = linesRead + splitLines(validText).length;
    const problem = fileMessages.atLine({ line, problem: cause });
    const progress = linesRead === 0 ? 'No commands were run' : `The script was run only up to line ${linesRead}`;
    const advice = 'To write data in another encoding, load the data from a separate file with @FILE';
    return new UsageError('FileFailed', `${name}: ${problem.text}. ${progress}. ${advice}`);
  };

  for await (const text of decodeTextStream(await openTextStream(chunks), createEncodingError)) {
    if (text === '') continue;
    const lines = splitLines(text);
    pending = lines.pop() ?? '';
    endedWithCarriageReturn = text.endsWith('\r');
    if (pending.length > MAX_CONSOLE_INPUT_LENGTH)
      throw new UsageError(
        'FileFailed',
        `${name} contains a line that exceeds the limit of ${MAX_CONSOLE_INPUT_LENGTH} characters`,
      );
    yield* lines;
    linesRead += lines.length;
  }
  yield pending;
}

/**
 * Yields the commands of a script. A command continues on the next line if a quote is still open or the line ends with
 * a backslash.
 */
export async function* readScriptCommands(
  name: string,
  chunks: AsyncIterable<Uint8Array>,
  currentQuoting: () => QuotingMode = () => 'default',
): AsyncGenerator<ScriptCommand> {
  let text = '';
  let firstLine = 1;
  let lineNumber = 0;
  let open: string | null = null;
  for await (const line of readScriptLines(name, chunks)) {
    lineNumber++;
    [text, firstLine] = open === null ? [line, lineNumber] : [`${text}\n${line}`, firstLine];
    if (open === null || open === '\\' || line.includes(open))
      ({ open } = tokenizeCommandsWithQuotingMode(text, currentQuoting()));
    if (open === null) yield { text, line: firstLine };
    else if (text.length > MAX_CONSOLE_INPUT_LENGTH) break;
  }
  if (open !== null) yield { text, line: firstLine };
}

interface PromptResult {
  /** The entered lines. There are several if the user pasted them, and none after Ctrl+C. */
  readonly lines: readonly string[];
  /** The text that follows the last complete line. */
  readonly rest: string;
  readonly ended: boolean;
}

/**
 * Shows one prompt and reads the input. The terminal is released afterwards, so that confirmations, password prompts
 * and editors can use it.
 */
function prompt(
  shell: ConsoleShell,
  output: TerminalOutput,
  label: string,
  initialText: string,
  signal: AbortSignal,
): Promise<PromptResult> {
  const reader = createInterface({
    input: process.stdin,
    output: process.stderr,
    terminal: true,
    prompt: label,
    signal,
    history: shell.state.history.lines
      .filter((line, at, all) => line !== all[at + 1] && !line.includes('\n'))
      .reverse(),
    historySize: MAX_COMMAND_HISTORY_LINES,
    completer: (text: string, done: (error: null, completions: [string[], string]) => void) =>
      void shell.complete(text, signal).then(({ start, words }) => done(null, [words, text.slice(start)])),
  });
  const lines: string[] = [];
  return new Promise<PromptResult>((resolve) => {
    reader.on('line', (line) => {
      if (lines.push(line) === 1) setImmediate(() => resolve({ lines, rest: reader.line, ended: false }));
    });
    reader.once('SIGINT', () => resolve({ lines: [], rest: '', ended: false }));
    // Node pauses the input when the process continues after Ctrl+Z.
    reader.on('SIGCONT', () => reader.resume());
    reader.once('close', () => resolve({ lines, rest: '', ended: true }));
    output.redrawPrompt = () => reader.prompt(true);
    reader.prompt();
    reader.write(initialText);
  }).finally(() => {
    output.redrawPrompt = null;
    process.stderr.write(lines.length === 0 ? '\n' : '\r\u001b[K');
    reader.close();
  });
}

interface InteractiveCommand {
  readonly text: string;
  /** Discards the lines that were pasted after this command. */
  readonly discardPastedLines: () => void;
}

/** Yields the commands that the user types, until the user presses Ctrl+D. */
export async function* readInteractiveCommands(
  shell: ConsoleShell,
  output: TerminalOutput,
  label: () => string,
  signal: AbortSignal,
): AsyncGenerator<InteractiveCommand> {
  let pending = '';
  for (let last: PromptResult = { lines: [], rest: '', ended: false }; !last.ended && !signal.aborted;) {
    last = await prompt(
      shell,
      output,
      pending === '' ? label() : `unclosed ${tokenizeCommands(pending).open ?? '\\'} (Ctrl+C to cancel)> `,
      last.rest,
      signal,
    );
    if (last.lines.length === 0) pending = '';
    const waiting = [...last.lines];
    const printNote = (text: string): void => output.line({ kind: 'note', parts: [{ text }] });
    const discardPastedLines = (): void => {
      const discarded = waiting.splice(0).filter((line) => line.trim() !== '');
      if (discarded.length > 0) printNote(`These lines were not run:\n${discarded.join('\n')}`);
    };
    for (let line = waiting.shift(); line !== undefined; line = waiting.shift()) {
      const text: string = pending + line;
      pending = tokenizeCommandsWithQuotingMode(text, shell.state.quoting).open === null ? '' : `${text}\n`;
      if (pending !== '') continue;
      if (last.lines.length > 1 && text.trim() !== '') printNote(`> ${text}`);
      yield { text, discardPastedLines };
    }
  }
}
