/** Defines the lines of the undo journal's index. */

import * as v from 'valibot';
import { HistoryOperation } from '../contract/history.ts';

const IndexLineSchema = v.union([
  // An operation of an older release lacks `clean`, and may contain a password until a `cleaned` line names it.
  v.object({ op: HistoryOperation, clean: v.optional(v.boolean()) }),
  v.object({ cleaned: v.array(v.string()) }),
  v.object({ end: v.object({ operationId: v.string(), nodes: v.number(), bytes: v.number(), fileBytes: v.number() }) }),
  v.object({ undone: v.object({ operationId: v.string(), indexes: v.array(v.number()), whole: v.boolean() }) }),
  v.object({ forget: v.array(v.string()) }),
]);
export type IndexLine = v.InferOutput<typeof IndexLineSchema>;

/** Converts an operation for the index. A create is stored as a transfer job, so that older releases can undo it. */
export const toStored = (operation: HistoryOperation): HistoryOperation =>
  operation.kind === 'create' ? { ...operation, kind: 'transfer', job: 'create' } : operation;

export function fromStored(stored: HistoryOperation): HistoryOperation {
  const { job, ...operation } = stored;
  return job === 'create' ? { ...operation, kind: 'create' } : stored;
}

export const toLogFileName = (operationId: string): string => `${operationId}.log`;

export function parseIndexLine(text: string): IndexLine | null {
  try {
    const parsed = v.safeParse(IndexLineSchema, JSON.parse(text));
    return parsed.success ? parsed.output : null;
  } catch {
    return null;
  }
}
