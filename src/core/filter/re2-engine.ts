/**
 * Runs the automata of re2js in steps, because its own loops cannot be interrupted. These functions follow `DFA.run`
 * and `Machine.match` of the pinned version, and use its internals. expression.test.ts compares them with the library's
 * results, and re2-internals.test.ts fails if an upgrade changes the code that they follow.
 */

import type { RE2JS } from 're2js';
import type { TimeSlicedTask } from '../tasks/time-slicer.ts';

/** The number of instructions between two yields, which take a few milliseconds. */
const WORK_PER_STEP = 20_000;
const UNANCHORED = 0;
const ANCHOR_BOTH = 2;
const EMPTY_BEGIN_TEXT = 4;
const END_OF_TEXT = -1;

interface Input {
  endPos(): number;
  /** Returns the character at a position, shifted left by three bits, and its length in the low bits. */
  step(position: number): number;
  context(position: number): number;
  /** Returns the distance to the next occurrence of the pattern's literal prefix, or -1. */
  index(engine: Engine, position: number): number;
}

interface DfaState {
  readonly isMatch: boolean;
  readonly nfaStates: readonly number[];
  readonly next: readonly (DfaState | null)[] | null;
  readonly nextAnchored: readonly (DfaState | null)[] | null;
}

interface Dfa {
  readonly numClasses: number;
  runeClass(rune: number): number;
  /** This and `stepOrReset` return null if the automaton needs too much memory. */
  start(input: Input, position: number): DfaState | null;
  stepOrReset(state: DfaState, type: number, rune: number, anchor: number, at: number, run: DfaRun): DfaState | null;
}

interface ThreadQueue {
  readonly size: number;
  readonly mainThreads: number;
  clear(): void;
}

interface Machine {
  q0: ThreadQueue;
  q1: ThreadQueue;
  matched: boolean;
  readonly ncap: number;
  readonly matchcap: Int32Array;
  init(offsetCount: number): void;
  submatches(): number[];
  add(queue: ThreadQueue, start: number, at: number, offsets: Int32Array, first: number, context: number): void;
  step(...args: [ThreadQueue, ThreadQueue, number, number, number, number, number, boolean]): void;
}

interface Engine {
  readonly prog: { readonly start: number; numInst(): number };
  readonly cond: number;
  readonly prefix: string;
  readonly prefixComplete: boolean;
  readonly onepass: object | null;
  readonly prefilter: { eval(input: Input, position: number): boolean } | null;
  readonly dfa: Dfa;
  match(this: { executeEngine(input: Input): unknown }, text: string): unknown;
  doExecuteNFA(input: Input, position: number, anchor: number, offsetCount: number): unknown;
  get(): Machine;
  put(machine: Machine): void;
}

interface DfaRun {
  state: DfaState | null;
  position: number;
  resetPos: number;
}

const getEngine = (regex: RE2JS): Engine => regex.re2() as unknown as Engine;

/** The library does not export the class of its input, but passes an instance to `executeEngine`. */
function createInput(engine: Engine, text: string): Input {
  const inputs: Input[] = [];
  engine.match.call({ executeEngine: (input) => inputs.push(input) }, text);
  return inputs[0] as Input;
}

/** Returns the largest number of instructions that one character of a text can cost. */
export function getWorkPerCharacter(regex: RE2JS): number {
  const { prefixComplete, onepass, prog } = getEngine(regex);
  if (prefixComplete && regex.groupCount() === 0) return 0;
  return onepass === null ? prog.numInst() : 1;
}

/** Returns the result, or null after one step's work or if the automaton has given up. */
function advanceDfa({ dfa, prog }: Engine, input: Input, anchor: number, run: DfaRun): boolean | null {
  let { state, position } = run;
  for (let work = 0; state !== null && work < WORK_PER_STEP; work++) {
    const character = input.step(position);
    const width = character & 7;
    const rune = width === 0 ? END_OF_TEXT : character >> 3;
    const type = width === 0 ? dfa.numClasses : dfa.runeClass(rune);
    const known: DfaState | null = (anchor === UNANCHORED ? state.next : state.nextAnchored)?.[type] ?? null;
    if (known === null) work += prog.numInst();
    state = known ?? dfa.stepOrReset(state, type, rune, anchor, position, run);
    if (state === null) break;
    if (width === 0 || (anchor === UNANCHORED && state.isMatch)) return state.isMatch;
    if (anchor !== UNANCHORED && state.nfaStates.length === 0) return false;
    position += width;
  }
  Object.assign(run, { state, position });
  return null;
}

/** Returns the position at which to continue after one step's work, or null if the search has ended. */
function advanceNfa(engine: Engine, machine: Machine, input: Input, anchor: number, from: number): number | null {
  const startsAnywhere = anchor === UNANCHORED && (engine.cond & EMPTY_BEGIN_TEXT) === 0;
  let position = from;
  let context = input.context(position);
  for (let work = 0; work < WORK_PER_STEP; work++) {
    const { q0: current, q1: next } = machine;
    if (current.mainThreads === 0 && (machine.matched || (position > 0 && !startsAnywhere))) return null;
    if (current.size === 0 && startsAnywhere && engine.prefix !== '') {
      const distance = input.index(engine, position);
      if (distance < 0) return null;
      context = input.context((position += distance));
    }
    if (!machine.matched && (position === 0 || startsAnywhere)) {
      machine.matchcap[0] = position;
      machine.add(current, engine.prog.start, position, machine.matchcap, 0, context);
    }
    const character = input.step(position);
    const end = position + (character & 7);
    context = input.context(end);
    work += (current.size * machine.ncap) >> 1;
    machine.step(current, next, position, end, character >> 3, context, anchor, position === input.endPos());
    if (end === position) return null;
    position = end;
    machine.q0 = next;
    machine.q1 = current;
  }
  return position;
}

/** Returns the start and end offsets of the first match from a position, followed by those of its groups. */
function* runNfa(engine: Engine, input: Input, anchor: number, from: number, groups: number) {
  // A search of an empty text puts a machine into the pool.
  engine.doExecuteNFA(createInput(engine, ''), 0, UNANCHORED, 2);
  const machine = engine.get();
  machine.init(2 + 2 * groups);
  machine.matched = false;
  for (let at: number | null = from; at !== null; at = advanceNfa(engine, machine, input, anchor, at)) yield;
  machine.q0.clear();
  machine.q1.clear();
  engine.put(machine);
  return machine.matched ? machine.submatches() : null;
}

/** Like `regex.test`, or `regex.testExact` if `isWhole` is set. */
export function* testInSteps(regex: RE2JS, text: string, isWhole: boolean): TimeSlicedTask<boolean> {
  const engine = getEngine(regex);
  const input = createInput(engine, text);
  if (engine.prefilter?.eval(input, 0) === false) return false;
  const anchor = isWhole ? ANCHOR_BOTH : UNANCHORED;
  for (const run = { state: engine.dfa.start(input, 0), position: 0, resetPos: -1 }; run.state !== null; yield) {
    const result = advanceDfa(engine, input, anchor, run);
    if (result !== null) return result;
  }
  return (yield* runNfa(engine, input, anchor, 0, 0)) !== null;
}

/**
 * Like repeated calls of `Matcher.find`.
 *
 * @param groups The number of groups whose offsets are needed.
 * @param onMatch Receives the start and end offsets of the match and of each group, and returns whether to continue.
 */
export function* findInSteps(
  regex: RE2JS,
  text: string,
  groups: number,
  onMatch: (offsets: readonly number[]) => boolean,
): TimeSlicedTask {
  const engine = getEngine(regex);
  const input = createInput(engine, text);
  if (engine.prefilter?.eval(input, 0) === false) return;
  for (let from = 0; from <= text.length;) {
    const offsets = yield* runNfa(engine, input, UNANCHORED, from, groups);
    if (offsets === null || !onMatch(offsets)) return;
    const [start = 0, end = 0] = offsets;
    from = end > start ? end : end + Math.max(1, input.step(end) & 7);
  }
}
