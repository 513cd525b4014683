/** Runs scripts/test.mjs, and every process that it starts, on the newest Node of conda-forge. */
import { spawnSync } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { installFromCondaForge } from './tools.mjs';

const programs = join(installFromCondaForge('node-newest', 'nodejs'), 'bin');
const env = { ...process.env, PATH: `${programs}${delimiter}${process.env['PATH'] ?? ''}` };
/** @param {string[]} args */
const runNode = (...args) => spawnSync(join(programs, 'node'), args, { env, stdio: 'inherit' }).status ?? 1;

runNode('--version');
process.exitCode = runNode(join(import.meta.dirname, '..', 'test.mjs'), ...process.argv.slice(2));
