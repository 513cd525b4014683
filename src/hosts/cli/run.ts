/** Parses the command line, runs the command and returns its exit code. */

import { invariant } from '../../core/base/invariant.ts';
import { isSystemError } from '../../core/base/error-info.ts';
import { UsageError } from '../../core/model/errors.ts';
import type { AppFilePaths } from '../../app/shared/node/app-files.ts';
import { extractPasswordsFromEnv } from '../../app/connections/cli/access/passwords.ts';
import type { CliCommandRegistration, ParsedCommand } from '../../app/shared/cli/registration.ts';
import { createCliRunContext, EXIT_FAILED, stderr, stdout } from '../../app/shared/cli/run-context.ts';
import '../../features/backup/node/register-archive-format.ts';
import { parseCliArguments } from './command-line.ts';
import { loadCommands } from './features.ts';

/**
 * Runs the CLI.
 *
 * @param argv The arguments, without node and the script.
 * @returns The exit code, after the command has finished.
 */
export async function runCli(argv: readonly string[], files: AppFilePaths): Promise<number> {
  const loaded = await loadCommands((name) => name === (argv[0] ?? 'open'));
  const command = parseCliArguments(loaded, argv, files.version, process.env);
  // Remove the passwords from the environment, so that child processes do not inherit them. `open` keeps them, because
  // the desktop app may need them. The app does not pass them on to its own children.
  const passwords = command.kind === 'open' ? process.env : extractPasswordsFromEnv(process.env);
  if (command.kind === 'end') {
    stdout(command.out);
    stderr(command.err);
    return command.exitCode;
  }
  if (command.kind === 'server') return (await import('../server/server-main.ts')).runServerMain(command.argv);
  const registrations: CliCommandRegistration<ParsedCommand>[] = loaded.filter((each) => 'run' in each);
  const registration = registrations.find(({ kind }) => kind === command.kind);
  invariant(registration !== undefined, `no registration for the command ${command.kind}`);
  // Shell completion prints no message, and must load little.
  const names = command.kind === 'completion' ? null : await import('../../core/values/readable-names.ts');
  const context = createCliRunContext(files, passwords, 'json' in command && command.json, names?.maskNamesInMessage);
  try {
    return await registration.run(command, context);
  } catch (error) {
    if (!(error instanceof UsageError) && !isSystemError(error)) throw error;
    context.deps.reportError(error);
    return EXIT_FAILED;
  }
}
