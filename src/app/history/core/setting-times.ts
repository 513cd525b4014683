/** Narrows down when a setting got its present value, from the versions of its znode that are known. */

import type { TimeRange } from '../contract/evidence.ts';

export interface KnownVersion {
  readonly version: number;
  /** The time at which it was written. */
  readonly atMs: number;
  /** The IDs of the settings in which it differs from the present value. */
  readonly differing: ReadonlySet<string | undefined>;
}

/**
 * A setting may have changed and changed back in a version that no source has. So only an unbroken series of versions
 * up to the present one shows that it has had its value since then.
 *
 * @param versions The known versions after the base, newest first. The first is the present one.
 * @param base The version in the base, which has another value of the setting, and the last time that it was seen.
 */
export function findSettingTime(
  id: string,
  versions: readonly [KnownVersion, ...KnownVersion[]],
  base: Pick<KnownVersion, 'version' | 'atMs'>,
): TimeRange {
  const other = versions.find(({ differing }) => differing.has(id)) ?? base;

  let [since] = versions;
  for (const each of versions) if (each.version === since.version - 1 && each.version > other.version) since = each;

  const isExact = since.version === other.version + 1;
  return { fromMs: isExact ? since.atMs : Math.min(Math.max(other.atMs, base.atMs), since.atMs), toMs: since.atMs };
}
