/**
 * Converts between a znode's bytes and the text or bytes that an editor shows in the selected view mode. Only an edit
 * produces new bytes, and a text edit preserves the value's byte order mark and line endings.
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

/** A syntax error prepared for display. The line and column are 1-based. */
export interface ShownProblem {
  readonly line: number;
  readonly column: number;
  readonly text: string;
}

/** Longer texts are not checked for syntax errors. */
const CHECK_UNITS_MAX = 2_000_000;
const CHECK_AFTER_MS = 300;

export interface ValueView extends Looking {
  readonly mode: ComputedRef<ViewMode>;
  readonly detected: ShallowRef<Detected>;
  readonly shown: ComputedRef<Shown>;
  /** The content of the text editor. It is not meaningful in hex mode. */
  readonly text: Ref<string>;
  readonly bom: Ref<boolean>;
  readonly lineEnding: ComputedRef<LineEnding>;
  readonly longLine: Ref<boolean>;
  readonly problem: ShallowRef<ValueProblem | null>;
  /** Updates `problem` immediately, without waiting for a pause in typing. */
  readonly checkNow: () => void;
  /** Handles an edit in the hex editor. */
  readonly hexEdited: (data: NonNullable<NodeData>) => void;
  /** Replaces the whole value as an edit, and detects its format again. */
  readonly put: (data: NodeData) => void;
  /** Changes the view mode. */
  readonly show: (mode: ViewMode) => void;
  /** Detects the value's format again, which may have changed since the value was opened. */
  readonly detectAgain: () => void;
  /** Converts all line endings to one style, as an edit. */
  readonly setLineEnding: (ending: 'lf' | 'crlf') => void;
}

/** Returns the syntax error in a JSON or XML text, or null if there is none or the text is not checked. */
function problemOf(text: string, mode: ShownMode): ValueProblem | null {
  if (text.length > CHECK_UNITS_MAX || text.trim() === '') return null;
  if (mode === 'json') {
    const problem = jsonProblem(text);
    return problem === null ? null : { kind: 'json', problem };
  }
  const problem = mode === 'xml' ? xmlProblem(text) : null;
  return problem === null ? null : { kind: 'xml', problem };
}

/** Checks the syntax of JSON and XML, either immediately or after a pause in typing. */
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

/** Holds the detected format and the text of a value. `decode` updates both from new bytes. */
function useDecodedValue(initial: NodeData, mode: Readonly<Ref<ViewMode>>) {
  const detected = shallowRef<Detected>(detect(initial));
  const text = ref(detected.value.form?.text ?? '');
  const bom = ref(detected.value.form?.bom ?? false);
  const longLine = ref(false);

  // The view depends on the length at detection time, so that it does not switch while the user types.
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

/** @param change Passes the edited bytes to the store. */
export function useValueView(
  data: () => NodeData,
  change: (data: NodeData) => void,
  { choice, choose }: Choosing,
): ValueView {
  const mode = computed(() => choice.value.mode ?? 'auto');
  const { decode, ...decoded } = useDecodedValue(data(), mode);
  const { detected, shown, text, bom } = decoded;
  const { problem, checkNow, checkSoon } = useSyntaxCheck(text, () => shown.value.mode);
  /** The bytes that this model produced last. When the store returns the same bytes, they need not be decoded again. */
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
