/**
 * Measures opening and searching a large data directory. Requires a build and GNU time.
 *
 * node bench/data-dir.mjs [--gigabytes 10] [--nodes 2000000]
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, statfsSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { getBenchNodePath, writeLargeDataDir } from './lib/write-data-dir.mjs';

const { values } = parseArgs({
  options: { gigabytes: { type: 'string', default: '10' }, nodes: { type: 'string', default: '2000000' } },
});
const logBytes = Number(values.gigabytes) * 1e9;
const nodes = Number(values.nodes);
const { bavail, bsize } = statfsSync(tmpdir());
if (bavail * bsize < 1.5 * logBytes + 1_000 * nodes) throw new RangeError(`there is too little room in ${tmpdir()}`);
const home = mkdtempSync(join(tmpdir(), 'zooscope-bench-'));
const folder = join(home, 'version-2');
const cli = [process.execPath, join(import.meta.dirname, '../bin/zooscope.js')];

/** @param {string} label @param {string[]} command */
function measure(label, ...command) {
  const { status, stdout, stderr } = spawnSync('time', ['-f', '%e %U %S %M', ...command], {
    encoding: 'utf8',
    env: { ...process.env, ZOOSCOPE_HOME: home },
  });
  if (status !== 0 || stdout === '') throw new Error(`${label}: ${stderr}`);
  const [wall = 0, user = 0, system = 0, peakKb = 0] = (stderr.trim().split('\n').at(-1) ?? '').split(' ').map(Number);
  console.log(
    `| ${label} | ${wall.toFixed(1)} s | ${(user + system).toFixed(1)} s | ${Math.round((peakKb * 1.024) / 1_000)} MB |`,
  );
}

/** @param {string} path */
const filesIn = (path) => readdirSync(path).map((name) => join(path, name));
/** @param {string} path */
const megabytesIn = (path) => Math.round(filesIn(path).reduce((sum, file) => sum + statSync(file).size, 0) / 1e6);

try {
  const zxid = writeLargeDataDir(folder, nodes, logBytes);
  console.log(
    `${zxid - 1} transactions, ${nodes} nodes, ${megabytesIn(folder)} MB\n| | wall | processor | peak memory |`,
  );
  measure('`md5sum` of all files, for comparison', 'md5sum', ...filesIn(folder));
  measure('the first tree, with no index', ...cli, 'find', folder, getBenchNodePath(7));
  measure('the same, and a search of all its values', ...cli, 'find', folder, '/', '--value', `:${zxid}}`);
  measure(
    'the first search of all logs, which indexes them',
    ...cli,
    'log',
    folder,
    '--node',
    getBenchNodePath(7),
    '--json',
  );
  measure('a later one, for another node', ...cli, 'log', folder, '--node', getBenchNodePath(8), '--json');
  measure('the tree of an early moment', ...cli, 'find', folder, getBenchNodePath(7), '--at', '0x15000');
  console.log(`index: ${megabytesIn(join(home, 'indexes'))} MB`);
} finally {
  rmSync(home, { recursive: true });
}
