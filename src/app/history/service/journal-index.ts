/** Defines the lines of the undo journal's index. */

import * as v from 'valibot';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { UsageError } from '#core/model/errors.ts';
import { readJsonVersion } from '#core/base/json-version.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import { HistoryOperation } from '../contract/history.ts';

export const HISTORY_INDEX_FILE = 'index.log';
const INDEX_VERSION = 1;

/** A create may be stored as a transfer whose `job` is `create`. */
const StoredOperationSchema = v.pipe(
  HistoryOperation,
  v.transform((stored): HistoryOperation => {
    const { job, ...operation } = stored;
    return job === 'create' ? { ...operation, kind: 'create' } : stored;
  }),
);

const IndexLineSchema = v.union([
  // An operation without `clean` may contain a password until a `cleaned` line names it.
  v.object({ op: StoredOperationSchema, clean: v.optional(v.boolean()) }),
  v.object({ cleaned: v.array(v.string()) }),
  v.object({ end: v.object({ operationId: v.string(), nodes: v.number(), bytes: v.number(), fileBytes: v.number() }) }),
  v.object({ undone: v.object({ operationId: v.string(), indexes: v.array(v.number()), whole: v.boolean() }) }),
  v.object({ forget: v.array(v.string()) }),
]);
export type IndexLine = v.InferOutput<typeof IndexLineSchema>;

export const toLogFileName = (operationId: string): string => `${operationId}.log`;

/**
 * Returns null for a damaged line. Version 1 has no marker, and a later version adds a line such as `{"version":2}`.
 *
 * @throws UsageError StoreFailed for such a line.
 */
export function parseIndexLine(text: string): IndexLine | null {
  try {
    return v.parse(IndexLineSchema, JSON.parse(text));
  } catch {
    const newerFile = describeNewerFile(storedFileMessages.undoHistory(), readJsonVersion(text), INDEX_VERSION);
    if (newerFile !== null) throw new UsageError('StoreFailed', newerFile);
    return null;
  }
}
