/** Starts any Apache ZooKeeper release from Maven Central, with the libraries that its binary distribution contains. */

import {
  toServerGroupSettings,
  createApacheLauncher,
  createEnsembleMemberSpecs,
  type TestEnsembleOptions,
  type TestStandaloneOptions,
} from './apache.ts';
import { resolveClasspath } from './maven.ts';
import { startServers, type ServerGroupHandle } from './server-group.ts';
import type { ServerEngine } from './server-process.ts';

/**
 * The libraries that must be added to the classpath, because the server's POM gives them the scope `provided`. `from`
 * and `to` are the first and last minor versions of ZooKeeper that ship each library.
 */
const PROVIDED_LIBRARIES: readonly { readonly artifact: string; readonly from: number; readonly to?: number }[] = [
  { artifact: 'commons-cli:commons-cli', from: 5 },
  { artifact: 'com.fasterxml.jackson.core:jackson-databind', from: 5 },
  { artifact: 'org.eclipse.jetty:jetty-server', from: 5 },
  { artifact: 'org.eclipse.jetty:jetty-servlet', from: 5, to: 9 },
  { artifact: 'org.eclipse.jetty.ee10:jetty-ee10-servlet', from: 10 },
  { artifact: 'io.dropwizard.metrics:metrics-core', from: 6 },
  { artifact: 'org.xerial.snappy:snappy-java', from: 6 },
  { artifact: 'ch.qos.logback:logback-classic', from: 8 },
];

/**
 * Returns the classpath of an Apache release such as `3.9.7`. Only the first call needs Maven and the network. JLine is
 * excluded because it makes zkCli echo its input. The classpath for ZOOKEEPER_HOME also excludes JLine.
 */
export function resolveApacheClasspath(version: string): Promise<string> {
  const minor = Number(version.split('.')[1]);
  const libraries = PROVIDED_LIBRARIES.filter(({ from, to = Infinity }) => from <= minor && minor <= to);
  const artifacts = [`org.apache.zookeeper:zookeeper:${version}`, ...libraries.map(({ artifact }) => artifact)];
  // The POMs of 3.5 to 3.7 include no logging backend.
  if (minor >= 5 && minor <= 7) artifacts.push('org.slf4j:slf4j-simple:1.7.36');
  // The parent POM defines the versions of the libraries. ZooKeeper 3.4 needs none of these libraries, and so needs no
  // parent POM.
  const boms = libraries.length === 0 ? [] : [`org.apache.zookeeper:parent:${version}`];
  return resolveClasspath(artifacts, { boms, exclusions: ['jline:jline'] });
}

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
