/** The advisories of https://zookeeper.apache.org/security.html that concern servers and their Java clients, as of December 2026. */

/** The affected releases of each advisory. A range includes its first release and excludes the release with the fix. */
const ADVISORIES: Readonly<Record<string, readonly (readonly [from: string, before: string])[]>> = {
  'CVE-2026-115448': [
    ['3.8.0', '3.8.8'],
    ['3.9.0', '3.9.7'],
  ],
  'CVE-2026-100302': [
    ['3.8.0', '3.8.8'],
    ['3.9.0', '3.9.7'],
  ],
  'CVE-2026-100300': [
    ['3.8.0', '3.8.8'],
    ['3.9.0', '3.9.7'],
  ],
  'CVE-2026-100252': [
    ['3.8.0', '3.8.8'],
    ['3.9.0', '3.9.7'],
  ],
  'CVE-2026-100235': [
    ['3.8.0', '3.8.8'],
    ['3.9.0', '3.9.7'],
  ],
  'CVE-2026-84501': [
    ['3.8.0', '3.8.7'],
    ['3.9.0', '3.9.6'],
  ],
  'CVE-2026-84439': [
    ['3.8.0', '3.8.7'],
    ['3.9.0', '3.9.6'],
  ],
  'CVE-2026-79993': [
    ['3.8.0', '3.8.7'],
    ['3.9.0', '3.9.6'],
  ],
  'CVE-2026-59969': [
    ['3.8.0', '3.8.7'],
    ['3.9.0', '3.9.6'],
  ],
  'CVE-2026-59739': [
    ['3.8.0', '3.8.7'],
    ['3.9.0', '3.9.6'],
  ],
  'CVE-2026-24308': [
    ['3.8.0', '3.8.6'],
    ['3.9.0', '3.9.5'],
  ],
  'CVE-2026-24281': [
    ['3.8.0', '3.8.6'],
    ['3.9.0', '3.9.5'],
  ],
  'CVE-2025-58457': [['3.9.0', '3.9.4']],
  'CVE-2024-51504': [['3.9.0', '3.9.3']],
  'CVE-2024-23944': [
    ['3.6.0', '3.8.4'],
    ['3.9.0', '3.9.2'],
  ],
  'CVE-2023-44981': [
    ['3.4.0', '3.7.2'],
    ['3.8.0', '3.8.3'],
    ['3.9.0', '3.9.1'],
  ],
  'CVE-2019-0201': [
    ['3.4.0', '3.4.14'],
    ['3.5.0', '3.5.5'],
  ],
  'CVE-2018-8012': [
    ['3.4.0', '3.4.10'],
    ['3.5.0', '3.5.4'],
  ],
  'CVE-2017-5637': [
    ['3.4.0', '3.4.10'],
    ['3.5.0', '3.5.3'],
  ],
};

/** Converts a version string to a number that sorts in release order. Returns NaN if it is not a version. */
export function toComparableVersion(version: string): number {
  const [, major, minor, patch = '0'] = /^(\d+)\.(\d+)(?:\.(\d+))?/.exec(version) ?? [];
  return Number(major) * 1e6 + Number(minor) * 1e3 + Number(patch);
}

/**
 * Finds the advisories that affect a release, and the nearest release that has none.
 *
 * @returns Null for a version that cannot be parsed, is older than 3.4, or is newer than the list.
 */
export function findSecurityAdvisories(
  version: string,
): { readonly faults: readonly string[]; readonly fixedIn: string } | null {
  const versionNumber = toComparableVersion(version);
  const fixedIn = versionNumber < toComparableVersion('3.9') ? '3.8.8' : '3.9.7';
  if (!(versionNumber >= toComparableVersion('3.4') && versionNumber <= toComparableVersion(fixedIn))) return null;
  const faults = Object.entries(ADVISORIES).filter(([, ranges]) =>
    ranges.some(
      ([from, before]) => versionNumber >= toComparableVersion(from) && versionNumber < toComparableVersion(before),
    ),
  );
  return { faults: faults.map(([name]) => name), fixedIn };
}
