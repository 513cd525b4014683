/**
 * Records the output of a client or program in the Lab, so that lab scripts can check it. The output is divided into
 * sections. A new section starts whenever a fault is injected or repaired.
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
  /**
   * Old lines are discarded to limit memory. For each text that the script will search for, this map counts the
   * discarded lines that contained the text.
   */
  readonly #discardedCounts = new Map<string, number>();
  /**
   * Remembers matches among the old lines that were discarded from the current section. For each text that the script
   * will search for, it holds the first and the last discarded line that contained the text.
   */
  readonly #discardedMatches = new Map<string, readonly LabOutputLine[]>();

  /**
   * Creates an empty transcript.
   *
   * @param expectedTexts The texts that the lab script will search for with its `never said`, `once said` and
   *   `does not say` steps. Matches of these texts are remembered even after old lines are discarded.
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
   * The time of the latest injected fault or repair. If there has been none, this is the time when the transcript
   * began, and `isSwitch` is false.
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

  /**
   * Returns whether the text occurs in a line after the previously matched line. If it does, the next call searches
   * only the lines after this new match.
   */
  matchNext(text: string): boolean {
    const at = this.#lines.findIndex((line, index) => index >= this.#matchCursor && line.text.includes(text));
    if (at >= 0) this.#matchCursor = at + 1;
    return at >= 0;
  }

  /**
   * Searches the lines since the last injected fault or repair. Returns the first line that contains the text and was
   * printed at or after `fromMs`. Earlier calls to `matchNext` do not affect this search.
   */
  find(text: string, fromMs = -Infinity): LabOutputLine | undefined {
    const matches = (entry: LabOutputLine): boolean => entry.atMs >= fromMs && entry.text.includes(text);
    return (
      this.#discardedMatches.get(text)?.find(matches) ??
      this.#lines.find((entry, index) => index >= this.#sectionStart && matches(entry))
    );
  }

  /**
   * Starts a new section of the transcript, just before a fault is injected or repaired. Later searches ignore the
   * earlier lines, because those lines cannot be a reaction to that action.
   */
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
