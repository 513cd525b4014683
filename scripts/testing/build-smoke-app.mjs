/** Builds the backend that the smoke test runs, into the folder that is given as the argument. */
import { join } from 'node:path';
import { runnerImport } from 'vite';
import { buildBackend } from '../dev/backend-build.mjs';

const root = join(import.meta.dirname, '..', '..');
/** @type {{ module: { default: { main: import('vite').UserConfig } } }} */
const { module } = await runnerImport(join(root, 'electron.vite.config.ts'), { root, logLevel: 'warn' });
await buildBackend({ root, appDirectory: /** @type {string} */ (process.argv[2]), mainConfig: module.default.main });
