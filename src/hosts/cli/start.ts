/** Starts the CLI. The internal subcommands and `--version` run without loading the argument parser. */

import { runCliAndExit } from '../../app/shared/cli/run-process.ts';
import type { AppFilePaths } from '../../app/shared/node/app-files.ts';
import { BACKUP_WORKER_SUBCOMMAND } from '../../features/backup/node/worker-subcommand.ts';
import { GUARD_PROCESS_SUBCOMMAND } from '../../features/local-ensemble/node/guard-command.ts';

export function startCli(files: AppFilePaths): void {
  runCliAndExit(async (argv) => {
    const [first] = argv;
    // This subcommand runs the cleanup process that stops a local ensemble's servers when their parent exits.
    if (first === GUARD_PROCESS_SUBCOMMAND)
      return (await import('../../features/local-ensemble/node/guard-main.ts')).runOrphanCleanupProcess(argv.slice(1));
    if (first === BACKUP_WORKER_SUBCOMMAND)
      return (await import('../../features/backup/cli/worker-main.ts')).runBackupWorker();
    if (argv.length === 1 && (first === '--version' || first === '-V')) {
      process.stdout.write(`${files.version}\n`);
      return 0;
    }
    return (await import('./run.ts')).runCli(argv, files);
  });
}
