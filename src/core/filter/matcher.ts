/**
 * Evaluates a filter against a znode whose data may be only partly known. A result of true or false never changes when
 * more data is read, so the caller can stop reading as soon as it has one.
 */

import type { Acl } from '../model/acl.ts';
import type { Stat } from '../model/stat.ts';
import { decodedName, isWithin, nodeName, splitSequence, topOf } from '../model/zpath.ts';
import { conditionsOf, type Bound, type Condition, type Filter } from './filter.ts';
import { fieldsAt, fieldText, parseJson } from './json-path.ts';
import type { Span } from './text-pattern.ts';

/** Null means that the result depends on data that has not been read. */
export type Verdict = boolean | null;

/** A znode to test against a filter. A null field is unknown. */
export interface Candidate {
  readonly path: string;
  readonly kind: 'persistent' | 'ephemeral' | 'container' | 'ttl' | null;
  readonly stat: Stat | null;
  readonly acl: readonly Acl[] | null;
  /** The znode's value as text. It is empty if the znode has no data. */
  readonly text: string | null;
  /** The value before decoding, if the stored form is also text, such as base64. */
  readonly storedText?: string | undefined;
  /** The size of the value, for sources that provide no stat. */
  readonly bytes?: number | undefined;
}

export interface Circumstances {
  readonly nowMs: number;
  /** The offset of the user's time zone from UTC. */
  readonly zoneMinutes: number;
  /** The session ids of each client IP address that the filter mentions. */
  readonly sessionsOf: ReadonlyMap<string, ReadonlySet<bigint>>;
  /** Set if the servers' connection lists may be incomplete. The machine of any other session is then unknown. */
  readonly listedSessions?: ReadonlySet<bigint> | undefined;
}

function combined(filter: Filter, judge: (condition: Condition) => Verdict): Verdict {
  if (!('of' in filter)) return judge(filter);
  if (filter.on === 'not') {
    const inner = combined(filter.of[0], judge);
    return inner === null ? null : !inner;
  }
  const deciding = filter.on === 'any';
  let verdict: Verdict = !deciding;
  for (const each of filter.of) {
    const one = combined(each, judge);
    if (one === deciding) return deciding;
    if (one === null) verdict = null;
  }
  return verdict;
}

export const verdictOn = (filter: Filter, node: Candidate, around: Circumstances): Verdict =>
  combined(filter, (condition) => meets(condition, node, around));

/** Whether the znode at `path`, or any of its descendants, can match the filter. */
export const mayLeadTo = (filter: Filter, path: string): boolean =>
  combined(filter, (condition) =>
    condition.on !== 'below' ? null : isWithin(path, condition.path) || (isWithin(condition.path, path) ? null : false),
  ) !== false;

/** Returns the deepest path whose subtree contains all possible matches. */
export function rootOf(filter: Filter): string {
  if (filter.on === 'below') return filter.path;
  if (filter.on === 'any') return topOf(filter.of.map(rootOf));
  return filter.on === 'all'
    ? filter.of.map(rootOf).reduce((deepest, root) => (root.length > deepest.length ? root : deepest), '/')
    : '/';
}

/** Returns the range in a value that matches the filter, or null if there is none. */
export function placeIn(filter: Filter, text: string): Span | null {
  for (const condition of conditionsOf(filter, true)) {
    const place = inValue(condition, text);
    if (place !== null) return place;
  }
  return null;
}

function meets(
  condition: Condition,
  { path, kind, stat, acl, text, storedText, bytes }: Candidate,
  around: Circumstances,
): Verdict {
  switch (condition.on) {
    case 'name':
    case 'path': {
      const name = condition.on === 'name' ? nodeName(path) : path;
      if (condition.pattern.find(name) !== null) return true;
      const decoded = condition.pattern.how === 'differs' ? null : decodedName(name);
      return decoded !== null && condition.pattern.find(decoded) !== null;
    }
    case 'below':
      return isWithin(path, condition.path);
    case 'value':
    case 'field': {
      const value = text ?? (stat?.dataLength === 0 ? '' : null);
      if (value === null) return null;
      const fits = inValue(condition, value) !== null;
      if (storedText === undefined || condition.on === 'field') return fits;
      const storedFits = inValue(condition, storedText) !== null;
      return condition.pattern.how === 'differs' ? fits && storedFits : fits || storedFits;
    }
    case 'kind':
      return condition.kind === 'sequential' ? splitSequence(nodeName(path)) !== null : kind && kind === condition.kind;
    case 'dataLength':
    case 'numChildren':
    case 'version': {
      const amount = stat?.[condition.on] ?? (condition.on === 'dataLength' ? bytes : undefined);
      return amount === undefined ? null : holds(amount, condition.bound);
    }
    case 'ctime':
    case 'mtime': {
      const { moment } = condition;
      const atMs =
        'agoMs' in moment
          ? around.nowMs - moment.agoMs
          : moment.atMs - (moment.local ? around.zoneMinutes * 60_000 : 0);
      return stat && Number(stat[condition.on]) < atMs === condition.before;
    }
    case 'session':
      return stat && stat.ephemeralOwner === condition.session;
    case 'machine':
      return stat && isOwnedBy(condition.address, stat.ephemeralOwner, around);
    case 'acl':
      return (
        acl &&
        acl.some(
          (entry) => (entry.perms & condition.perms) === condition.perms && namesOf(entry).includes(condition.who),
        )
      );
  }
}

function isOwnedBy(machine: string, owner: bigint, { sessionsOf, listedSessions }: Circumstances): Verdict {
  if (owner !== 0n && listedSessions?.has(owner) === false) return null;
  return sessionsOf.get(machine)?.has(owner) === true;
}

/**
 * Returns the names by which a filter can refer to an ACL entry. For example, `digest`, `carl` and `digest:carl` all
 * match `digest:carl:hash`.
 */
function namesOf({ id: { scheme, id } }: Acl): string[] {
  const user = scheme === 'digest' ? id.replace(/:.*/, '') : id;
  return [scheme, id, user, `${scheme}:${id}`, `${scheme}:${user}`];
}

function holds(amount: number, { is, than }: Bound): boolean {
  if (is === '!=') return amount !== than;
  return amount === than ? is.endsWith('=') : is.startsWith(amount < than ? '<' : '>');
}

function inValue(condition: Condition, text: string): Span | null {
  if (condition.on === 'value') return condition.pattern.find(text);
  if (condition.on !== 'field') return null;
  const { path, test } = condition;
  const root = parseJson(text);
  const field = (root === null ? [] : fieldsAt(root, path)).find((each) => {
    if (test === null) return true;
    const value = fieldText(text, each);
    return 'find' in test
      ? test.find(value) !== null
      : value.trim() !== '' && !Number.isNaN(Number(value)) && holds(Number(value), test);
  });
  return field === undefined ? null : { start: field.offset, end: field.offset + field.length };
}
