/**
 * Between a node's bytes and what is shown of them. In: the bytes in the store and the mode a person chose.
 * Out: text or bytes for an editor, and what must be said about them. Must hold: only an edit makes new bytes,
 * and what is typed into text keeps the byte order mark and the line endings that the value had.
 */

import { computed, ref, shallowRef, watch, type ComputedRef, type Ref, type ShallowRef } from 'vue';
import { jsonProblem, type JsonProblem } from '../../../../core/values/json-text.ts';
import { fromText, lineEndingOf, withLineEnding, type LineEnding } from '../../editor/value/text-form.ts';
import { detect, type Detected } from '../../editor/value/value-kind.ts';
import { editorGuards, shownMode, type Shown, type ShownMode, type ViewMode } from '../../editor/value/view-mode.ts';
import { xmlProblem, type XmlProblem } from '../../editor/value/xml-text.ts';
import type { NodeData } from '../../stores/node.ts';
import type { Choosing } from '../value/use-view-choice.ts';
import { useLook, type Looking } from './use-look.ts';

export type ValueProblem =
  { readonly kind: 'json'; readonly problem: JsonProblem } | { readonly kind: 'xml'; readonly problem: XmlProblem };

/** A problem as it is shown: line and column from 1. */
export interface ShownProblem {
  readonly line: number;
  readonly column: number;
  readonly text: string;
}

/** Texts above this are not checked while typing. */
const CHECK_UNITS_MAX = 2_000_000;
const CHECK_AFTER_MS = 300;

export interface ValueView extends Looking {
  readonly mode: ComputedRef<ViewMode>;
  readonly detected: ShallowRef<Detected>;
  readonly shown: ComputedRef<Shown>;
  /** What the text editor has; meaningful in all modes but hex. */
  readonly text: Ref<string>;
  readonly bom: Ref<boolean>;
  readonly lineEnding: ComputedRef<LineEnding>;
  readonly longLine: Ref<boolean>;
  readonly problem: ShallowRef<ValueProblem | null>;
  /** Finds `problem` without waiting for a pause in the typing. */
  readonly checkNow: () => void;
  /** Called by the hex editor. */
  readonly hexEdited: (data: NonNullable<NodeData>) => void;
  /** Puts a whole new value in, as an edit, and looks at it anew. */
  readonly put: (data: NodeData) => void;
  /** Shows the value in another way. */
  readonly show: (mode: ViewMode) => void;
  /** Looks at the value anew: after it was saved it may be of another kind than when it was opened. */
  readonly detectAgain: () => void;
  /** Makes all lines end alike, as an edit. */
  readonly setLineEnding: (ending: 'lf' | 'crlf') => void;
}

/** What is wrong with a text of a kind that can be judged. */
function problemOf(text: string, mode: ShownMode): ValueProblem | null {
  if (text.length > CHECK_UNITS_MAX || text.trim() === '') return null;
  if (mode === 'json') {
    const problem = jsonProblem(text);
    return problem === null ? null : { kind: 'json', problem };
  }
  const problem = mode === 'xml' ? xmlProblem(text) : null;
  return problem === null ? null : { kind: 'xml', problem };
}

/** Checks the syntax of JSON and XML, either immediately or after a pause in the typing. */
function useSyntaxCheck(text: Readonly<Ref<string>>, mode: () => ShownMode) {
  const problem = shallowRef<ValueProblem | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;

  function checkNow(): void {
    problem.value = problemOf(text.value, mode());
  }

  function checkSoon(): void {
    clearTimeout(timer);
    timer = setTimeout(checkNow, CHECK_AFTER_MS);
  }

  return { problem, checkNow, checkSoon };
}

/** Holds the detected kind of a value and its text. `decode` replaces them with those of other bytes. */
function useDecodedValue(initial: NodeData, mode: Readonly<Ref<ViewMode>>) {
  const detected = shallowRef<Detected>(detect(initial));
  const text = ref(detected.value.form?.text ?? '');
  const bom = ref(detected.value.form?.bom ?? false);
  const longLine = ref(false);

  // By the length at the time of detection: a value must not change its view while it is typed into.
  const detectedLength = ref(initial?.length ?? 0);
  const shown = computed(() => shownMode(mode.value, detected.value, detectedLength.value));
  const lineEnding = computed(() => lineEndingOf(text.value));

  function decode(next: NodeData, found: Detected): void {
    detected.value = found;
    detectedLength.value = next?.length ?? 0;
    text.value = found.form?.text ?? '';
    bom.value = found.form?.bom ?? false;
    longLine.value = !editorGuards(text.value).wrap;
  }

  return { detected, shown, text, bom, lineEnding, longLine, decode };
}

/** @param change hands new bytes to the store */
export function useValueView(
  data: () => NodeData,
  change: (data: NodeData) => void,
  { choice, choose }: Choosing,
): ValueView {
  const mode = computed(() => choice.value.mode ?? 'auto');
  const { decode, ...decoded } = useDecodedValue(data(), mode);
  const { detected, shown, text, bom } = decoded;
  const { problem, checkNow, checkSoon } = useSyntaxCheck(text, () => shown.value.mode);
  /** The bytes that this view made last: when they come back from the store, there is nothing to do. */
  let own: NodeData | undefined;

  function adopt(next: NodeData, found = detect(next)): void {
    own = next;
    decode(next, found);
    checkSoon();
  }

  function typed(next: string): void {
    if (shown.value.mode === 'hex' || shown.value.textLocked) return;
    text.value = next;
    own = fromText(next, bom.value) as Uint8Array<ArrayBuffer>;
    change(own);
    checkSoon();
  }

  function hexEdited(next: NonNullable<NodeData>): void {
    own = next;
    change(next);
  }

  function put(next: NodeData): void {
    change(next);
    adopt(next);
  }

  function setLineEnding(ending: 'lf' | 'crlf'): void {
    put(fromText(withLineEnding(text.value, ending), bom.value) as Uint8Array<ArrayBuffer>);
  }

  function show(next: ViewMode): void {
    choose({ mode: next });
  }

  watch(data, (next) => {
    if (next !== own) adopt(next);
  });
  const detectAgain = (): void => adopt(data());
  watch(mode, detectAgain);
  adopt(data(), detected.value);

  const looking = useLook(text, () => shown.value.mode, typed, choice.value.look && choice.value.look !== 'stored');
  return { ...looking, ...decoded, mode, problem, checkNow, hexEdited, put, show, detectAgain, setLineEnding };
}
