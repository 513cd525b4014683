/** Defines the lens for ClickHouse's replicated tables: replicas, replication lag, mutations and ON CLUSTER queries. */

import type { Cell, CopyState, LensTable } from '../../contract.ts';
import { nodeName } from '../../../../core/model/zpath.ts';
import { countOf, type Lens } from '../kit/lens.ts';
import { say } from '../kit/phrases.ts';
import { answerTo, namesOr, tableOf, toned } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import { readTasks, type Task } from './ddl.ts';
import { actionOf, lineOf, withoutStrings } from './entries.ts';
import { findProblems, listCopies, qualify, type Copy } from './findings.ts';
import { NODES } from './nodes.ts';
import { countBacklog, isBehind, type Replica } from './replica.ts';
import { isTable, readTables, waysOn, type Table } from './tables.ts';
import { QUESTIONS, TABLES, WORDS } from './texts.ts';

const PROBES_MAX = 12;

const nodesOf = ({ log = 0, blocks = 0, partitions = 0, replicas }: Table): number =>
  replicas.reduce((sum, { parts = 0, queued = 0 }) => sum + parts + queued, log + blocks + partitions);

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
    const copies = listCopies(tables);
    const known = copies.filter(({ active }) => active !== undefined);
    const away = copies.filter(({ active }) => active === null);
    const [last] = copies.filter((copy) => countBacklog(copy) > 0).sort((a, b) => countBacklog(b) - countBacklog(a));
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
      findings: findProblems(tree, tables, tasks),
      answers: [
        answerTo(QUESTIONS.readOnly, namesOr(away.map(qualify), isWhole)),
        answerTo(
          QUESTIONS.behind,
          last ? say(WORDS.behindBy, { name: qualify(last).name, n: countBacklog(last) }) : namesOr([], isWhole),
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

/** Probes a few paths for a table whose values have ClickHouse's format. */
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

function copyState(replica: Replica): CopyState {
  if (replica.active == null) return replica.active === null ? 'gone' : 'unknown';
  return replica.isLost || replica.isCloning || isBehind(replica) ? 'behind' : 'inSync';
}

function stateOf(replica: Replica): Cell {
  if (replica.isCloning) return say(WORDS.cloning);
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
