/** The entry of `zooscope sh` alone, built as one file: a script pays for the start with every call. */

import { invariant } from '../../../core/base/invariant.ts';
import { appFiles } from '../../../app/node/app-files.ts';
import { takePasswords } from '../../../app/cli/access/passwords.ts';
import { createRunContext, stderr } from '../../../app/cli/run-context.ts';
import { runProcess } from '../../../app/cli/run-process.ts';
// Importing ../features.ts would bundle the implementation of every command into this file.
import { consoleCli } from '../../../features/console/cli/register.ts';
import { parseArguments } from '../program.ts';

runProcess(async (argv) => {
  const files = appFiles(import.meta.dirname);
  const command = parseArguments([consoleCli], argv, files.version, process.env);
  invariant(command !== undefined, 'this entry is for sh');
  if (command.kind === 'end') {
    process.stdout.write(command.out);
    stderr(command.err);
    return command.exitCode;
  }
  return consoleCli.run(command, createRunContext(files, takePasswords(process.env)));
});
