/** Buffers a console's output and sends it to the renderer in batches of limited size. */

import type { Clock } from '../../../../core/base/clock.ts';
import { onCancel, type CancelSignal } from '../../../../core/base/signal.ts';
import { decodeUtf8 } from '../../../../core/base/text.ts';
import { CONSOLE_LINES_MAX, lineWeight, type ConsoleLine } from '../../contract.ts';
import { harmless } from '../../../../core/model/visible-text.ts';
import { createThrottle, type Throttle } from '../../../../core/tasks/throttle.ts';
import type { Tell } from '../../../../app/service/context.ts';
import type { ConsoleOutput } from '../ports.ts';
import { textIn, type ConsoleLanguage } from '../texts/texts.ts';

const TELL_EVERY_MS = 60;
/** Limits a very long line, such as the child list of a znode with many children. */
const PARTS_MAX = 4_000;
const CHARACTERS_MAX = 100_000;

export class PanelOutput implements ConsoleOutput {
  readonly piped = false;
  readonly canAsk = true;
  language: ConsoleLanguage = 'en';
  readonly #throttle: Throttle;
  #lines: ConsoleLine[] = [];
  #weight = 0;
  #dropped = 0;
  #cleared = false;
  #progress: string | null = null;
  #question: { readonly text: string; readonly settle: (answer: string | null) => void } | null = null;

  constructor(consoleId: string, clock: Clock, tell: Tell) {
    this.#throttle = createThrottle(clock, TELL_EVERY_MS, () => {
      tell('console.output', {
        consoleId,
        cleared: this.#cleared,
        dropped: this.#dropped,
        lines: this.#lines,
        progress: this.#progress,
        question: this.#question?.text ?? null,
      });
      this.#lines = [];
      this.#weight = 0;
      this.#dropped = 0;
      this.#cleared = false;
    });
  }

  line({ kind, parts }: ConsoleLine): void {
    let room = CHARACTERS_MAX;
    const shown = parts.slice(0, PARTS_MAX).flatMap((part) => {
      const text = part.text.slice(0, Math.max(0, room));
      room -= part.text.length;
      return text === '' ? [] : [{ ...part, text: harmless(text) }];
    });
    this.#lines.push({ kind, parts: shown });
    this.#weight += lineWeight({ kind, parts: shown });
    for (; this.#weight > CONSOLE_LINES_MAX && this.#lines.length > 1; this.#dropped++)
      this.#weight -= lineWeight(this.#lines.shift() as ConsoleLine);
    if (room < 0 || parts.length > PARTS_MAX)
      this.line({ kind: 'note', parts: [{ text: textIn(this.language, 'lineCut') }] });
    this.#throttle.request();
  }

  bytes(data: Uint8Array): void {
    this.line({ kind: 'data', parts: [{ text: decodeUtf8(data) }] });
  }

  progress(text: string | null): void {
    this.#progress = text;
    this.#throttle.request();
  }

  async ask(text: string, signal: CancelSignal): Promise<string | null> {
    const answered = new Promise<string | null>((settle) => {
      this.#question = { text: harmless(text), settle };
    });
    const stop = onCancel(signal, () => this.answer(null));
    this.flush();
    const answer = await answered.finally(stop);
    this.#question = null;
    this.line({ kind: 'note', parts: [{ text: `${text} ` }, { text: answer ?? '', strong: true }] });
    return answer;
  }

  answer(answer: string | null): void {
    this.#question?.settle(answer);
  }

  drain(): Promise<void> {
    return Promise.resolve();
  }

  clear(): void {
    this.#lines = [];
    this.#weight = 0;
    this.#dropped = 0;
    this.#cleared = true;
  }

  /** Sends the buffered output immediately. */
  flush(): void {
    this.#throttle.request();
    this.#throttle.flush();
  }

  stop(): void {
    this.#throttle.stop();
  }
}
