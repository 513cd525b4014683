/**
 * Parses the replies to `wchc`, `wchp` and `wchs` (WatchesReport, WatchesPathReport, WatchesSummary). They cover only
 * data watches, because servers report no others.
 */

import { splitIntoIndependentLines } from '#core/base/utf8.ts';
import { parseHexId } from '#core/model/zxid.ts';

/**
 * Returns a parser for the consecutive parts of a reply to `wchc` or `wchp`. It returns false from the first line that
 * is unfinished, or is not a path, a session ID or blank. A server without watches sends only blank lines.
 */
export function createWatchListParser(onWatch: (session: bigint, path: string) => void): (part: string) => boolean {
  let session: bigint | null = null;
  let path: string | null = null;
  let isValid = true;
  const parseLine = (line: string): boolean => {
    const text = line.replace(/^\t|\r$/g, '');
    if (text.startsWith('/')) path = text;
    else if (/^0x[0-9a-f]+\s*$/.test(text)) session = parseHexId(text);
    else return text.trim() === '';
    if (line.startsWith('\t') && session !== null && path !== null) onWatch(session, path);
    return true;
  };
  return (part) => {
    const lines = splitIntoIndependentLines(part);
    const unfinished = lines.pop();
    return (isValid &&= lines.every(parseLine) && unfinished === '');
  };
}

export interface WatchSummary {
  readonly connections: number;
  readonly paths: number;
  readonly watches: number;
}

/** Parses the reply to `wchs`. Returns null if it has another format. */
export function parseWatchSummary(text: string): WatchSummary | null {
  const match = /^(\d+) connections watching (\d+) paths\s+Total watches:(\d+)/.exec(text);
  return match === null ? null : { connections: Number(match[1]), paths: Number(match[2]), watches: Number(match[3]) };
}
