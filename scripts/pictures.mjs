/**
 * `npm run pictures`: regenerates the README's animation and screenshots from test/e2e/pictures.soak.test.ts.
 * It needs ffmpeg.
 * Out: resources/pictures, which is left alone when that test fails; the single frames stay in out/pictures.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { buildWhereStale } from './build-where-stale.mjs';

const root = join(import.meta.dirname, '..');
const taken = join(root, 'out', 'pictures');
const packed = join(root, 'resources', 'pictures');
/** 256 colours, of the picture's own. */
const PALETTE = ['-filter_complex', 'split[a][b];[a]palettegen[p];[b][p]paletteuse=dither=none'];
/** In hundredths of a second: `concat` forgets how long the last frame stands. */
const LAST_FRAME = ['-final_delay', '400'];

/** Ends this script when the command fails. @param {string} command @param {string[]} args */
function run(command, args) {
  const { status, error } = spawnSync(command, args, {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, CI: 'true', ZOOSCOPE_SOAK: '1', ZOOSCOPE_PICTURES: taken },
  });
  if (status === 0) return;
  console.error(`pictures: ${command} ${error === undefined ? 'failed' : 'is not installed'}`);
  process.exit(1);
}

/** @param {string[]} args */
const ffmpeg = (...args) => run('ffmpeg', ['-y', '-loglevel', 'error', ...args]);

await buildWhereStale();
rmSync(taken, { recursive: true, force: true });
run('npx', ['vitest', 'run', '--project', 'e2e', '--bail=1', 'test/e2e/pictures.soak.test.ts']);
mkdirSync(packed, { recursive: true });
ffmpeg(
  '-f',
  'concat',
  '-i',
  join(taken, 'film.txt'),
  ...PALETTE,
  '-fps_mode',
  'vfr',
  ...LAST_FRAME,
  join(packed, 'film.gif'),
);
for (const name of readdirSync(taken).filter((file) => file.endsWith('.png')))
  ffmpeg('-i', join(taken, name), ...PALETTE, join(packed, name));
