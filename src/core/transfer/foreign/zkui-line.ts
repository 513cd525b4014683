/** Nodes as zkui's format has them (zkui.ts), for those who edit in it. Must hold: what is read back is what was written. */

import { utf8Text } from '../../base/text.ts';
import { nodeName, parentPath } from '../../model/zpath.ts';
import { WITHHELD } from './zkui.ts';

/**
 * Why a node has no line in this format:
 * - equalsSign: one in its path ends the path too early
 * - notText: bytes that are no UTF-8
 * - lineEnds: carriage returns, and line feeds written out (`\n`), come back as others
 */
export type Unfit = 'equalsSign' | 'notText' | 'lineEnds';

/** The line of a node. @param path absolute; not the root, which has no name */
export function zkuiLine(path: string, data: Uint8Array | null): { readonly line: string } | { readonly unfit: Unfit } {
  if (path.includes('=')) return { unfit: 'equalsSign' };
  const text = utf8Text(data ?? new Uint8Array(0));
  if (text === null) return { unfit: 'notText' };
  if (/\r|\\n/.test(text) || text === WITHHELD) return { unfit: 'lineEnds' };
  return { line: `${parentPath(path) ?? '/'}=${nodeName(path)}=${text.replaceAll('\n', '\\n')}\n` };
}
