/**
 * Warns about the copy of a ClickHouse table that has been altered. Each replica stores the version of the table's
 * `metadata` znode in its `metadata_version`, and an ALTER sets `metadata` only if it still has that version
 * (StorageReplicatedMergeTree::alter). But a new znode starts at version 0.
 */

import { decodeUtf8 } from '../../base/utf8.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import type { NodeWriteDecision } from './decide.ts';
import type { NodeWriteStrategy } from './strategy.ts';

/** Matches `orders/replicas/ch1/metadata_version`, and captures `orders/`. */
const REPLICA_VERSION = /^(|.*\/)replicas\/[^/]+\/metadata_version$/;
/** Matches `orders/metadata`, but not a replica's own `orders/replicas/ch1/metadata`. */
const TABLE_METADATA = /(?:^|\/)(?<!(?:^|\/)replicas\/[^/]+\/)metadata$/;
const MAX_VERSION_DIGITS = 10;

/** Whether a znode shows by its stat alone that it belongs to an altered table. ClickHouse sets it on each ALTER. */
export const isAlteredReplicaVersion = (path: string, version: number): boolean =>
  version > 0 && REPLICA_VERSION.test(path);

interface Table {
  readonly metadataPath: string;
  /** The version of `metadata` in the target after the job. */
  readonly version: number;
  /** The first replica's version that is higher. Each table gets one warning. */
  warnedPath?: string;
}

/** Adds the warning `tableVersionReset`. A table's `metadata` precedes its `replicas` in traversal order. */
export function warnAboutTableVersions(strategy: NodeWriteStrategy): NodeWriteStrategy {
  let table: Table | null = null;

  function isAheadOfTable(path: string, { data }: NodeRecord): boolean {
    if (table === null || data === null || data.length > MAX_VERSION_DIGITS) return false;
    if (table.metadataPath !== `${REPLICA_VERSION.exec(path)?.[1]}metadata`) return false;

    if (Number(decodeUtf8(data)) > table.version) table.warnedPath ??= path;
    return table.warnedPath === path;
  }

  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      const source = asNodeRecord(a);
      if (choice === null || source === null) return choice;

      const { decision } = choice;
      if (path.endsWith('metadata') && TABLE_METADATA.test(path)) {
        const version = predictVersion(decision, asNodeRecord(b));
        table = version === null ? null : { metadataPath: path, version };
      }
      if (!path.endsWith('metadata_version') || !isAheadOfTable(path, source)) return choice;

      return { ...choice, decision: { ...decision, warnings: [...(decision.warnings ?? []), 'tableVersionReset'] } };
    },
  };
}

function predictVersion({ action, differences }: NodeWriteDecision, current: NodeRecord | null): number | null {
  if (action === 'create') return 0;
  if (current?.stat == null) return null;
  return action === 'change' && differences.includes('data') ? current.stat.version + 1 : current.stat.version;
}
