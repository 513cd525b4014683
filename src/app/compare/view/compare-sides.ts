/** Names the two sides of a comparison. */

import { isSecretZnode } from '../../values/view/hidden-secrets.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { isSecretValue } from '#core/values/znode-secrets.ts';
import { isPropertiesName } from '#core/values/properties-text.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { ComparisonSideKey } from './difference-selection.ts';
import { translateDefaultLocalName } from '../../shared/view/i18n/default-local-names.ts';
import {
  useJobsStore,
  type TransferJob,
  type TransferJobSpec,
  type TransferSourceOrTarget,
  type TransferZnodeResult,
} from '../../jobs/view/stores/jobs.ts';
import { formatTransferSide } from '../../jobs/view/job-display.ts';

export type CompareJobSpec = Extract<TransferJobSpec, { kind: 'compare' }>;

export interface ComparisonSide {
  readonly key: ComparisonSideKey;
  readonly source: TransferSourceOrTarget;
  /** The name of the connection or file, or the path if both sides are on one connection. */
  readonly name: string;
  /** The connection whose badge stands for this side. It is undefined if the name is a path or a file name. */
  readonly badgeId: string | undefined;
  /** Set if the name is a word such as “Now”. */
  readonly isLabel?: true;
  /** Describes a znode that only this side has, such as “Deleted”. */
  readonly onlyLabel?: string;
}

/** Returns the sides `a` and `b`, with names that always differ if their connections or paths do. */
export function describeComparisonSides(
  { a, b }: CompareJobSpec,
  { fromName, toName }: Pick<TransferJob, 'fromName' | 'toName'>,
): [ComparisonSide, ComparisonSide] {
  const isOneConnection = a.kind === 'live' && b.kind === 'live' && a.connectionId === b.connectionId;
  const describe = (key: ComparisonSideKey, source: TransferSourceOrTarget, name: string | null): ComparisonSide => {
    const location = formatZnodePath(formatTransferSide(source));
    if (source.kind === 'file' || isOneConnection || name === null)
      return { key, source, name: location, badgeId: undefined };
    return { key, source, name: translateDefaultLocalName(name), badgeId: source.connectionId };
  };
  const sides = [describe('a', a, fromName), describe('b', b, toName)] as const;
  if (sides[0].name !== sides[1].name) return [...sides];
  // Two connections or two files can have the same name.
  return [
    { ...sides[0], name: `${sides[0].name} (1)`, badgeId: undefined },
    { ...sides[1], name: `${sides[1].name} (2)`, badgeId: undefined },
  ];
}

/** Returns the path at which a side was read, or null if that is unknown or the side is a stored past state. */
async function readOriginalRoot(side: TransferSourceOrTarget): Promise<string | null> {
  if (side.kind === 'live') return side.path;
  if (side.snapshot !== undefined || side.at !== undefined) return null;

  const info = await useJobsStore()
    .fileInfo(side.file)
    .catch(() => null);
  return info?.root == null ? null : toAbsolutePath(info.root, side.below);
}

/**
 * Whether the ACLs of two different subtrees differ, which is usually intended. An export of the same path may be an
 * earlier state, in which each changed ACL matters.
 */
export async function shouldFoldAcls(sides: readonly ComparisonSide[], items: readonly TransferZnodeResult[]) {
  if (!items.some(({ differences }) => differences.includes('acl'))) return false;
  if (sides.every(({ source }) => source.kind === 'live')) return true;

  const roots = await Promise.all(sides.map(({ source }) => readOriginalRoot(source)));
  return !roots.includes(null) && roots[0] !== roots[1];
}

/** Returns the znode's absolute path on a side. For a file, it starts at the file's root. An absolute path stays. */
export function resolveSidePath({ source }: ComparisonSide, relative: string): string {
  if (relative.startsWith('/')) return relative;
  const root = source.kind === 'live' ? source.path : `/${source.below}`;
  return relative === '' ? root : `${root === '/' ? '' : root}/${relative}`;
}

/** Returns the znode's path on the side where its name causes the most masks. Two compared roots can differ in that. */
export function choosePathForMasks(sides: readonly ComparisonSide[], relative: string): string {
  const paths = sides.map((side) => resolveSidePath(side, relative));
  return paths.find((path) => isSecretValue(path)) ?? paths.find(isPropertiesName) ?? paths[0] ?? relative;
}

export const isSecretOnAnySide = (sides: readonly ComparisonSide[], path: string): boolean =>
  sides.some((side) =>
    isSecretZnode(side.source.kind === 'live' ? side.source.connectionId : undefined, resolveSidePath(side, path)),
  );

/** Returns the znode whose custom format applies to each side. A file has no formats, so it uses the other side's. */
export function listValueOrigins(sides: readonly ComparisonSide[], path: string) {
  const [left, right] = sides.map((side) =>
    side.source.kind === 'live'
      ? { connectionId: side.source.connectionId, path: resolveSidePath(side, path) }
      : undefined,
  );
  return [left ?? right, right ?? left];
}
