/** Applies the detector of secrets to a znode that has a different path on each side of a comparison. */

import type { MaskedZnode } from '../../values/maskable-text.ts';
import { isSecretValue } from '../../values/znode-secrets.ts';
import { chooseSyntaxName } from './copy-settings.ts';
import type { ComparedValues } from './ports.ts';

/** @param isSecretPath Recognises the znodes that a custom lens marks as secrets. */
export function toMaskedZnode(
  { absolutePaths, siblings }: ComparedValues,
  isSecretPath?: (path: string) => boolean,
): MaskedZnode {
  return {
    name: chooseSyntaxName(absolutePaths) || (absolutePaths[0] ?? ''),
    isSecret: (text) =>
      absolutePaths.some((path) => isSecretPath?.(path) === true || isSecretValue(path, text, siblings)),
  };
}
