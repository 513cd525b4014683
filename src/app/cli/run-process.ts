/** Runs a command as the whole of this process. */

import { clearRunAsNode } from '../../platform/processes/run-as-node.ts';
import { watchStandardOutput } from '../node/standard-output.ts';
import { maskArgumentsOn } from './mask-arguments.ts';
import { protectStandardOutput } from './windows-pipes.ts';

/** @param run gets the arguments, and gives the exit code; what it throws ends the process as any bug does */
export function runProcess(run: (argv: readonly string[]) => Promise<number>): void {
  clearRunAsNode();
  const argv = process.argv.slice(2);
  const finish = watchStandardOutput();
  protectStandardOutput();
  maskArgumentsOn(process.stderr, argv);
  // If the event loop drains before the command ends, the process must not report success.
  process.exitCode = 1;
  void run(argv).then(async (exitCode) => {
    // Open handles must not keep a finished command alive, but its output has to be flushed first.
    await new Promise((resolve) => process.stdout.write('', resolve));
    process.exit(await finish(exitCode));
  });
}
