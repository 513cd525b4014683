/** Writes a traffic report as one CSV table. The column `type` says what a row describes. */

import { formatCsvForExcel, type CsvCell } from '#core/base/csv.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { formatPathsInText } from '#core/values/readable-names.ts';
import type { TrafficFigures, TrafficReport } from '../contract/report.ts';
import { countErrors, getClientName, type ClientNames } from './traffic-rows.ts';

const COLUMNS = [
  'type',
  'name',
  'session',
  'address',
  'requests',
  'requestsPerSecond',
  'reads',
  'writes',
  'bytes',
  'meanLatencyMs',
  'p99LatencyMs',
  'maxLatencyMs',
  'errors',
];

function toRow(texts: readonly (string | null)[], figures?: TrafficFigures): CsvCell[] {
  const { requests, requestsPerSecond, reads, writes, bytes, latency } = figures ?? {};
  const counts = [requests, requestsPerSecond, reads, writes, bytes];
  const numbers = [...counts, latency?.meanMs, latency?.p99Ms, latency?.maxMs, figures && countErrors(figures)];
  return [
    ...[0, 1, 2, 3].map((at) => (texts[at] == null ? null : formatPathsInText(texts[at]))),
    ...numbers.map((value) => (value == null ? null : Number(value.toFixed(3)))),
  ];
}

/** An unknown figure is an empty cell. */
export function formatTrafficCsv(report: TrafficReport, names: ClientNames): string {
  const { source, totals, clients, otherClients, paths, otherPaths, operations, findings } = report;
  const rows = [
    toRow(['source', source.description.text], totals),
    ...source.notVisible.map(({ text }) => toRow(['notVisible', text])),
    ...findings.map(({ title, evidence }) => toRow(['finding', `${title.text}: ${evidence.text}`])),
    ...clients.map((client) => {
      const session = client.sessionId === null ? null : formatHexId(client.sessionId);
      return toRow(['client', getClientName(client, names), session, client.address], client);
    }),
    ...(otherClients ? [toRow(['otherClients'], otherClients)] : []),
    ...paths.map((path) => toRow([path.kind, path.path], path)),
    ...(otherPaths ? [toRow(['otherPaths'], otherPaths)] : []),
    ...operations.map((operation) => toRow(['operation', operation.operation], operation)),
  ];
  return formatCsvForExcel(COLUMNS, rows);
}
