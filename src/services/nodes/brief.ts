/**
 * What nodes hold, each in a line: for lists of nodes. In: paths. Out: one answer for each, in the same order. Must hold:
 * no value is read that is too long to be shown so.
 */

import { decodeUtf8 } from '../../base/text.ts';
import type { CancelSignal } from '../../base/signal.ts';
import type { Brief } from '../../contract/nodes.ts';
import { KeeperError } from '../../model/errors.ts';
import { mapPooled } from '../../tasks/pool.ts';
import type { Source } from '../sources/source.ts';

/** Longer values are told by their size. */
const VALUE_BYTES_MAX = 4_096;
const CHARACTERS_MAX = 200;
const AT_ONCE_MAX = 16;

/** @throws what concerns every node: a lost connection, CancelledError */
export async function readBriefs(source: Source, paths: readonly string[], signal: CancelSignal): Promise<Brief[]> {
  const rows = await source.rows(paths, signal);
  return mapPooled(paths, AT_ONCE_MAX, signal, async (path, index) => {
    const row = rows[index] ?? { stat: null, locked: null, error: null };
    const length = row.stat?.dataLength ?? 0;
    if (row.locked === true) return { ...row, value: { kind: 'denied' } };
    if (row.stat === null || length === 0) return { ...row, value: { kind: 'none' } };
    if (length > VALUE_BYTES_MAX) return { ...row, value: { kind: 'long' } };
    return { ...row, value: await valueOf(source, path, signal) };
  });
}

async function valueOf(source: Source, path: string, signal: CancelSignal): Promise<Brief['value']> {
  try {
    const { data } = await source.read(path, false, signal);
    if (data === null || data.length === 0) return { kind: 'none' };
    const text = decodeUtf8(data);
    // Anything but text, tabs and line ends.
    if (/[\p{Cc}\uFFFD]/u.test(text.replace(/[\t\r\n]/g, ''))) return { kind: 'binary' };
    return { kind: 'text', text: text.replace(/\s+/g, ' ').trim().slice(0, CHARACTERS_MAX) };
  } catch (error) {
    if (error instanceof KeeperError) return { kind: error.code === 'NoAuth' ? 'denied' : 'none' };
    throw error;
  }
}
