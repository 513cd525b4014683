/** Downloads the Apache ZooKeeper release of the tests and benchmarks unless it is installed, and prints its folder. */
import { importSource } from './lib/import-source.mjs';

const { installApacheHome } = await importSource('test/support/apache-home.ts');
console.log(await installApacheHome());
