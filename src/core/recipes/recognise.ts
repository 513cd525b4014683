/**
 * Determines which recipe a znode implements, who holds it and who is waiting. The input is the names of its children,
 * plus any stats and values that were read. Participants are ordered by sequence number, never by name. Unread data is
 * treated as unknown, and `wants` lists what else the caller should read.
 */

import { decodeUtf8 } from '../base/text.ts';
import { readInstance } from './instance.ts';
import { isEphemeral, isLasting, placeOf, rateParticipants, recogniseLine } from './line.ts';
import { isDistinctiveName, LEADER_NODES, readName, type NameRow } from './names.ts';
import { recogniseNameTable, recogniseSequence } from './naming.ts';
import { NOBODY, type Folder, type Recipe, type RecipeNode } from './node.ts';
import { inOrder } from './order.ts';
import { readObject, whoOf } from './who.ts';

export interface RecogniseOptions {
  /**
   * The maximum number of concurrent holders, if the user knows it. Curator's original InterProcessSemaphore otherwise
   * looks like a lock.
   */
  readonly limit?: number | null;
}

export function recognise(folder: Folder, { limit = null }: RecogniseOptions = {}): Recipe | null {
  return (
    leaderNode(folder) ??
    lease(folder) ??
    curatorSemaphore(folder) ??
    lockingQueue(folder) ??
    dubboInterface(folder) ??
    doubleBarrier(folder) ??
    service(folder) ??
    recogniseLine(folder, limit) ??
    queue(folder) ??
    kazooSemaphore(folder) ??
    members(folder) ??
    recogniseSequence(folder) ??
    recogniseNameTable(folder)
  );
}

function leaderNode({ path, stat, value }: Folder): Recipe | null {
  const found = LEADER_NODES.find((each) => each.path.test(path));
  // A znode that has ever had children is an ordinary parent that happens to have this name.
  if (found === undefined || (stat?.cversion ?? 0) !== 0) return null;
  return {
    ...NOBODY,
    kind: 'election',
    madeBy: found.madeBy,
    limit: 1,
    // Only the product's lens can decide whether a persistent znode is a problem. Kafka's /controller is persistent
    // during a KRaft migration.
    ephemeral: false,
    holders: [{ node: '', mode: null, stat: stat ?? null, who: whoOf(value), claimsLead: false }],
  };
}

/** Recognizes kazoo's NonBlockingLease: a persistent znode that stores the holder and the expiry time in UTC. */
function lease({ children }: Folder): Recipe | null {
  const node = children.find(({ name }) => name === 'lease_holder');
  if (node === undefined) return null;
  const { end } = (node.value == null ? null : readObject(decodeUtf8(node.value))) ?? {};
  const untilMs = typeof end === 'string' ? readUtc(end) : null;
  return {
    ...NOBODY,
    kind: 'lease',
    confidence: untilMs === null ? 'inferred' : 'confirmed',
    madeBy: 'kazoo NonBlockingLease',
    limit: 1,
    ephemeral: false,
    holders: [placeOf(node)],
    untilMs,
  };
}

/**
 * Parses a UTC time such as `2026-01-02T03:04:05` into Unix milliseconds, ignoring any fraction. Returns null if the
 * text is invalid. The day count starts each year in March, so that the leap day comes last.
 */
function readUtc(text: string): number | null {
  const match = /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)/.exec(text);
  if (match === null) return null;
  const [, year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = match.map(Number);
  const [marchYear, marchMonth] = month > 2 ? [year, month - 3] : [year - 1, month + 9];
  const leapDays = Math.floor(marchYear / 4) - Math.floor(marchYear / 100) + Math.floor(marchYear / 400);
  const days = marchYear * 365 + leapDays + Math.floor((153 * marchMonth + 2) / 5) + day - 1 - DAYS_TO_1970;
  return (((days * 24 + hour) * 60 + minute) * 60 + second) * 1000;
}

/** The number of days from 0000-03-01 to 1970-01-01. */
const DAYS_TO_1970 = 719_468;

const hasOnly = (children: readonly RecipeNode[], ...names: readonly string[]): boolean =>
  children.length === names.length && children.every(({ name }) => names.includes(name));

const rateNames = (nodes: readonly RecipeNode[]): Recipe['confidence'] =>
  nodes.some(({ name }) => isDistinctiveName(name)) ? 'confirmed' : 'inferred';

const ordered = (nodes: readonly RecipeNode[]): RecipeNode[] =>
  inOrder(
    nodes.flatMap((node) => {
      const sequence = readName(node.name)?.sequence ?? null;
      return sequence === null ? [] : [{ ...node, sequence }];
    }),
  );

/**
 * Recognizes Curator's InterProcessSemaphoreV2. An acquiring client holds the mutex in `locks`, and creates its znode
 * in `leases` before a lease is free. So if there are waiters and more than one lease znode, the last lease znode
 * belongs to the first waiter.
 */
function curatorSemaphore({ children, beside }: Folder): Recipe | null {
  // `locks` is a container, which the server removes when no client waits.
  const hasLocks = hasOnly(children, 'locks', 'leases');
  if (!hasLocks && !hasOnly(children, 'leases')) return null;
  const leases = beside?.['/leases'];
  const locks = beside?.['/locks'];
  const base = { ...NOBODY, kind: 'semaphore', madeBy: 'Curator InterProcessSemaphoreV2' } as const;
  if (leases === undefined || locks === undefined) return { ...base, wants: ['/leases', '/locks'] };
  if (leases.some(({ name }) => readName(name)?.row?.role !== 'lease')) return null;
  if (!hasLocks && leases.length === 0) return null;
  const held = ordered(leases);
  const line = ordered(locks);
  const isFull = line.length > 0 && held.length > 1;
  const settled = line.length > 0 && held.length === 1 ? 1 : 0;
  return {
    ...base,
    confidence: rateParticipants(leases),
    limit: isFull ? held.length - 1 : null,
    holders: (isFull ? held.slice(0, -1) : held).map((node) => placeOf(node, '/leases')),
    waiting: line.slice(settled).map((node) => placeOf(node, '/locks')),
  };
}

/** Matches the short-lived receipt znode that our own `queue.put` creates next to `entries`. */
const PUT_RECEIPT = /^_c_[-0-9a-f]{36}-put$/;

/** Recognizes kazoo's LockingQueue, which has a znode in `taken` for each claimed entry. */
function lockingQueue({ children, beside }: Folder): Recipe | null {
  if (
    !hasOnly(
      children.filter(({ name }) => !PUT_RECEIPT.test(name)),
      'entries',
      'taken',
    )
  )
    return null;
  const entries = beside?.['/entries'];
  const taken = beside?.['/taken'];
  const base = { ...NOBODY, kind: 'queue', madeBy: 'kazoo LockingQueue', ephemeral: false } as const;
  if (entries === undefined || taken === undefined) return { ...base, wants: ['/entries', '/taken'] };
  const inWork = new Set(taken.map(({ name }) => name));
  return {
    ...base,
    confidence: rateNames(entries),
    holders: ordered(taken).map((node) => placeOf(node, '/taken')),
    waiting: inQueue(entries.filter(({ name }) => !inWork.has(name))).map((node) => placeOf(node, '/entries')),
  };
}

function doubleBarrier({ children }: Folder): Recipe | null {
  const inside = children.filter(({ name }) => name !== 'ready');
  if (inside.length === 0 || inside.length === children.length) return null;
  if (inside.some((node) => isLasting(node) || readName(node.name)?.sequence != null)) return null;
  return { ...NOBODY, kind: 'barrier', madeBy: 'DoubleBarrier', holders: inside.map((node) => placeOf(node)) };
}

/** Sorts queue items in the order in which they are taken: by priority or due time, and then by sequence number. */
function inQueue(nodes: readonly RecipeNode[]): RecipeNode[] {
  const rank = new Map(nodes.map(({ name }) => [name, readName(name)?.rank ?? '']));
  const of = ({ name }: RecipeNode): string => rank.get(name) ?? '';
  return ordered(nodes).sort((a, b) => (of(a) < of(b) ? -1 : of(a) > of(b) ? 1 : 0));
}

const rowsOf = (children: readonly RecipeNode[], role: NameRow['role']): (NameRow & { node: RecipeNode })[] =>
  children.flatMap((node) => {
    const row = readName(node.name)?.row ?? null;
    return row?.role === role ? [{ ...row, node }] : [];
  });

function queue({ children }: Folder): Recipe | null {
  const items = rowsOf(children, 'item');
  if (items.length === 0) return null;
  return {
    ...NOBODY,
    kind: 'queue',
    confidence: rateNames(items.map(({ node }) => node)),
    madeBy: items[0]?.madeBy ?? null,
    ephemeral: false,
    waiting: inQueue(items.map(({ node }) => node)).map((node) => placeOf(node)),
  };
}

const HEX_NAME = /^[0-9a-f]{32}$/;

/**
 * Recognizes kazoo's Semaphore. The parent's value is the maximum number of holders, and waiters queue in a sibling
 * lock znode.
 */
function kazooSemaphore({ children, value, beside, missing }: Folder): Recipe | null {
  if (children.length === 0 || !children.every(({ name }) => HEX_NAME.test(name)) || children.some(isLasting))
    return null;
  const limit = value == null ? Number.NaN : Number(decodeUtf8(value));
  if (value !== undefined && !(Number.isInteger(limit) && limit > 0)) return null;
  const line = beside?.['-__lock__'];
  const hasLock = line !== undefined && missing?.includes('-__lock__') !== true;
  // The holder of the sibling lock is itself waiting for a free lease.
  const waiting = ordered(line ?? []).map((node) => placeOf(node, '-__lock__'));
  return {
    ...NOBODY,
    kind: 'semaphore',
    // Any registry may use 32 hexadecimal digits as names, so only the sibling lock proves the recipe.
    confidence: hasLock ? 'confirmed' : 'inferred',
    madeBy: 'kazoo Semaphore',
    limit: Number.isInteger(limit) ? limit : null,
    holders: children.map((node) => placeOf(node)),
    waiting,
    wants: line === undefined ? ['-__lock__'] : [],
  };
}

const DUBBO_FOLDERS = ['providers', 'consumers', 'routers', 'configurators'];

/**
 * Recognizes a Dubbo interface, which lists its providers and its consumers under separate children
 * (ZookeeperRegistry).
 */
function dubboInterface({ path, children, beside }: Folder): Recipe | null {
  if (children.length === 0 || !children.every(({ name }) => DUBBO_FOLDERS.includes(name))) return null;
  const base = { ...NOBODY, kind: 'service', confidence: 'confirmed', madeBy: 'Dubbo' } as const;
  const providers = beside?.['/providers'];
  const consumers = beside?.['/consumers'];
  if (providers === undefined || consumers === undefined) return { ...base, wants: ['/providers', '/consumers'] };
  const all = [...providers, ...consumers];
  if (all.length === 0 ? !path.includes('/dubbo/') : all.some((node) => readInstance(node)?.madeBy !== 'Dubbo'))
    return null;
  return {
    ...base,
    holders: providers.map((node) => placeOf(node, '/providers')),
    waiting: consumers.map((node) => placeOf(node, '/consumers')),
  };
}

/**
 * Recognizes the instances of a service. Their names may be sequential, so only their values distinguish them from lock
 * contenders.
 */
function service({ path, children }: Folder): Recipe | null {
  const instance = children.map(readInstance).find((each) => each !== null);
  // Dubbo uses the same name format for consumers and rules as for providers.
  if (instance?.madeBy === 'Dubbo' && /\/(?:consumers|routers|configurators)$/.test(path)) return null;
  return instance == null
    ? null
    : {
        ...NOBODY,
        kind: 'service',
        confidence: instance.madeBy === null ? 'inferred' : 'confirmed',
        madeBy: instance.madeBy,
        holders: children.map((node) => placeOf(node)),
      };
}

/** Recognizes a group, whose members are ephemeral children of one parent. */
function members({ path, children }: Folder): Recipe | null {
  if (children.every(({ name }) => LEADER_NODES.some((each) => each.path.test(`${path}/${name}`)))) return null;
  const [named] = rowsOf(children, 'member');
  if (named !== undefined)
    return {
      ...NOBODY,
      kind: 'group',
      confidence: rateNames([named.node]),
      madeBy: named.madeBy,
      holders: rowsOf(children, 'member').map(({ node }) => placeOf(node)),
    };
  const isGroup =
    children.length > 0 && children.every((node) => isEphemeral(node) && readName(node.name)?.row?.role !== 'lease');
  return isGroup ? { ...NOBODY, kind: 'group', holders: children.map((node) => placeOf(node)) } : null;
}
