/** Reports what an export does to existing files. */

import { join } from 'node:path';
import { formatCount, formatQuantity } from '#core/base/units.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatWarningPaths } from '#core/model/job-warnings.ts';
import type { FileList, LocalFileChanges } from '#core/model/local-file-changes.ts';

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
