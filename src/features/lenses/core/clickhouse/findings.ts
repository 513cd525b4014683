/** Finds the problems of ClickHouse's replicated tables and ON CLUSTER queries. */

import { joinMessages } from '#core/base/keyed-message.ts';
import { MS_PER_DAY, MS_PER_MINUTE } from '#core/base/units.ts';
import type { LensFinding } from '../../contract.ts';
import {
  renderLensTemplate,
  formatNameList,
  formatLocalizedDuration,
  type LensTemplateParams,
} from '../kit/phrases.ts';
import { createLensFindingFactory, LOCALIZED_NONE } from '../kit/report.ts';
import { RESTART_GRACE_MS } from '../kit/restarts.ts';
import { keepDestructiveStepsIf } from '../kit/steps.ts';
import type { LensTree } from '../kit/tree.ts';
import type { ClickHouseDdlTask } from './ddl-queue.ts';
import { describeReplicationLogEntry, getClickHouseField } from './entries.ts';
import { CLICKHOUSE_FINDING_TEXTS } from './finding-texts.ts';
import { countReplicationBacklog, isReplicaBehind, type ClickHouseReplica } from './replica.ts';
import type { ClickHouseTable } from './tables.ts';
import { CLICKHOUSE_LABELS } from './texts.ts';

/** The default of ClickHouse's `distributed_ddl_task_timeout` setting. */
const DDL_TIMEOUT_MS = 3 * MS_PER_MINUTE;
const LARGE_BACKLOG = 100;
const LONG_LOG = 10_000;
const MANY_PARTS = 10_000;
const MANY_PARTITIONS = 1_000;

const createFindings = createLensFindingFactory(CLICKHOUSE_FINDING_TEXTS);

/** A replica of a ClickHouse table. The `of` field holds the table. */
export type ClickHouseTableReplica = ClickHouseReplica & { readonly of: ClickHouseTable };
type QualifiedReplica = ClickHouseTableReplica & { readonly replica: string };

export const listClickHouseReplicas = (tables: readonly ClickHouseTable[]): ClickHouseTableReplica[] =>
  tables.flatMap((of) => of.replicas.map((replica) => ({ ...replica, of })));

/** Returns the replica with a name of the form `database.table (replica)`. */
export const qualifyReplicaName = (tableReplica: ClickHouseTableReplica): QualifiedReplica => ({
  ...tableReplica,
  replica: tableReplica.name,
  name: `${tableReplica.of.name} (${tableReplica.name})`,
});

/**
 * Returns the database and table names to use in an SQL statement for a replica. Each server may have its own name for
 * the same table.
 */
const describeTable = (table: ClickHouseTable, replica: ClickHouseReplica | undefined) => ({
  database: getClickHouseField(replica?.host, 'database') || table.database,
  table: getClickHouseField(replica?.host, 'table') || table.table,
  zkPath: table.path,
});

const findHealthyPeer = ({ of, path }: ClickHouseTableReplica): ClickHouseReplica | undefined =>
  of.replicas.find((other) => other.path !== path && other.active != null && !other.isCloning);

function describeReplica(tableReplica: QualifiedReplica): LensTemplateParams {
  const { of, replica, oldest, parts = 0, missedMs } = tableReplica;
  const peer = findHealthyPeer(tableReplica);
  const onPeer = describeTable(of, peer);
  return {
    ...describeTable(of, tableReplica),
    replica,
    parts,
    backlog: countReplicationBacklog(tableReplica),
    age: formatLocalizedDuration(missedMs),
    oldest: oldest
      ? renderLensTemplate(CLICKHOUSE_LABELS.oldest, {
          action: describeReplicationLogEntry(oldest.text),
          age: formatLocalizedDuration(oldest.ageMs),
        })
      : '',
    peer: peer?.name ?? '',
    peerDatabase: onPeer.database,
    peerTable: onPeer.table,
  };
}

export function findClickHouseProblems(
  tree: LensTree,
  tables: readonly ClickHouseTable[],
  tasks: readonly ClickHouseDdlTask[],
): LensFinding[] {
  const tableReplicas = listClickHouseReplicas(tables).map(qualifyReplicaName);
  return [
    ...createFindings(
      'noTables',
      tables.length === 0 && tree.reader.hasReadEverything ? [{ name: '', path: tree.root }] : [],
    ),
    ...findMissingMetadata(tables, tableReplicas),
    ...findDifferentMetadata(tableReplicas),
    ...findUnavailableReplicas(tables, tableReplicas),
    ...findBacklogs(tables, tableReplicas),
    ...findQueryProblems(tables, tasks),
  ];
}

function findMissingMetadata(
  tables: readonly ClickHouseTable[],
  tableReplicas: readonly QualifiedReplica[],
): LensFinding[] {
  const tableSubjects = tables.map((of) => ({ ...of, of, copy: of.replicas[0] }));
  const subjects = [
    ...tableSubjects,
    ...tableReplicas.map((tableReplica) => ({
      ...tableReplica,
      copy: { ...tableReplica, name: tableReplica.replica },
    })),
  ]
    .filter(({ lacks }) => lacks.length > 0)
    // Missing znodes may only mean that the replica is being dropped. ClickHouse first marks the replica as lost, and
    // then deletes its znodes one by one. So the finding is confirmed only for a replica that is known not to be marked
    // as lost.
    .map((subject) => ({ ...subject, confidence: subject.copy?.isLost === false ? undefined : ('inferred' as const) }));
  return createFindings('metadataMissing', subjects, ({ of, copy: tableReplica, lacks }) => ({
    ...describeTable(of, tableReplica),
    replica: tableReplica?.name ?? '',
    lacks: formatNameList(lacks),
  }));
}

function findDifferentMetadata(tableReplicas: readonly QualifiedReplica[]): LensFinding[] {
  const subjects = tableReplicas.flatMap((tableReplica) => {
    const mismatch = tableReplica.of.mismatches.get(tableReplica.path);
    return mismatch ? [{ ...tableReplica, ...mismatch }] : [];
  });
  const formatValue = (value: string) => (value === '' ? LOCALIZED_NONE : value);
  const describe = (subject: (typeof subjects)[number]): LensTemplateParams => ({
    ...describeReplica(subject),
    differences: joinMessages(
      'semicolon',
      subject.differences.map(({ field, onReplica, onTable }) =>
        renderLensTemplate(CLICKHOUSE_LABELS.difference, {
          field,
          onReplica: formatValue(onReplica),
          onTable: formatValue(onTable),
        }),
      ),
    ),
  });
  return [
    ...createFindings(
      'metadataDiffers',
      subjects.filter(({ isChecked }) => isChecked),
      describe,
    ),
    ...createFindings(
      'metadataUnchecked',
      subjects.filter(({ isChecked }) => !isChecked),
      describe,
    ),
  ];
}

function findUnavailableReplicas(
  tables: readonly ClickHouseTable[],
  tableReplicas: readonly QualifiedReplica[],
): LensFinding[] {
  // Leave out the replicas whose metadata is missing. A restart does not help them, and they are reported in a separate
  // finding.
  const intact = tableReplicas.filter(({ of, lacks, isNew }) => of.lacks.length + lacks.length === 0 && !isNew);
  const inactive = intact.filter(({ active, isLost, of }) => active === null && !isLost && !of.isOffline);
  const hasLasted = ({ missedMs = 0 }: ClickHouseReplica): boolean => missedMs > RESTART_GRACE_MS;
  const offline = tables.filter((table) => table.isOffline && intact.some(({ of }) => of === table));
  // Suggest SYSTEM DROP REPLICA only if a healthy replica remains. Dropping the last usable replica would remove the
  // table's metadata.
  const reportReplicas = (
    code: keyof typeof CLICKHOUSE_FINDING_TEXTS,
    subjects: readonly QualifiedReplica[],
  ): LensFinding[] =>
    keepDestructiveStepsIf(subjects.slice(0, 1).some(findHealthyPeer), createFindings(code, subjects, describeReplica));
  return [
    ...createFindings('abandoned', offline, (table) => {
      const replica = table.replicas.find(({ isLost }) => !isLost) ?? table.replicas[0];
      return { ...describeTable(table, replica), replica: replica?.name ?? '' };
    }),
    ...reportReplicas('inactive', inactive.filter(hasLasted)),
    ...reportReplicas(
      'lost',
      intact.filter(({ isLost }) => isLost),
    ),
    ...reportReplicas(
      'maybeRestarting',
      inactive.filter((tableReplica) => !hasLasted(tableReplica)),
    ),
    ...reportReplicas(
      'cloning',
      tableReplicas.filter(({ isCloning }) => isCloning),
    ),
  ];
}

function findBacklogs(tables: readonly ClickHouseTable[], tableReplicas: readonly QualifiedReplica[]): LensFinding[] {
  const running = tableReplicas.filter(({ active }) => active !== null);
  // A server that has just started needs a moment to copy the entries that it missed.
  const isLate = (tableReplica: ClickHouseReplica): boolean =>
    isReplicaBehind(tableReplica) && (tableReplica.active?.ageMs ?? Infinity) > MS_PER_MINUTE;
  const catchingUp = running.filter(
    (tableReplica) =>
      !isLate(tableReplica) &&
      (isReplicaBehind(tableReplica) || countReplicationBacklog(tableReplica) >= LARGE_BACKLOG),
  );
  return [
    ...createFindings('behind', running.filter(isLate), describeReplica),
    ...createFindings('catchingUp', catchingUp, describeReplica),
    ...findLongLogs(tables),
    ...createFindings(
      'manyParts',
      tableReplicas.filter(({ parts = 0 }) => parts > MANY_PARTS),
      describeReplica,
    ),
    ...createFindings(
      'manyPartitions',
      tables.filter(({ partitions = 0 }) => partitions > MANY_PARTITIONS),
      ({ partitions = 0 }) => ({ partitions }),
    ),
  ];
}

function findLongLogs(tables: readonly ClickHouseTable[]): LensFinding[] {
  const long = tables.filter(({ log = 0 }) => log > LONG_LOG);
  const [last] =
    long[0]?.replicas.filter(({ isLost }) => !isLost).sort((a, b) => (b.toCopy ?? 0) - (a.toCopy ?? 0)) ?? [];
  const findings = createFindings('longLog', long, ({ log = 0 }) => ({ log, replica: last?.name ?? '' }));
  // Suggest repair steps only if a replica is far behind. If no replica is, the replication log is long because of the
  // table's settings.
  return (last?.toCopy ?? 0) >= LARGE_BACKLOG ? findings : findings.map((each) => ({ ...each, steps: [] }));
}

/** Finds mutations and ON CLUSTER queries that are stuck or have failed. */
function findQueryProblems(tables: readonly ClickHouseTable[], tasks: readonly ClickHouseDdlTask[]): LensFinding[] {
  const mutations = tables.flatMap((of) => of.mutations.map((mutation) => ({ ...mutation, of })));
  return [
    ...createFindings(
      'oldMutation',
      mutations.filter(({ ageMs }) => (ageMs ?? 0) > MS_PER_DAY),
      ({ of, ageMs, waitsFor }) => ({
        ...describeTable(of, undefined),
        age: formatLocalizedDuration(ageMs),
        waits: formatNameList(waitsFor),
      }),
    ),
    ...createFindings(
      'ddlWaits',
      tasks.filter(({ waitsFor, ageMs }) => waitsFor.length > 0 && (ageMs ?? 0) > DDL_TIMEOUT_MS),
      ({ waitsFor, ageMs }) => ({ waits: formatNameList(waitsFor), age: formatLocalizedDuration(ageMs) }),
    ),
    ...createFindings(
      'ddlFailed',
      tasks.filter(({ failedOn, hasSucceeded }) => failedOn.length > 0 && hasSucceeded),
      ({ failedOn }) => ({ hosts: formatNameList(failedOn) }),
    ),
  ];
}
