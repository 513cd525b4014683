/** ClickHouse's replicated tables: replicas, their lag, mutations, and ON CLUSTER queries. */

import type { Cell, CopyState, LensFinding, LensTable } from '../../contract/lenses.ts';
import { nodeName } from '../../model/zpath.ts';
import { countOf, type Lens } from '../kit/lens.ts';
import { DAY_MS, MINUTE_MS, say, some, span } from '../kit/phrases.ts';
import { answerTo, findingsBy, namesOr, tableOf, toned } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import { readTasks, type Task } from './ddl.ts';
import { actionOf, lineOf, withoutStrings } from './entries.ts';
import { NODES } from './nodes.ts';
import { isTable, readTables, waysOn, type Replica, type Table } from './tables.ts';
import { FINDINGS, QUESTIONS, TABLES, WORDS } from './texts.ts';

const PROBES_MAX = 12;
const LAG_ENTRIES = 100;
/** ClickHouse's max_replica_delay_for_distributed_queries and distributed_ddl_task_timeout. */
const LAG_MS = 5 * MINUTE_MS;
const DDL_SLOW_MS = 3 * MINUTE_MS;
const LOG_LONG = 10_000;
const PARTS_MANY = 10_000;
const PARTITIONS_MANY = 1_000;

const finding = findingsBy(FINDINGS);

/** A replica with its table. */
type Copy = Replica & { readonly of: Table };

const lagOf = ({ toCopy = 0, queued = 0 }: Replica): number => toCopy + queued;
/** A large merge rightly stays in the queue for hours; a part that is not fetched is missing data. */
const isBehind = (replica: Replica): boolean =>
  lagOf(replica) >= LAG_ENTRIES ||
  (replica.oldest?.ageMs ?? 0) > (actionOf(replica.oldest?.text ?? '').startsWith('get') ? LAG_MS : DAY_MS);
const nodesOf = ({ log = 0, blocks = 0, partitions = 0, replicas }: Table): number =>
  replicas.reduce((sum, { parts = 0, queued = 0 }) => sum + parts + queued, log + blocks + partitions);
const called = (copy: Copy): Copy & { readonly replica: string } => ({
  ...copy,
  replica: copy.name,
  name: `${copy.of.name} (${copy.name})`,
});

export const clickHouse: Lens = {
  id: 'clickhouse',
  name: 'ClickHouse',
  usual: ['*[Cc]lick[Hh]ouse*'],
  telltales: ['block_numbers', 'log_pointer', 'is_active', 'task_queue', 'replicas'],
  gathers: true,
  nodes: NODES,

  async recognise(tree, names, expected) {
    if (
      !expected &&
      !isTable(names) &&
      !/clickhouse/i.test(nodeName(tree.root)) &&
      countOf(names, ['tables', 'task_queue']) === 0
    )
      return null;
    if (await hasTable(tree)) return { certain: true, brief: say(WORDS.hasTables) };
    if (!names.includes('task_queue') || (await tree.stat('task_queue/ddl')) === null) return null;
    const [first] = (await tree.names('task_queue/ddl')) ?? [];
    const task = first === undefined ? undefined : await tree.read(`task_queue/ddl/${first}`);
    return task && lineOf(task.text, 'query') === '' ? null : { certain: task != null, brief: say(WORDS.hasQueue) };
  },

  async read(tree) {
    const tasks = isTable((await tree.names('')) ?? []) ? [] : await readTasks(tree);
    const tables = await readTables(tree);
    const copies = tables.flatMap((of) => of.replicas.map((replica) => ({ ...replica, of })));
    const known = copies.filter(({ active }) => active !== undefined);
    const away = copies.filter(({ active }) => active === null);
    const [last] = copies.filter((copy) => lagOf(copy) > 0).sort((a, b) => lagOf(b) - lagOf(a));
    const [largest] = tables.toSorted((a, b) => nodesOf(b) - nodesOf(a));
    const { isWhole } = tree.reader;
    return {
      headline:
        known.length === 0
          ? null
          : say(away.length > 0 ? WORDS.away : WORDS.allActive, {
              n: away.length || known.length,
              total: known.length,
            }),
      findings: [
        ...finding('noTables', tables.length === 0 && isWhole ? [{ name: '', path: tree.root }] : []),
        ...findingsOf(tables, copies, tasks),
      ],
      answers: [
        answerTo(QUESTIONS.readOnly, namesOr(away.map(called), isWhole)),
        answerTo(
          QUESTIONS.behind,
          last ? say(WORDS.behindBy, { name: called(last).name, n: lagOf(last) }) : namesOr([], isWhole),
          last?.path,
        ),
        answerTo(
          QUESTIONS.largest,
          largest ? say(WORDS.nodes, { name: largest.name, n: nodesOf(largest) }) : namesOr([], isWhole),
          largest?.path,
        ),
        answerTo(
          QUESTIONS.ddl,
          namesOr(
            tasks.flatMap(({ waitsFor }) => waitsFor.map((name) => ({ name }))),
            isWhole && tasks.length > 0,
          ),
        ),
      ],
      tables: tablesOf(tables, copies, tasks),
    };
  },
};

/** Goes down a few ways to a table whose values are ClickHouse's. */
async function hasTable(tree: Tree): Promise<boolean> {
  const waiting = [tree.root];
  for (
    let probes = 0, path = waiting.pop();
    path !== undefined && probes < PROBES_MAX;
    probes++, path = waiting.pop()
  ) {
    const here = tree.at(path);
    const names = (await here.names('')) ?? [];
    if (!isTable(names))
      waiting.push(...(names.includes('tables') ? [here.path('tables')] : waysOn(path, names).slice(-PROBES_MAX)));
    else if (
      /^(metadata|columns) format version: /.test(
        (await here.read(names.includes('metadata') ? 'metadata' : 'columns'))?.text ?? '',
      )
    )
      return true;
  }
  return false;
}

function findingsOf(tables: readonly Table[], copies: readonly Copy[], tasks: readonly Task[]): LensFinding[] {
  return [...findReplicationProblems(tables, copies), ...findQueryProblems(tables, tasks)];
}

const ofTable = ({ database, table, path }: Table) => ({ database, table, zkPath: path });

function findReplicationProblems(tables: readonly Table[], copies: readonly Copy[]): LensFinding[] {
  const ofCopy = (copy: ReturnType<typeof called>) => ({
    ...ofTable(copy.of),
    replica: copy.replica,
    lag: lagOf(copy),
    parts: copy.parts ?? 0,
  });
  const named = copies.map(called);
  const away = named.filter(({ active, isLost, of }) => active === null && !isLost && !of.isAbandoned);
  return [
    ...finding(
      'metadataMissing',
      [...tables.map((of) => ({ ...of, of })), ...named].filter(({ lacks }) => lacks.length > 0),
      ({ of, lacks }) => ({ ...ofTable(of), lacks: some(lacks) }),
    ),
    ...finding('inactive', away, ofCopy),
    ...finding(
      'lost',
      named.filter(({ isLost }) => isLost),
      ofCopy,
    ),
    ...finding(
      'abandoned',
      tables.filter(({ isAbandoned }) => isAbandoned),
      (table) => ({ ...ofTable(table), replica: table.replicas[0]?.name ?? 'REPLICA' }),
    ),
    ...finding(
      'behind',
      named.filter((copy) => copy.active !== null && isBehind(copy)),
      (copy) => ({
        ...ofCopy(copy),
        oldest: copy.oldest
          ? say(WORDS.oldest, { action: actionOf(copy.oldest.text), age: span(copy.oldest.ageMs) })
          : '',
      }),
    ),
    ...finding(
      'longLog',
      tables.filter(({ log = 0 }) => log > LOG_LONG),
      (table) => ({
        ...ofTable(table),
        log: table.log ?? 0,
        replica: table.replicas.toSorted((a, b) => (b.toCopy ?? 0) - (a.toCopy ?? 0))[0]?.name ?? 'REPLICA',
      }),
    ),
    ...finding(
      'manyParts',
      named.filter(({ parts = 0 }) => parts > PARTS_MANY),
      ofCopy,
    ),
    ...finding(
      'manyPartitions',
      tables.filter(({ partitions = 0 }) => partitions > PARTITIONS_MANY),
      ({ partitions = 0 }) => ({ partitions }),
    ),
  ];
}

/** Finds mutations and ON CLUSTER queries that are stuck or have failed. */
function findQueryProblems(tables: readonly Table[], tasks: readonly Task[]): LensFinding[] {
  const mutations = tables.flatMap((of) => of.mutations.map((mutation) => ({ ...mutation, of })));
  return [
    ...finding(
      'oldMutation',
      mutations.filter(({ ageMs }) => (ageMs ?? 0) > DAY_MS),
      ({ of, ageMs, waitsFor }) => ({ ...ofTable(of), age: span(ageMs), waits: some(waitsFor) }),
    ),
    ...finding(
      'ddlWaits',
      tasks.filter(({ waitsFor, ageMs }) => waitsFor.length > 0 && (ageMs ?? 0) > DDL_SLOW_MS),
      ({ waitsFor, ageMs }) => ({ waits: some(waitsFor), age: span(ageMs) }),
    ),
    ...finding(
      'ddlFailed',
      tasks.filter(({ failedOn, hosts }) => failedOn.length > 0 && failedOn.length < hosts),
      ({ failedOn }) => ({ hosts: some(failedOn) }),
    ),
  ];
}

function copyState(replica: Replica): CopyState {
  if (replica.active == null) return replica.active === null ? 'gone' : 'unknown';
  return replica.isLost || isBehind(replica) ? 'behind' : 'inSync';
}

function stateOf(replica: Replica): Cell {
  if (replica.isLost) return toned('wrong', WORDS.lost);
  if (replica.active == null) return replica.active === null ? toned('wrong', WORDS.inactive) : null;
  return isBehind(replica) ? toned('risky', WORDS.behind) : say(WORDS.active);
}

function tablesOf(tables: readonly Table[], copies: readonly Copy[], tasks: readonly Task[]): LensTable[] {
  return [
    tableOf(TABLES.tables, tables, (table) => ({
      path: table.path,
      cells: {
        table: table.name,
        replicas: { copies: table.replicas.map((each) => ({ name: each.name, state: copyState(each) })) },
        log: table.log,
        partitions: table.partitions,
        nodes: nodesOf(table),
      },
    })),
    tableOf(TABLES.replicas, copies, (copy) => {
      const { path, name, of, active, host, toCopy, queued, oldest, parts } = copy;
      return {
        path,
        session: active?.session,
        is: { inactive: active === null, behind: isBehind(copy) },
        cells: {
          table: of.name,
          replica: name,
          state: stateOf(copy),
          host: lineOf(host, 'host'),
          toCopy,
          queued,
          oldestMs: oldest?.ageMs,
          parts,
        },
        fields: oldest ? [[oldest.name, actionOf(oldest.text)]] : [],
      };
    }),
    tableOf(
      TABLES.mutations,
      tables.flatMap((of) => of.mutations.map((mutation) => ({ ...mutation, of }))),
      ({ path, of, text, ageMs, waitsFor }) => ({
        path,
        cells: {
          table: of.name,
          command: withoutStrings(lineOf(text, 'commands')),
          waitsFor: waitsFor.join(', '),
          ageMs,
        },
      }),
    ),
    tableOf(TABLES.ddl, tasks.toReversed(), ({ path, query, hosts, waitsFor, failedOn, ageMs }) => ({
      path,
      is: { waiting: waitsFor.length > 0, failed: failedOn.length > 0 },
      cells: { query, hosts, waitsFor: waitsFor.join(', '), failedOn: failedOn.join(', '), ageMs },
    })),
  ];
}
