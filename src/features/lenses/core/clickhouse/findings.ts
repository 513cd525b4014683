/** Finds the problems of ClickHouse's replicated tables and ON CLUSTER queries. */

import type { LensFinding } from '../../contract.ts';
import { DAY_MS, MINUTE_MS, say, some, span, type Facts } from '../kit/phrases.ts';
import { findingsBy } from '../kit/report.ts';
import { RESTART_GRACE_MS } from '../kit/restarts.ts';
import { keepDestructiveStepsIf } from '../kit/steps.ts';
import type { Tree } from '../kit/tree.ts';
import type { Task } from './ddl.ts';
import { actionOf, lineOf } from './entries.ts';
import { FINDINGS } from './finding-texts.ts';
import { countBacklog, isBehind, type Replica } from './replica.ts';
import type { Table } from './tables.ts';
import { WORDS } from './texts.ts';

/** ClickHouse's distributed_ddl_task_timeout. */
const DDL_TIMEOUT_MS = 3 * MINUTE_MS;
const LARGE_BACKLOG = 100;
const LONG_LOG = 10_000;
const MANY_PARTS = 10_000;
const MANY_PARTITIONS = 1_000;

const finding = findingsBy(FINDINGS);

/** A replica together with its table, which is in `of`. */
export type Copy = Replica & { readonly of: Table };
type QualifiedCopy = Copy & { readonly replica: string };

export const listCopies = (tables: readonly Table[]): Copy[] =>
  tables.flatMap((of) => of.replicas.map((replica) => ({ ...replica, of })));

/** Returns the replica with a name of the form `database.table (replica)`. */
export const qualify = (copy: Copy): QualifiedCopy => ({
  ...copy,
  replica: copy.name,
  name: `${copy.of.name} (${copy.name})`,
});

/** Each server may have its own name for a table, so a statement uses the names of the server on which it runs. */
const describeTable = (table: Table, replica: Replica | undefined) => ({
  database: lineOf(replica?.host, 'database') || table.database,
  table: lineOf(replica?.host, 'table') || table.table,
  zkPath: table.path,
});

const findHealthyPeer = ({ of, path }: Copy): Replica | undefined =>
  of.replicas.find((other) => other.path !== path && other.active != null && !other.isCloning);

function describeCopy(copy: QualifiedCopy): Facts {
  const { of, replica, oldest, parts = 0, missedMs } = copy;
  const peer = findHealthyPeer(copy);
  const onPeer = describeTable(of, peer);
  return {
    ...describeTable(of, copy),
    replica,
    parts,
    backlog: countBacklog(copy),
    age: span(missedMs),
    oldest: oldest ? say(WORDS.oldest, { action: actionOf(oldest.text), age: span(oldest.ageMs) }) : '',
    peer: peer?.name ?? '',
    peerDatabase: onPeer.database,
    peerTable: onPeer.table,
  };
}

export function findProblems(tree: Tree, tables: readonly Table[], tasks: readonly Task[]): LensFinding[] {
  const copies = listCopies(tables).map(qualify);
  return [
    ...finding('noTables', tables.length === 0 && tree.reader.isWhole ? [{ name: '', path: tree.root }] : []),
    ...findMissingMetadata(tables, copies),
    ...findUnavailableReplicas(tables, copies),
    ...findBacklogs(tables, copies),
    ...findQueryProblems(tables, tasks),
  ];
}

function findMissingMetadata(tables: readonly Table[], copies: readonly QualifiedCopy[]): LensFinding[] {
  const ofTables = tables.map((of) => ({ ...of, of, copy: of.replicas[0] }));
  const subjects = [...ofTables, ...copies.map((copy) => ({ ...copy, copy: { ...copy, name: copy.replica } }))]
    .filter(({ lacks }) => lacks.length > 0)
    // Dropping a replica marks it as lost and then deletes its znodes one by one. For a lost replica, a drop may
    // therefore be in progress.
    .map((subject) => ({ ...subject, confidence: subject.copy?.isLost === false ? undefined : ('inferred' as const) }));
  return finding('metadataMissing', subjects, ({ of, copy, lacks }) => ({
    ...describeTable(of, copy),
    replica: copy?.name ?? '',
    lacks: some(lacks),
  }));
}

function findUnavailableReplicas(tables: readonly Table[], copies: readonly QualifiedCopy[]): LensFinding[] {
  // A restart does not help if metadata is missing, and that case has its own finding.
  const intact = copies.filter(({ of, lacks, isNew }) => of.lacks.length + lacks.length === 0 && !isNew);
  const inactive = intact.filter(({ active, isLost, of }) => active === null && !isLost && !of.isOffline);
  const hasLasted = ({ missedMs = 0 }: Replica): boolean => missedMs > RESTART_GRACE_MS;
  const offline = tables.filter((table) => table.isOffline && intact.some(({ of }) => of === table));
  // SYSTEM DROP REPLICA on the last usable replica would remove the table's metadata.
  const reportCopies = (code: keyof typeof FINDINGS, subjects: readonly QualifiedCopy[]): LensFinding[] =>
    keepDestructiveStepsIf(subjects.slice(0, 1).some(findHealthyPeer), finding(code, subjects, describeCopy));
  return [
    ...finding('abandoned', offline, (table) => {
      const replica = table.replicas.find(({ isLost }) => !isLost) ?? table.replicas[0];
      return { ...describeTable(table, replica), replica: replica?.name ?? '' };
    }),
    ...reportCopies('inactive', inactive.filter(hasLasted)),
    ...reportCopies(
      'lost',
      intact.filter(({ isLost }) => isLost),
    ),
    ...reportCopies(
      'maybeRestarting',
      inactive.filter((copy) => !hasLasted(copy)),
    ),
    ...reportCopies(
      'cloning',
      copies.filter(({ isCloning }) => isCloning),
    ),
  ];
}

function findBacklogs(tables: readonly Table[], copies: readonly QualifiedCopy[]): LensFinding[] {
  const running = copies.filter(({ active }) => active !== null);
  // A server that has just started needs a moment to copy the entries that it missed.
  const isLate = (copy: Replica): boolean => isBehind(copy) && (copy.active?.ageMs ?? Infinity) > MINUTE_MS;
  const catchingUp = running.filter((copy) => !isLate(copy) && (isBehind(copy) || countBacklog(copy) >= LARGE_BACKLOG));
  return [
    ...finding('behind', running.filter(isLate), describeCopy),
    ...finding('catchingUp', catchingUp, describeCopy),
    ...findLongLogs(tables),
    ...finding(
      'manyParts',
      copies.filter(({ parts = 0 }) => parts > MANY_PARTS),
      describeCopy,
    ),
    ...finding(
      'manyPartitions',
      tables.filter(({ partitions = 0 }) => partitions > MANY_PARTITIONS),
      ({ partitions = 0 }) => ({ partitions }),
    ),
  ];
}

function findLongLogs(tables: readonly Table[]): LensFinding[] {
  const long = tables.filter(({ log = 0 }) => log > LONG_LOG);
  const [last] =
    long[0]?.replicas.filter(({ isLost }) => !isLost).sort((a, b) => (b.toCopy ?? 0) - (a.toCopy ?? 0)) ?? [];
  const findings = finding('longLog', long, ({ log = 0 }) => ({ log, replica: last?.name ?? '' }));
  // If every replica has copied the log, the table's settings keep it long, and no replica is to blame.
  return (last?.toCopy ?? 0) >= LARGE_BACKLOG ? findings : findings.map((each) => ({ ...each, steps: [] }));
}

/** Finds mutations and ON CLUSTER queries that are stuck or have failed. */
function findQueryProblems(tables: readonly Table[], tasks: readonly Task[]): LensFinding[] {
  const mutations = tables.flatMap((of) => of.mutations.map((mutation) => ({ ...mutation, of })));
  return [
    ...finding(
      'oldMutation',
      mutations.filter(({ ageMs }) => (ageMs ?? 0) > DAY_MS),
      ({ of, ageMs, waitsFor }) => ({ ...describeTable(of, undefined), age: span(ageMs), waits: some(waitsFor) }),
    ),
    ...finding(
      'ddlWaits',
      tasks.filter(({ waitsFor, ageMs }) => waitsFor.length > 0 && (ageMs ?? 0) > DDL_TIMEOUT_MS),
      ({ waitsFor, ageMs }) => ({ waits: some(waitsFor), age: span(ageMs) }),
    ),
    ...finding(
      'ddlFailed',
      tasks.filter(({ failedOn, hasSucceeded }) => failedOn.length > 0 && hasSucceeded),
      ({ failedOn }) => ({ hosts: some(failedOn) }),
    ),
  ];
}
