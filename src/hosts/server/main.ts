/** The entry of one embedded server process. */

import { watchStandardOutput } from '../../app/node/standard-output.ts';
import { serverMain } from './server-main.ts';

const finish = watchStandardOutput();
// What is still open (a snapshot being written, a lingering socket) must not keep a stopped server alive.
void serverMain(process.argv.slice(2))
  .then(finish)
  .then((exitCode) => process.exit(exitCode));
