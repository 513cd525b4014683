/**
 * Global setup for runs with CI=true. It saves the classes that a leader has loaded in a class data sharing archive,
 * which the suite's hundreds of Apache servers then map. That saves a quarter of each server's start time, but does not
 * pay off for a single test file.
 */

import { join } from 'node:path';
import { apacheLauncher } from './apache.ts';
import { createTemporaryDirectory } from './process-guard.ts';
import { hasPrerequisites, arePrerequisitesMandatory } from './requirements.ts';
import { startServers } from './server-group.ts';

export async function setup(): Promise<void> {
  // Two suites of one run share the archive.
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
