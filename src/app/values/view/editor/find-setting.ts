/** Finds a setting in a text that a diff may have reformatted, so that its position in the stored value is no help. */

import { listKeyNames } from '#core/model/setting-address.ts';
import type { SettingTexts } from '#core/model/value-details.ts';

/** A setting and its values on the left (`a`) and on the right (`b`). */
export type SettingToReveal = SettingTexts;

/** Returns the number of the setting's line, starting at 1. */
export function findSettingLine(text: string, key: string, value: string): number {
  const lines = text.split(/\r\n|\n|\r/);
  const names = listKeyNames(key);
  const findFrom = (start: number, parts: readonly string[]): number =>
    lines.findIndex((line, at) => at >= start && parts.every((part) => line.includes(part)));

  let at = findFrom(0, [key]);
  if (at === -1) at = names.reduce((start, name) => Math.max(start, findFrom(start, [name])), 0);

  // The name alone may also be a part of an earlier key.
  const withValue = findFrom(at, [names.at(-1) ?? '', value.split('\n', 1)[0] ?? '']);
  return Math.max(at, withValue) + 1;
}
