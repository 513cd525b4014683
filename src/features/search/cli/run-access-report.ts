/** Produces the output and the exit code of `zooscope acl`. */

import type { AccessGroup, AccessReport } from '#app/acl/contract/access-report.ts';
import type { PathSample } from '#app/acl/contract/acl-editor.ts';
import { countFindings, filterReportByUser, formatAccessEntry, usesNoAcls } from '#app/acl/core/access-rights.ts';
import { maskReportPaths } from '#app/acl/core/mask-report.ts';
import { reportAccess } from '#app/acl/service/report-access.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import type { ScanContext } from '#app/shared/service/znodes/scan-source.ts';
import { formatCount } from '#core/base/units.ts';
import { formatIncompleteLines } from '#core/model/completeness.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import type { RedactionRules } from '#core/transfer/redaction/rules.ts';
import type { AccessCommandArguments } from './command.ts';

const MAX_PRINTED_PATHS = 10;

function listPaths({ count, paths }: PathSample): string[] {
  const printed = paths.slice(0, MAX_PRINTED_PATHS).map((path) => escapeForDisplay(path));
  return count > printed.length ? [...printed, `and ${formatCount(count - printed.length)} more`] : printed;
}

function formatSection(title: string, sample: PathSample): string {
  if (sample.count === 0) return '';
  return [`${title} (${formatNodeCount(sample.count)}):`, ...listPaths(sample)].join('\n  ') + '\n';
}

/** Returns the table rows of a group, with its entries and its paths side by side. */
function listGroupRows({ acl, hashesHidden, count, topmost, userPerms = '' }: AccessGroup): string[][] {
  const entries = acl.map((entry) => escapeForDisplay(formatAccessEntry(entry)));
  if (hashesHidden) entries.push('(hashes hidden)');

  const paths = listPaths(topmost);
  return Array.from({ length: Math.max(entries.length, paths.length) }, (_, at) => [
    ...(at === 0 ? [formatCount(count), userPerms] : ['', '']),
    entries[at] ?? '',
    paths[at] ?? '',
  ]);
}

function formatGroups({ groups, user }: AccessReport): string {
  if (groups.length > 0)
    return formatTextTable(['ZNODES', 'USER MAY', 'ACL', 'TOPMOST PATHS'], groups.flatMap(listGroupRows));
  return user === undefined ? '' : `No ACL that was read gives ${escapeForDisplay(user)} a permission.\n`;
}

function listSections(report: AccessReport): string[] {
  const { path, scanned, findings, notes, incomplete } = report;
  const subtree = `${escapeForDisplay(path)} (${formatNodeCount(scanned)})`;
  if (usesNoAcls(report)) return [`No ACL protects ${subtree}: everyone can read, change and delete everything.\n`];

  const isAllClear = countFindings(report) === 0 && incomplete.length === 0;
  return [
    formatGroups(report),
    formatSection('Finding: everyone can read or change what the parent denies them', findings.exposed),
    formatSection('Finding: protected, but anyone can delete it with all its descendants', findings.deletable),
    isAllClear ? `No findings in ${subtree}.\n` : '',
    formatSection('Note: the name suggests a secret, and everyone can read it', notes.readableSecrets),
    formatSection('Note: no client has ADMIN, so only a superuser can change the ACL', notes.withoutAdmin),
    formatSection('Unreadable, with any descendants. Use --auth to provide credentials', report.unreadable),
  ];
}

function formatAccessReport(report: AccessReport): string {
  const notices = formatIncompleteLines(report.incomplete).map((line) => `${line}\n`);
  return [...listSections(report), ...notices].filter((section) => section !== '').join('\n');
}

export async function runAccessReport(
  context: ScanContext,
  path: string,
  { check, user }: AccessCommandArguments,
  json: boolean,
  loadRules?: () => Promise<RedactionRules>,
): Promise<{ readonly output: string; readonly exitCode: number }> {
  const whole = maskReportPaths(await reportAccess(context, path, loadRules));
  const report = user === undefined ? whole : filterReportByUser(whole, user);
  const hasFailed = check && (countFindings(report) > 0 || report.incomplete.length > 0);
  return { output: json ? toJsonOutputLine(report) : formatAccessReport(report), exitCode: hasFailed ? 1 : 0 };
}
