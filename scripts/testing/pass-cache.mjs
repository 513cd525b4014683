/**
 * Remembers which slow test files have passed with which inputs, so that `npm run test:all` can leave them out.
 * README.md lists the inputs. A pass is a file whose name is their hash, so all clones can share the folder.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findElectron } from '../lib/find-electron.mjs';
import { createInputTracer } from './inputs.mjs';
import { TOOLS_FOLDER } from './tools.mjs';

/** The conformance tests of the embedded server, and the simulations. */
const CACHED_FILES = /^test\/(interop\/server(-disk|-ensemble)?|sim)\//;

/** These, with their imports, decide how every test is built and run. */
const SHARED_INPUTS = [
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'tsconfig.shared.json',
  'src/tsconfig.pure.json',
  'src/tsconfig.node.json',
  'src/tsconfig.view.json',
  'test/tsconfig.json',
  'electron.vite.config.ts',
  'vitest.config.ts',
  'test/support/apache-setup.ts',
  'test/support/build-app.ts',
  'scripts/test.mjs',
  'scripts/testing/reporter.mjs',
];

/** Such a variable selects other seeds, sizes or programs, and the content of a program is not among the inputs. */
const OVERRIDE_VARIABLE = /^(ZOOSCOPE_|ZOOKEEPER_|SIM_|KAZOO_)/;

/** Returns the versions of the programs that the cached tests run. A checksum file pins Apache ZooKeeper. */
function describePrograms() {
  const { JAVA_HOME: javaHome, NODE_OPTIONS: nodeOptions } = process.env;
  const printKazooVersion = 'import sys, kazoo.version; print(sys.version, kazoo.version.__version__)';
  const versions = [
    [javaHome ? join(javaHome, 'bin', 'java') : 'java', '-version'],
    ['/usr/bin/python3', '-c', printKazooVersion],
    ['python3', '-c', printKazooVersion],
    ['openssl', 'version'],
  ].map(([command = '', ...args]) => spawnSync(command, args, { encoding: 'utf8' }).output);
  const system = [process.platform, process.arch, process.getuid?.() === 0];
  return JSON.stringify([system, process.version, nodeOptions, findElectron()?.version, versions]);
}

/** Lists the installed packages that differ from the lock file, as they do until `npm ci` runs. @param {string} root */
function listOutdatedPackages(root) {
  /** @param {string} file @returns {Record<string, { version?: string }>} */
  const readPackages = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).packages : {});
  const locked = readPackages(join(root, 'package-lock.json'));
  return Object.entries(readPackages(join(root, 'node_modules', '.package-lock.json')))
    .filter(([path, { version }]) => path in locked && version !== locked[path]?.version)
    .map(([path, { version }]) => `${path}@${version}`);
}

/** @param {string | Buffer} content */
const hash = (content) => createHash('sha256').update(content).digest('hex');

/** @typedef {import('./summary.mjs').SuiteFile} SuiteFile */

/** @param {SuiteFile} file */
const idOf = ({ suite, path }) => `${suite} ${path}`;

/**
 * Hashes the current inputs of each file that can be cached.
 * @param {string} root @param {ReturnType<typeof createInputTracer>} tracer
 * @param {string} programs @param {readonly SuiteFile[]} files
 */
function computeKeys(root, tracer, programs, files) {
  const installed = [programs, ...listOutdatedPackages(root)];
  const shared = tracer.listImports(SHARED_INPUTS).filter((path) => existsSync(join(root, path)));
  /** @type {Map<string, string>} */
  const contents = new Map();
  /** @param {string} path */
  function describeInput(path) {
    if (!contents.has(path)) contents.set(path, hash(readFileSync(join(root, path))));
    return [path, contents.get(path)];
  }
  /** @type {Map<string, string>} */
  const keys = new Map();
  for (const file of files) {
    const inputs = CACHED_FILES.test(file.path) ? tracer.listInputs(file.path) : null;
    if (inputs === null) continue;
    keys.set(idOf(file), hash(JSON.stringify([idOf(file), installed, [...shared, ...inputs].map(describeInput)])));
  }
  return keys;
}

/**
 * Open the cache before the build, so that an edit during the run cannot be recorded as tested.
 * @param {string} root
 * @param {readonly SuiteFile[]} files
 * @param {{ folder?: string, programs?: string, env?: NodeJS.ProcessEnv }} [options]
 */
export function openPassCache(root, files, options = {}) {
  const { folder = join(TOOLS_FOLDER, 'passed-tests'), programs = describePrograms(), env = process.env } = options;
  const disabledBy = Object.keys(env).find((name) => OVERRIDE_VARIABLE.test(name) && env[name] !== '');
  const tracer = createInputTracer(root);
  const keys = computeKeys(root, tracer, programs, disabledBy === undefined ? files : []);
  return {
    /** The name of the environment variable that has turned the cache off, if any. */
    disabledBy,
    unchanged: files.filter((file) => {
      const key = keys.get(idOf(file));
      return key !== undefined && existsSync(join(folder, key));
    }),
    /**
     * Records the files in which every test ran and passed. An error outside the files could belong to any of them.
     * @param {import('./summary.mjs').RunResult} run The first attempt, without retries.
     */
    record(run) {
      const passed = run.files
        .filter((file) => keys.has(idOf(file)) && file.errors.length === 0)
        .filter(({ tests }) => tests.length > 0 && tests.every(({ state }) => state === 'passed'));
      if (run.errors.length > 0 || passed.length === 0) return;
      try {
        mkdirSync(folder, { recursive: true });
        for (const [id, key] of computeKeys(root, tracer, programs, passed))
          if (key === keys.get(id)) writeFileSync(join(folder, key), `${id}\n`);
      } catch (error) {
        console.log(`The passes were not saved in ${folder}, so those tests will run again: ${String(error)}`);
      }
    },
  };
}
