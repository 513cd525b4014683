/** Lets the detector of secrets see the chroots of a job, because one of them may have a value's only secret name. */

import { prependChroot } from '../model/znode-path.ts';
import type { SubtreeRef } from './api.ts';
import type { TransferJobRun } from './run.ts';

export const readChroot = async (run: TransferJobRun, side: SubtreeRef): Promise<string> =>
  side.kind === 'live' ? (await run.prepare(side)).chroot : '';

/** Returns the paths, followed by each of them below each chroot. */
export const addServerPaths = (paths: readonly string[], chroots: readonly string[]): string[] => [
  ...paths,
  ...chroots.filter((chroot) => chroot !== '').flatMap((chroot) => paths.map((path) => prependChroot(chroot, path))),
];
