/** The entry of `zooscope sh` alone, built as one file: a script pays for the start with every call. */

import { homedir } from 'node:os';
import { invariant } from '../../../core/base/invariant.ts';
import { dataDirectory } from '../../../platform/files/data-directory.ts';
import { appFiles } from '../../../app/node/app-files.ts';
import { logLevelOf, streamLogger } from '../../../app/node/stream-logger.ts';
import { takePasswords } from '../../../app/cli/access/passwords.ts';
import { readCommandLine } from '../command-line.ts';
import { runProcess } from '../../../app/cli/run-process.ts';
import { printer, processTerminal } from '../../../app/cli/terminal.ts';
import { runSh } from '../../../features/console/cli/run-sh.ts';

runProcess(async (argv) => {
  const { env, platform } = process;
  const { version } = appFiles(import.meta.dirname);
  const command = readCommandLine(argv, version, env);
  const stderr = printer((text) => void process.stderr.write(text));
  if (command.kind === 'end') {
    process.stdout.write(command.out);
    stderr(command.err);
    return command.exitCode;
  }
  invariant(command.kind === 'sh', 'this entry is for sh');
  return runSh({
    command,
    version,
    stderr,
    env: takePasswords(env),
    terminal: processTerminal(),
    dataDirectory: dataDirectory({ env, platform, home: homedir() }),
    logger: streamLogger(stderr, logLevelOf(env['ZOOSCOPE_LOG'])),
  });
});
