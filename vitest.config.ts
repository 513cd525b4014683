/** The test suites. test/README.md says which command runs which of them. */
import { availableParallelism } from 'node:os';
import vue from '@vitejs/plugin-vue';
import { normalizePath } from 'vite';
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

/** Most files share processes, so that each module is loaded once. These mock modules or measure memory. */
const ISOLATED_FILES = 'test/**/*.isolated{,.soak}.test.ts';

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
/** Most slow tests run on simulated time, and a variable can raise their seeds, so this limit only ends one that hangs. */
const SLOW_TIMEOUT_MS = seconds(3_600);
/** A larger young generation makes these allocation-heavy tests spend less time in garbage collection. */
const garbageCollectorFlags = ['--max-semi-space-size=64', '--single-threaded-gc'];
/**
 * Node loads the source outside the UI itself, which takes half the time. Vite must still load it to measure its
 * coverage, or to watch it for changes.
 */
const isPlainRun = process.argv.includes('run') && !process.argv.includes('--coverage');
const sourceOutsideUi = new RegExp(
  `^${RegExp.escape(normalizePath(import.meta.dirname))}/src/(?!.*/(view|renderer)/)`,
  'i',
);
const sharedProcess = {
  isolate: false,
  execArgv: garbageCollectorFlags,
  server: { deps: { external: isPlainRun ? [sourceOutsideUi] : [] } },
};
const apacheSetup = 'test/support/apache-setup.ts';
const systemSetup = ['test/support/build-app.ts', apacheSetup];
const interopOptions = { globalSetup: systemSetup, testTimeout: seconds(240), hookTimeout: seconds(300) };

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
    tags: [{ name: 'slow', description: 'A test that a level runs instead of `npm test`.', timeout: SLOW_TIMEOUT_MS }],
    // On a shared server, a module that one suite leaves to Node would also escape the mocks of the others.
    sharedViteServer: false,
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
      defineSuite('unit', ['test/{unit,contract,tooling,sim}/**/*.test.ts'], {
        ...unitOptions,
        ...sharedProcess,
        exclude: [ISOLATED_FILES],
      }),
      defineSuite('component', ['test/component/**/*.test.ts'], {
        ...unitOptions,
        ...sharedProcess,
        environment: 'happy-dom',
        setupFiles: [unitSetup, 'test/component/support/setup.ts'],
        exclude: [ISOLATED_FILES],
      }),
      defineSuite('isolated', [ISOLATED_FILES], {
        ...unitOptions,
        testTimeout: SLOW_TIMEOUT_MS,
        execArgv: garbageCollectorFlags,
        exclude: ['test/interop/**'],
      }),
      defineSuite('smoke', ['test/smoke/*.test.ts'], { ...unitOptions, ...sharedProcess }),
      defineSuite('interop', ['test/interop/**/*.test.ts'], {
        ...interopOptions,
        ...sharedProcess,
        exclude: [ISOLATED_FILES],
      }),
      defineSuite('interop-isolated', ['test/interop/**/*.isolated.test.ts'], interopOptions),
      // Without Electron, only the suite's own test runs, and it reports what to install.
      defineSuite('electron-runtime', ['test/electron-runtime/*.test.ts', ...(electron ? electronRuntimeFiles : [])], {
        ...(electron ? { pool: createElectronPool(electron.executable) } : {}),
        ...interopOptions,
        isolate: false,
        exclude: [ISOLATED_FILES],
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
