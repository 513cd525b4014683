/** The labels of the ClickHouse lens. */

import { defineLensTexts } from '../kit/templates.ts';

export const CLICKHOUSE_LABELS = defineLensTexts('clickhouseLabels', {
  hasTables: { en: 'replicated tables' },
  hasQueue: { en: 'distributed DDL queue' },
  away: { en: '{n} of {total} replicas {n|is|are} inactive' },
  allActive: { en: '{n} {n|replica is|replicas are} active' },
  behindBy: { en: '{name}, with {n} pending {n|entry|entries}' },
  nodes: { en: '{name}, with {n} {n|znode|znodes} (log, blocks, partitions, parts and queues)' },
  difference: { en: '{field} is {onReplica} on the replica, but {onTable} on the table' },
  oldest: { en: ' The oldest entry, “{action}”, has been waiting for {age}.' },
  active: { en: 'active' },
  inactive: { en: 'inactive' },
  lost: { en: 'lost' },
  cloning: { en: 'cloning' },
  behind: { en: 'lagging' },
});

export const CLICKHOUSE_DIAGNOSTIC_QUESTIONS = defineLensTexts('clickhouseQuestions', {
  readOnly: { en: 'Which replicas are down or read-only?' },
  behind: { en: 'Which replica has the largest lag?' },
  largest: { en: 'Which table has the most znodes?' },
  ddl: { en: 'Which hosts have unfinished ON CLUSTER queries?' },
});

const table = { en: 'Table', kind: 'mono' } as const;
const waitsFor = { en: 'Waiting for', kind: 'mono' } as const;
const ageMs = { en: 'Age', kind: 'span' } as const;

export const CLICKHOUSE_UI_TABLE_HEADINGS = defineLensTexts('clickhouseTableHeadings', {
  tables: {
    key: 'tables',
    title: { en: 'Tables' },
    columns: {
      table,
      replicas: { en: 'Replicas', kind: 'copies' },
      log: { en: 'Log entries', kind: 'number' },
      partitions: { en: 'Partitions', kind: 'number' },
      nodes: { en: 'Znodes', kind: 'bar' },
    },
  },
  replicas: {
    key: 'replicas',
    title: { en: 'Replicas' },
    columns: {
      table,
      replica: { en: 'Replica', kind: 'mono' },
      state: { en: 'State', kind: 'text' },
      host: { en: 'Host', kind: 'mono' },
      toCopy: { en: 'Log lag (entries)', kind: 'number' },
      queued: { en: 'Queue size', kind: 'number' },
      oldestMs: { en: 'Oldest entry age', kind: 'span' },
      parts: { en: 'Parts', kind: 'number' },
    },
    subsets: { inactive: { en: 'Inactive' }, behind: { en: 'Lagging' } },
  },
  mutations: {
    key: 'mutations',
    title: { en: 'Oldest unfinished mutations' },
    columns: { table, command: { en: 'Command', kind: 'mono' }, waitsFor, ageMs },
  },
  ddl: {
    key: 'ddl',
    title: { en: 'Recent ON CLUSTER queries' },
    columns: {
      query: { en: 'Query', kind: 'mono' },
      hosts: { en: 'Hosts', kind: 'number' },
      waitsFor,
      failedOn: { en: 'Failed hosts', kind: 'mono' },
      ageMs,
    },
    subsets: { waiting: { en: 'Waiting' }, failed: { en: 'Failed' } },
  },
});
