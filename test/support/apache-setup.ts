/** Global setup for Vitest. It installs Apache ZooKeeper, and prepares an archive from which it starts faster. */

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { getApacheHome, installApacheHome } from './apache-home.ts';
import { apacheLauncher } from './apache.ts';
import { TOOLS_DIRECTORY } from './maven.ts';
import { createTemporaryDirectory } from './process-guard.ts';
import { findPrerequisite, hasPrerequisites, requirePrerequisites } from './requirements.ts';
import { startServers } from './server-group.ts';

/** Saves the classes that a leader, a follower and zkCli load in a class data sharing archive for the JVM. */
async function createClassArchive(archive: string): Promise<void> {
  const { java, zookeeper } = requirePrerequisites('java', 'zookeeper');
  const list = join(createTemporaryDirectory(), 'classes');
  const memberLists = [`${list}-1`, `${list}-2`];
  const members = memberLists.map(
    (file) => ({ kind: 'apache', launcher: apacheLauncher, jvm: [`-XX:DumpLoadedClassList=${file}`] }) as const,
  );
  await using group = await startServers({ name: 'Apache, for its classes', quorum: true, members });
  const runJava = (...args: string[]): Promise<unknown> =>
    promisify(execFile)(java.command, ['-XX:TieredStopAtLevel=1', '-cp', zookeeper.classpath, ...args]);
  const zkCli = ['org.apache.zookeeper.ZooKeeperMain', '-server', group.connectString, 'create', '/a'];
  await runJava(`-XX:DumpLoadedClassList=${list}`, ...zkCli);
  await Promise.all(group.servers.map((server) => server.stop()));
  // Each JVM numbers its classes differently, and the numbers are optional.
  const lines = [list, ...memberLists].flatMap((file) =>
    readFileSync(file, 'utf8')
      .replaceAll(/ id: .*/g, '')
      .split('\n'),
  );
  writeFileSync(list, `${[...new Set(lines)].filter(Boolean).join('\n')}\n`);
  mkdirSync(dirname(archive), { recursive: true });
  const partial = `${archive}.${process.pid}`;
  await runJava('-Xshare:dump', `-XX:SharedClassListFile=${list}`, `-XX:SharedArchiveFile=${partial}`);
  renameSync(partial, archive);
}

export async function setup(): Promise<void> {
  if (findPrerequisite('maven') !== undefined) await installApacheHome();
  if (!hasPrerequisites('java', 'zookeeper')) return;
  // The app under test finds the release through this variable.
  const home = (process.env['ZOOKEEPER_HOME'] = getApacheHome());
  // An archive is valid only for the JVM and the jars with which it was created.
  const inputs = [requirePrerequisites('java').java.command, join(home, 'lib')];
  const key = createHash('sha256').update(inputs.map((path) => `${path} ${statSync(path).mtimeMs}`).join());
  const archive = join(TOOLS_DIRECTORY, 'classes', `${key.digest('hex').slice(0, 16)}.jsa`);
  try {
    if (!existsSync(archive)) await createClassArchive(archive);
    process.env['ZOOSCOPE_JAVA_CLASSES'] = archive;
  } catch (error) {
    process.stderr.write(`Apache's servers start without a class archive: ${String(error)}\n`);
  }
}
