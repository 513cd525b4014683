/** Applies patches to the lines that an export has written. The other lines are copied without being parsed. */

import { decodeUtf8 } from '../../base/utf8.ts';
import { LineSplitter } from '../format/line-splitter.ts';
import { parseExportLineJson, parseExportNode } from '../format/parse.ts';
import type { NodeRecord } from '../record.ts';
import { compareInTraversalOrder } from '../../model/relative-path.ts';
import type { ZnodePatch } from './change-tracker.ts';

/** An unchanged line, or a patch with the record that it replaces. */
export type PatchedLine = Uint8Array | { readonly previous: NodeRecord | null; readonly patch: ZnodePatch };

/** A znode's line starts with `{"path":"`. */
const PATH_OFFSET = 9;
const QUOTE = 0x22;
const BACKSLASH = 0x5c;

/**
 * Yields the znodes in traversal order.
 *
 * @param draft An export without a trailer. Its header is skipped.
 */
export async function* patchDraft(
  draft: AsyncIterable<Uint8Array>,
  patches: ReadonlyMap<string, ZnodePatch>,
): AsyncGenerator<PatchedLine[]> {
  const remaining = [...patches.keys()].sort((a, b) => compareInTraversalOrder(b, a));
  const takePatch = (previous: NodeRecord | null): PatchedLine => ({
    previous,
    patch: patches.get(remaining.pop() as string) ?? null,
  });
  const splitter = new LineSplitter();
  for await (const chunk of draft) {
    const isBeforeNodes = splitter.lines === 0;
    const lines = splitter.push(chunk).slice(isBeforeNodes ? 1 : 0);
    const out: PatchedLine[] = [];
    for (const line of lines) {
      const path = remaining.length === 0 ? '' : readPath(line);
      while (remaining.length > 0 && compareInTraversalOrder(remaining.at(-1) as string, path) < 0)
        out.push(takePatch(null));
      if (remaining.at(-1) !== path) out.push(line);
      else out.push(takePatch(parseExportNode(parseExportLineJson(decodeUtf8(line)))));
    }
    yield out;
  }
  yield Array.from({ length: remaining.length }, () => takePatch(null));
}

function readPath(line: Uint8Array): string {
  let end = PATH_OFFSET;
  while (end < line.length && line[end] !== QUOTE && line[end] !== BACKSLASH) end++;
  return line[end] === QUOTE
    ? decodeUtf8(line, PATH_OFFSET, end)
    : (parseExportLineJson(decodeUtf8(line))['path'] as string);
}
