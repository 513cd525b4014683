/**
 * Writes console output to the process's standard streams. Only results go to standard output. If the only result is
 * one znode's data, those bytes are written unchanged, without an added newline.
 */

import { styleText } from 'node:util';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ConsoleLine, ConsoleLineSegment } from '../contract.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { maskNamesInMessage } from '#core/values/readable-names.ts';
import type { ConsoleOutput } from '../service/ports.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { createOutputGate, warnAboutOutputGap } from '#app/shared/cli/output-gate.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';

const CLEAR_LINE = '\r\u001b[K';
const STYLES = {
  note: 'dim',
  error: 'red',
  removed: 'red',
  added: 'green',
  event: 'cyan',
  data: null,
  typed: null,
} as const;

export class TerminalOutput implements ConsoleOutput {
  readonly piped = !process.stdout.isTTY;
  readonly canAsk: boolean;
  readonly reportError: ConsoleOutput['reportError'];
  /** Redraws the prompt after an event has been printed over it. Null when no prompt is shown. */
  redrawPrompt: (() => void) | null = null;
  readonly #terminal: Terminal;
  /**
   * Whether the last printed value had no final newline. The missing newline is printed only if more output follows.
   */
  #lineOpen = false;
  #showsProgress = false;
  #hasDroppedJson = false;
  /** Only watch events are dropped. A command that prints results waits with `drain` instead. */
  readonly #admitEvent = createOutputGate(process.stdout, (gap) => {
    warnAboutOutputGap(gap, 'event');
    this.#endLine();
    if (this.#hasDroppedJson) process.stdout.write(toJsonOutputLine({ event: 'outputGap', ...gap }));
    this.#hasDroppedJson = false;
  });

  constructor(terminal: Terminal, reportError?: ConsoleOutput['reportError']) {
    this.reportError = reportError;
    this.#terminal = terminal;
    this.canAsk = terminal.isTty;
  }

  line({ kind, parts }: ConsoleLine): void {
    if (kind === 'event' && !this.#admitEvent()) {
      // Each command of a console can have its own `--json`. No event begins with a brace as text.
      this.#hasDroppedJson ||= parts[0]?.text.startsWith('{') === true;
      return;
    }
    const stream = kind === 'data' || kind === 'event' ? process.stdout : process.stderr;
    const styled = (style: Parameters<typeof styleText>[0] | null, text: string): string =>
      style !== null && stream.isTTY && stream.hasColors() ? styleText(style, text) : text;
    // A result keeps its names, because a script may pass them on.
    const mask = (part: ConsoleLineSegment): string =>
      stream === process.stdout || part.isValue === true ? part.text : maskNamesInMessage(part.text);
    const text = parts
      .map((part) => styled(part.strong === true ? 'bold' : null, escapeControlCharacters(mask(part))))
      .join('');
    this.progress(null);
    if (this.redrawPrompt !== null) process.stderr.write(CLEAR_LINE);
    if (stream === process.stdout) this.#endLine();
    stream.write(`${styled(STYLES[kind], text)}\n`);
    this.redrawPrompt?.();
  }

  bytes(data: Uint8Array): void {
    this.#endLine();
    process.stdout.write(data);
    this.#lineOpen = data.at(-1) !== 0x0a;
  }

  progress(text: string | null): void {
    if (!process.stderr.isTTY || (text === null && !this.#showsProgress)) return;
    process.stderr.write(CLEAR_LINE + (text ?? ''));
    this.#showsProgress = text !== null;
  }

  ask(question: string, signal: CancelSignal): Promise<string | null> {
    return this.#terminal.prompt(`${question} `, signal);
  }

  drain(): Promise<void> {
    return new Promise((resolve) => void process.stdout.write('', () => resolve()));
  }

  clear(): void {
    if (!this.piped) process.stdout.write('\u001b[H\u001b[2J');
  }

  #endLine(): void {
    if (this.#lineOpen) process.stdout.write('\n');
    this.#lineOpen = false;
  }
}
