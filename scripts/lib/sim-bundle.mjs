/**
 * Bundles the ensemble simulator into one plain JavaScript file, so that many simulations can run quickly on all cores.
 *
 * A caller can inject bugs by passing text replacements for the source code. If the text to replace is not found, the
 * build fails. A bug therefore cannot be left out unnoticed.
 */
import { join } from 'node:path';
import { build } from 'vite';

const root = join(import.meta.dirname, '..', '..');
const ENTRY = 'test/sim/quorum/ensemble/main.ts';

/**
 * A text replacement that must match exactly once in a source file.
 * @typedef {{ readonly file: string, readonly find: string, readonly replace: string }} SourcePatch
 */

/**
 * Lowers limits that a simulated ensemble would otherwise never reach. Snapshots are then written in many chunks while
 * the tree changes, and the leader keeps only a short committed log.
 * @type {readonly SourcePatch[]}
 */
const SMALL_LIMIT_PATCHES = [
  {
    file: 'src/server/log/snapshot-writer.ts',
    find: 'const CHUNK_BYTES = 64 * 1024;',
    replace: 'const CHUNK_BYTES = 150;',
  },
  {
    file: 'src/server/replication/leader/committed-log.ts',
    find: 'export const DEFAULT_COMMIT_LOG_COUNT = 500;',
    replace: 'export const DEFAULT_COMMIT_LOG_COUNT = 25;',
  },
];

/**
 * @param {string} outDir
 * @param {readonly SourcePatch[]} [faultPatches]
 * @returns {Promise<string>} The path of the bundled program.
 */
export async function buildSimulator(outDir, faultPatches = []) {
  const patches = [...SMALL_LIMIT_PATCHES, ...faultPatches];
  const applied = new Set();
  await build({
    configFile: false,
    root,
    logLevel: 'error',
    ssr: { noExternal: true },
    plugins: [{ name: 'planted', enforce: 'pre', transform: (code, id) => applyPatches(code, id, patches, applied) }],
    build: {
      ssr: join(root, ENTRY),
      outDir,
      emptyOutDir: false,
      target: 'node26',
      minify: false,
      rollupOptions: { output: { entryFileNames: 'sim.mjs', codeSplitting: false } },
    },
  });
  for (const patch of patches) if (!applied.has(patch)) throw new Error(`${patch.file} is not part of the simulator`);
  return join(outDir, 'sim.mjs');
}

/** @param {string} code @param {string} id @param {readonly SourcePatch[]} patches @param {Set<SourcePatch>} applied */
function applyPatches(code, id, patches, applied) {
  let text = code;
  for (const patch of patches) {
    if (!id.endsWith(`/${patch.file}`)) continue;
    const parts = text.split(patch.find);
    if (parts.length !== 2) throw new Error(`${patch.file} has ${parts.length - 1} times: ${patch.find}`);
    text = parts.join(patch.replace);
    applied.add(patch);
  }
  return text === code ? null : text;
}
