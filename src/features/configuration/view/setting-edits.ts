/**
 * Edits of settings that wait to be written together. Pure: each function takes edits and gives the next ones. Must hold: an
 * edit that changes nothing is none; one whose node somebody else has changed is not written before a person decided.
 */

import type { Setting } from '../contract.ts';
import type { Stat } from '../../../core/model/stat.ts';

export type SettingData = Uint8Array<ArrayBuffer> | null;

/** A node as it was read. */
export interface SettingNow {
  readonly data: SettingData;
  readonly stat: Stat;
}

export interface SettingEdit {
  readonly path: string;
  /** What it was made from. */
  readonly before: SettingNow;
  readonly data: SettingData;
  /** What somebody else made of it meanwhile (null: deleted it); undefined: nobody did. */
  readonly theirs: SettingNow | null | undefined;
}

export type SettingEdits = ReadonlyMap<string, SettingEdit>;

/** Null is no data; what is typed and taken away again leaves none, and not zero bytes. */
export function isSameData(one: SettingData, other: SettingData): boolean {
  const a = one ?? new Uint8Array(0);
  const b = other ?? new Uint8Array(0);
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}

const isSameNode = (one: Stat, other: Stat): boolean =>
  one.version === other.version && one.czxid === other.czxid && one.ctime === other.ctime;

/** The value as it was read; null where it was not. */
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

/** Sets edits beside nodes as they are now. @param found null: it is gone */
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

/** A person has seen what somebody else wrote, and wants the edit over that and nothing newer. */
export function withMine(edits: SettingEdits, path: string): SettingEdits {
  const edit = edits.get(path);
  return edit?.theirs == null ? edits : new Map(edits).set(path, { ...edit, before: edit.theirs, theirs: undefined });
}
