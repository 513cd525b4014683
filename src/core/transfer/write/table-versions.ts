/**
 * Checks that a job leaves the version of a ClickHouse table's `metadata` equal to the one that its replicas store in
 * `metadata_version`. Otherwise the next ALTER fails. A version can never be lowered, so an overwrite needs consent.
 */

import { decodeUtf8 } from '../../base/utf8.ts';
import { findTableMetadataPath } from '../counters/application-numbers.ts';
import type { RaiseHazardFn } from '../hazard-gate.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord } from '../source.ts';
import { addWarnings, isReported, overwritesData, type WriteRule, type ZnodeStep } from './step.ts';

/** Matches `orders/metadata`, but not a replica's own `orders/replicas/ch1/metadata`. */
const TABLE_METADATA = /(?:^|\/)(?<!(?:^|\/)replicas\/[^/]+\/)metadata$/;
/** The start of that znode's data (ReplicatedMergeTreeTableMetadata::write). */
const METADATA_SIGNATURE = 'metadata format version: ';
const MAX_VERSION_DIGITS = 10;

/** Whether the job raises the version of a table's `metadata` that has this state in the target. */
type RaisesVersionFn = (current: NodeRecord | null) => boolean;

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

/**
 * Adds the warning `tableVersionReset`, and raises a hazard for an overwrite. A table's `metadata` precedes its
 * `replicas` in traversal order.
 */
export function guardTableVersions(raise: RaiseHazardFn, raisesVersion: RaisesVersionFn): WriteRule {
  let table: Table | null = null;

  function raiseOverwrite(overwritten: Table): void {
    if (overwritten.isRaised) return;
    overwritten.isRaised = true;
    raise('unequalTableVersions', overwritten.metadataPath);
  }

  function checkTable(step: ZnodeStep, source: NodeRecord): void {
    table = predictTable(step, source, raisesVersion);
    if (table === null || !table.isOverwritten || table.matchesSource) return;

    // A move has no plan, so it must not wait for the replicas if the data already shows that this is a table.
    if (source.stat !== null && hasMetadataSignature(source)) raiseOverwrite(table);
  }

  /** Returns whether this replica gets its table's warning. */
  function checkReplica(step: ZnodeStep, source: NodeRecord): boolean {
    if (table?.metadataPath !== findTableMetadataPath(step.path)) return false;

    const isOverwrite = table.isOverwritten || overwritesData(step);
    if (!differsFromTable(source, table, isOverwrite)) return false;
    if (isOverwrite) raiseOverwrite(table);

    table.warnedPath ??= step.path;
    return table.warnedPath === step.path;
  }

  return (step) => {
    const { path } = step;
    const source = asNodeRecord(step.source);
    if (!isReported(step) || source === null) return step;

    if (path.endsWith('metadata') && TABLE_METADATA.test(path)) checkTable(step, source);
    const isWarned = path.endsWith('metadata_version') && checkReplica(step, source);
    return isWarned ? addWarnings(step, 'tableVersionReset') : step;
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

function predictTable(step: ZnodeStep, source: NodeRecord, raisesVersion: RaisesVersionFn): Table | null {
  const current = asNodeRecord(step.target);
  const before = step.action === 'create' ? 0 : current?.stat?.version;
  if (before === undefined) return null;

  const isOverwritten = overwritesData(step);
  const written = isOverwritten ? before + 1 : before;
  const version = raisesVersion(current) ? Math.max(written, source.stat?.version ?? 0) : written;
  return { metadataPath: step.path, version, matchesSource: version === source.stat?.version, isOverwritten };
}
