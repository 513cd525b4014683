/** Reads one-line summaries of znode values for lists. A value that is too long to summarize is never read. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { Brief } from '../../contract/nodes.ts';
import { KeeperError } from '../../../core/model/errors.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { withoutSecrets } from '../../../core/values/secrets.ts';
import { chainOf, valueText } from '../../../core/values/value-text.ts';
import type { Source } from '../sources/source.ts';

/** Longer values are not read. Only their size is shown. */
const VALUE_BYTES_MAX = 4_096;
const UNPACKED_BYTES_MAX = 256 * 1024;
const CHARACTERS_MAX = 200;
const AT_ONCE_MAX = 16;

/**
 * Returns one summary for each path, in the same order.
 *
 * @throws Only errors that affect all paths, such as a lost connection or CancelledError.
 */
export async function readBriefs(source: Source, paths: readonly string[], signal: CancelSignal): Promise<Brief[]> {
  const rows = await source.rows(paths, signal);
  return mapPooled(paths, AT_ONCE_MAX, signal, async (path, index) => {
    const row = rows[index] ?? { stat: null, locked: null, error: null };
    const length = row.stat?.dataLength ?? 0;
    if (row.locked === true) return { ...row, value: { kind: 'denied' } };
    if (row.stat === null || length === 0) return { ...row, value: { kind: 'none' } };
    if (length > VALUE_BYTES_MAX) return { ...row, value: { kind: 'long' } };
    return { ...row, ...(await valueOf(source, path, signal)) };
  });
}

function lineOf(whole: string): Brief['value'] {
  const inLine = (text: string): string => text.replace(/\s+/g, ' ').trim().slice(0, CHARACTERS_MAX);
  // Secrets must be masked before the lines are joined, because a secret extends to the end of its line.
  const head = whole.slice(0, VALUE_BYTES_MAX);
  const text = inLine(head);
  const masked = inLine(withoutSecrets(head));
  return masked === text ? { kind: 'text', text } : { kind: 'text', text, masked };
}

async function valueOf(source: Source, path: string, signal: CancelSignal): Promise<Pick<Brief, 'value' | 'layers'>> {
  try {
    const { data } = await source.read(path, false, signal);
    if (data === null || data.length === 0) return { value: { kind: 'none' } };
    const {
      text,
      labels,
      opened: { stopped },
    } = valueText(data, { bytesMax: UNPACKED_BYTES_MAX });
    const value: Brief['value'] =
      text === null ? { kind: stopped?.fault === 'tooLarge' ? 'long' : 'binary' } : lineOf(text);
    const layers = chainOf(stopped === null ? labels : [...labels, stopped.form]);
    return layers === '' ? { value } : { value, layers };
  } catch (error) {
    if (error instanceof KeeperError) return { value: { kind: error.code === 'NoAuth' ? 'denied' : 'none' } };
    throw error;
  }
}
