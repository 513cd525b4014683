/** Detects a write that puts `CHANGEME` where another secret is. People type that word into the files that they commit. */

import { runSlicedTaskWithoutPausing } from '../../tasks/time-slicer.ts';
import { diffSettings, type SettingValue } from '../fields/diff-settings.ts';
import { findSecretsOfValue, listSecrets, sliceMaskable, type MaskableText } from '../maskable-text.ts';
import { decodeValueAsText } from '../value-text.ts';
import { isSecretValue } from '../znode-secrets.ts';

const MENTIONS_CHANGE_ME = /change[ ._-]?me/i;
/** Matches the word with any punctuation around it, such as `changeme`, `"CHANGE_ME"` or `<change-me>`. */
const CHANGE_ME = /^[^\p{L}\p{N}]*change[ ._-]?me[^\p{L}\p{N}]*$/iu;

/** Returns the secrets that `others` lacks. Two settings may have the same secret, so each one cancels only one. */
function subtractSecrets(secrets: readonly string[], others: readonly string[]): string[] {
  const unmatched = Map.groupBy(others, (secret) => secret);
  return secrets.filter((secret) => unmatched.get(secret)?.pop() === undefined);
}

function hasSwappedSecret(before: readonly string[], after: readonly string[]): boolean {
  const added = subtractSecrets(after, before);
  return added.some((secret) => CHANGE_ME.test(secret)) && subtractSecrets(before, after).length > 0;
}

const listSecretsOfSetting = (value: MaskableText, setting: SettingValue | null): string[] =>
  setting?.ranges.flatMap(({ start, end }) => listSecrets(sliceMaskable(value, start, end))) ?? [];

/** @param previous The value that is replaced. */
export function replacesSecretWithChangeMe(path: string, data: Uint8Array, previous: Uint8Array): boolean {
  const { text } = decodeValueAsText(data);
  if (text === null || !MENTIONS_CHANGE_ME.test(text)) return false;

  // A binary value can be a secret only as a whole.
  const old = decodeValueAsText(previous).text;
  if (old === null) return CHANGE_ME.test(text) && isSecretValue(path, text);

  const znode = { name: path, isSecret: (value: string) => isSecretValue(path, value) };
  const before = findSecretsOfValue(old, znode);
  const after = findSecretsOfValue(text, znode);

  // A release may change one secret, and add another setting with the placeholder.
  const diff = runSlicedTaskWithoutPausing(diffSettings(old, text, path));
  if (!diff.isComparable) return hasSwappedSecret(listSecrets(before), listSecrets(after));
  return diff.differences.some(({ left, right }) =>
    hasSwappedSecret(listSecretsOfSetting(before, left), listSecretsOfSetting(after, right)),
  );
}
