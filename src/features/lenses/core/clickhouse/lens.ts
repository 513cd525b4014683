/** Defines the lens for ClickHouse's replicated tables: replicas, replication lag, mutations and ON CLUSTER queries. */

import type { LensCell, ReplicaSyncState, LensTable } from '../../contract.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { countExpectedNamesFound, type Lens } from '../kit/lens.ts';
import { renderLensTemplate } from '../kit/phrases.ts';
import {
  createLensQuestionAndAnswer,
  formatNamesOrNone,
  buildLensTable,
  createHighlightedCell,
} from '../kit/report.ts';
import type { LensTree } from '../kit/tree.ts';
import { readClickHouseDdlTasks, type ClickHouseDdlTask } from './ddl-queue.ts';
import { describeReplicationLogEntry, getClickHouseField, maskSqlStrings } from './entries.ts';
import {
  findClickHouseProblems,
  listClickHouseReplicas,
  qualifyReplicaName,
  type ClickHouseTableReplica,
} from './findings.ts';
import { findNeededReplicationEntries } from './needed-entries.ts';
import { CLICKHOUSE_NODE_DESCRIPTIONS } from './nodes.ts';
import { countReplicationBacklog, isReplicaBehind, type ClickHouseReplica } from './replica.ts';
import { isClickHouseTable, readClickHouseTables, listTableCandidatePaths, type ClickHouseTable } from './tables.ts';
import { CLICKHOUSE_DIAGNOSTIC_QUESTIONS, CLICKHOUSE_UI_TABLE_HEADINGS, CLICKHOUSE_LABELS } from './texts.ts';

const MAX_PROBES = 12;

const countTableNodes = ({ log = 0, blocks = 0, partitions = 0, replicas }: ClickHouseTable): number =>
  replicas.reduce((sum, { parts = 0, queued = 0 }) => sum + parts + queued, log + blocks + partitions);

export const clickHouseLens: Lens = {
  id: 'clickhouse',
  name: 'ClickHouse',
  defaultPaths: ['*[Cc]lick[Hh]ouse*'],
  markerNames: ['block_numbers', 'log_pointer', 'is_active', 'task_queue', 'replicas'],
  mergesSubtrees: true,
  nodes: CLICKHOUSE_NODE_DESCRIPTIONS,
  findNeededChildren: findNeededReplicationEntries,

  async recognise(tree, names, expected) {
    if (
      !expected &&
      !isClickHouseTable(names) &&
      !/clickhouse/i.test(getZnodeName(tree.root)) &&
      countExpectedNamesFound(names, ['tables', 'task_queue']) === 0
    )
      return null;
    if (await hasTable(tree)) return { certain: true, brief: renderLensTemplate(CLICKHOUSE_LABELS.hasTables) };
    if (!names.includes('task_queue') || (await tree.stat('task_queue/ddl')) === null) return null;
    const [first] = (await tree.listChildren('task_queue/ddl')) ?? [];
    const task = first === undefined ? undefined : await tree.read(`task_queue/ddl/${first}`);
    return task && getClickHouseField(task.text, 'query') === ''
      ? null
      : { certain: task != null, brief: renderLensTemplate(CLICKHOUSE_LABELS.hasQueue) };
  },

  async read(tree) {
    const isTable = isClickHouseTable((await tree.listChildren('')) ?? []);
    const [tasks, tables] = await Promise.all([
      isTable ? [] : readClickHouseDdlTasks(tree),
      readClickHouseTables(tree),
    ]);
    const tableReplicas = listClickHouseReplicas(tables);
    const known = tableReplicas.filter(({ active }) => active !== undefined);
    const inactive = tableReplicas.filter(({ active }) => active === null);
    const [last] = tableReplicas
      .filter((tableReplica) => countReplicationBacklog(tableReplica) > 0)
      .sort((a, b) => countReplicationBacklog(b) - countReplicationBacklog(a));
    const [largest] = tables.toSorted((a, b) => countTableNodes(b) - countTableNodes(a));
    const { hasReadEverything } = tree.reader;
    return {
      headline:
        known.length === 0
          ? null
          : renderLensTemplate(inactive.length > 0 ? CLICKHOUSE_LABELS.away : CLICKHOUSE_LABELS.allActive, {
              n: inactive.length || known.length,
              total: known.length,
            }),
      findings: findClickHouseProblems(tree, tables, tasks),
      answers: [
        createLensQuestionAndAnswer(
          CLICKHOUSE_DIAGNOSTIC_QUESTIONS.readOnly,
          formatNamesOrNone(inactive.map(qualifyReplicaName), hasReadEverything),
        ),
        createLensQuestionAndAnswer(
          CLICKHOUSE_DIAGNOSTIC_QUESTIONS.behind,
          last
            ? renderLensTemplate(CLICKHOUSE_LABELS.behindBy, {
                name: qualifyReplicaName(last).name,
                n: countReplicationBacklog(last),
              })
            : formatNamesOrNone([], hasReadEverything),
          last?.path,
        ),
        createLensQuestionAndAnswer(
          CLICKHOUSE_DIAGNOSTIC_QUESTIONS.largest,
          largest
            ? renderLensTemplate(CLICKHOUSE_LABELS.nodes, { name: largest.name, n: countTableNodes(largest) })
            : formatNamesOrNone([], hasReadEverything),
          largest?.path,
        ),
        createLensQuestionAndAnswer(
          CLICKHOUSE_DIAGNOSTIC_QUESTIONS.ddl,
          formatNamesOrNone(
            tasks.flatMap(({ waitsFor }) => waitsFor.map((name) => ({ name }))),
            hasReadEverything && tasks.length > 0,
          ),
        ),
      ],
      tables: buildTables(tables, tableReplicas, tasks),
    };
  },
};

/**
 * Returns whether the tree contains a ClickHouse table. It checks at most `MAX_PROBES` likely paths for znodes whose
 * data has ClickHouse's format.
 */
async function hasTable(tree: LensTree): Promise<boolean> {
  const pendingPaths = [tree.root];
  for (
    let probes = 0, path = pendingPaths.pop();
    path !== undefined && probes < MAX_PROBES;
    probes++, path = pendingPaths.pop()
  ) {
    const subtree = tree.subtree(path);
    const names = (await subtree.listChildren('')) ?? [];
    if (!isClickHouseTable(names))
      pendingPaths.push(
        ...(names.includes('tables')
          ? [subtree.path('tables')]
          : listTableCandidatePaths(path, names).slice(-MAX_PROBES)),
      );
    else if (
      /^(metadata|columns) format version: /.test(
        (await subtree.read(names.includes('metadata') ? 'metadata' : 'columns'))?.text ?? '',
      )
    )
      return true;
  }
  return false;
}

function getReplicaSyncState(replica: ClickHouseReplica): ReplicaSyncState {
  if (replica.active == null) return replica.active === null ? 'gone' : 'unknown';
  return replica.isLost || replica.isCloning || isReplicaBehind(replica) ? 'behind' : 'inSync';
}

function formatReplicaState(replica: ClickHouseReplica): LensCell {
  if (replica.isCloning) return renderLensTemplate(CLICKHOUSE_LABELS.cloning);
  if (replica.isLost) return createHighlightedCell('error', CLICKHOUSE_LABELS.lost);
  if (replica.active == null)
    return replica.active === null ? createHighlightedCell('error', CLICKHOUSE_LABELS.inactive) : null;
  return isReplicaBehind(replica)
    ? createHighlightedCell('warning', CLICKHOUSE_LABELS.behind)
    : renderLensTemplate(CLICKHOUSE_LABELS.active);
}

function buildTables(
  tables: readonly ClickHouseTable[],
  tableReplicas: readonly ClickHouseTableReplica[],
  tasks: readonly ClickHouseDdlTask[],
): LensTable[] {
  return [
    buildLensTable(CLICKHOUSE_UI_TABLE_HEADINGS.tables, tables, (table) => ({
      path: table.path,
      cells: {
        table: table.name,
        replicas: { copies: table.replicas.map((each) => ({ name: each.name, state: getReplicaSyncState(each) })) },
        log: table.log,
        partitions: table.partitions,
        nodes: countTableNodes(table),
      },
    })),
    buildLensTable(CLICKHOUSE_UI_TABLE_HEADINGS.replicas, tableReplicas, (tableReplica) => {
      const { path, name, of, active, host, toCopy, queued, oldest, parts } = tableReplica;
      return {
        path,
        session: active?.session,
        is: { inactive: active === null, behind: isReplicaBehind(tableReplica) },
        cells: {
          table: of.name,
          replica: name,
          state: formatReplicaState(tableReplica),
          host: getClickHouseField(host, 'host'),
          toCopy,
          queued,
          oldestMs: oldest?.ageMs,
          parts,
        },
        fields: oldest ? [[oldest.name, describeReplicationLogEntry(oldest.text)]] : [],
      };
    }),
    buildLensTable(
      CLICKHOUSE_UI_TABLE_HEADINGS.mutations,
      tables.flatMap((of) => of.mutations.map((mutation) => ({ ...mutation, of }))),
      ({ path, of, text, ageMs, waitsFor }) => ({
        path,
        cells: {
          table: of.name,
          command: maskSqlStrings(getClickHouseField(text, 'commands')),
          waitsFor: waitsFor.join(', '),
          ageMs,
        },
      }),
    ),
    buildLensTable(
      CLICKHOUSE_UI_TABLE_HEADINGS.ddl,
      tasks.toReversed(),
      ({ path, query, hosts, waitsFor, failedOn, ageMs }) => ({
        path,
        is: { waiting: waitsFor.length > 0, failed: failedOn.length > 0 },
        cells: { query, hosts, waitsFor: waitsFor.join(', '), failedOn: failedOn.join(', '), ageMs },
      }),
    ),
  ];
}
