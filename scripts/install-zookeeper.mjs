/** Downloads the Apache ZooKeeper release of the tests and benchmarks unless it is installed, and prints its folder. */
import { join } from 'node:path';
import { runnerImport } from 'vite';

const root = join(import.meta.dirname, '..');
const { module } = await runnerImport(join(root, 'test/support/apache-home.ts'), { root, logLevel: 'warn' });
console.log(await module.installApacheHome());
