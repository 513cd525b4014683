/** Reads an entry of a structured log or of a log collector's export: a JSON object, or a row of a CSV file. */

import { normaliseLevel, parseLayout } from './layouts.ts';
import { startsRecord } from './line-shape.ts';
import { parseIsoTimeAt } from './timestamps.ts';

/** The names of the fields in lower case, the preferred one first. A name with dots is a key or a path of keys. */
// prettier-ignore
const FIELDS = {
  message: ['message', 'msg', 'log', 'textpayload', 'formattedmessage', 'line', '@message', '_raw', 'content', 'body', 'jsonpayload.message', 'short_message'],
  time: ['@timestamp', 'timestamp', 'time', 'ts', 'asctime', 'timemillis', 'instant', 'date', '__realtime_timestamp', '_time', 'timegenerated'],
  source: [
    'kubernetes.pod_name', 'kubernetes.pod.name', 'resource.labels.pod_name', 'labels.pod', 'fields.pod', 'pod_name', 'podname', 'pod',
    'container_name', 'container.name', 'container', '@logstream', 'logstreamname', 'host.name', 'hostname', '_hostname', 'host', 'instance', 'source',
  ],
  level: ['level', 'log.level', 'severity', 'levelname'],
  thread: ['thread_name', 'thread', 'threadname', 'process.thread.name'],
  logger: ['logger_name', 'logger', 'loggername', 'log.logger', 'class', 'name'],
  myid: ['myid', 'mdc.myid', 'contextmap.myid'],
  trace: ['stack_trace', 'stacktrace', 'error.stack_trace', 'exception.stacktrace', 'exception', 'exc_info', 'full_message'],
  thrown: ['thrown'],
} as const;

const FIELD_NAMES: ReadonlySet<string> = new Set(Object.values(FIELDS).flat());
const MAX_DEPTH = 3;
const TRACE_LINE = /^(?:\s|Caused by: |(?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b|EndOfStream|$)/;

export interface ExportedEntry {
  readonly time: number | null;
  /** The pod, container or host. */
  readonly source: string | null;
  /** The lines as the process would have written them to a file. */
  readonly lines: readonly string[];
}

export const isMessageField = (name: string): boolean => FIELDS.message.some((field) => field === name.toLowerCase());

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

function collectFields(object: object, path: string, depth: number, fields: Map<string, unknown>): void {
  for (const [key, value] of Object.entries(object)) {
    const name = path + key.toLowerCase();
    if (FIELD_NAMES.has(name) && value !== '') fields.set(name, value);
    if (isObject(value) && depth < MAX_DEPTH) collectFields(value, `${name}.`, depth + 1, fields);
  }
}

function toTime(value: unknown): number | null {
  if (isObject(value)) return toTime(Number(value['epochSecond']) + Number(value['nanoOfSecond'] ?? 0) / 1e9);
  if (typeof value !== 'string' && typeof value !== 'number') return null;
  // A number is in seconds, milliseconds, microseconds or nanoseconds. Only one unit gives a plausible year.
  return (
    parseIsoTimeAt(String(value), 0) ??
    [1e3, 1, 1e-3, 1e-6].map((unit) => Math.round(Number(value) * unit)).find((ms) => ms > 1e12 && ms < 1e13) ??
    null
  );
}

/** Formats the exception object of log4j 2's JsonLayout as the lines of a stack trace. */
function formatThrown(thrown: unknown): string {
  const lines: string[] = [];
  for (let at = thrown; isObject(at) && lines.length < 10; at = at['cause'])
    lines.push([at['name'], at['message']].filter((part) => typeof part === 'string').join(': '));
  return lines.join('\nCaused by: ');
}

const isLogText = (value: unknown): value is string =>
  typeof value === 'string' && value.trim() !== '' && (startsRecord(value) || TRACE_LINE.test(value));

/** Splunk and Elasticsearch wrap each entry in another object. An object without a time or a source is only data. */
function readWrappedEntry(object: object, outer: Omit<ExportedEntry, 'lines'>, depth: number): ExportedEntry | null {
  const children = Object.values(object)
    .filter(isObject)
    .filter((child) => !Array.isArray(child));
  const inner = children.map((child) => readExportedEntry(child, depth + 1)).find((entry) => entry !== null);
  if (inner === undefined || (inner.time === null && inner.source === null && !isLogText(inner.lines[0]))) return null;
  return { time: inner.time ?? outer.time, source: outer.source ?? inner.source, lines: inner.lines };
}

/** Returns null if the object has no message. A message with an unknown name is recognised by its text. */
export function readExportedEntry(object: object, depth = 1): ExportedEntry | null {
  const fields = new Map<string, unknown>();
  collectFields(object, '', 1, fields);
  const readText = (field: keyof typeof FIELDS): string | undefined =>
    FIELDS[field]
      .map((name) => fields.get(name))
      .find((value) => typeof value === 'string' || typeof value === 'number')
      ?.toString();

  const time = FIELDS.time.map((name) => toTime(fields.get(name))).find((found) => found !== null) ?? null;
  const source = readText('source') ?? null;

  const message = readText('message') ?? Object.values(object).find(isLogText);
  if (message === undefined) return depth < MAX_DEPTH ? readWrappedEntry(object, { time, source }, depth) : null;

  const trace = readText('trace') ?? formatThrown(fields.get('thrown'));
  const lines = `${message.trimEnd()}\n${trace}`.trimEnd().split(/\r\n?|\n/);
  const [first = ''] = lines;

  const level = normaliseLevel(readText('level'));
  const logger = readText('logger');
  // A collector puts the original line into the message, and may add a level of its own to each line of a stack trace.
  const isOriginal =
    level === null ||
    (logger === undefined && TRACE_LINE.test(first)) ||
    !/^(?:fragment|other)$/.test(parseLayout(first).layout);
  if (!isOriginal) {
    const myid = readText('myid');
    const field = myid === undefined ? '' : `[myid:${myid}] - `;
    lines[0] = `${field}${level} [${readText('thread') ?? ''}:${logger ?? ''}] - ${first}`;
  }

  return { time, source, lines };
}
