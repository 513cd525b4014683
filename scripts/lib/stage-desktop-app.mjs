/** Makes the built app and Electron readable for the user that runs them in the desktop tests and benchmarks. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';

const REPOSITORY = join(import.meta.dirname, '../..');
export const APP_FILES = ['package.json', 'bin', 'docs', 'resources', 'out/main', 'out/preload', 'out/renderer'];
const OPTIONAL_PACKAGES = ['node_modules/@napi-rs', 'node_modules/kerberos'];

/**
 * Creates hard links, or else a copy. Links fail across file systems, and for the files of another user.
 * @param {string} source @param {string} target
 */
export function linkOrCopy(source, target) {
  mkdirSync(dirname(target), { recursive: true });
  if (spawnSync('cp', ['-alT', source, target]).status === 0) return;
  // cp refuses to copy a file over the links that it has already created.
  rmSync(target, { recursive: true, force: true });
  execFileSync('cp', ['-aT', source, target]);
}

/**
 * @param {string} directory An empty directory that every user can read.
 * @param {string} electronDirectory
 * @param {string} [checkout] The built checkout.
 * @returns {[electron: string, app: string]} The command that starts the app.
 */
export function stageDesktopApp(directory, electronDirectory, checkout = REPOSITORY) {
  for (const file of [...APP_FILES, ...OPTIONAL_PACKAGES].filter((each) => existsSync(join(checkout, each))))
    linkOrCopy(join(checkout, file), join(directory, 'app', file));
  // Only root runs the app as another user. Anyone else's copy of chrome-sandbox would no longer belong to root.
  if (process.getuid?.() !== 0) return [join(electronDirectory, 'electron'), join(directory, 'app')];
  linkOrCopy(electronDirectory, join(directory, 'electron'));
  return [join(directory, 'electron/electron'), join(directory, 'app')];
}
