/**
 * `npm run pictures` regenerates the README's animation and screenshots in resources/pictures, by running
 * pictures.soak.test.ts. It needs ffmpeg. If the test fails, the old images stay. The raw frames are in out/pictures.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { buildAppIfStale } from './build-where-stale.mjs';

const root = join(import.meta.dirname, '..');
const framesDirectory = join(root, 'out', 'pictures');
const outputDirectory = join(root, 'resources', 'pictures');
/** Reduces an image to a palette of 256 colours that is generated from the image itself. */
const PALETTE_ARGS = ['-filter_complex', 'split[a][b];[a]palettegen[p];[b][p]paletteuse=dither=none'];
/**
 * The ffmpeg arguments that set how long the last frame is shown, in hundredths of a second. ffmpeg ignores the last
 * duration in a `concat` input file.
 */
const LAST_FRAME_ARGS = ['-final_delay', '400'];

/** Runs a command, and exits this script if it fails. @param {string} command @param {string[]} args */
function run(command, args) {
  const { status, error } = spawnSync(command, args, {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, CI: 'true', ZOOSCOPE_SOAK: '1', ZOOSCOPE_PICTURES: framesDirectory },
  });
  if (status === 0) return;
  console.error(`pictures: ${command} ${error === undefined ? 'failed' : 'is not installed'}`);
  process.exit(1);
}

/** @param {string[]} args */
const ffmpeg = (...args) => run('ffmpeg', ['-y', '-loglevel', 'error', ...args]);

await buildAppIfStale();
rmSync(framesDirectory, { recursive: true, force: true });
run('npx', ['vitest', 'run', '--project', 'e2e', '--bail=1', 'test/e2e/pictures.soak.test.ts']);
mkdirSync(outputDirectory, { recursive: true });
ffmpeg(
  '-f',
  'concat',
  '-i',
  join(framesDirectory, 'film.txt'),
  ...PALETTE_ARGS,
  '-fps_mode',
  'vfr',
  ...LAST_FRAME_ARGS,
  join(outputDirectory, 'film.gif'),
);
for (const name of readdirSync(framesDirectory).filter((file) => file.endsWith('.png')))
  ffmpeg('-i', join(framesDirectory, name), ...PALETTE_ARGS, join(outputDirectory, name));
