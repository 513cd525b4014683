/**
 * The test suites. `npx vitest run --project unit` runs one; its JSON report goes to out/test-results/<project>.json,
 * which is what scripts/test.mjs adds up.
 */
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'vitest/config';

/** The name after `--project`, or `all` when several or none are chosen. */
function chosenProject(argv: readonly string[]): string {
  const names = argv.flatMap((argument, index) => {
    if (argument.startsWith('--project=')) return [argument.slice('--project='.length)];
    return argument === '--project' ? [argv[index + 1] ?? 'all'] : [];
  });
  const only = names.length === 1 ? names[0] : undefined;
  return only !== undefined && /^[a-z0-9-]+$/.test(only) ? only : 'all';
}

const soakFiles = process.env['ZOOSCOPE_SOAK'] === '1' ? [] : ['**/*.soak.test.ts'];

const seconds = (count: number): number => count * 1000;

export default defineConfig({
  test: {
    // On two processors. Tests on real servers mostly wait for ticks and timeouts.
    maxWorkers: chosenProject(process.argv) === 'interop' ? 3 : 2,
    // No test writes to the keychain of whoever runs it.
    env: { ZOOSCOPE_KEYCHAIN: 'no' },
    reporters: ['default', 'json'],
    outputFile: { json: `out/test-results/${chosenProject(process.argv)}.json` },
    projects: [
      {
        plugins: [vue()],
        test: {
          name: 'unit',
          include: ['test/unit/**/*.test.ts', 'test/tooling/**/*.test.ts', 'test/contract/**/*.test.ts'],
          testTimeout: seconds(20),
          hookTimeout: seconds(30),
        },
      },
      {
        test: {
          name: 'interop',
          include: ['test/interop/**/*.test.ts'],
          exclude: soakFiles,
          globalSetup: ['test/support/java-classes.ts'],
          testTimeout: seconds(240),
          hookTimeout: seconds(300),
        },
      },
      {
        test: {
          name: 'e2e',
          include: ['test/e2e/**/*.test.ts'],
          exclude: soakFiles,
          globalSetup: ['test/support/java-classes.ts'],
          testTimeout: seconds(120),
          hookTimeout: seconds(150),
        },
      },
      {
        test: {
          name: 'desktop',
          include: ['test/desktop/**/*.test.ts'],
          testTimeout: seconds(180),
        },
      },
      {
        test: {
          name: 'sheet',
          include: ['test/sheet/*.test.ts'],
          testTimeout: seconds(180),
          hookTimeout: seconds(180),
        },
      },
      {
        test: {
          name: 'sim',
          include: ['test/sim/**/*.test.ts'],
          // Their time is simulated, and `npm test` lets all others go first: these only end what hangs.
          testTimeout: seconds(3_600),
          hookTimeout: seconds(3_600),
        },
      },
    ],
  },
});
