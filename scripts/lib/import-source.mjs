import { join } from 'node:path';
import { runnerImport } from 'vite';

const root = join(import.meta.dirname, '..', '..');

/**
 * Imports a TypeScript file, including syntax that Node cannot strip, such as parameter properties.
 *
 * @param {string} file The path from the repository's root.
 * @returns {Promise<any>}
 */
export const importSource = async (file) =>
  (await runnerImport(join(root, file), { root, logLevel: 'warn', oxc: { target: 'node26' } })).module;
