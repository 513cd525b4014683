/**
 * Determines which recipe (such as a lock or an election) a znode implements, which clients hold it and which are
 * waiting. The input is the names of the znode's children, plus any stats and data that were read. Participants are
 * ordered by sequence number, never by name. If more znodes must be read first, the result lists them in `wants`.
 */

import { decodeUtf8 } from '../base/utf8.ts';
import { parseServiceInstance } from './service-instance.ts';
import {
  isKnownToBeEphemeral,
  isKnownToBePersistent,
  toRecognizedParticipant,
  rateRecipeConfidence,
  recognizeLockOrElection,
} from './recognize-lock.ts';
import {
  nameAloneIdentifiesRecipe,
  SINGLE_ZNODE_ELECTION_PATTERNS,
  parseRecipeNodeName,
  type RecipeNamingRule,
} from './recipe-node-names.ts';
import { recognizeNameToAddressTable, recognizeIdGeneratorRecipe } from './recognize-naming.ts';
import {
  RECOGNIZED_RECIPE_DEFAULTS,
  type RecipeParentNode,
  type RecognizedRecipe,
  type RecipeChildNode,
} from './types.ts';
import { sortByCreationOrder } from './creation-order.ts';
import { parseJsonObject, extractParticipantIdentity } from './participant-identity.ts';

export interface RecognizeRecipeOptions {
  /**
   * The maximum number of concurrent holders, if the user knows it. Without this number, Curator's first semaphore
   * class (InterProcessSemaphore) looks exactly like a lock.
   */
  readonly limit?: number | null;
}

export function recognizeRecipe(
  parent: RecipeParentNode,
  { limit = null }: RecognizeRecipeOptions = {},
): RecognizedRecipe | null {
  return (
    recognizeLeaderNode(parent) ??
    recognizeLease(parent) ??
    recognizeCuratorSemaphore(parent) ??
    recognizeLockingQueue(parent) ??
    recognizeDubboInterface(parent) ??
    recognizeDoubleBarrier(parent) ??
    recognizeService(parent) ??
    recognizeLockOrElection(parent, limit) ??
    recognizeQueue(parent) ??
    recognizeKazooSemaphore(parent) ??
    recognizeGroup(parent) ??
    recognizeIdGeneratorRecipe(parent) ??
    recognizeNameToAddressTable(parent)
  );
}

function recognizeLeaderNode({ path, stat, value }: RecipeParentNode): RecognizedRecipe | null {
  const found = SINGLE_ZNODE_ELECTION_PATTERNS.find((each) => each.path.test(path));
  // A real leader znode never has children. A znode that has ever had a child (cversion is not 0) matches the name only
  // by coincidence.
  if (found === undefined || (stat?.cversion ?? 0) !== 0) return null;
  return {
    ...RECOGNIZED_RECIPE_DEFAULTS,
    kind: 'election',
    madeBy: found.madeBy,
    limit: 1,
    // A leader znode need not be ephemeral, so do not report a persistent one as a problem. For example, Kafka's
    // /controller is persistent during a KRaft migration.
    ephemeral: false,
    holders: [{ node: '', mode: null, stat: stat ?? null, who: extractParticipantIdentity(value), claimsLead: false }],
  };
}

/** Recognizes kazoo's NonBlockingLease: a persistent znode that stores the holder and the expiry time in UTC. */
function recognizeLease({ children }: RecipeParentNode): RecognizedRecipe | null {
  const node = children.find(({ name }) => name === 'lease_holder');
  if (node === undefined) return null;
  const { end } = (node.value == null ? null : parseJsonObject(decodeUtf8(node.value))) ?? {};
  const untilMs = typeof end === 'string' ? parseUtcTime(end) : null;
  return {
    ...RECOGNIZED_RECIPE_DEFAULTS,
    kind: 'lease',
    confidence: untilMs === null ? 'inferred' : 'confirmed',
    madeBy: 'kazoo NonBlockingLease',
    limit: 1,
    ephemeral: false,
    holders: [toRecognizedParticipant(node)],
    untilMs,
  };
}

/**
 * Parses a UTC time such as `2026-01-02T03:04:05` into Unix milliseconds, ignoring fractions of a second. Returns null
 * if the text is invalid.
 *
 * The calculation treats March as the first month, so that the leap day is the last day of the year.
 */
function parseUtcTime(text: string): number | null {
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

const hasOnly = (children: readonly RecipeChildNode[], ...names: readonly string[]): boolean =>
  children.length === names.length && children.every(({ name }) => names.includes(name));

const rateNames = (nodes: readonly RecipeChildNode[]): RecognizedRecipe['confidence'] =>
  nodes.some(({ name }) => nameAloneIdentifiesRecipe(name)) ? 'confirmed' : 'inferred';

const sortBySequence = (nodes: readonly RecipeChildNode[]): RecipeChildNode[] =>
  sortByCreationOrder(
    nodes.flatMap((node) => {
      const sequence = parseRecipeNodeName(node.name)?.sequence ?? null;
      return sequence === null ? [] : [{ ...node, sequence }];
    }),
  );

/**
 * Recognizes Curator's InterProcessSemaphoreV2. A client first takes the mutex in `locks`. It then creates its znode in
 * `leases`, even if no lease is free yet. So when clients are waiting, the newest of several lease znodes belongs to a
 * waiter, not to a holder.
 */
function recognizeCuratorSemaphore({ children, beside }: RecipeParentNode): RecognizedRecipe | null {
  // The `locks` child may be missing. It is a container znode, so the server deletes it when no client is waiting.
  const hasLocks = hasOnly(children, 'locks', 'leases');
  if (!hasLocks && !hasOnly(children, 'leases')) return null;

  const leases = beside?.['/leases'];
  const locks = beside?.['/locks'];
  const base = { ...RECOGNIZED_RECIPE_DEFAULTS, kind: 'semaphore', madeBy: 'Curator InterProcessSemaphoreV2' } as const;
  if (leases === undefined || locks === undefined) return { ...base, wants: ['/leases', '/locks'] };

  if (leases.some(({ name }) => parseRecipeNodeName(name)?.row?.role !== 'lease')) return null;
  if (!hasLocks && leases.length === 0) return null;

  const held = sortBySequence(leases);
  const waiters = sortBySequence(locks);
  const isFull = waiters.length > 0 && held.length > 1;
  const waitersWithLease = waiters.length > 0 && held.length === 1 ? 1 : 0;
  return {
    ...base,
    confidence: rateRecipeConfidence(leases),
    limit: isFull ? held.length - 1 : null,
    holders: (isFull ? held.slice(0, -1) : held).map((node) => toRecognizedParticipant(node, '/leases')),
    waiting: waiters.slice(waitersWithLease).map((node) => toRecognizedParticipant(node, '/locks')),
  };
}

/**
 * Matches the name of a receipt znode. When Zooscope's queue recipe adds an entry, it also creates such a short-lived
 * znode as a sibling of `entries`.
 */
const PUT_RECEIPT = /^_c_[-0-9a-f]{36}-put$/;

/** Recognizes kazoo's LockingQueue, which has a znode in `taken` for each claimed entry. */
function recognizeLockingQueue({ children, beside }: RecipeParentNode): RecognizedRecipe | null {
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
  const base = {
    ...RECOGNIZED_RECIPE_DEFAULTS,
    kind: 'queue',
    madeBy: 'kazoo LockingQueue',
    ephemeral: false,
  } as const;
  if (entries === undefined || taken === undefined) return { ...base, wants: ['/entries', '/taken'] };
  const claimed = new Set(taken.map(({ name }) => name));
  return {
    ...base,
    confidence: rateNames(entries),
    holders: sortBySequence(taken).map((node) => toRecognizedParticipant(node, '/taken')),
    waiting: sortQueueItems(entries.filter(({ name }) => !claimed.has(name))).map((node) =>
      toRecognizedParticipant(node, '/entries'),
    ),
  };
}

function recognizeDoubleBarrier({ children }: RecipeParentNode): RecognizedRecipe | null {
  const inside = children.filter(({ name }) => name !== 'ready');
  if (inside.length === 0 || inside.length === children.length) return null;
  if (inside.some((node) => isKnownToBePersistent(node) || parseRecipeNodeName(node.name)?.sequence != null))
    return null;
  return {
    ...RECOGNIZED_RECIPE_DEFAULTS,
    kind: 'barrier',
    madeBy: 'DoubleBarrier',
    holders: inside.map((node) => toRecognizedParticipant(node)),
  };
}

/** Sorts queue items in the order in which they are taken: by priority or due time, and then by sequence number. */
function sortQueueItems(nodes: readonly RecipeChildNode[]): RecipeChildNode[] {
  const rank = new Map(nodes.map(({ name }) => [name, parseRecipeNodeName(name)?.rank ?? '']));
  const of = ({ name }: RecipeChildNode): string => rank.get(name) ?? '';
  return sortBySequence(nodes).sort((a, b) => (of(a) < of(b) ? -1 : of(a) > of(b) ? 1 : 0));
}

const selectByRole = (
  children: readonly RecipeChildNode[],
  role: RecipeNamingRule['role'],
): (RecipeNamingRule & { node: RecipeChildNode })[] =>
  children.flatMap((node) => {
    const row = parseRecipeNodeName(node.name)?.row ?? null;
    return row?.role === role ? [{ ...row, node }] : [];
  });

function recognizeQueue({ children }: RecipeParentNode): RecognizedRecipe | null {
  const items = selectByRole(children, 'item');
  if (items.length === 0) return null;
  return {
    ...RECOGNIZED_RECIPE_DEFAULTS,
    kind: 'queue',
    confidence: rateNames(items.map(({ node }) => node)),
    madeBy: items[0]?.madeBy ?? null,
    ephemeral: false,
    waiting: sortQueueItems(items.map(({ node }) => node)).map((node) => toRecognizedParticipant(node)),
  };
}

const HEX_NAME = /^[0-9a-f]{32}$/;

/**
 * Recognizes kazoo's Semaphore. The parent's value is the maximum number of holders, and waiters queue in a sibling
 * lock znode.
 */
function recognizeKazooSemaphore({ children, value, beside, missing }: RecipeParentNode): RecognizedRecipe | null {
  if (
    children.length === 0 ||
    !children.every(({ name }) => HEX_NAME.test(name)) ||
    children.some(isKnownToBePersistent)
  )
    return null;
  const limit = value == null ? Number.NaN : Number(decodeUtf8(value));
  if (value !== undefined && !(Number.isInteger(limit) && limit > 0)) return null;
  const waiters = beside?.['-__lock__'];
  const hasLock = waiters !== undefined && missing?.includes('-__lock__') !== true;
  // A kazoo client takes the sibling lock `-__lock__` while it waits for a lease. All contenders for that lock
  // therefore count as waiting, including the lock's holder.
  const waiting = sortBySequence(waiters ?? []).map((node) => toRecognizedParticipant(node, '-__lock__'));
  return {
    ...RECOGNIZED_RECIPE_DEFAULTS,
    kind: 'semaphore',
    // kazoo names its lease znodes with 32 hex digits, but other software uses such names too. Only the sibling
    // `-__lock__` znode proves that this is a kazoo Semaphore.
    confidence: hasLock ? 'confirmed' : 'inferred',
    madeBy: 'kazoo Semaphore',
    limit: Number.isInteger(limit) ? limit : null,
    holders: children.map((node) => toRecognizedParticipant(node)),
    waiting,
    wants: waiters === undefined ? ['-__lock__'] : [],
  };
}

const DUBBO_FOLDERS = ['providers', 'consumers', 'routers', 'configurators'];

/**
 * Recognizes a Dubbo interface, which lists its providers and its consumers under separate children
 * (ZookeeperRegistry).
 */
function recognizeDubboInterface({ path, children, beside }: RecipeParentNode): RecognizedRecipe | null {
  if (children.length === 0 || !children.every(({ name }) => DUBBO_FOLDERS.includes(name))) return null;
  const base = { ...RECOGNIZED_RECIPE_DEFAULTS, kind: 'service', confidence: 'confirmed', madeBy: 'Dubbo' } as const;
  const providers = beside?.['/providers'];
  const consumers = beside?.['/consumers'];
  if (providers === undefined || consumers === undefined) return { ...base, wants: ['/providers', '/consumers'] };
  const all = [...providers, ...consumers];
  if (all.length === 0 ? !path.includes('/dubbo/') : all.some((node) => parseServiceInstance(node)?.madeBy !== 'Dubbo'))
    return null;
  return {
    ...base,
    holders: providers.map((node) => toRecognizedParticipant(node, '/providers')),
    waiting: consumers.map((node) => toRecognizedParticipant(node, '/consumers')),
  };
}

/**
 * Recognizes a service whose instances are registered as child znodes. Instances may have sequential names, like the
 * contenders for a lock, so only their data identifies them.
 */
function recognizeService({ path, children }: RecipeParentNode): RecognizedRecipe | null {
  const instance = children.map(parseServiceInstance).find((each) => each !== null);
  // Dubbo's consumers and routing rules have names in the same format as its providers, but they are not service
  // instances.
  if (instance?.madeBy === 'Dubbo' && /\/(?:consumers|routers|configurators)$/.test(path)) return null;
  return instance == null
    ? null
    : {
        ...RECOGNIZED_RECIPE_DEFAULTS,
        kind: 'service',
        confidence: instance.madeBy === null ? 'inferred' : 'confirmed',
        madeBy: instance.madeBy,
        holders: children.map((node) => toRecognizedParticipant(node)),
      };
}

/** Recognizes a group, whose members are ephemeral children of one parent. */
function recognizeGroup({ path, children }: RecipeParentNode): RecognizedRecipe | null {
  if (children.every(({ name }) => SINGLE_ZNODE_ELECTION_PATTERNS.some((each) => each.path.test(`${path}/${name}`))))
    return null;
  const [named] = selectByRole(children, 'member');
  if (named !== undefined)
    return {
      ...RECOGNIZED_RECIPE_DEFAULTS,
      kind: 'group',
      confidence: rateNames([named.node]),
      madeBy: named.madeBy,
      holders: selectByRole(children, 'member').map(({ node }) => toRecognizedParticipant(node)),
    };
  const isGroup =
    children.length > 0 &&
    children.every((node) => isKnownToBeEphemeral(node) && parseRecipeNodeName(node.name)?.row?.role !== 'lease');
  return isGroup
    ? { ...RECOGNIZED_RECIPE_DEFAULTS, kind: 'group', holders: children.map((node) => toRecognizedParticipant(node)) }
    : null;
}
