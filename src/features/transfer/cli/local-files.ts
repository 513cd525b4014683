/** Reports what an export does to existing files, and asks the questions about a working folder. */

import { join } from 'node:path';
import { formatCount, formatQuantity } from '#core/base/units.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatWarningPaths } from '#core/model/job-warnings.ts';
import type { FileList, LocalFileChanges } from '#core/model/local-file-changes.ts';
import type { TransferJobDeps } from '#core/transfer/api.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import { confirmMassDeletion } from './confirm-mass-deletion.ts';
import type { TransferCommand } from './parsed-command.ts';

const MAX_LISTED_PATHS = 20;

const formatPaths = ({ count, paths }: FileList): string =>
  formatWarningPaths({ count, paths: paths.slice(0, MAX_LISTED_PATHS) });

/** Returns the lines for the summary. They name every deleted file. */
export function formatLocalFileChanges(changes: LocalFileChanges | undefined, folder: string): string[] {
  if (changes === undefined) return [];
  const { isApplied, total, deleted, overwritten, kept, trash } = changes;
  const lines: string[] = [];
  if (overwritten !== undefined) {
    const files = formatQuantity(overwritten.count, 'file');
    lines.push(`  ${isApplied ? 'overwrote' : 'would overwrite'} ${files}: ${formatPaths(overwritten)}`);
  }
  if (kept !== undefined) lines.push(`  ignored and left in place: ${formatPaths(kept)}`);
  if (deleted !== undefined) {
    const share = `${formatCount(deleted.count)} of ${formatQuantity(total, 'file')}`;
    lines.push(`  ${isApplied ? 'deleted' : 'would delete'} ${share}:`);
    for (const path of deleted.paths) lines.push(`    ${escapeForDisplay(join(folder, path))}`);
  }
  if (trash !== null) lines.push(`  the previous content is in the trash: ${escapeForDisplay(trash)}`);
  return lines;
}

export function listGitWarnings({ gitIgnored, lineEndings }: Partial<LocalFileChanges> = {}): string[] {
  return [
    ...(gitIgnored === undefined
      ? []
      : [
          `git ignores these exported files, so a clone will lack their znodes: ${formatPaths(gitIgnored)}. Change the ignore rule, or use --exclude.`,
        ]),
    ...(lineEndings === undefined
      ? []
      : [
          `git would convert the line endings of ${formatQuantity(lineEndings.count, 'file')}: ${formatPaths(lineEndings)}. Add the line "* -text" to a .gitattributes file in the folder.`,
        ]),
  ];
}

/**
 * Returns the job's callbacks for questions. `--yes` does not say whether to upload stray files, so it refuses them.
 *
 * @param withoutProgress Hides the progress line while a question is open.
 */
export function createFolderPrompts(
  { task, settings }: TransferCommand,
  terminal: Terminal,
  withoutProgress: <T>(ask: () => Promise<T>) => Promise<T>,
): Pick<TransferJobDeps, 'confirmLocalDeletion' | 'confirmStrayFiles'> {
  if (settings.dryRun) return {};
  if (task.verb === 'import') {
    if (!terminal.isTty || task.yes) return { confirmStrayFiles: refuseStrayFiles };
    return { confirmStrayFiles: (paths) => withoutProgress(() => askToUpload(terminal, paths)) };
  }

  if (task.verb !== 'export' || task.yes || !(terminal.isTty || terminal.pause)) return {};
  return {
    async confirmLocalDeletion({ total, deleted: { count, paths } = { count: 0, paths: [] } }) {
      await withoutProgress(() =>
        confirmMassDeletion(terminal, false, {
          deleted: count,
          total,
          paths,
          unit: 'file',
          target: task.file,
          proceedsInScript: true,
        }),
      );
    },
  };
}

function refuseStrayFiles(paths: readonly string[]): never {
  const listed = formatPaths({ count: paths.length, paths: [...paths] });
  throw new UsageError('NotConfirmed', jobMessages.strayFiles({ paths: listed }));
}

async function askToUpload(terminal: Terminal, paths: readonly string[]): Promise<boolean> {
  const lines = paths.slice(0, MAX_LISTED_PATHS).map((path) => `  ${escapeForDisplay(path)}\n`);
  if (paths.length > lines.length) lines.push(`  and ${formatCount(paths.length - lines.length)} more\n`);
  terminal.print(
    `These new znodes would come from files that git ignores, or that an editor or the system created:\n${lines.join('')}`,
  );
  const answer = await terminal.prompt('Upload them too? Otherwise they are skipped. [y/N] ');
  if (answer === null) throw new UsageError('NotConfirmed', 'the import was cancelled, so nothing was changed');
  return /^\s*y(?:es)?\s*$/i.test(answer);
}
