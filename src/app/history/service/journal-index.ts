/** Defines the lines of the undo journal's index. */

import * as v from 'valibot';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { UsageError } from '#core/model/errors.ts';
import { readJsonVersion } from '#core/base/json-version.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import { HistoryOperation, OperationOutcome } from '../contract/history.ts';
import { readRecordedArguments } from '../core/recorded-arguments.ts';

export const HISTORY_INDEX_FILE = 'index.log';
/** An index gets this version before the first operation with compressed entries. */
export const INDEX_VERSION = 2;

/** Replaces the recorded command line of an operation and of its move's ends, which 1.0.0-rc.9 has stored. */
function convertArguments(stored: unknown): unknown {
  if (typeof stored !== 'object' || stored === null) return stored;
  const { connectArguments, route } = stored as {
    connectArguments?: string[];
    route?: { ends?: Record<string, unknown> };
  };
  if (connectArguments === undefined && route?.ends === undefined) return stored;

  const ends = route?.ends && { from: convertArguments(route.ends['from']), to: convertArguments(route.ends['to']) };
  return {
    ...stored,
    ...(connectArguments && { connectOptions: readRecordedArguments(connectArguments) }),
    ...(ends && { route: { ...route, ends } }),
  };
}

/** A create may be stored as a transfer whose `job` is `create`. */
const StoredOperationSchema = v.pipe(
  v.unknown(),
  v.transform(convertArguments),
  HistoryOperation,
  v.transform((stored): HistoryOperation => {
    const { job, ...operation } = stored;
    return job === 'create' ? { ...operation, kind: 'create' } : stored;
  }),
);

/** The schema of each kind of line, by its key. A union would try them all, for thousands of lines. */
const INDEX_LINE_SCHEMAS = {
  // An operation without `clean` may contain a password until a `cleaned` line names it.
  op: v.object({ op: StoredOperationSchema, clean: v.optional(v.boolean()) }),
  cleaned: v.object({ cleaned: v.array(v.string()) }),
  end: v.object({
    end: v.object({
      operationId: v.string(),
      nodes: v.number(),
      bytes: v.number(),
      fileBytes: v.number(),
      outcome: v.optional(OperationOutcome),
      writtenRoot: HistoryOperation.entries.writtenRoot,
    }),
  }),
  undone: v.object({ undone: v.object({ operationId: v.string(), indexes: v.array(v.number()), whole: v.boolean() }) }),
  version: v.object({ version: v.literal(INDEX_VERSION) }),
  // A command writes `checked` after it has read the whole index. `spareBytes` is the room left below the size limit.
  forget: v.object({
    forget: v.array(v.string()),
    checked: v.optional(v.object({ version: v.literal(INDEX_VERSION), spareBytes: v.number() })),
  }),
};
type IndexLineKind = keyof typeof INDEX_LINE_SCHEMAS;
export type IndexLine = v.InferOutput<(typeof INDEX_LINE_SCHEMAS)[IndexLineKind]>;
const INDEX_LINE_KINDS = Object.keys(INDEX_LINE_SCHEMAS) as IndexLineKind[];

export function toEndLine(operation: HistoryOperation, fileBytes: number): IndexLine {
  const { operationId, nodes, bytes, outcome, writtenRoot } = operation;
  return { end: { operationId, nodes, bytes, fileBytes, outcome, writtenRoot } };
}

export const toLogFileName = (operationId: string): string => `${operationId}.log`;

/**
 * Whether a command can record a write without reading the whole index. The last lines must include a `checked` line,
 * no operation that may hold a password, and no more bytes of records than that line allows.
 *
 * @throws UsageError StoreFailed for an unknown version.
 */
export function canSkipFullRead(tail: readonly string[]): boolean {
  let spareBytes: number | undefined;
  let addedBytes = 0;
  for (const line of tail.map(parseIndexLine)) {
    if (line === null || ('op' in line && line.clean !== true)) return false;
    // Operations before the `checked` line count too, because another process may have ended them after its read.
    if ('end' in line) addedBytes += line.end.fileBytes;
    if ('forget' in line) spareBytes = line.checked?.spareBytes ?? spareBytes;
  }
  return spareBytes !== undefined && addedBytes <= spareBytes;
}

/**
 * Returns null for a damaged line. Version 1 has no marker, and a later version adds a line such as `{"version":2}`.
 *
 * @throws UsageError StoreFailed for an unknown version.
 */
export function parseIndexLine(text: string): IndexLine | null {
  try {
    const line = JSON.parse(text) as object;
    return v.parse(INDEX_LINE_SCHEMAS[INDEX_LINE_KINDS.find((kind) => kind in line) ?? 'op'], line);
  } catch {
    const newerFile = describeNewerFile(storedFileMessages.undoHistory(), readJsonVersion(text), INDEX_VERSION);
    if (newerFile !== null) throw new UsageError('StoreFailed', newerFile);
    return null;
  }
}
