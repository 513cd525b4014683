/**
 * A user's regular expression or glob. RE2 takes linear time, but that is the text's length times the pattern's size,
 * so `\S{100,}$` needs seconds for one large value. Such a match runs in steps, between which the caller can pause.
 */

import { RE2JS } from 're2js';
import type { TimeSlicedTask } from '../tasks/time-slicer.ts';
import { findInSteps, getWorkPerCharacter, testInSteps } from './re2-engine.ts';

/** A match of at most this many instructions takes a few milliseconds, and is not divided into steps. */
const MAX_UNDIVIDED_WORK = 262_144;

export class Expression {
  readonly #regex: RE2JS;
  readonly #isWhole: boolean;
  readonly #workPerCharacter: number;

  private constructor(regex: RE2JS, isWhole: boolean) {
    this.#regex = regex;
    this.#isWhole = isWhole;
    this.#workPerCharacter = getWorkPerCharacter(regex);
  }

  /**
   * Returns null if the source is not valid RE2 syntax.
   *
   * @param glob Set if the whole text must match. Otherwise `^` and `$` match at line boundaries.
   */
  static compile(source: string, glob?: { readonly ignoreCase: boolean }): Expression | null {
    const flags = glob === undefined ? RE2JS.MULTILINE : RE2JS.DOTALL | (glob.ignoreCase ? RE2JS.CASE_INSENSITIVE : 0);
    let regex: RE2JS;
    try {
      regex = RE2JS.compile(source, flags);
    } catch {
      return null;
    }
    return new Expression(regex, glob !== undefined);
  }

  get groupCount(): number {
    return this.#regex.groupCount();
  }

  /** Whether `test` could block for long on this text. */
  isCostly(text: string): boolean {
    return text.length * this.#workPerCharacter > MAX_UNDIVIDED_WORK;
  }

  test(text: string): boolean {
    return this.#isWhole ? this.#regex.testExact(text) : this.#regex.test(text);
  }

  *testInSteps(text: string): TimeSlicedTask<boolean> {
    yield;
    return this.isCostly(text) ? yield* testInSteps(this.#regex, text, this.#isWhole) : this.test(text);
  }

  /**
   * Finds the matches from left to right.
   *
   * @param groups The number of groups whose offsets are needed.
   * @param onMatch Receives the start and end offsets of the match and of each group, which are -1 for a group that
   *   did not take part. It returns whether to continue.
   */
  *findInSteps(text: string, groups: number, onMatch: (offsets: readonly number[]) => boolean): TimeSlicedTask {
    // The test is much faster than the search for positions.
    if (!(yield* this.testInSteps(text))) return;
    if (this.#isWhole) return void onMatch([0, text.length]);
    if (this.isCostly(text)) return yield* findInSteps(this.#regex, text, groups, onMatch);
    for (const matcher = this.#regex.matcher(text); matcher.find(); yield) {
      const offsets: number[] = [];
      for (let group = 0; group <= groups; group++) offsets.push(matcher.start(group), matcher.end(group));
      if (!onMatch(offsets)) return;
    }
  }
}
