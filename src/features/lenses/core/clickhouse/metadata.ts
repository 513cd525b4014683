/**
 * Compares a replica's `metadata` and `metadata_version` with its table's. An ALTER writes the table's `metadata` and a
 * log entry in one transaction. Each replica then executes that entry, which copies the text and the znode's version
 * (StorageReplicatedMergeTree::alter and executeMetadataAlter).
 */

import { splitSequenceSuffix } from '#core/model/znode-path.ts';
import type { LensTree, LensZnodeWithData } from '../kit/tree.ts';
import { describeReplicationLogEntry, maskSqlStrings } from './entries.ts';
import { normalizeExpression } from './expressions.ts';
import { MAX_LISTED_REPLICATION_ENTRIES, readReplicaMetadata, type ClickHouseReplicaZnodes } from './replica.ts';

/** The number of a replica's pending entries that are searched for an ALTER. */
export const MAX_ENTRIES_SEARCHED_FOR_ALTER = 500;
const ENTRIES_PER_STEP = 50;
/** Only newer releases write these fields, so a replica may have them without its table, or the reverse. */
const OPTIONAL_FIELDS = [
  'granularity bytes',
  'merge parameters format version',
  'version column',
  'is_deleted column',
  'columns to sum',
  'graphite hash',
];

/** An absent field has an empty value. */
export interface MetadataDifference {
  readonly field: string;
  readonly onReplica: string;
  readonly onTable: string;
}

export interface MetadataMismatch {
  readonly differences: readonly MetadataDifference[];
  /** False if a pending ALTER could not be ruled out. */
  readonly isChecked: boolean;
}

function parseFields(text: string): Map<string, string> {
  const lines = text.split('\n').map((line) => /^([\w ]+):(.*)$/s.exec(line));
  return new Map(lines.flatMap((match) => (match ? [[match[1] ?? '', (match[2] ?? '').trim()] as const] : [])));
}

function listDifferences(
  shared: LensZnodeWithData,
  { text, version }: ClickHouseReplicaZnodes['metadata'],
): MetadataDifference[] {
  const own = parseFields(text ?? '');
  const expected = parseFields(shared.text);
  const differences = [...new Set(own.size === 0 ? [] : [...expected.keys(), ...own.keys()])]
    .filter((field) => !OPTIONAL_FIELDS.includes(field) || (own.has(field) && expected.has(field)))
    .map((field) => ({ field, onReplica: own.get(field) ?? '', onTable: expected.get(field) ?? '' }))
    .filter(({ onReplica, onTable }) => normalizeExpression(onReplica) !== normalizeExpression(onTable))
    .map(({ field, onReplica, onTable }) => ({
      field,
      onReplica: maskSqlStrings(onReplica),
      onTable: maskSqlStrings(onTable),
    }));
  // A file without timestamps has no versions either.
  if (version === undefined || shared.ageMs === null || version === shared.stat.version) return differences;
  return [{ field: 'metadata_version', onReplica: `${version}`, onTable: `${shared.stat.version}` }, ...differences];
}

/** Returns the paths of the entries that a replica has not executed, newest first, or undefined if they are unknown. */
async function listPendingEntries(table: LensTree, replica: ClickHouseReplicaZnodes): Promise<string[] | undefined> {
  const list = async (path: string): Promise<readonly string[] | undefined> =>
    ((await table.countChildren(path)) ?? 0) > MAX_LISTED_REPLICATION_ENTRIES ? undefined : table.listChildren(path);
  const { pointer, path } = replica;
  const [queue, log] = await Promise.all([list(`${path}/queue`), list('log')]);
  if (queue === undefined || log === undefined || pointer === undefined) return undefined;
  const uncopied = log.filter((name) => (splitSequenceSuffix(name)?.sequence ?? -1) >= pointer);
  return [...queue.map((name) => `${path}/queue/${name}`), ...uncopied.map((name) => `log/${name}`)].reverse();
}

/** @returns Undefined if some entries were not read. */
async function hasPendingAlter(table: LensTree, replica: ClickHouseReplicaZnodes): Promise<boolean | undefined> {
  const paths = await listPendingEntries(table, replica);
  if (paths === undefined) return undefined;
  let entriesRead = 0;
  for (let at = 0; at < Math.min(paths.length, MAX_ENTRIES_SEARCHED_FOR_ALTER); at += ENTRIES_PER_STEP) {
    const actions = await table.mapConcurrently(paths.slice(at, at + ENTRIES_PER_STEP), async (path) => {
      const entry = await table.read(path);
      return entry === undefined ? undefined : describeReplicationLogEntry(entry?.text ?? '');
    });
    if (actions.includes('alter')) return true;
    entriesRead += actions.length;
  }
  return entriesRead === paths.length ? false : undefined;
}

/**
 * @param shared The table's `metadata` znode.
 * @returns Null if the replica agrees with its table, or will once it has caught up.
 */
export async function findMetadataMismatch(
  table: LensTree,
  shared: LensZnodeWithData,
  replica: ClickHouseReplicaZnodes,
): Promise<MetadataMismatch | null> {
  const { metadata, isLost, isCloning, isNew, active } = replica;
  // These replicas take the metadata of another one. Before `metadata_version`, an ALTER had no log entry, and a
  // replica applied it when it started.
  if (isLost || isCloning || isNew || (metadata.version === undefined && active == null)) return null;
  const differences = listDifferences(shared, metadata);
  if (differences.length === 0) return null;
  const isPending = await hasPendingAlter(table, replica);
  if (isPending === true) return null;
  // The reads are not atomic. The replica may have executed an ALTER between them.
  const own = table.subtree(replica.path);
  const [sharedNow, ownNow] = await Promise.all([table.read('metadata'), readReplicaMetadata(own)]);
  const hasChanged =
    sharedNow?.stat.version !== shared.stat.version ||
    ownNow.text !== metadata.text ||
    ownNow.version !== metadata.version;
  return hasChanged ? null : { differences, isChecked: isPending === false };
}
