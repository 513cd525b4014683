/**
 * `npm run pictures` regenerates the pictures in docs/images. It runs the screen sheet (test/sheet) and reduces the
 * selected screens to 256 colours with ImageMagick. If a screen cannot be reached, the old images stay.
 *
 * `-- readme`, `-- tutorial` or `-- manual` makes only those pictures. `--reuse` takes the screenshots in out/sheet.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { buildAppIfStale } from './build-where-stale.mjs';

const root = join(import.meta.dirname, '..');
const ENGLISH = 'en.light.1366';
const CHINESE = 'zh-CN.light.1366';
/** The screen for each image of the manual, as `GROUP-SCREEN` from test/sheet/screens.ts. */
const SCREENS = {
  acl: 'acl-lockout',
  create: 'dialogs-create',
  value: 'node-packed',
  'key-value': 'views-configuration',
  export: 'dialogs-export',
  activity: 'pages-activity',
  search: 'search-hits',
  'size-analysis': 'views-space',
  sessions: 'views-sessions',
  locks: 'views-locks',
  health: 'views-checks',
  kafka: 'views-product',
  recovery: 'files-changes',
  backups: 'backups-week',
  console: 'panels-console',
  lab: 'lab-open',
  'protocol-comparison': 'lab-protocols',
};
/** The screens of test/sheet/tutorial.test.ts. */
const TUTORIAL_SCREENS = ['overview', 'znode', 'watches', 'connection'];
/** The still scenes of test/sheet/readme.test.ts. */
const README_SCENES = ['ensemble', 'history', 'local-ensemble', 'session-timeline'];
/** How long the recording shows each frame of the failover, in hundredths of a second. */
const FAILOVER_DELAYS = [200, 150, 450, 350];
/** A cropped picture needs an edge on the README's white page. */
const BORDER = ['-bordercolor', '#d0d7de', '-border', '2'];

/** Runs a command, and exits this script if it fails. @param {string} command @param {string[]} args */
function run(command, args) {
  const env = { ...process.env, CI: 'true', ZOOSCOPE_VARIANTS: `${ENGLISH},${CHINESE}` };
  const { status, error } = spawnSync(command, args, { cwd: root, stdio: 'inherit', env });
  if (status === 0) return;
  console.error(`pictures: ${command} ${error === undefined ? 'failed' : 'is not installed'}`);
  process.exit(1);
}

/** @param {string[]} selection The test file, and optionally a filter for its tests. */
async function takeScreenshots(...selection) {
  if (process.argv.includes('--reuse')) return;
  await buildAppIfStale();
  run('npx', ['vitest', 'run', '--project', 'sheet', ...selection]);
}

/** @param {string} source @param {string} name @param {string[]} options */
function convert(source, name, options = []) {
  const reduce = ['-strip', '+dither', '-colors', '256'];
  run('convert', [`out/sheet/${source}.png`, ...options, ...reduce, `PNG8:docs/images/${name}.png`]);
}

async function makeReadmePictures() {
  await takeScreenshots('test/sheet/readme.test.ts');
  for (const [language, suffix] of Object.entries({ en: '', 'zh-CN': '.zh-CN' })) {
    for (const scene of README_SCENES) convert(`readme-${scene}.${language}`, `${scene}${suffix}`, BORDER);
    const frames = FAILOVER_DELAYS.flatMap((delay, index) => [
      '-delay',
      String(delay),
      `out/sheet/readme-failover-${index + 1}.${language}.png`,
    ]);
    const animate = ['+dither', '-colors', '48', '+remap', '-loop', '0', '-layers', 'optimize'];
    run('convert', [...frames, ...BORDER, ...animate, `docs/images/failover${suffix}.gif`]);
  }
}

async function makeTutorialPictures() {
  await takeScreenshots('test/sheet/tutorial.test.ts');
  for (const name of TUTORIAL_SCREENS) {
    convert(`tutorial-${name}.${ENGLISH}`, name);
    convert(`tutorial-${name}.${CHINESE}`, `${name}.zh-CN`);
  }
}

async function makeManualPictures() {
  const groups = new Set(Object.values(SCREENS).map((screen) => screen.split('-')[0]));
  await takeScreenshots('test/sheet/sheet.test.ts', '-t', `^(${[...groups].join('|')}) `);
  for (const [name, screen] of Object.entries(SCREENS)) convert(`${screen}.${ENGLISH}`, name);
}

const sets = Object.entries({ readme: makeReadmePictures, tutorial: makeTutorialPictures, manual: makeManualPictures });
const selected = sets.filter(([name]) => process.argv.includes(name));
for (const [, makePictures] of selected.length > 0 ? selected : sets) await makePictures();
