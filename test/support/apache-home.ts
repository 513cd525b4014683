/**
 * Global setup for Vitest. If ZOOKEEPER_VERSION is set, it downloads that release from Maven Central and points
 * ZOOKEEPER_HOME at it.
 */

import { copyFileSync, mkdirSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { resolveApacheClasspath } from './apache-maven.ts';
import { createTemporaryDirectory } from './process-guard.ts';

export async function setup(): Promise<void> {
  const version = process.env['ZOOKEEPER_VERSION'];
  if (version === undefined || version === '') return;
  const home = createTemporaryDirectory();
  mkdirSync(join(home, 'lib'));
  for (const jar of (await resolveApacheClasspath(version)).split(delimiter)) {
    copyFileSync(jar, join(home, 'lib', basename(jar)));
  }
  process.env['ZOOKEEPER_HOME'] = home;
}
