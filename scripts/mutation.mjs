/**
 * `npm run test:mutation [AREA…]` breaks the guards in scripts/mutation/areas.mjs with Stryker, and lists the mutants
 * that no test notices. Stryker, its copy of the sources and its results are in out/mutation.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { patchJsYaml } from './lib/patch-js-yaml.mjs';
import { AREAS } from './mutation/areas.mjs';
import { findFunctionLines, wrapCallsInBlocks } from './mutation/guard-source.mjs';
import { classifyMutant } from './mutation/score.mjs';

const STRYKER_VERSION = '10.3.0';
const COPIED = ['src', 'test', 'scripts', 'docs', 'resources', 'package.json', 'tsconfig.json', 'tsconfig.shared.json'];
const root = join(import.meta.dirname, '..');
const home = join(root, 'out', 'mutation');
const copy = join(home, 'project');
const packages = join(home, 'node_modules', '@stryker-mutator');

/** @param {string} command @param {string[]} args @param {import('node:child_process').SpawnSyncOptions} options */
function run(command, args, options) {
  const { status, error } = spawnSync(command, args, { stdio: 'inherit', ...options });
  if (error) throw error;
  if (status !== 0) process.exit(status ?? 1);
}

function installStryker() {
  const installed = join(packages, 'core', 'package.json');
  if (existsSync(installed) && JSON.parse(readFileSync(installed, 'utf8')).version === STRYKER_VERSION) return;
  const dependencies = { '@stryker-mutator/core': STRYKER_VERSION, '@stryker-mutator/vitest-runner': STRYKER_VERSION };
  mkdirSync(home, { recursive: true });
  writeFileSync(join(home, 'package.json'), JSON.stringify({ private: true, dependencies }));
  // Without its peer dependencies, Stryker uses the project's Vitest.
  const flags = ['--prefix=.', '--legacy-peer-deps', '--ignore-scripts', '--no-audit', '--no-fund'];
  run('npm', ['install', ...flags], { cwd: home, shell: process.platform === 'win32' });
}

/** Copies the project, and returns the files and line ranges to mutate. @param {string} area */
function prepareCopy(area) {
  rmSync(copy, { recursive: true, force: true });
  for (const name of COPIED) cpSync(join(root, name), join(copy, name), { recursive: true });
  return Object.entries(AREAS[area]?.guards ?? {}).flatMap(([path, names]) => {
    const file = join(copy, 'src', path);
    writeFileSync(file, wrapCallsInBlocks(readFileSync(file, 'utf8')));
    if (names.length === 0) return [`src/${path}`];
    return names.flatMap((name) => findFunctionLines(file, name)).map((lines) => `src/${path}:${lines}`);
  });
}

/** @param {string} area @param {string} resultsFile */
function runStryker(area, resultsFile) {
  const options = {
    mutate: prepareCopy(area),
    mutator: { excludedMutations: ['StringLiteral'] },
    ignoreStatic: true,
    // Stryker changes only the copy.
    inPlace: true,
    disableTypeChecks: false,
    testRunner: 'vitest',
    vitest: { configFile: 'scripts/mutation/vitest.config.mjs', related: false },
    coverageAnalysis: 'perTest',
    concurrency: 1,
    timeoutMS: 30_000,
    incremental: true,
    incrementalFile: resultsFile,
    reporters: ['progress', 'html'],
    htmlReporter: { fileName: join(home, `${area}.html`) },
  };
  writeFileSync(join(copy, 'stryker.config.json'), JSON.stringify(options));
  const env = { ...process.env, ZOOSCOPE_MUTATION_AREA: area };
  run(process.execPath, [join(packages, 'core', 'bin', 'stryker.js'), 'run'], { cwd: copy, env });
}

/**
 * Prints the score, and removes the undecided mutants from the results so that the next run repeats them.
 *
 * @param {string} area @param {string} resultsFile
 */
function reportResults(area, resultsFile) {
  /** @typedef {{ status: string, replacement: string, location: { start: { line: number, column: number } } }} Mutant */
  /** @type {{ files: Record<string, { mutants: Mutant[] }> }} */
  const results = JSON.parse(readFileSync(resultsFile, 'utf8'));
  const counts = { killed: 0, survived: 0, undecided: 0, ignored: 0 };
  for (const [path, file] of Object.entries(results.files)) {
    for (const mutant of file.mutants) {
      const outcome = classifyMutant(mutant);
      const { line, column } = mutant.location.start;
      counts[outcome]++;
      if (outcome === 'survived' || outcome === 'undecided')
        console.log(`${outcome} ${path}:${line}:${column} ${mutant.replacement.replaceAll(/\s+/g, ' ')}`);
    }
    file.mutants = file.mutants.filter((mutant) => classifyMutant(mutant) !== 'undecided');
  }
  writeFileSync(resultsFile, JSON.stringify(results));
  const { killed, survived, undecided } = counts;
  const percent = Math.round((100 * killed) / (killed + survived + undecided));
  console.log(`${area}: ${percent}% (${killed} killed, ${survived} survived, ${undecided} undecided)`);
}

const areas = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(AREAS);
const unknown = areas.find((area) => !Object.hasOwn(AREAS, area));
if (unknown !== undefined) {
  console.error(`npm run test:mutation: '${unknown}' is not an area. Choose from ${Object.keys(AREAS).join(', ')}.`);
  process.exit(2);
}
patchJsYaml(root);
installStryker();
for (const area of areas) {
  const resultsFile = join(home, `${area}.json`);
  runStryker(area, resultsFile);
  reportResults(area, resultsFile);
}
rmSync(copy, { recursive: true });
