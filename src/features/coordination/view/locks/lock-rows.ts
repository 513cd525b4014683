/** Pure helpers that name, group, filter and sort the recipes for the Locks and Services views. */

import { isCertainEnoughForDestructiveAdvice } from '#core/model/confidence.ts';
import { isInSubtree, getZnodeName } from '#core/model/znode-path.ts';
import type { DetectedRecipe, RecipeReport, Finding, RecipeParticipantDetails } from '../store.ts';

export type LockTableGroup = 'locks' | 'elections' | 'others';

const GROUP_BY_KIND: Readonly<Record<DetectedRecipe['kind'], LockTableGroup | null>> = {
  lock: 'locks',
  readWriteLock: 'locks',
  semaphore: 'locks',
  lease: 'locks',
  election: 'elections',
  barrier: 'others',
  queue: 'others',
  group: 'others',
  service: null,
  nameTable: null,
  sequence: null,
};

export const getLockTableGroup = ({ kind }: DetectedRecipe): LockTableGroup | null => GROUP_BY_KIND[kind];

/**
 * Returns whether the UI may offer to break the lock by deleting the holder's znode. This is never offered for znodes
 * that belong to a known product such as Kafka.
 */
export const canOfferToBreakLock = (one: DetectedRecipe): boolean =>
  (getLockTableGroup(one) === 'locks' || getLockTableGroup(one) === 'elections') &&
  one.holders.length > 0 &&
  one.product === null &&
  isCertainEnoughForDestructiveAdvice(one.confidence);

/** Returns the best available name for a participant: its client name, address, session ID or znode name. */
export const getParticipantName = ({ who, address, session, node }: RecipeParticipantDetails): string =>
  who ?? address ?? (session === null ? getZnodeName(node) : `0x${BigInt.asUintN(64, session).toString(16)}`);

/** Returns a participant's address without the port. */
export const getParticipantHost = ({ address }: RecipeParticipantDetails): string =>
  address?.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1') ?? '';

/**
 * Returns a short name for a lock: its path relative to the nearest ancestor in `scannedPaths`. If there is no such
 * ancestor, returns the znode's name.
 */
export function getLockDisplayName(path: string, scannedPaths: readonly string[]): string {
  const lockRoot = scannedPaths
    .filter((each) => each !== path && each !== '/' && isInSubtree(path, each))
    .toSorted((a, b) => b.length - a.length)[0];
  return lockRoot === undefined ? getZnodeName(path) : path.slice(lockRoot.length + 1);
}

/** Returns the wait time of the first waiter, who has waited longest, or -1 if it is unknown. */
export const getLongestWaitMs = ({ waiting }: DetectedRecipe, nowMs: number): number =>
  waiting[0]?.sinceMs == null ? -1 : nowMs - waiting[0].sinceMs;

export const isFindingAboutRecipe = ({ subject, facts, paths }: Finding, { path }: DetectedRecipe): boolean =>
  (subject.kind === 'node' && subject.path === path) || facts['path'] === path || paths.includes(path);

/** Returns the recipes whose path, client names, addresses or instance metadata contain the filter text. */
export function filterRecipes(found: readonly DetectedRecipe[], filterText: string): readonly DetectedRecipe[] {
  const needle = filterText.trim().toLowerCase();
  if (needle === '') return found;
  const getSearchableTexts = (one: RecipeParticipantDetails): string[] => [
    one.who ?? '',
    one.address ?? '',
    one.instance?.address ?? '',
    one.instance?.id ?? '',
    ...(one.instance?.metadata.map(({ value }) => value) ?? []),
  ];
  return found.filter(({ path, holders, waiting }) =>
    [path, ...holders.flatMap(getSearchableTexts), ...waiting.flatMap(getSearchableTexts)].some((word) =>
      word.toLowerCase().includes(needle),
    ),
  );
}

/** Sorts by table group. Within a group, recipes with errors come first, and the rest are sorted by longest wait. */
export function sortRecipesByUrgency(
  found: readonly DetectedRecipe[],
  findings: readonly Finding[],
  nowMs: number,
): readonly DetectedRecipe[] {
  const order = ['locks', 'elections', 'others'];
  const withErrors = new Set(
    found.filter((one) => findings.some((each) => each.severity === 'error' && isFindingAboutRecipe(each, one))),
  );
  return found.toSorted(
    (a, b) =>
      order.indexOf(getLockTableGroup(a) ?? '') - order.indexOf(getLockTableGroup(b) ?? '') ||
      Number(withErrors.has(b)) - Number(withErrors.has(a)) ||
      getLongestWaitMs(b, nowMs) - getLongestWaitMs(a, nowMs),
  );
}

/** Returns either the findings about services, for the Services view, or all other findings, for the Locks view. */
export function selectRecipeFindings({ found, findings }: RecipeReport, forServices: boolean): readonly Finding[] {
  const services = found.filter(({ kind }) => kind === 'service');
  return findings.filter((each) => services.some((one) => isFindingAboutRecipe(each, one)) === forServices);
}
