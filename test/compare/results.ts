/** Turns outputs and trees into records that are equal whenever two runs did the same. */

import { createHash } from 'node:crypto';

/** One thing that a run produced, such as an exit code, a line of JSON or a znode. */
export interface ResultRecord {
  /** For example, `step2`, `step2.item` or `tree`. */
  readonly kind: string;
  /** Tells the records of one kind apart. It is usually a path. */
  readonly subject: string;
  readonly fields: Readonly<Record<string, string>>;
}

export interface FinalZnode {
  readonly path: string;
  readonly data: Buffer | null;
  readonly acl: string;
  readonly counter: number;
  readonly version: number;
  readonly isEphemeral: boolean;
}

/** Texts that belong to one run, such as its port and its folder, each with the name that replaces it. */
export type Replacements = readonly (readonly [text: string, name: string])[];

type JsonObject = Record<string, unknown>;

/** Times, zxids and IDs. Only their presence is compared. */
const VARYING_FIELD = /^(at|[cm]time|undoId|ephemeralOwner|sessionId)$|[a-z]Ms$|[a-z]At$|zxid/i;
/** Wording may change, and the proxy measures the traffic itself. */
const IGNORED_FIELDS = ['message', 'keyed', 'requests', 'inFlight', 'nodesPerSecond', 'latencyMs', 'remainingMs'];
const VARYING_TEXTS: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/\d{4}-\d\d-\d\dT\d\d[:-]?\d\d[:-]?\d\d([.-]\d+)?Z?/g, '$TIME'],
  [/(?<=\bundo )[0-9a-f]{8}\b/g, '$ID'],
  [/(?<=\$HOME\/)[^\s"']+/g, '…'],
  [/\b0x[0-9a-f]{12,16}\b/g, '$SESSION'],
];
const MAX_PLAIN_VALUE_BYTES = 80;

const hash = (data: string | Buffer): string => createHash('sha256').update(data).digest('hex').slice(0, 12);

const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export function normalizeText(text: string, replacements: Replacements): string {
  const named = replacements.reduce((result, [from, name]) => result.replaceAll(from, () => name), text);
  return VARYING_TEXTS.reduce((result, [pattern, name]) => result.replace(pattern, () => name), named);
}

/** Returns null if the line is not a JSON object. */
function parseLine(line: string, ignoredFields: readonly string[]): JsonObject | null {
  const revive = (key: string, value: unknown): unknown => {
    if (IGNORED_FIELDS.includes(key) || ignoredFields.includes(key)) return undefined;
    // A job lists paths in the order in which its batches ended.
    if (key === 'paths' && Array.isArray(value)) return value.toSorted();
    return VARYING_FIELD.test(key) && value !== null ? '…' : value;
  };

  try {
    const value: unknown = JSON.parse(line, revive);
    return isObject(value) ? value : null;
  } catch {
    return null;
  }
}

/** Turns `{ a: { b: 1 } }` into `[['a.b', '1']]`. An array is one value. */
function flatten(object: JsonObject, prefix = ''): [string, string][] {
  return Object.entries(object).flatMap(([key, value]): [string, string][] =>
    isObject(value) ? flatten(value, `${prefix}${key}.`) : [[prefix + key, JSON.stringify(value)]],
  );
}

/**
 * Returns a record for each line of JSON, except for progress reports. A line is identified by its type and its path,
 * so that one more line does not make all later ones differ.
 */
export function toJsonRecords(step: string, output: string, ignoredFields: readonly string[] = []): ResultRecord[] {
  const records: ResultRecord[] = [];
  const occurrences = new Map<string, number>();
  for (const line of output.split('\n')) {
    const object = parseLine(line, ignoredFields);
    if (object === null || object['type'] === 'progress') continue;

    const kind = `${step}.${typeof object['type'] === 'string' ? object['type'] : 'line'}`;
    const path = typeof object['path'] === 'string' ? object['path'] : '';
    const occurrence = (occurrences.get(kind + path) ?? 0) + 1;
    occurrences.set(kind + path, occurrence);
    const subject = occurrence === 1 ? path : `${path} #${occurrence}`;
    records.push({ kind, subject, fields: Object.fromEntries(flatten(object)) });
  }
  return records;
}

function describeData(data: Buffer | null): string {
  if (data === null) return 'null';
  const isPlain = data.length <= MAX_PLAIN_VALUE_BYTES && Buffer.from(data.toString()).equals(data);
  return isPlain ? JSON.stringify(data.toString()) : `${data.length} bytes, SHA-256 ${hash(data)}`;
}

export function toTreeRecords(znodes: readonly FinalZnode[]): ResultRecord[] {
  return znodes.map(({ path, data, acl, counter, version, isEphemeral }) => ({
    kind: 'tree',
    subject: path,
    fields: {
      data: describeData(data),
      acl,
      counter: String(counter),
      version: String(version),
      ephemeral: String(isEphemeral),
    },
  }));
}

/** Returns the undo IDs in a command's text or JSON, in the order in which it printed them. */
export function findUndoIds(output: string): string[] {
  const ids = output.match(/(?<=zooscope undo |"undoId":")[0-9a-f]{8}\b/g) ?? [];
  return [...new Set(ids)];
}
