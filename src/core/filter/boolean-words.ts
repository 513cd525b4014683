/** Compares a field with `true` or `false`, which applications accept in several spellings. */

import type { FieldCondition } from './filter.ts';

const BOOLEAN = /^(?:true|false)$/i;
/** YAML 1.1 and Spring read these as booleans, but YAML 1.2 and `Boolean.parseBoolean` do not. */
const DOUBTFUL_WORD = /^(?:yes|no|on|off)$/i;

/** Returns whether the value satisfies `=` or `!=`, or undefined if the texts decide that as usual. */
export function compareBooleanWords({ test }: FieldCondition, value: string): boolean | 'doubtful' | undefined {
  if (test === null || !('how' in test) || (test.how !== 'equals' && test.how !== 'differs')) return undefined;

  // Properties keep the spaces at the end of a line, and Spring ignores them in a boolean.
  const words = [test.text, value.trim()];
  if (words.every((word) => BOOLEAN.test(word))) {
    const isEqual = test.text.toLowerCase() === value.trim().toLowerCase();
    return test.how === 'equals' ? isEqual : !isEqual;
  }

  const isDoubtful = words.some((word) => BOOLEAN.test(word)) && words.some((word) => DOUBTFUL_WORD.test(word));
  return isDoubtful ? 'doubtful' : undefined;
}
