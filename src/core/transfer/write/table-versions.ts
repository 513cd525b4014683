/**
 * Checks that a job leaves the version of a ClickHouse table's `metadata` equal to the one that its replicas store in
 * `metadata_version`. Otherwise the next ALTER fails. A version can never be lowered, so an overwrite needs consent.
 */

import { decodeUtf8 } from '../../base/utf8.ts';
import { findTableMetadataPath } from '../counters/application-numbers.ts';
import type { RaiseHazardFn } from '../hazard-gate.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import type { NodeWriteDecision } from './decide.ts';
import type { NodeWriteStrategy } from './strategy.ts';

/** Matches `orders/metadata`, but not a replica's own `orders/replicas/ch1/metadata`. */
const TABLE_METADATA = /(?:^|\/)(?<!(?:^|\/)replicas\/[^/]+\/)metadata$/;
/** The start of that znode's data (ReplicatedMergeTreeTableMetadata::write). */
const METADATA_SIGNATURE = 'metadata format version: ';
const MAX_VERSION_DIGITS = 10;

export interface TableVersionRules {
  readonly raise: RaiseHazardFn;
  /** Whether the job raises the version of a table's `metadata` that has this state in the target. */
  readonly raisesVersion: (current: NodeRecord | null) => boolean;
}

interface Table {
  readonly metadataPath: string;
  /** The version of `metadata` in the target after the job. */
  readonly version: number;
  /** Whether that is also its version in the source, so that a lower one of a replica is only a pending ALTER. */
  readonly matchesSource: boolean;
  readonly isOverwritten: boolean;
  /** The first replica's version that differs. Each table gets one warning. */
  warnedPath?: string;
  /** Whether its overwrite has been raised as a hazard. */
  isRaised?: true;
}

const overwritesData = ({ action, differences }: NodeWriteDecision): boolean =>
  action === 'change' && differences.includes('data');

/**
 * Adds the warning `tableVersionReset`. A table's `metadata` precedes its `replicas` in traversal order.
 *
 * @throws HazardRefusal from `choose` in a real job, for an overwrite that is not accepted.
 */
export function guardTableVersions(strategy: NodeWriteStrategy, rules: TableVersionRules): NodeWriteStrategy {
  let table: Table | null = null;

  function raiseOverwrite(overwritten: Table): void {
    if (overwritten.isRaised) return;
    overwritten.isRaised = true;
    rules.raise('unequalTableVersions', overwritten.metadataPath);
  }

  function checkTable(decision: NodeWriteDecision, source: NodeRecord, current: NodeRecord | null, path: string): void {
    table = predictTable(path, decision, source, current, rules);
    if (table === null || !table.isOverwritten || table.matchesSource) return;

    // A move has no plan, so it must not wait for the replicas if the data already shows that this is a table.
    if (source.stat !== null && hasMetadataSignature(source)) raiseOverwrite(table);
  }

  /** Returns whether this replica gets its table's warning. */
  function checkReplica(decision: NodeWriteDecision, source: NodeRecord, path: string): boolean {
    if (table?.metadataPath !== findTableMetadataPath(path)) return false;

    const isOverwrite = table.isOverwritten || overwritesData(decision);
    if (!differsFromTable(source, table, isOverwrite)) return false;
    if (isOverwrite) raiseOverwrite(table);

    table.warnedPath ??= path;
    return table.warnedPath === path;
  }

  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      const source = asNodeRecord(a);
      if (choice === null || source === null) return choice;

      const { decision } = choice;
      if (path.endsWith('metadata') && TABLE_METADATA.test(path)) checkTable(decision, source, asNodeRecord(b), path);
      if (!path.endsWith('metadata_version') || !checkReplica(decision, source, path)) return choice;

      return { ...choice, decision: { ...decision, warnings: [...(decision.warnings ?? []), 'tableVersionReset'] } };
    },
  };
}

const hasMetadataSignature = ({ data }: NodeRecord): boolean =>
  data !== null && decodeUtf8(data.subarray(0, METADATA_SIGNATURE.length)) === METADATA_SIGNATURE;

/** A replica may be behind its table, because it has not applied an ALTER yet. */
function differsFromTable({ data }: NodeRecord, table: Table, isOverwrite: boolean): boolean {
  if (data === null || data.length > MAX_VERSION_DIGITS) return false;

  const version = Number(decodeUtf8(data));
  if (version > table.version) return true;
  return version < table.version && isOverwrite && !table.matchesSource;
}

function predictTable(
  metadataPath: string,
  decision: NodeWriteDecision,
  source: NodeRecord,
  current: NodeRecord | null,
  { raisesVersion }: TableVersionRules,
): Table | null {
  const before = decision.action === 'create' ? 0 : current?.stat?.version;
  if (before === undefined) return null;

  const isOverwritten = overwritesData(decision);
  const written = isOverwritten ? before + 1 : before;
  const version = raisesVersion(current) ? Math.max(written, source.stat?.version ?? 0) : written;
  return { metadataPath, version, matchesSource: version === source.stat?.version, isOverwritten };
}
