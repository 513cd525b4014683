/**
 * Global setup for runs with CI=true. It starts an Apache leader once and saves the loaded classes in a JVM class data
 * sharing archive. Later Apache servers use the archive and start about 25% faster. For a single test file, creating
 * the archive costs more time than it saves.
 */

import { join } from 'node:path';
import { apacheLauncher } from './apache.ts';
import { createTemporaryDirectory } from './process-guard.ts';
import { hasPrerequisites, arePrerequisitesMandatory } from './requirements.ts';
import { startServers } from './server-group.ts';

export async function setup(): Promise<void> {
  // Another suite of this run may have created the archive already.
  if (process.env['ZOOSCOPE_JAVA_CLASSES'] !== undefined) return;
  if (!arePrerequisitesMandatory() || !hasPrerequisites('java', 'zookeeper')) return;
  const archive = join(createTemporaryDirectory(), 'zookeeper.jsa');
  const member = { kind: 'apache', launcher: apacheLauncher } as const;
  const leader = { ...member, jvm: ['-XX:+IgnoreUnrecognizedVMOptions', `-XX:ArchiveClassesAtExit=${archive}`] };
  const servers = await startServers({ name: 'Apache, for its classes', quorum: true, members: [member, leader] });
  await servers.server(2).stop();
  await servers.stopAll();
  process.env['ZOOSCOPE_JAVA_CLASSES'] = archive;
}
