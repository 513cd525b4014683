/** Lists the differing lines of two values, with the masks that the editor has on the whole values. */

import { findChangedLines } from '../../model/line-diff.ts';
import type { ListedLine, ValueDetails } from '../../model/value-details.ts';
import {
  findSecretsOfValue,
  listSecrets,
  sliceMaskable,
  sliceMasked,
  type MaskableText,
  type MaskedZnode,
} from '../../values/maskable-text.ts';
import { decodeValueAsText } from '../../values/value-text.ts';

/** Returns null for binary data. Each line keeps its line break, so that a missing final one is a difference. */
function splitLines(data: Uint8Array | null, znode: MaskedZnode): MaskableText[] | null {
  const text = data === null ? '' : decodeValueAsText(data).text;
  if (text === null) return null;

  const value = findSecretsOfValue(text, znode);
  return Array.from(text.matchAll(/[^\n]*\n|[^\n]+/g), ({ 0: line, index }) =>
    sliceMaskable(value, index, index + line.length),
  );
}

const endsWithBreak = (lines: readonly MaskableText[]): boolean => lines.at(-1)?.text.endsWith('\n') === true;

/** @param dataA It is null if the side has no such znode, or no data. */
export function listLines(dataA: Uint8Array | null, dataB: Uint8Array | null, znode: MaskedZnode): ValueDetails {
  const a = splitLines(dataA, znode);
  const b = splitLines(dataB, znode);
  if (a === null || b === null) return { isBinary: true };

  const { before, after } = findChangedLines(
    a.map(({ text }) => text),
    b.map(({ text }) => text),
  );
  const finalBreakDiffers = a.length > 0 && b.length > 0 && endsWithBreak(a) !== endsWithBreak(b);
  const describe = (side: ListedLine['side'], all: readonly MaskableText[], changed: ReadonlySet<number>) => {
    const parts = [...changed].map((at) => ({ at, part: all[at] as MaskableText }));
    return {
      lines: parts.map(({ at, part }) => {
        const text = sliceMasked(part);
        const keepsBreak = finalBreakDiffers && at === all.length - 1;
        return { side, line: at + 1, text: keepsBreak ? text : text.replace(/\n$/, '') };
      }),
      secrets: JSON.stringify(parts.flatMap(({ part }) => listSecrets(part))),
    };
  };
  const removed = describe('a', a, before);
  const added = describe('b', b, after);

  const lines = [...removed.lines, ...added.lines];
  const secretDiffers = before.size > 0 && after.size > 0 && removed.secrets !== added.secrets;
  return {
    lines,
    ...(secretDiffers && { secretDiffers }),
    ...(lines.length === 0 && a.length > 0 && { formattingDiffers: true }),
  };
}
