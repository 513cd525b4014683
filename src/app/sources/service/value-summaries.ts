/** Reads one-line summaries of znode values for lists. A value that is too long to summarize is never read. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { NodeRowSummary } from '../../znodes/contract/nodes.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { decodeEscapesIfProperties } from '#core/values/properties-escapes.ts';
import { maskText } from '#core/values/masks.ts';
import { formatLayerChain, decodeValueAsText } from '#core/values/value-text.ts';
import type { ZnodeTreeSource } from '../../shared/service/znodes/node-source.ts';

/** The largest znode data that is read for a summary. For larger data, only the size is shown. */
const MAX_VALUE_BYTES = 4_096;
const MAX_DECOMPRESSED_BYTES = 256 * 1024;
const MAX_SUMMARY_LENGTH = 200;

/**
 * Returns one summary for each path, in the same order.
 *
 * @throws Only errors that affect all paths, such as a lost connection or CancelledError.
 */
export async function readZnodeDataSummaries(
  source: ZnodeTreeSource,
  paths: readonly string[],
  signal: CancelSignal,
): Promise<NodeRowSummary[]> {
  const rows = await source.readRowStats(paths, signal);
  const summarize = async (path: string, index: number): Promise<NodeRowSummary> => {
    const row = rows[index] ?? { stat: null, locked: null, error: null };
    const length = row.stat?.dataLength ?? 0;
    if (row.locked === true) return { ...row, value: { kind: 'denied' } };
    if (row.stat === null || length === 0) return { ...row, value: { kind: 'none' } };
    if (length > MAX_VALUE_BYTES) return { ...row, value: { kind: 'long' } };
    return { ...row, ...(await readValueSummary(source, path, row.stat, signal)) };
  };
  return Promise.all(paths.map(summarize));
}

function summarizeText(fullText: string, path: string): NodeRowSummary['value'] {
  const collapseToLine = (text: string): string => text.replace(/\s+/g, ' ').trim().slice(0, MAX_SUMMARY_LENGTH);
  // Mask secrets before joining the lines, because the masking treats the rest of a line as the secret's value.
  const head = decodeEscapesIfProperties(fullText).slice(0, MAX_VALUE_BYTES);
  const text = collapseToLine(head);
  const masked = collapseToLine(maskText(head, path));
  return masked === text ? { kind: 'text', text } : { kind: 'text', text, masked };
}

async function readValueSummary(
  source: ZnodeTreeSource,
  path: string,
  stat: Stat,
  signal: CancelSignal,
): Promise<Pick<NodeRowSummary, 'value' | 'layers'>> {
  try {
    const { data } = await source.read(path, signal, false, stat);
    if (data === null || data.length === 0) return { value: { kind: 'none' } };
    const {
      text,
      labels,
      opened: { stopped },
    } = decodeValueAsText(data, { bytesMax: MAX_DECOMPRESSED_BYTES });
    const value: NodeRowSummary['value'] =
      text === null ? { kind: stopped?.fault === 'tooLarge' ? 'long' : 'binary' } : summarizeText(text, path);
    const layers = formatLayerChain(stopped === null ? labels : [...labels, stopped.form]);
    return layers === '' ? { value } : { value, layers };
  } catch (error) {
    if (error instanceof KeeperError) return { value: { kind: error.code === 'NoAuth' ? 'denied' : 'none' } };
    throw error;
  }
}
