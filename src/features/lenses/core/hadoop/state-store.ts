/** Reads YARN's ZKRMStateStore. Only names and stats are read, because the values contain tokens and keys. */

import { MS_PER_MINUTE } from '#core/base/units.ts';
import type { Confidence } from '#core/model/confidence.ts';
import { compareNamesNaturally } from '../kit/reader.ts';
import { isWithinGracePeriod } from '../kit/restarts.ts';
import type { LensZnodeMetadata, LensTree } from '../kit/tree.ts';
import type { HadoopElection } from './elector.ts';

const MASTER_KEYS = 'RMDTSecretManagerRoot/RMDTMasterKeysRoot';
const HIERARCHIES = 'HIERARCHIES';
const MAX_SIZED_APPLICATIONS = 200;
/**
 * If the ActiveBreadCrumb znode has at least this version, ResourceManager takeovers are assumed to be failing. A clean
 * stop deletes that znode, so a rolling restart never raises its version.
 */
const MIN_FAILED_TAKEOVERS = 3;
const SLOW_RECOVERY_MS = 10 * MS_PER_MINUTE;

export interface YarnRecoveryState {
  readonly code: 'recovering' | 'recoveryFails' | 'activationFails';
  readonly confidence: Confidence;
}

/**
 * Determines whether the elected ResourceManager is still recovering its state, or whether its recovery is failing.
 * Returns null if there is no sign of either.
 *
 * A ResourceManager that wins the election writes the election znodes, increments EpochNode, loads the state store, and
 * finally stores a new master key (ResourceManager.RMActiveServices.serviceStart). The election znodes are written
 * first, so they alone do not show whether the recovery has finished.
 */
export async function readYarnRecoveryState(
  store: LensTree,
  elections: readonly HadoopElection[],
): Promise<YarnRecoveryState | null> {
  // Read EpochNode before the master key. A recovery that ends between the two reads is then seen as finished.
  const [epoch, keyNames] = await Promise.all([store.stat('EpochNode'), store.listChildren(MASTER_KEYS)]);
  const keyName = keyNames?.at(-1);
  const key = keyName === undefined ? undefined : await store.stat(`${MASTER_KEYS}/${keyName}`);
  if (epoch?.unchangedMs == null || key == null) return null;

  // Stop unless there is exactly one ResourceManager election. With several cluster IDs, the znodes do not show which
  // cluster uses this state store.
  const [election, ...others] = elections;
  if (election === undefined || others.length > 0 || election.isPersistent) return null;
  const { lock, crumb: breadcrumb } = election;
  const hasManyTakeovers = breadcrumb != null && breadcrumb.stat.version >= MIN_FAILED_TAKEOVERS;
  if (key.stat.ctime >= epoch.stat.mtime) {
    // The ResourceManager that wins the election reloads its configuration before it writes to the state store. If the
    // reload fails, it gives up and the election repeats.
    const isLooping =
      hasManyTakeovers &&
      breadcrumb.stat.mtime > key.stat.ctime &&
      isWithinGracePeriod(breadcrumb.unchangedMs, MS_PER_MINUTE);
    return isLooping ? { code: 'activationFails', confidence: 'inferred' } : null;
  }
  const isAbandoned = epoch.unchangedMs > (lock?.ageMs ?? 0) + SLOW_RECOVERY_MS;
  if (isAbandoned) return null;

  if (hasManyTakeovers) {
    // The version of the ActiveBreadCrumb znode counts takeovers. If that znode is older than the newest master key,
    // some of those takeovers succeeded, so the failure is only inferred.
    return { code: 'recoveryFails', confidence: breadcrumb.stat.ctime > key.stat.ctime ? 'confirmed' : 'inferred' };
  }
  if (lock == null) return null;
  return { code: epoch.unchangedMs > SLOW_RECOVERY_MS ? 'recoveryFails' : 'recovering', confidence: 'inferred' };
}

interface ApplicationPath {
  readonly name: string;
  readonly path: string;
}

export interface YarnStoredApplications {
  /** The total number of applications, or undefined if a part of the store could not be listed. */
  readonly count: number | undefined;
  /** The number of applications directly below RMAppRoot, which a ResourceManager lists in one reply. */
  readonly flatCount: number | undefined;
  /** The most recently created applications, sorted by size with the largest first. */
  readonly newest: readonly LensZnodeMetadata[];
}

/**
 * Lists the YARN applications below the HIERARCHIES znode. There, each application ID is split in two: the first part
 * names a parent znode, and the last digits name its child.
 */
async function listSplitApplications(
  tree: LensTree,
): Promise<{ applications: ApplicationPath[]; isComplete: boolean }> {
  let isComplete = true;
  let paths = [HIERARCHIES];
  // Descend three levels below HIERARCHIES. The znodes are named after the split index, then the first part of the
  // application ID, and then the ID's last digits.
  for (let level = 0; level < 3; level++) {
    const children = await tree.mapConcurrently(paths, async (parent) => {
      const names = await tree.listChildren(parent);
      if (names === undefined) isComplete = false;
      return names?.map((name) => `${parent}/${name}`);
    });
    paths = children.flat();
  }
  return { isComplete, applications: paths.map((path) => ({ name: path.split('/').slice(2).join(''), path })) };
}

/**
 * Counts the applications in the state store and reads the sizes of the newest ones.
 *
 * @param tree The subtree at RMAppRoot.
 */
export async function readYarnApplications(tree: LensTree): Promise<YarnStoredApplications> {
  const [names, split] = await Promise.all([tree.listChildren(''), listSplitApplications(tree)]);
  const flat = names?.filter((name) => name.startsWith('application_'));
  const all = [...(flat ?? []).map((name) => ({ name, path: name })), ...split.applications];
  all.sort((a, b) => compareNamesNaturally(a.name, b.name));
  const newest = await tree.mapConcurrently(all.slice(-MAX_SIZED_APPLICATIONS), async ({ name, path }) => {
    const znode = await tree.stat(path);
    return znode && { ...znode, name };
  });
  const children = await tree.countChildren('');
  const otherChildren = (await tree.stat(HIERARCHIES)) === null ? 0 : 1;
  const flatCount = flat?.length ?? (children === undefined ? undefined : children - otherChildren);
  return {
    count: flatCount !== undefined && split.isComplete ? flatCount + split.applications.length : undefined,
    flatCount,
    newest: newest.sort((a, b) => b.stat.dataLength - a.stat.dataLength),
  };
}
