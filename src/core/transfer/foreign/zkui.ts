/**
 * Parses exports from zkui (github.com/DeemOpen/zkui: Export.java, ZooKeeperUtil.java). After a comment, the file has
 * one `path=name=value` line for each leaf znode. The format is lossy: line feeds become `\n`, carriage returns are
 * dropped, and null becomes empty. It has no ACLs and no znode kinds, and parents appear only within paths.
 */

import { encodeUtf8 } from '../../base/text.ts';
import { joinPath, pathProblem } from '../../model/zpath.ts';
import { badExport } from '../format/layout.ts';
import { LineSplitter } from '../format/lines.ts';
import { relativePath } from '../order.ts';
import type { NodeRecord } from '../record.ts';
import { exactText } from './bytes.ts';
import { foreignRecord, impliedRecord, type ForeignNode, type ReadPieces } from './in-order.ts';

/** The placeholder that zkui shows to non-admin users for znodes whose names contain "password" or "pwd". */
export const WITHHELD = 'SOPA/PIPA BLACKLISTED VALUE';

/**
 * Creates a streaming parser that returns znodes with paths relative to `/`. A znode whose value zkui redacted is
 * treated as implied, so its value is never overwritten.
 */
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

/** Splits at the first two `=` characters, as zkui's own import does. */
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
