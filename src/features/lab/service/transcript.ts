/** What a client or a program has said, as far as scripts ask for it. */

const LINES_KEPT = 50_000;

export interface Said {
  readonly text: string;
  readonly atMs: number;
}

export class Transcript {
  readonly #now: () => number;
  #lines: Said[] = [];
  #heard = 0;
  /** The first line since the last switch. */
  #switched = 0;
  #since: { readonly atMs: number; readonly isSwitch: boolean };
  /** Of texts that a script will ask for: how often they stood in lines that are kept no more. */
  readonly #earlier = new Map<string, number>();
  /** The first and the last of those lines since the last switch. */
  readonly #gone = new Map<string, readonly Said[]>();

  /** @param asked the texts of `never said`, `once said` and `does not say` @param now monotonic, in ms */
  constructor(asked: readonly string[], now: () => number) {
    for (const text of asked) this.#earlier.set(text, 0);
    this.#now = now;
    this.#since = { atMs: now(), isSwitch: false };
  }

  get last(): string | undefined {
    return this.#lines.at(-1)?.text;
  }

  /** The last switch, or else its own beginning. */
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

  /** Whether a line after the one that was found last has the text. */
  hear(text: string): boolean {
    const at = this.#lines.findIndex((line, index) => index >= this.#heard && line.text.includes(text));
    if (at >= 0) this.#heard = at + 1;
    return at >= 0;
  }

  /** The first line with the text since the last switch, and not before `fromMs`; whether `hear` has found it or not. */
  find(text: string, fromMs = -Infinity): Said | undefined {
    const fits = (said: Said): boolean => said.atMs >= fromMs && said.text.includes(text);
    return this.#gone.get(text)?.find(fits) ?? this.#lines.find((said, index) => index >= this.#switched && fits(said));
  }

  /** What was said so far is not found any more: it is no reaction to what comes now. */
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
