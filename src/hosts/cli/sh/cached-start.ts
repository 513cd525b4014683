/** Starts the one file of `zooscope sh` with what V8 compiled of it the last time, which is a third of a call. */

import { homedir } from 'node:os';
import { join } from 'node:path';
import { dataDirectory } from '../../../platform/files/data-directory.ts';
import { CompiledProgram } from '../../../platform/processes/code-cache.ts';

const cache = join(
  dataDirectory({ env: process.env, platform: process.platform, home: homedir() }),
  'console',
  'code-cache',
);
const program = new CompiledProgram(join(import.meta.dirname, 'sh.cjs'), cache);
// At the end, since V8 compiles a function when it is first called.
if (!program.wasCached && !process.argv.includes('--help'))
  process.once('exit', (code) => code === 0 && program.keep(cache));
// This file is built as CommonJS, beside the program.
program.run(require);
