/** Detects a write that puts a placeholder where a real secret is, as a copy of an imported redacted tree does. */

import { findSecretsOfValue, listSecrets } from '../maskable-text.ts';
import { decodeValueAsText } from '../value-text.ts';
import { isSecretValue } from '../znode-secrets.ts';
import { isPlaceholder, PLACEHOLDER } from './placeholder.ts';
import { isNeverSecret } from '../readable-settings.ts';

const splitLines = (text: string): string[] => text.split(/[\r\n]+/).map((line) => line.trim());

/** @param previous The value that is replaced. */
export function replacesSecret(path: string, data: Uint8Array, previous: Uint8Array): boolean {
  const { text } = decodeValueAsText(data);
  if (text === null || !text.includes(PLACEHOLDER) || previous.length === 0) return false;

  // A sibling or a custom lens may have been the reason for such a placeholder, so the path need not show a secret.
  const old = decodeValueAsText(previous).text;
  if (isPlaceholder(text)) return old === null || !(old.trim() === '' || isNeverSecret(old));
  if (old === null) return false;

  const oldLines = new Set(splitLines(old));
  if (!splitLines(text).some((line) => line.includes(PLACEHOLDER) && !oldLines.has(line))) return false;

  // A secret may also be the name of a user or a database, so only the secrets of the new value count as kept.
  const znode = { name: path, isSecret: (value: string) => isSecretValue(path, value) };
  const listAll = (value: string): string[] => listSecrets(findSecretsOfValue(value, znode));
  const before = listAll(old);
  const after = listAll(text);
  const kept = new Set(after);
  // Only a parser finds a secret behind escapes, so its placeholder is the only evidence.
  const mayHideSecret = before.length === 0 && /[\\&]/.test(old) && !old.includes(PLACEHOLDER);
  return before.length > after.length || before.some((secret) => !kept.has(secret)) || mayHideSecret;
}
