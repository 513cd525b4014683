/**
 * Compares the cost of the undo history with that of another built checkout, on one Apache server.
 *
 * node bench/undo.mjs --against CHECKOUT [--only delete,import,memory,window,start] [--znodes 100000]
 *   [--memory-znodes 1000000] [--entries 5000] [--round-trip 100] [--runs 3]
 *
 * - delete: the time to save and delete a subtree, on loopback and across a delayed link.
 * - import: the time to undo an import, on the same two routes.
 * - memory: the peak memory of that deletion and of its undo.
 * - window: the disk and the peak memory of a deletion job and of its undo in `zooscope serve`.
 * - start: the time of short commands with a full history, divided by their time with an empty one.
 *
 * Requires a build.
 */
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { cleanUpProcessesAndFiles, startApacheServer } from '../scripts/golden/launch.mjs';
import { measureDeletion, measureImportUndo, measureMemory, measureWindowJob } from './undo/deletions.mjs';
import { measureStart } from './undo/start.mjs';

const { values } = parseArgs({
  options: {
    against: { type: 'string' },
    only: { type: 'string', default: 'delete,import,memory,window,start' },
    znodes: { type: 'string', default: '100000' },
    'memory-znodes': { type: 'string', default: '1000000' },
    entries: { type: 'string', default: '5000' },
    'round-trip': { type: 'string', default: '100' },
    runs: { type: 'string', default: '3' },
  },
});

const timing = { znodes: Number(values.znodes), roundTripMs: Number(values['round-trip']), runs: Number(values.runs) };

/** @type {Record<string, (setup: import('./undo/setup.mjs').Setup) => Promise<void>>} */
const PARTS = {
  delete: (setup) => measureDeletion(setup, timing),
  import: (setup) => measureImportUndo(setup, timing),
  memory: (setup) => measureMemory(setup, Number(values['memory-znodes'])),
  window: (setup) => measureWindowJob(setup, Number(values.znodes)),
  start: (setup) => measureStart(setup, Number(values.entries), Number(values.runs)),
};

try {
  const names = values.only.split(',');
  const unknown = names.find((name) => !(name in PARTS));
  if (unknown !== undefined) throw new Error(`--only has no part '${unknown}'. Use ${Object.keys(PARTS).join(', ')}.`);
  if (values.against === undefined) throw new Error('Name another built checkout with --against.');

  const options = ['-Xmx2g', '-XX:TieredStopAtLevel=4'];
  const { port } = await startApacheServer({ name: 'bench', options, config: { snapCount: '10000000' } });
  const ours = { cli: join(import.meta.dirname, '../out/main/cli.js') };
  const other = { cli: resolve(values.against, 'out/main/cli.js') };
  for (const name of names) await PARTS[name]?.({ port, ours, other });
} finally {
  cleanUpProcessesAndFiles();
}
