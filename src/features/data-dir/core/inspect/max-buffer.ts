/**
 * Checks record sizes against jute.maxbuffer. That limit also applies when a server reads its own files
 * (BinaryInputArchive.checkLength). jute.maxbuffer is a Java system property, so its value is not stored in the data
 * directory.
 */

import { DEFAULT_JUTE_MAX_BUFFER } from '#core/wire/framing.ts';
import { createDataDirProblem, type DataDirCheckProblem } from './problem.ts';

/** The largest record in one file. A record is an entry of a transaction log, or a znode value in a snapshot. */
export interface LargestRecordInFile {
  readonly file: string;
  readonly bytes: number;
  readonly detail: string;
  /** A lower bound for the size of the largest client request in the file. */
  readonly valueBytes: number;
}

/**
 * ZooKeeper 3.4 accepts records of up to jute.maxbuffer plus this many bytes. By default, later releases accept up to
 * twice jute.maxbuffer.
 */
const OLD_ALLOWANCE_BYTES = 1_024;
export const DEFAULT_MAX_RECORD_BYTES = 2 * DEFAULT_JUTE_MAX_BUFFER;

/**
 * Reports a record that may be too large for a server to read.
 *
 * @param juteMaxBuffer The server's jute.maxbuffer, or null if it is not known.
 * @param hasDigests Whether the files were written by 3.6 or later.
 */
export function checkRecordSizes(
  records: readonly LargestRecordInFile[],
  juteMaxBuffer: number | null,
  hasDigests: boolean,
): DataDirCheckProblem[] {
  const [largest] = records.toSorted((a, b) => b.bytes - a.bytes);
  if (largest === undefined) return [];
  const { file, bytes, detail } = largest;
  const fields = { file, bytes, detail };
  const exceeds = (setting: number): boolean => bytes > 2 * setting;
  const mayExceed = (setting: number): boolean =>
    exceeds(setting) || (!hasDigests && bytes > setting + OLD_ALLOWANCE_BYTES);
  // A server rejects every request that is larger than jute.maxbuffer. So if a stored value exceeds the default limit,
  // the server's limit must be at least the size of that value.
  const proven = records.reduce((most, { valueBytes }) => Math.max(most, valueBytes), DEFAULT_JUTE_MAX_BUFFER);
  if (exceeds(juteMaxBuffer ?? proven))
    return [
      createDataDirProblem('tooLarge', {
        ...fields,
        fatal: true,
        confidence: juteMaxBuffer === null ? 'inferred' : 'confirmed',
      }),
    ];
  return mayExceed(juteMaxBuffer ?? DEFAULT_JUTE_MAX_BUFFER)
    ? [createDataDirProblem('mayBeTooLarge', { ...fields, confidence: 'inferred', castsDoubt: true })]
    : [];
}
