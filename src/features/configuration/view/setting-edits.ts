/**
 * Pure functions that update the pending edits of settings. An edit that changes nothing is dropped. An edit that
 * conflicts with another client's change is not written until the user resolves the conflict.
 */

import type { Setting } from '../contract.ts';
import type { Stat } from '../../../core/model/stat.ts';

export type SettingData = Uint8Array<ArrayBuffer> | null;

/** The data and stat of a znode at the time it was read. */
export interface SettingNow {
  readonly data: SettingData;
  readonly stat: Stat;
}

export interface SettingEdit {
  readonly path: string;
  /** The znode state on which the edit is based. */
  readonly before: SettingNow;
  readonly data: SettingData;
  /**
   * The znode after a conflicting change by another client. It is null if the znode was deleted, and undefined if there
   * is no conflict.
   */
  readonly theirs: SettingNow | null | undefined;
}

export type SettingEdits = ReadonlyMap<string, SettingEdit>;

/**
 * Compares two values, and treats null as equal to zero bytes. So typing into a null value and deleting the text again
 * is not an edit.
 */
export function isSameData(one: SettingData, other: SettingData): boolean {
  const a = one ?? new Uint8Array(0);
  const b = other ?? new Uint8Array(0);
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}

const isSameNode = (one: Stat, other: Stat): boolean =>
  one.version === other.version && one.czxid === other.czxid && one.ctime === other.ctime;

/** Returns the data and stat of a setting, or null if its value was not read. */
export const nowOf = ({ stat, value }: Setting): SettingNow | null =>
  stat === null || value.kind !== 'read' ? null : { data: value.data, stat };

export function withEdit(edits: SettingEdits, path: string, now: SettingNow, data: SettingData): SettingEdits {
  const next = new Map(edits);
  const known = edits.get(path);
  const before = known?.before ?? now;
  if (isSameData(before.data, data) && known?.theirs === undefined) next.delete(path);
  else next.set(path, { path, before, data, theirs: known?.theirs });
  return next;
}

export function withoutEdits(edits: SettingEdits, paths: Iterable<string>): SettingEdits {
  const next = new Map(edits);
  for (const path of paths) next.delete(path);
  return next;
}

/**
 * Compares the edits with the current znodes. Drops the edits that are already applied, and marks the conflicts.
 *
 * @param currentNodes The current state of each path, or null for a deleted znode.
 */
export function reconciled(edits: SettingEdits, found: Iterable<readonly [string, SettingNow | null]>): SettingEdits {
  const next = new Map(edits);
  for (const [path, now] of found) {
    const edit = next.get(path);
    if (edit === undefined) continue;
    if (now !== null && isSameData(now.data, edit.data)) next.delete(path);
    else next.set(path, { ...edit, theirs: now !== null && isSameNode(now.stat, edit.before.stat) ? undefined : now });
  }
  return next;
}

/**
 * Resolves a conflict in favour of the user's edit. The edit will overwrite the version that the user has seen, but not
 * a newer one.
 */
export function withMine(edits: SettingEdits, path: string): SettingEdits {
  const edit = edits.get(path);
  return edit?.theirs == null ? edits : new Map(edits).set(path, { ...edit, before: edit.theirs, theirs: undefined });
}
