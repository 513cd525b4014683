/** Cuts parts out of a text whose secrets were found in the whole. A part alone may lack the name that identifies one. */

import { findMaskedSpans } from './masks.ts';
import { isNeverSecret } from './readable-settings.ts';
import { replaceSpans, type SecretSpan } from './secrets.ts';

/** Each secret costs one search of the other text. */
const MAX_REPEATED_SECRETS = 200;

export interface MaskableText {
  readonly text: string;
  /** They are sorted, and do not overlap. */
  readonly secrets: readonly SecretSpan[];
}

/** Returns the mask of a znode whose whole value is a secret. */
export function findWholeValueSpans(text: string): SecretSpan[] {
  const end = text.trimEnd().length;
  return end === 0 || isNeverSecret(text) ? [] : [{ start: 0, end }];
}

export interface MaskedZnode {
  /** The name or the path, which can decide the syntax. */
  readonly name: string;
  /** Whether a value of the znode is a secret as a whole. */
  readonly isSecret: (text: string) => boolean;
}

export const findSecretsOfValue = (text: string, { name, isSecret }: MaskedZnode): MaskableText => ({
  text,
  secrets: isSecret(text) ? findWholeValueSpans(text) : findMaskedSpans(text, name),
});

/** Returns the index of the first span that passes a test, which all later spans must pass too. */
function findFirstSpan(spans: readonly SecretSpan[], test: (span: SecretSpan) => boolean): number {
  let low = 0;
  for (let high = spans.length; low < high;) {
    const middle = (low + high) >>> 1;
    if (test(spans[middle] as SecretSpan)) high = middle;
    else low = middle + 1;
  }
  return low;
}

export function sliceMaskable({ text, secrets }: MaskableText, from: number, to: number): MaskableText {
  const first = findFirstSpan(secrets, ({ end }) => end > from);
  const after = findFirstSpan(secrets, ({ start }) => start >= to);
  return {
    text: text.slice(from, to),
    secrets: secrets
      .slice(first, after)
      .map(({ start, end }) => ({ start: Math.max(start, from) - from, end: Math.min(end, to) - from })),
  };
}

export function sliceMasked(source: MaskableText, start = 0, end = source.text.length): string {
  const { text, secrets } = sliceMaskable(source, start, end);
  return replaceSpans(text, secrets);
}

/** Returns the texts that the masks hide. */
export const listSecrets = ({ text, secrets }: MaskableText): string[] =>
  secrets.map(({ start, end }) => text.slice(start, end));

/** Finds the secrets of `source` in another version of its text, where they may have an ordinary name. */
export function findRepeatedSecrets(text: string, source: MaskableText): SecretSpan[] {
  const visible = replaceSpans(source.text, source.secrets);
  const spans: SecretSpan[] = [];
  for (const secret of new Set(listSecrets({ ...source, secrets: source.secrets.slice(0, MAX_REPEATED_SECRETS) }))) {
    // A value such as `true` also appears in other settings.
    if (visible.includes(secret)) continue;
    for (let start = text.indexOf(secret); start >= 0; start = text.indexOf(secret, start + secret.length)) {
      const end = start + secret.length;
      if (!/\w/.test(text.charAt(start - 1) + text.charAt(end))) spans.push({ start, end });
    }
  }
  return spans;
}
