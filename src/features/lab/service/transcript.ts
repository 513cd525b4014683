/**
 * Records the output of a lab client or program, so that scripts can check it. Each injected fault or repair starts a
 * new section.
 */

const LINES_KEPT = 50_000;

export interface Said {
  readonly text: string;
  readonly atMs: number;
}

export class Transcript {
  readonly #now: () => number;
  #lines: Said[] = [];
  #heard = 0;
  /** The index of the first line of the current section. */
  #switched = 0;
  #since: { readonly atMs: number; readonly isSwitch: boolean };
  /** For each text that the script will check, the number of discarded lines that contained it. */
  readonly #earlier = new Map<string, number>();
  /** For each such text, the first and last discarded line of the current section that contained it. */
  readonly #gone = new Map<string, readonly Said[]>();

  /**
   * @param expectedTexts The texts in the script's `never said`, `once said` and `does not say` steps.
   * @param now A monotonic clock, in milliseconds.
   */
  constructor(asked: readonly string[], now: () => number) {
    for (const text of asked) this.#earlier.set(text, 0);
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
    if (this.#lines.push({ text: line, atMs: this.#now() }) < 2 * LINES_KEPT) return;
    const gone = this.#lines.splice(0, LINES_KEPT);
    for (const [text, count] of this.#earlier) {
      const has = (said: Said): boolean => said.text.includes(text);
      this.#earlier.set(text, count + gone.filter(has).length);
      const found = [...(this.#gone.get(text) ?? []), ...gone.slice(this.#switched).filter(has)];
      this.#gone.set(text, [...found.slice(0, 1), ...found.slice(-1)]);
    }
    this.#heard = Math.max(0, this.#heard - LINES_KEPT);
    this.#switched = Math.max(0, this.#switched - LINES_KEPT);
  }

  /** Looks for the text in the lines after the previous match, and moves the cursor past the line if it is found. */
  hear(text: string): boolean {
    const at = this.#lines.findIndex((line, index) => index >= this.#heard && line.text.includes(text));
    if (at >= 0) this.#heard = at + 1;
    return at >= 0;
  }

  /**
   * Returns the first line of the current section that contains the text and is not older than `fromMs`. It ignores the
   * cursor of `matchNext`.
   */
  find(text: string, fromMs = -Infinity): Said | undefined {
    const fits = (said: Said): boolean => said.atMs >= fromMs && said.text.includes(text);
    return this.#gone.get(text)?.find(fits) ?? this.#lines.find((said, index) => index >= this.#switched && fits(said));
  }

  /** Starts a new section. Earlier lines no longer match, because they cannot be a reaction to the next action. */
  skip(): void {
    this.#heard = this.#lines.length;
    this.#switched = this.#lines.length;
    this.#since = { atMs: this.#now(), isSwitch: true };
    this.#gone.clear();
  }

  count(text: string): number {
    return (this.#earlier.get(text) ?? 0) + this.#lines.filter((line) => line.text.includes(text)).length;
  }
}
