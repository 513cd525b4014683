/** The entry point of the `zooscope` command. */

import { GUARD_WORD } from '../../features/local-ensemble/node/guard-command.ts';
import { runProcess } from '../../app/cli/run-process.ts';

runProcess(async (argv) => {
  // The guard process starts together with local servers, so avoid loading the other commands for it.
  if (argv[0] === GUARD_WORD)
    return (await import('../../features/local-ensemble/node/guard-main.ts')).guardMain(argv.slice(1));
  return (await import('./run.ts')).runCli(argv);
});
