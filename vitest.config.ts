/** The test suites. CONTRIBUTING.md says which command runs which of them. */
import { readdirSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, sep } from 'node:path';
import vue from '@vitejs/plugin-vue';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { patchJsYaml } from './scripts/lib/patch-js-yaml.mjs';
import { addToolsToPath } from './scripts/testing/tools.mjs';
import { uncachedGlobalSetup } from './scripts/testing/uncached-setup.mjs';
import { createElectronPool } from './test/support/electron-pool.ts';
import { findElectron } from './test/support/electron.ts';

addToolsToPath();
patchJsYaml(import.meta.dirname);

const seconds = (count: number): number => count * 1000;

const isSoakRun = process.env['ZOOSCOPE_SOAK'] === '1';
const soakFiles = isSoakRun ? [] : ['**/*.soak.test.ts'];

const UNIT_FOLDERS = ['test/unit', 'test/tooling', 'test/contract', 'test/sim'];
const unitFiles = UNIT_FOLDERS.flatMap((folder) =>
  readdirSync(join(import.meta.dirname, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.test.ts'))
    .map((file) => `${folder}/${file.replaceAll(sep, '/')}`),
);
const findUnitFiles = (pattern: RegExp): string[] =>
  unitFiles.filter((file) => pattern.test(readFileSync(join(import.meta.dirname, file), 'utf8')));

/** Unit tests share processes, so that each module is loaded once. A file that uses one of these gets its own. */
const isolatedUnitFiles = findUnitFiles(/\bvi\.(mock|doMock|resetModules)\b|memoryUsage/);
/** `npm test` runs a sample of these files' seeds and cases, and `extended` runs all. See test/support/soak.ts. */
const sampledFiles = findUnitFiles(/SoakRun\(\{\s+sample:|\bisSampleRun\b/);

/** These need only Node, but take too long for `npm test`: long simulations, and the tests of the project's scripts. */
const extendedFiles = [
  'test/sim/**/planted*.test.ts',
  'test/sim/{recipes,week,undo,undo-facts,undo-histories,undo-histories-mixed,review-model,consistent-export}.test.ts',
  'test/sim/stored-history.test.ts',
  'test/sim/distant/*.test.ts',
  'test/sim/quorum/{ensemble,first-start,rolling-restart,stop-gate}.test.ts',
  'test/sim/subscriptions/{edge-cases,random,reports,report-budget,read-policy}.test.ts',
  'test/unit/app/shared/view/third-language.test.ts',
  'test/unit/core/transfer/{change-archive,create-batcher,engine-faults}.test.ts',
  'test/unit/core/values/memory.test.ts',
  'test/unit/features/log-analysis/real-failures.test.ts',
  'test/unit/features/backup/{archive-store,node/archive-damage}.test.ts',
  'test/unit/server/server/mutation.test.ts',
  'test/tooling/{check-*,global-setup,pass-cache,release-*,reporter}.test.ts',
];

/** These depend on the cryptography library, so they run a second time in Electron, which has BoringSSL. */
const electronRuntimeFiles = [
  'test/interop/connections/tls-*.test.ts',
  'test/interop/connections/route-tls.test.ts',
  'test/interop/connections/route-ssh.test.ts',
  'test/interop/server/tls.test.ts',
  'test/interop/server/sasl.test.ts',
  'test/interop/server-ensemble/quorum-tls.test.ts',
  'test/unit/core/client/sasl.test.ts',
  'test/unit/server/peer/quorum-sasl-auth.test.ts',
  'test/unit/server/processors/access.test.ts',
  'test/unit/server/processors/sasl.test.ts',
  'test/unit/features/health/core/webhooks.test.ts',
  'test/unit/platform/{secrets,routes}/**/*.test.ts',
];
const electron = findElectron();

const unitSetup = 'test/support/unit-setup.ts';
/** These limits only end a test that hangs, so they leave room for a busy machine. */
const unitOptions = {
  testTimeout: seconds(isSoakRun ? 3_600 : 300),
  hookTimeout: seconds(300),
  setupFiles: unitSetup,
  unstubEnvs: true,
};
const sampleOptions = { ...unitOptions, env: { ZOOSCOPE_SAMPLE: '1' } };
/** Simulations run on simulated time, so this limit only ends one that hangs. */
const simOptions = { ...unitOptions, testTimeout: seconds(3_600), hookTimeout: seconds(3_600) };
/** A larger young generation makes these allocation-heavy tests spend less time in garbage collection. */
const garbageCollectorFlags = ['--max-semi-space-size=64', '--single-threaded-gc'];
const sharedProcess = { isolate: false, execArgv: garbageCollectorFlags };
const apacheSetup = 'test/support/apache-setup.ts';
const systemSetup = ['test/support/build-app.ts', apacheSetup];

/** Some unit tests wait for timers or child processes, so one extra worker keeps the cores busy. */
const defaultWorkerCount = Math.min(availableParallelism() + 1, 8);

type SuiteOptions = NonNullable<TestProjectInlineConfiguration['test']>;

function defineSuite(name: string, include: string[], options: SuiteOptions): TestProjectInlineConfiguration {
  return { extends: true, test: { ...options, name, include, exclude: [...(options.exclude ?? []), ...soakFiles] } };
}

export default defineConfig({
  plugins: [vue(), uncachedGlobalSetup],
  test: {
    // The suites inherit this setting, and it would then override the command line.
    ...(process.argv.some((argument) => argument.startsWith('--maxWorkers')) ? {} : { maxWorkers: defaultWorkerCount }),
    // Each run, and each stage of `npm run test:all`, would otherwise transform the same source files again.
    fsModuleCache: true,
    // This also ends a polled function that is still running, so it leaves room for a command on a busy machine.
    expect: { poll: { timeout: seconds(30) } },
    env: {
      // No test may write to the contributor's keychain.
      ZOOSCOPE_KEYCHAIN: 'no',
      // Messages must not depend on whether the tests run in a container.
      ZOOSCOPE_CONTAINER: 'no',
      // Extra CA certificates triple the start time of Node. Tests that use the npm registry restore the setting.
      NODE_EXTRA_CA_CERTS: '',
      ZOOSCOPE_EXTRA_CA_CERTS: process.env['NODE_EXTRA_CA_CERTS'] ?? '',
    },
    coverage: {
      include: ['src/**/*.{ts,vue}'],
      reporter: ['text-summary', 'html', 'lcovonly'],
      reportsDirectory: 'out/coverage',
      reportOnFailure: true,
    },
    projects: [
      defineSuite(
        'unit',
        UNIT_FOLDERS.map((folder) => `${folder}/**/*.test.ts`),
        { ...sampleOptions, ...sharedProcess, exclude: [...isolatedUnitFiles, ...extendedFiles] },
      ),
      defineSuite('unit-isolated', isolatedUnitFiles, { ...sampleOptions, exclude: extendedFiles }),
      defineSuite('component', ['test/component/**/*.test.ts'], {
        ...unitOptions,
        ...sharedProcess,
        environment: 'happy-dom',
        setupFiles: [unitSetup, 'test/component/support/setup.ts'],
      }),
      defineSuite('extended', [...extendedFiles, ...(isSoakRun ? [] : sampledFiles)], {
        ...simOptions,
        execArgv: garbageCollectorFlags,
      }),
      defineSuite('smoke', ['test/smoke/*.test.ts'], unitOptions),
      defineSuite('interop', ['test/interop/**/*.test.ts'], {
        ...sharedProcess,
        globalSetup: systemSetup,
        testTimeout: seconds(240),
        hookTimeout: seconds(300),
      }),
      // Without Electron, only the suite's own test runs, and it reports what to install.
      defineSuite('electron-runtime', ['test/electron-runtime/*.test.ts', ...(electron ? electronRuntimeFiles : [])], {
        ...(electron ? { pool: createElectronPool(electron.executable) } : {}),
        isolate: false,
        // A mock has no effect on a module that an earlier file has loaded into the shared process.
        exclude: isolatedUnitFiles,
        globalSetup: systemSetup,
        testTimeout: seconds(240),
        hookTimeout: seconds(300),
      }),
      // Browser test files share processes, so that each worker keeps its browser and the page's compiled scripts.
      defineSuite('e2e', ['test/e2e/**/*.test.ts'], {
        ...sharedProcess,
        globalSetup: systemSetup,
        testTimeout: seconds(120),
        hookTimeout: seconds(150),
      }),
      // These start real products for minutes and rewrite test/vectors/products, so they run only when asked for.
      defineSuite('products', ['test/products/**/*.test.ts'], {
        exclude: process.env['ZOOSCOPE_PRODUCTS'] === '1' ? [] : ['**'],
        globalSetup: systemSetup,
        testTimeout: seconds(900),
        hookTimeout: seconds(1_200),
      }),
      defineSuite('desktop', ['test/desktop/**/*.test.ts'], {
        execArgv: sharedProcess.execArgv,
        globalSetup: systemSetup,
        testTimeout: seconds(180),
        hookTimeout: seconds(180),
      }),
      defineSuite('sheet', ['test/sheet/*.test.ts'], {
        globalSetup: apacheSetup,
        testTimeout: seconds(180),
        hookTimeout: seconds(180),
      }),
    ],
  },
});
