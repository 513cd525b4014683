/** Prints messages and prompts the user on the terminal, if there is one. */

import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { isatty } from 'node:tty';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { createUnreadableConsoleError, isConsoleUnreadable, mayConsoleBeWatched } from './unreadable-console.ts';

const PAUSE_SECONDS = 10;

export interface Terminal {
  /**
   * Whether a user is there to answer: the command runs at a terminal, and `CI` is not set. Otherwise every command
   * behaves as in a script. A confirmation also requires that the user has not passed `--yes`.
   */
  readonly isTty: boolean;
  /**
   * Prompts for one line and returns it without the line ending. Returns null if the user did not answer.
   *
   * @param signal Cancels the prompt.
   */
  prompt(question: string, signal?: CancelSignal): Promise<string | null>;
  /** Prompts for one line like `prompt`, but does not echo the input. Use this method for passwords. */
  askHidden(question: string, signal?: CancelSignal): Promise<string | null>;
  print(text: string): void;
  /**
   * Replaces a question on a console that cannot be read, but that a user may be watching. It resolves with false if
   * the user presses Ctrl+C in time.
   */
  readonly pause?: () => Promise<boolean>;
}

/**
 * Returns a print function that escapes control characters, because the text can contain untrusted znode names and
 * server messages.
 *
 * @param write Writes to the output stream.
 */
export const createControlCharEscapingPrinter =
  (write: (text: string) => void) =>
  (text: string): void =>
    write(escapeControlCharacters(text));

/** A CI job may have a pseudo-terminal, at which nobody answers. */
const isCi = (): boolean => !/^(?:0|false)?$/i.test(process.env['CI'] ?? '');

/** Reading `process.stdin.isTTY` would open the stream, which most commands never use. */
export const isAttachedToTerminal = (): boolean => !isConsoleUnreadable() && isatty(0) && isatty(2);

/** Returns the terminal of this process. Prompts are written to standard error. */
export function createProcessTerminal(): Terminal {
  return {
    isTty: isAttachedToTerminal() && !isCi(),
    prompt: (question, signal) => promptLine(escapeControlCharacters(question), false, signal),
    askHidden: (question, signal) => promptLine(escapeControlCharacters(question), true, signal),
    print: createControlCharEscapingPrinter((text) => void process.stderr.write(text)),
    ...(mayConsoleBeWatched() && { pause }),
  };
}

/** Asks a question whose default answer is no. */
export const askYesOrNo = async (terminal: Terminal, question: string, signal?: CancelSignal): Promise<boolean> =>
  /^\s*y(?:es)?\s*$/i.test((await terminal.prompt(`${question} [y/N] `, signal)) ?? '');

async function pause(): Promise<boolean> {
  const interrupt = new AbortController();
  const abort = (): void => interrupt.abort();
  process.on('SIGINT', abort);
  process.stderr.write(`Continuing in ${PAUSE_SECONDS} seconds. Press Ctrl+C to cancel. --yes skips this pause.\n`);
  const hasElapsed = await setTimeout(PAUSE_SECONDS * 1000, true, { signal: interrupt.signal }).catch(() => false);
  process.off('SIGINT', abort);
  return hasElapsed;
}

function promptLine(question: string, hidden: boolean, signal: CancelSignal | undefined): Promise<string | null> {
  if (isConsoleUnreadable())
    return Promise.reject(createUnreadableConsoleError('To confirm without a prompt, add --yes'));
  return new Promise((resolve) => {
    // Readline echoes input to its output stream, so a password prompt uses a stream that discards everything.
    const discard = new Writable({ write: (_chunk, _encoding, done) => done() });
    const lines = createInterface({
      input: process.stdin,
      output: hidden ? discard : process.stderr,
      terminal: true,
      historySize: 0,
    });
    // Show the prompt only after readline has disabled the terminal's own echo. Otherwise a password that is pasted
    // immediately would be visible.
    if (hidden) process.stderr.write(question);
    const stop = onCancel(signal, () => lines.close());
    lines.once('SIGINT', () => lines.close());
    // Node pauses the input when the process continues after Ctrl+Z.
    lines.on('SIGCONT', () => lines.resume());
    lines.once('close', () => {
      stop();
      if (hidden) process.stderr.write('\n');
      resolve(null);
    });
    lines.question(hidden ? '' : question, (answer) => {
      resolve(answer);
      lines.close();
    });
  });
}
