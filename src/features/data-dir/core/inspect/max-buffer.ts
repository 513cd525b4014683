/**
 * Checks record sizes against jute.maxbuffer, which also limits what a server reads from its own disk
 * (BinaryInputArchive.checkLength). It is a Java system property, so the files do not show it.
 */

import { createDataDirProblem, type DataDirCheckProblem } from './problem.ts';

/** The largest log entry, or snapshot value, of one file. */
export interface LargestFileRecord {
  readonly file: string;
  readonly bytes: number;
  readonly detail: string;
  /** A lower bound for the size of the largest client request in the file. */
  readonly valueBytes: number;
}

const DEFAULT_MAX_BUFFER = 0xfffff;
/** The extra bytes that 3.4 allows on top of jute.maxbuffer. By default, later releases allow twice jute.maxbuffer. */
const OLD_ALLOWANCE_BYTES = 1_024;
export const DEFAULT_MAX_RECORD_BYTES = 2 * DEFAULT_MAX_BUFFER;

/**
 * Reports a record that may be too large for a server to read.
 *
 * @param maxBuffer The server's jute.maxbuffer, or null if it is not known.
 * @param hasDigests Whether the files were written by 3.6 or later.
 */
export function checkRecordSizes(
  records: readonly LargestFileRecord[],
  maxBuffer: number | null,
  hasDigests: boolean,
): DataDirCheckProblem[] {
  const [largest] = records.toSorted((a, b) => b.bytes - a.bytes);
  if (largest === undefined) return [];
  const { file, bytes, detail } = largest;
  const fields = { file, bytes, detail };
  const exceeds = (setting: number): boolean => bytes > 2 * setting;
  const mayExceed = (setting: number): boolean =>
    exceeds(setting) || (!hasDigests && bytes > setting + OLD_ALLOWANCE_BYTES);
  // A server accepts no request above its limit, so a larger value proves that the limit was raised.
  const proven = records.reduce((most, { valueBytes }) => Math.max(most, valueBytes), DEFAULT_MAX_BUFFER);
  if (exceeds(maxBuffer ?? proven))
    return [
      createDataDirProblem('tooLarge', {
        ...fields,
        fatal: true,
        confidence: maxBuffer === null ? 'inferred' : 'confirmed',
      }),
    ];
  return mayExceed(maxBuffer ?? DEFAULT_MAX_BUFFER)
    ? [createDataDirProblem('mayBeTooLarge', { ...fields, confidence: 'inferred', castsDoubt: true })]
    : [];
}
