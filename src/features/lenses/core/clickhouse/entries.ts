/**
 * Parses ClickHouse's text formats: ReplicatedMergeTreeLogEntry, ReplicatedMergeTreeMutationEntry,
 * ReplicatedMergeTreeAddress and DDLLogEntry.
 */

import { decodedName } from '../../../../core/model/zpath.ts';
import { HIDDEN } from '../../../../core/values/secrets.ts';
import { shortened } from '../kit/fields.ts';

/** Returns the unescaped value of the line `name: value`, or an empty string if there is no such line. */
export function lineOf(text: string | undefined, name: string): string {
  const line = text?.split('\n').find((each) => each.startsWith(`${name}: `)) ?? '';
  return line
    .slice(name.length + 2)
    .replace(/\\(.)/g, (_escape, letter: string) => ('nrt'.includes(letter) ? ' ' : letter))
    .trim();
}

/** Masks every string literal, because SQL passes passwords as unnamed arguments. */
export const withoutStrings = (sql: string): string => shortened(sql).replace(/'(?:[^'\\]|\\.|'')*'?/gs, `'${HIDDEN}'`);

/** Returns the action of a replication log or queue entry, such as `get all_2_2_0` or `merge a b into c`. */
export function actionOf(text: string): string {
  const lines = text.split('\n');
  const action = lines.slice(
    Math.max(
      0,
      lines.findIndex((line) => !line.includes(':')),
    ),
  );
  const end = action[0] === 'alter' ? 1 : action.findIndex((line) => line === '' || line.includes(':'));
  return shortened(action.slice(0, end < 0 ? undefined : end).join(' '));
}

/** Returns the hosts of an ON CLUSTER query, encoded as in their znode names. */
export const hostsOf = (text: string): string[] =>
  [...lineOf(text, 'hosts').matchAll(/'([^']+)'/g)].map(([, host = '']) => host);

/** Decodes a host's znode name, for example `ch%2D1:9000` to `ch-1:9000`. */
export const hostName = (name: string): string => decodedName(name) ?? name;
