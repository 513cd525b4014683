/** ClickHouse's text values: ReplicatedMergeTreeLogEntry, ReplicatedMergeTreeMutationEntry, ReplicatedMergeTreeAddress and DDLLogEntry. */

import { decodedName } from '../../../../core/model/zpath.ts';
import { HIDDEN } from '../../../../core/values/secrets.ts';
import { shortened } from '../kit/fields.ts';

/** What follows `name: ` in its line, unescaped; empty where there is no such line. */
export function lineOf(text: string | undefined, name: string): string {
  const line = text?.split('\n').find((each) => each.startsWith(`${name}: `)) ?? '';
  return line
    .slice(name.length + 2)
    .replace(/\\(.)/g, (_escape, letter: string) => ('nrt'.includes(letter) ? ' ' : letter))
    .trim();
}

/** Passwords stand in SQL as arguments without a name, so every string is masked. */
export const withoutStrings = (sql: string): string => shortened(sql).replace(/'(?:[^'\\]|\\.|'')*'?/gs, `'${HIDDEN}'`);

/** What an entry of the log or of a queue asks for: `get all_2_2_0`, `merge a b into c`. */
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

/** The hosts of an ON CLUSTER query, as their nodes are named. */
export const hostsOf = (text: string): string[] =>
  [...lineOf(text, 'hosts').matchAll(/'([^']+)'/g)].map(([, host = '']) => host);

/** `ch%2D1:9000` is `ch-1:9000`. */
export const hostName = (name: string): string => decodedName(name) ?? name;
