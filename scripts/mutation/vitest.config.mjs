/**
 * The Vitest configuration with which Stryker tests one area. Each mutant gets a new worker, in which loading hundreds
 * of modules would take longer than the tests. The tests are therefore bundled once.
 */
import { dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, normalizePath } from 'vite';
import { defineConfig } from 'vitest/config';
import { BaseSequencer } from 'vitest/node';
import { AREAS } from './areas.mjs';

const include = (AREAS[process.env['ZOOSCOPE_MUTATION_AREA'] ?? '']?.tests ?? []).map((name) => `test/${name}.test.ts`);
const files = include.map((file) => normalizePath(resolve(file)));

await build({
  configFile: false,
  logLevel: 'error',
  plugins: [
    {
      name: 'keep-source-paths',
      transform: (code, id) =>
        code
          .replaceAll('import.meta.dirname', JSON.stringify(dirname(id)))
          .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id))),
    },
  ],
  build: {
    ssr: true,
    outDir: 'test-bundle',
    rolldownOptions: { input: Object.fromEntries(files.entries()), output: { keepNames: true } },
  },
});

class ListedOrderSequencer extends BaseSequencer {
  /** @override @param {import('vitest/node').TestSpecification[]} specifications */
  sort(specifications) {
    return Promise.resolve(specifications.toSorted((a, b) => files.indexOf(a.moduleId) - files.indexOf(b.moduleId)));
  }
}

export default defineConfig({
  plugins: [
    {
      name: 'load-bundled-tests',
      load: (id) => (files.includes(id) ? `import '/test-bundle/${files.indexOf(id)}.js';` : null),
    },
  ],
  test: {
    include,
    tags: [{ name: 'slow' }],
    isolate: false,
    server: { deps: { external: [/test-bundle/] } },
    sequence: { sequencer: ListedOrderSequencer },
    reporters: [{}],
    env: { ZOOSCOPE_KEYCHAIN: 'no' },
    unstubEnvs: true,
    testTimeout: 20_000,
  },
});
