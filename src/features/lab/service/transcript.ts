/**
 * Records the output of a lab client or program, so that scripts can check it. Each injected fault or repair starts a
 * new section.
 */

const RETAINED_LINES = 50_000;

export interface LabOutputLine {
  readonly text: string;
  readonly atMs: number;
}

export class LabOutputTranscript {
  readonly #now: () => number;
  #lines: LabOutputLine[] = [];
  #matchCursor = 0;
  /** The index of the first line of the current section. */
  #sectionStart = 0;
  #since: { readonly atMs: number; readonly isSwitch: boolean };
  /** For each text that the script will check, the number of discarded lines that contained it. */
  readonly #discardedCounts = new Map<string, number>();
  /**
   * For each text that the script will check, the first and last discarded lines of the current section that contained
   * the text.
   */
  readonly #discardedMatches = new Map<string, readonly LabOutputLine[]>();

  /**
   * @param expectedTexts The texts in the script's `never said`, `once said` and `does not say` steps.
   * @param now A monotonic clock, in milliseconds.
   */
  constructor(expectedTexts: readonly string[], now: () => number) {
    for (const text of expectedTexts) this.#discardedCounts.set(text, 0);
    this.#now = now;
    this.#since = { atMs: now(), isSwitch: false };
  }

  get last(): string | undefined {
    return this.#lines.at(-1)?.text;
  }

  /**
   * The start of the current section. `isSwitch` is false if no fault or repair has happened since the transcript
   * began.
   */
  get since(): { readonly atMs: number; readonly isSwitch: boolean } {
    return this.#since;
  }

  add(line: string): void {
    if (this.#lines.push({ text: line, atMs: this.#now() }) < 2 * RETAINED_LINES) return;
    const discarded = this.#lines.splice(0, RETAINED_LINES);
    for (const [text, count] of this.#discardedCounts) {
      const has = (entry: LabOutputLine): boolean => entry.text.includes(text);
      this.#discardedCounts.set(text, count + discarded.filter(has).length);
      const found = [...(this.#discardedMatches.get(text) ?? []), ...discarded.slice(this.#sectionStart).filter(has)];
      this.#discardedMatches.set(text, [...found.slice(0, 1), ...found.slice(-1)]);
    }
    this.#matchCursor = Math.max(0, this.#matchCursor - RETAINED_LINES);
    this.#sectionStart = Math.max(0, this.#sectionStart - RETAINED_LINES);
  }

  /** Looks for the text in the lines after the previous match, and moves the cursor past the line if it is found. */
  matchNext(text: string): boolean {
    const at = this.#lines.findIndex((line, index) => index >= this.#matchCursor && line.text.includes(text));
    if (at >= 0) this.#matchCursor = at + 1;
    return at >= 0;
  }

  /**
   * Returns the first line of the current section that contains the text and is not older than `fromMs`. It ignores the
   * cursor of `matchNext`.
   */
  find(text: string, fromMs = -Infinity): LabOutputLine | undefined {
    const matches = (entry: LabOutputLine): boolean => entry.atMs >= fromMs && entry.text.includes(text);
    return (
      this.#discardedMatches.get(text)?.find(matches) ??
      this.#lines.find((entry, index) => index >= this.#sectionStart && matches(entry))
    );
  }

  /** Starts a new section. Earlier lines no longer match, because they cannot be a reaction to the next action. */
  startSection(): void {
    this.#matchCursor = this.#lines.length;
    this.#sectionStart = this.#lines.length;
    this.#since = { atMs: this.#now(), isSwitch: true };
    this.#discardedMatches.clear();
  }

  count(text: string): number {
    return (this.#discardedCounts.get(text) ?? 0) + this.#lines.filter((line) => line.text.includes(text)).length;
  }
}
