/**
 * Pure functions that update the pending edits of settings. An edit that changes nothing is dropped. An edit that
 * conflicts with another client's change is not written until the user resolves the conflict.
 */

import type { ConfigEntriesReport, ConfigEntry } from '../contract.ts';
import { toTextForSyntaxCheck } from '#app/values/view/use-syntax-check.ts';
import type { ValueSyntaxInput } from '#core/values/syntax/value-syntax.ts';
import type { Stat } from '#core/model/stat.ts';
import { isInSubtree } from '#core/model/znode-path.ts';

export type ConfigZnodeBytes = Uint8Array<ArrayBuffer> | null;

/** The data and stat of a znode at the time it was read. */
export interface ConfigZnodeDataAndStat {
  readonly data: ConfigZnodeBytes;
  readonly stat: Stat;
}

export interface PendingConfigEdit {
  readonly path: string;
  /** The znode state on which the edit is based. */
  readonly before: ConfigZnodeDataAndStat;
  readonly data: ConfigZnodeBytes;
  /**
   * The znode after a conflicting change by another client. It is null if the znode was deleted, and undefined if there
   * is no conflict.
   */
  readonly theirs: ConfigZnodeDataAndStat | null | undefined;
}

export type PendingConfigEdits = ReadonlyMap<string, PendingConfigEdit>;

/** Compares two znode values. Null differs from an empty value. */
export function isSameConfigData(one: ConfigZnodeBytes, other: ConfigZnodeBytes): boolean {
  if (one === null || other === null) return one === other;
  return one.length === other.length && one.every((byte, index) => byte === other[index]);
}

const isSameNodeVersion = (one: Stat, other: Stat): boolean =>
  one.version === other.version && one.czxid === other.czxid && one.ctime === other.ctime;

/** Returns the data and stat of a setting, or null if its value was not read. */
export const toConfigZnodeDataAndStat = ({ stat, value }: ConfigEntry): ConfigZnodeDataAndStat | null =>
  stat === null || value.kind !== 'read' ? null : { data: value.data, stat };

export const toSyntaxInput = ({ path, before, data }: PendingConfigEdit): ValueSyntaxInput => ({
  path,
  text: toTextForSyntaxCheck(data),
  previous: toTextForSyntaxCheck(before.data),
});

export function addConfigEdit(
  edits: PendingConfigEdits,
  path: string,
  current: ConfigZnodeDataAndStat,
  data: ConfigZnodeBytes,
  keepsDraft = false,
): PendingConfigEdits {
  const next = new Map(edits);
  const existing = edits.get(path);
  const before = existing?.before ?? current;
  if (!keepsDraft && isSameConfigData(before.data, data) && existing?.theirs === undefined) next.delete(path);
  else next.set(path, { path, before, data, theirs: existing?.theirs });
  return next;
}

export function removeConfigEdits(edits: PendingConfigEdits, paths: Iterable<string>): PendingConfigEdits {
  const next = new Map(edits);
  for (const path of paths) next.delete(path);
  return next;
}

/**
 * Compares the edits with the current znodes. Drops the edits that are already applied, and marks the conflicts.
 *
 * @param currentNodes The current state of each path, or null for a deleted znode.
 */
export function reconcileConfigEdits(
  edits: PendingConfigEdits,
  currentNodes: Iterable<readonly [string, ConfigZnodeDataAndStat | null]>,
): PendingConfigEdits {
  const next = new Map(edits);
  for (const [path, current] of currentNodes) {
    const edit = next.get(path);
    if (edit === undefined) continue;
    if (current !== null && isSameConfigData(current.data, edit.data)) next.delete(path);
    else
      next.set(path, {
        ...edit,
        theirs: current !== null && isSameNodeVersion(current.stat, edit.before.stat) ? undefined : current,
      });
  }
  return next;
}

/** Whether a limit left znodes without a row. Unreadable znodes, and values beyond the size limit, do have rows. */
export const hasUnvisitedZnodes = (incomplete: ConfigEntriesReport['incomplete']): boolean =>
  incomplete.some((reason) => reason.kind === 'limit' && reason.unit !== 'bytes');

/** Marks the conflicts that a live update reveals. No edit is dropped, because the user may still be typing it. */
export function markConfigConflicts(
  edits: PendingConfigEdits,
  { settings, incomplete }: Pick<ConfigEntriesReport, 'settings' | 'incomplete'>,
): PendingConfigEdits {
  const currentNodes = [...edits.keys()].flatMap((path): [string, ConfigZnodeDataAndStat | null][] => {
    const setting = settings.find((each) => each.path === path);
    const current = setting && toConfigZnodeDataAndStat(setting);
    if (current) return [[path, current]];
    // A znode without a row can still exist as an empty parent, or below an unreadable znode.
    const mayExist = (each: ConfigEntry): boolean =>
      isInSubtree(each.path, path) || (each.value.kind !== 'read' && isInSubtree(path, each.path));
    return hasUnvisitedZnodes(incomplete) || settings.some(mayExist) ? [] : [[path, null]];
  });
  const reconciled = reconcileConfigEdits(edits, currentNodes);
  return new Map([...edits].map(([path, edit]) => [path, reconciled.get(path) ?? { ...edit, theirs: undefined }]));
}

/**
 * Resolves a conflict by keeping the user's edit. The edit will overwrite the other client's version that was shown to
 * the user. If the znode changes again, that is a new conflict.
 */
export function resolveConflictByKeepingUserEdit(edits: PendingConfigEdits, path: string): PendingConfigEdits {
  const edit = edits.get(path);
  return edit?.theirs == null ? edits : new Map(edits).set(path, { ...edit, before: edit.theirs, theirs: undefined });
}
