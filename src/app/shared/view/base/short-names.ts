/** Computes the shortest tab titles that are still distinct. */

import { getZnodeName } from '#core/model/znode-path.ts';

/** Returns the fewest trailing segments of a path that distinguish it from the other paths. */
export function getShortestUniquePathSuffix(path: string, all: readonly string[]): string {
  const getSuffix = (one: string, segmentCount: number): string => one.split('/').slice(-segmentCount).join('/');
  const isShared = (segmentCount: number): boolean =>
    all.some((other) => other !== path && getSuffix(other, segmentCount) === getSuffix(path, segmentCount));
  let segmentCount = 1;
  while (isShared(segmentCount)) segmentCount++;
  return getSuffix(path, segmentCount) || path;
}

/**
 * Returns the ancestors that tell a znode from the others with its name, or an empty string if there are no others. It
 * starts at the root, because the higher ancestor says more: for Kafka's partitions, the topic instead of the number.
 */
export function findDistinguishingAncestors(path: string, all: readonly string[]): string {
  const listAncestors = (one: string): string[] => one.split('/').slice(1, -1);
  const ancestors = listAncestors(path);
  let rivals = all.filter((other) => other !== path && getZnodeName(other) === getZnodeName(path)).map(listAncestors);
  if (rivals.length === 0) return '';

  const depths: number[] = [];
  for (const [depth, name] of ancestors.entries()) {
    const remaining = rivals.filter((rival) => rival[depth] === name);
    if (remaining.length < rivals.length) depths.push(depth);
    rivals = remaining;
  }

  // All the others are further down, below this znode's parent.
  if (depths.length === 0) return `/${ancestors.join('/')}`;
  const skipsLevels = (at: number): boolean => at > 0 && depths[at - 1] !== (depths[at] ?? 0) - 1;
  return depths.flatMap((depth, at) => [...(skipsLevels(at) ? ['…'] : []), ancestors[depth]]).join('/');
}
