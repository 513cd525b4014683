/** What is printed, and questions on the terminal, where there is one. */

import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { onCancel, type CancelSignal } from '../../core/base/signal.ts';
import { harmless } from '../../core/model/visible-text.ts';

export interface Terminal {
  /** Whether a person can be asked. */
  readonly isTty: boolean;
  /** The answer, without its line end; null when there was none. @param over takes the question back */
  ask(question: string, over?: CancelSignal): Promise<string | null>;
  /** The same for a password, which is not shown. */
  askHidden(question: string, over?: CancelSignal): Promise<string | null>;
  say(text: string): void;
}

/** Prints text in which names and messages of others may stand. @param write to a stream */
export const printer =
  (write: (text: string) => void) =>
  (text: string): void =>
    write(harmless(text));

/** The terminal of this process: questions go to standard error. */
export function processTerminal(): Terminal {
  return {
    isTty: process.stdin.isTTY && process.stderr.isTTY,
    ask: (question, over) => askLine(harmless(question), false, over),
    askHidden: (question, over) => askLine(harmless(question), true, over),
    say: printer((text) => void process.stderr.write(text)),
  };
}

function askLine(question: string, hidden: boolean, over: CancelSignal | undefined): Promise<string | null> {
  return new Promise((resolve) => {
    // Readline echoes what is typed: for a password that goes nowhere.
    const nowhere = new Writable({ write: (_chunk, _encoding, done) => done() });
    const lines = createInterface({
      input: process.stdin,
      output: hidden ? nowhere : process.stderr,
      terminal: true,
      historySize: 0,
    });
    // Not before: until now the terminal itself shows what is typed, or pasted as soon as the question is seen.
    if (hidden) process.stderr.write(question);
    const stop = onCancel(over, () => lines.close());
    lines.once('SIGINT', () => lines.close());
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
