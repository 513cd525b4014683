/**
 * zkui's exports (github.com/DeemOpen/zkui: Export.java, ZooKeeperUtil.java): a comment, then a line for each node
 * without children, `path=name=value`. Line feeds within a value stand as `\n`, carriage returns are dropped, and
 * null is empty: that is lost where zkui writes it. No ACLs, no kinds; nodes with children only as parents.
 */

import { encodeUtf8 } from '../../base/text.ts';
import { joinPath, pathProblem } from '../../model/zpath.ts';
import { badExport } from '../format/layout.ts';
import { LineSplitter } from '../format/lines.ts';
import { relativePath } from '../order.ts';
import type { NodeRecord } from '../record.ts';
import { exactText } from './bytes.ts';
import { foreignRecord, impliedRecord, type ForeignNode, type ReadPieces } from './in-order.ts';

/** What zkui gives people without its admin role for nodes whose names hold "password" or "pwd". */
export const WITHHELD = 'SOPA/PIPA BLACKLISTED VALUE';

/** Its nodes below `/`, as they come. Those whose value zkui withheld are as if only their parents' children list spoke of them. */
export const zkuiPieces: ReadPieces = () => {
  const lines = new LineSplitter();
  let line = 0;
  const nodesOf = (texts: readonly Uint8Array[]): ForeignNode[] =>
    texts.flatMap((bytes) => {
      const text = exactText(bytes, ++line).replace(/\r?\n?$/, '');
      return text.trim() === '' || text.trimStart().startsWith('#') ? [] : [{ record: recordOf(text, line), line }];
    });
  return {
    push: (chunk) => nodesOf(lines.push(chunk)),
    end: () => nodesOf([lines.rest()]),
  };
};

/** The first two signs of equality are what zkui itself goes by when it imports. */
function recordOf(line: string, number: number): NodeRecord {
  if (line.startsWith('-'))
    throw badExport(number, 'a deletion, which is no part of an export: delete the node by itself');
  const first = line.indexOf('=');
  const second = line.indexOf('=', first + 1);
  if (!line.startsWith('/') || first < 0 || second < 0) throw badExport(number, 'not path=name=value');
  const path = joinPath(line.slice(0, first), line.slice(first + 1, second));
  const problem = pathProblem(path);
  if (problem !== null) throw badExport(number, `${path}: ${problem}`);
  const value = line.slice(second + 1);
  const relative = relativePath('/', path);
  if (value === WITHHELD) return impliedRecord(relative);
  return foreignRecord(relative, encodeUtf8(value.replaceAll('\\n', '\n')));
}
