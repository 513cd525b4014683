/** Formats an access report as a file. Passwords in the names of znodes are masked, as in the window. */

import { formatCsvForExcel } from '#core/base/csv.ts';
import { formatIncompleteLines } from '#core/model/completeness.ts';
import type { AccessGroup, AccessReport } from '../../contract/access-report.ts';
import type { PathSample } from '../../contract/acl-editor.ts';
import { formatAccessEntry } from '../../core/access-rights.ts';
import { maskReportPaths } from '../../core/mask-report.ts';

export const formatReportAsJson = (report: AccessReport): string =>
  `${JSON.stringify(maskReportPaths(report), null, 2)}\n`;

const listPaths = ({ count, paths }: PathSample): string[] => [
  ...paths,
  ...(count > paths.length ? [`and ${count - paths.length} more`] : []),
];

/** Only a group's first row has its count, so that the column adds up. */
function listGroupRows({ acl, hashesHidden, count, topmost, userPerms }: AccessGroup, user: string | undefined) {
  const entries = acl.map(formatAccessEntry).join(', ') + (hashesHidden ? ' (hashes hidden)' : '');
  return listPaths(topmost).map((path, at) => ['acl', path, entries, at === 0 ? count : null, user, userPerms]);
}

export function formatReportAsCsv(report: AccessReport): string {
  const { groups, user, findings, notes, unreadable, incomplete } = maskReportPaths(report);
  const listed = Object.entries({ ...findings, ...notes, unreadable });
  const rows = [
    ...formatIncompleteLines(incomplete).map((line) => ['incomplete', line]),
    ...listed.flatMap(([kind, sample]) => listPaths(sample).map((path) => [kind, path])),
    ...groups.flatMap((group) => listGroupRows(group, user)),
  ];
  const columns = ['kind', 'path', 'acl', 'znodesWithAcl', 'user', 'userPerms'];
  return formatCsvForExcel(
    columns,
    rows.map((row) => columns.map((_, at) => row[at])),
  );
}
