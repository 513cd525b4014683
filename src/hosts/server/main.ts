/** The entry point of an embedded server process. */

import { watchStandardOutput } from '../../app/node/standard-output.ts';
import { serverMain } from './server-main.ts';

const finish = watchStandardOutput();
// Exit explicitly, so that open handles (a snapshot being written, a lingering socket) cannot keep a stopped server
// alive.
void serverMain(process.argv.slice(2))
  .then(finish)
  .then((exitCode) => process.exit(exitCode));
