/** What a change to many does to each node, as its preview shows it. */

import type { OneOfMany } from '../../../contract/many.ts';
import { equalAcls, formatAcl, type Acl } from '../../../model/acl.ts';
import type { Stat } from '../../../model/stat.ts';
import { fromText, readText } from '../../editor/value/text-form.ts';
import { spliced, type Splice, type ValueEdit } from '../../editor/value/value-edits.ts';
import type { Marked } from '../view/marked-text.ts';

/** Characters on each side of a place: enough to see the name of a secret. */
const AROUND_MAX = 160;

export interface Changing {
  readonly path: string;
  readonly stat: Stat;
  /** How many differences it has; each is made when it comes into sight. */
  readonly places: number;
  readonly placeAt: (index: number) => { readonly goes: Marked; readonly comes: Marked };
}

export interface ChangingValue extends Changing {
  readonly data: Uint8Array<ArrayBuffer>;
}

export interface Staying {
  readonly path: string;
  /** Null while it is not said what is to change. */
  readonly stays: 'gone' | 'denied' | 'beyond' | 'binary' | 'same' | 'tooLarge' | 'notJson' | 'notProperties' | 'notThere' | null;
}

export const isChanging = <C extends Changing>(node: C | Staying): node is C => 'places' in node;

/** @param bytesMax of the value, with the node's path */
export function valuePreview(node: OneOfMany, edit: ValueEdit | null, bytesMax: number): ChangingValue | Staying {
  const { path } = node;
  if (node.kind !== 'value') return { path, stays: node.kind === 'acl' ? null : node.kind };
  const form = readText(node.data ?? new Uint8Array());
  // Protobuf and its like are often valid UTF-8, and break when a length changes.
  if (form === null || /[\u0000-\u0008\u000e-\u001f]/.test(form.text)) return { path, stays: 'binary' };
  const { text, bom } = form;
  const all = edit?.(text) ?? null;
  if (all === null || typeof all === 'string') return { path, stays: all };
  const splices = all.filter(({ start, end, text: put }) => text.slice(start, end) !== put);
  if (splices.length === 0) return { path, stays: 'same' };
  const units = splices.reduce((sum, { start, end, text: put }) => sum + put.length - (end - start), text.length);
  const data = units > bytesMax ? null : new Uint8Array(fromText(spliced(text, splices), bom));
  if (data === null || data.length + 3 * path.length > bytesMax) return { path, stays: 'tooLarge' };
  return {
    path, data, stat: node.stat, places: splices.length,
    placeAt(index) {
      const { start, end, text: put } = splices[index] as Splice;
      const around = { before: text.slice(Math.max(0, start - AROUND_MAX), start).replace(/^[^]*[\r\n]/, ''), after: text.slice(end, end + AROUND_MAX).replace(/[\r\n][^]*/, '') };
      const cut = (match: string): string => (match.length > 4 * AROUND_MAX ? `${match.slice(0, 4 * AROUND_MAX)}…` : match);
      return { goes: { ...around, match: cut(text.slice(start, end)) }, comes: { ...around, match: cut(put) } };
    },
  };
}

export function aclPreview(node: OneOfMany, acl: readonly Acl[]): Changing | Staying {
  const { path } = node;
  if (node.kind !== 'acl') return { path, stays: node.kind === 'value' ? null : node.kind };
  if (equalAcls(node.acl, acl)) return { path, stays: 'same' };
  /** Its own entries are tinted; those that both have follow. */
  const beside = (one: readonly string[], other: readonly string[]): Marked =>
    ({ before: '', match: one.filter((entry) => !other.includes(entry)).join(' '), after: ` ${one.filter((entry) => other.includes(entry)).join(' ')}` });
  const [old, next] = [node.acl.map(formatAcl), acl.map(formatAcl)];
  return { path, stat: node.stat, places: 1, placeAt: () => ({ goes: beside(old, next), comes: beside(next, old) }) };
}
