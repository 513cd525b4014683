/**
 * `npm run pictures` regenerates the screenshots in docs/images. It runs the screen sheet (test/sheet) and reduces the
 * selected screens to 256 colours with ImageMagick. If a screen cannot be reached, the old images stay.
 * `npm run pictures -- --reuse` takes the screenshots that are already in out/sheet.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { buildAppIfStale } from './build-where-stale.mjs';

const root = join(import.meta.dirname, '..');
const ENGLISH = 'en.light.1366';
const CHINESE = 'zh-CN.light.1366';
/** The screen for each image, as `GROUP-SCREEN` from test/sheet/screens.ts. */
const SCREENS = {
  overview: 'views-overview',
  znode: 'node-data',
  watches: 'views-watches',
  connection: 'dialogs-connection',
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
  'local-ensemble': 'pages-ensemble',
};
/** The images that the Chinese pages need, as NAME.zh-CN.png. @type {(keyof typeof SCREENS)[]} */
const TRANSLATED = ['overview', 'znode', 'watches', 'connection'];

/** Runs a command, and exits this script if it fails. @param {string} command @param {string[]} args */
function run(command, args) {
  const env = { ...process.env, CI: 'true', ZOOSCOPE_VARIANTS: `${ENGLISH},${CHINESE}` };
  const { status, error } = spawnSync(command, args, { cwd: root, stdio: 'inherit', env });
  if (status === 0) return;
  console.error(`pictures: ${command} ${error === undefined ? 'failed' : 'is not installed'}`);
  process.exit(1);
}

/** @param {string} source @param {string} name */
const convert = (source, name) =>
  run('convert', [`out/sheet/${source}.png`, '-strip', '+dither', '-colors', '256', `PNG8:docs/images/${name}.png`]);

if (!process.argv.includes('--reuse')) {
  await buildAppIfStale();
  run('npx', ['vitest', 'run', '--project', 'sheet', '--no-file-parallelism']);
}
mkdirSync(join(root, 'docs/images'), { recursive: true });
convert('desktop', 'desktop');
for (const [name, screen] of Object.entries(SCREENS)) convert(`${screen}.${ENGLISH}`, name);
for (const name of TRANSLATED) convert(`${SCREENS[name]}.${CHINESE}`, `${name}.zh-CN`);
