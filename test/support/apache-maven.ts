/** Starts any Apache ZooKeeper release from Maven Central, with the libraries that its binary distribution contains. */

import { resolveApacheClasspath } from './apache-home.ts';
import {
  toServerGroupSettings,
  createApacheLauncher,
  createEnsembleMemberSpecs,
  type TestEnsembleOptions,
  type TestStandaloneOptions,
} from './apache.ts';
import { startServers, type ServerGroupHandle } from './server-group.ts';
import type { ServerEngine } from './server-process.ts';

export { resolveApacheClasspath };

/**
 * Returns a launcher for the given Apache release. Use it for a member in `startServers`, or as the new version in a
 * rolling upgrade.
 */
export async function resolveApacheEngine(version: string): Promise<ServerEngine> {
  return { kind: 'apache', launcher: createApacheLauncher(await resolveApacheClasspath(version)) };
}

export async function startApacheRelease(
  version: string,
  options: TestStandaloneOptions = {},
): Promise<ServerGroupHandle> {
  const { dataDir } = options;
  const member = { ...(await resolveApacheEngine(version)), ...(dataDir === undefined ? {} : { dataDir }) };
  return startServers({
    ...toServerGroupSettings(options),
    name: `Apache ${version}`,
    quorum: false,
    members: [member],
  });
}

export async function startApacheReleaseEnsemble(
  version: string,
  options: TestEnsembleOptions,
): Promise<ServerGroupHandle> {
  const members = createEnsembleMemberSpecs(await resolveApacheEngine(version), options);
  return startServers({ ...toServerGroupSettings(options), name: `Apache ${version} ensemble`, quorum: true, members });
}
