/** Keeps the syntax error of an edited value current, for every place that edits one. */

import { useTimeoutFn } from '@vueuse/core';
import { computed, shallowRef, watch, type ComputedRef } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { decodeUtf8Text } from './utf8-text.ts';
import { findEditProblem, type ValueSyntaxInput, type ValueSyntaxProblem } from '#core/values/syntax/value-syntax.ts';
import { checkDuplicateKeysInWorker, WINDOW_PARSERS } from './yaml-checker.ts';

export interface DisplayedSyntaxError extends ValueSyntaxProblem {
  /** The translated message, with the position. */
  readonly text: string;
}

export interface SyntaxCheck {
  /** The result of the last check, which runs after a pause in typing. */
  readonly problem: ComputedRef<DisplayedSyntaxError | null>;
  /** Resolves when `problem` describes the current input, with the error if the edit has caused one. Never rejects. */
  readonly checkNow: () => Promise<DisplayedSyntaxError | null>;
  /** Resolves with whether the input at the time of the call has a new error, whatever the user types meanwhile. */
  readonly isBrokenNow: () => Promise<boolean>;
}

const CHECK_DELAY_MS = 300;

/** Returns the text of a value, or an empty string if it has none. */
export const toTextForSyntaxCheck = (data: Uint8Array | null): string => (data && decodeUtf8Text(data)?.text) ?? '';

/** @param getInput Returns null while there is no text to check. */
export function useSyntaxCheck(getInput: () => ValueSyntaxInput | null): SyntaxCheck {
  const { t } = useText();
  const input = computed(getInput);
  const found = shallowRef<ValueSyntaxProblem | null>(null);
  let checked: ValueSyntaxInput | null = null;
  let running: Promise<ValueSyntaxProblem | null> | null = null;

  const problem = computed(() => {
    if (found.value === null) return null;
    const { key, line, column, firstLine = line } = found.value;
    const what = t(`node.data.${key}`, { firstLine });
    return { ...found.value, text: key === 'unchecked' ? what : t('node.data.problemAt', { line, column, what }) };
  });

  async function check(current: ValueSyntaxInput | null): Promise<ValueSyntaxProblem | null> {
    const result = await (current && findEditProblem(current, WINDOW_PARSERS, checkDuplicateKeysInWorker));
    if (current === input.value) [checked, found.value] = [current, result];
    running = null;
    return result;
  }

  async function checkNow(): Promise<DisplayedSyntaxError | null> {
    while (checked !== input.value) await (running ??= check(input.value));
    return problem.value?.isNew === true ? problem.value : null;
  }

  async function isBrokenNow(): Promise<boolean> {
    const current = input.value;
    while (running !== null) await running;
    return (current === checked ? found.value : await (running = check(current)))?.isNew === true;
  }

  const { start } = useTimeoutFn(() => void checkNow(), CHECK_DELAY_MS);
  watch(input, () => start());
  return { problem, checkNow, isBrokenNow };
}
