/** Where commands come from: a person at a prompt, or a script. */

import { createInterface } from 'node:readline';
import { CONSOLE_INPUT_MAX } from '../contract.ts';
import { splitCommands } from '../../../core/model/command-words.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { splitByMode, type QuotingMode } from '../service/quoting.ts';
import type { Shell } from '../service/shell.ts';
import { TYPED_LINES_MAX } from '../service/typed-history.ts';
import type { TerminalOutput } from './terminal-output.ts';

export interface Entered {
  readonly text: string;
  /** Of its first line, from 1. */
  readonly line: number;
}

/** The lines of a script as they come, in UTF-8, or UTF-16 with its mark. @throws UsageError FileFailed */
async function* linesOf(name: string, chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let held = '';
  let afterReturn = false;
  let linesRead = 0;
  const decode = (chunk?: Uint8Array): string => {
    decoder ??= new TextDecoder(chunk?.[0] === 0xff ? 'utf-16le' : chunk?.[0] === 0xfe ? 'utf-16be' : 'utf-8', {
      fatal: true,
    });
    try {
      const text = decoder.decode(chunk, { stream: chunk !== undefined });
      if (!text.includes('\0')) return text;
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
    }
    const progress = linesRead === 0 ? 'Nothing was run' : `It was run only up to line ${linesRead}`;
    const advice = 'Save it as UTF-8. To write a value in another encoding, read it from its own file with @FILE';
    throw new UsageError('FileFailed', `${name} is not in the encoding UTF-8. ${progress}. ${advice}`);
  };
  for await (const chunk of chunks) {
    const text = decode(chunk);
    if (text === '') continue;
    const lines = (held + (afterReturn ? text.replace(/^\n/, '') : text)).split(/\r\n?|\n/);
    held = lines.pop() ?? '';
    afterReturn = text.endsWith('\r');
    if (held.length > CONSOLE_INPUT_MAX)
      throw new UsageError('FileFailed', `${name} has a line of more than ${CONSOLE_INPUT_MAX} characters`);
    yield* lines;
    linesRead += lines.length;
  }
  yield held + decode();
}

/** The commands of a script; one goes on in the next line within a quote, and behind a backslash. */
export async function* scriptInput(
  name: string,
  chunks: AsyncIterable<Uint8Array>,
  currentQuoting: () => QuotingMode = () => 'default',
): AsyncGenerator<Entered> {
  let text = '';
  let first = 1;
  let number = 0;
  let open: string | null = null;
  for await (const line of linesOf(name, chunks)) {
    number++;
    [text, first] = open === null ? [line, number] : [`${text}\n${line}`, first];
    if (open === null || open === '\\' || line.includes(open)) ({ open } = splitByMode(text, currentQuoting()));
    if (open === null) yield { text, line: first };
    else if (text.length > CONSOLE_INPUT_MAX) break;
  }
  if (open !== null) yield { text, line: first };
}

interface Prompted {
  /** Several where they were pasted; none after Ctrl+C. */
  readonly lines: readonly string[];
  /** What was typed behind the last of them. */
  readonly rest: string;
  readonly ended: boolean;
}

/** One prompt. It lets go of the terminal afterwards, for questions, passwords and editors. */
function prompt(
  shell: Shell,
  output: TerminalOutput,
  label: string,
  begun: string,
  signal: AbortSignal,
): Promise<Prompted> {
  const reader = createInterface({
    input: process.stdin,
    output: process.stderr,
    terminal: true,
    prompt: label,
    signal,
    history: shell.state.history.lines
      .filter((line, at, all) => line !== all[at + 1] && !line.includes('\n'))
      .reverse(),
    historySize: TYPED_LINES_MAX,
    completer: (text: string, done: (error: null, offers: [string[], string]) => void) =>
      void shell.complete(text, signal).then(({ start, words }) => done(null, [words, text.slice(start)])),
  });
  const lines: string[] = [];
  return new Promise<Prompted>((resolve) => {
    reader.on('line', (line) => {
      if (lines.push(line) === 1) setImmediate(() => resolve({ lines, rest: reader.line, ended: false }));
    });
    reader.once('SIGINT', () => resolve({ lines: [], rest: '', ended: false }));
    reader.once('close', () => resolve({ lines, rest: '', ended: true }));
    output.redrawPrompt = () => reader.prompt(true);
    reader.prompt();
    reader.write(begun);
  }).finally(() => {
    output.redrawPrompt = null;
    process.stderr.write(lines.length === 0 ? '\n' : '\r\u001b[K');
    reader.close();
  });
}

interface Typed {
  readonly text: string;
  /** Leaves out what was pasted behind it. */
  readonly dropRest: () => void;
}

/** What a person types, until Ctrl+D. */
export async function* typedInput(
  shell: Shell,
  output: TerminalOutput,
  label: () => string,
  signal: AbortSignal,
): AsyncGenerator<Typed> {
  let held = '';
  for (let last: Prompted = { lines: [], rest: '', ended: false }; !last.ended && !signal.aborted;) {
    last = await prompt(
      shell,
      output,
      held === '' ? label() : `${splitCommands(held).open ?? '\\'} is open, Ctrl+C gives up> `,
      last.rest,
      signal,
    );
    if (last.lines.length === 0) held = '';
    const waiting = [...last.lines];
    const say = (text: string): void => output.line({ kind: 'note', parts: [{ text }] });
    const dropRest = (): void => {
      const left = waiting.splice(0).filter((line) => line.trim() !== '');
      if (left.length > 0) say(`Not run:\n${left.join('\n')}`);
    };
    for (let line = waiting.shift(); line !== undefined; line = waiting.shift()) {
      const text: string = held + line;
      held = splitByMode(text, shell.state.quoting).open === null ? '' : `${text}\n`;
      if (held !== '') continue;
      if (last.lines.length > 1 && text.trim() !== '') say(`> ${text}`);
      yield { text, dropRest };
    }
  }
}
