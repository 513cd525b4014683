/** Formats the output of `zooscope lens` as text and as JSON. These functions have no side effects. */

import { formatByteSize, formatCount, formatTimeSpan } from '#core/base/units.ts';
import { truncateText } from '#core/base/slice-text.ts';
import type {
  LensCell,
  LensColumn,
  LensFinding,
  LensReport,
  LensTable,
  ZnodeExplanation,
  LocalizedText,
  DetectedProduct,
} from '../contract.ts';
import { formatInEnglish } from '../core/kit/phrases.ts';
import type { IncompleteReasons } from '#core/model/completeness.ts';
import { formatConfidenceLabel } from '#core/model/confidence.ts';
import { toSingleLine, escapeForDisplay } from '#core/model/display-escape.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';

const MAX_ROWS_SHOWN = 12;
const MAX_CELL_WIDTH = 70;
const REPLICA_MARKERS = { leader: '*', inSync: '', behind: '(out-of-sync)', gone: '(offline)', unknown: '(?)' };

const line = (phrase: LocalizedText): string => toSingleLine(formatInEnglish(phrase));
const maskPath = (path: string | null): string | null => (path === null ? null : maskZnodeNames(path));
export const maskReasonPaths = (reasons: IncompleteReasons): IncompleteReasons =>
  reasons.map((each) => ('path' in each && each.path ? { ...each, path: maskZnodeNames(each.path) } : each));
const formatProductLocation = ({ name, root, certain }: DetectedProduct): string =>
  `${certain ? '' : 'Looks like '}${line(name)} at ${escapeForDisplay(root)}`;

function toCellValue(cell: LensCell) {
  if (cell === null || typeof cell !== 'object') return cell;
  return 'copies' in cell ? cell.copies : formatInEnglish('highlight' in cell ? cell.text : cell);
}

function formatCell(cell: LensCell, { kind }: LensColumn): string {
  const value = toCellValue(cell) ?? '';
  if (typeof value !== 'number')
    return toSingleLine(
      typeof value === 'string' ? value : value.map(({ name, state }) => name + REPLICA_MARKERS[state]).join(' '),
    );
  if (kind === 'span') return formatTimeSpan(value);
  return kind === 'bytes' ? formatByteSize(value) : formatCount(value);
}

/** Formats all rows of a table, with an extra column for each row's znode. */
export const formatFullLensTable = ({ columns, rows }: LensTable): string =>
  formatTextTable(
    [...columns.map(({ label }) => line(label).toUpperCase()), 'ZNODE'],
    rows.map(({ cells, path }) => [
      ...columns.map((column, at) => formatCell(cells[at] ?? null, column)),
      escapeForDisplay(maskPath(path) ?? ''),
    ]),
  );

function formatShortTable({ key, title, columns, rows }: LensTable): string {
  if (rows.length === 0) return '';
  const truncate = (text: string): string => truncateText(text, MAX_CELL_WIDTH);
  const body = formatTextTable(
    columns.map(({ label }) => line(label).toUpperCase()),
    rows
      .slice(0, MAX_ROWS_SHOWN)
      .map(({ cells }) => columns.map((column, at) => truncate(formatCell(cells[at] ?? null, column)))),
  );
  const hint =
    rows.length > MAX_ROWS_SHOWN
      ? `showing ${MAX_ROWS_SHOWN} of ${formatCount(rows.length)} rows; use --table ${key} to see all`
      : `--table ${key}`;
  return `\n${line(title)} (${hint})\n${body}`;
}

function formatFinding({ severity, confidence, title, text, steps, paths }: LensFinding, withSteps: boolean): string {
  const stepLines = steps.flatMap((step) => [
    `- ${step.destructive ? 'Destructive: ' : ''}${line(step.text)}`,
    ...(step.command === null ? [] : [`    ${toSingleLine(step.command)}`]),
  ]);
  const detailLines = [
    line(text),
    ...(withSteps
      ? [
          ...paths
            .slice(0, 1)
            .map(
              (path) =>
                `znode: ${escapeForDisplay(maskZnodeNames(path))}${paths.length > 1 ? ' and others (use --json to list them)' : ''}`,
            ),
          ...stepLines,
        ]
      : []),
  ];
  return `  ${severity.padEnd(9)}${line(title)}${formatConfidenceLabel(confidence)}\n${detailLines
    .filter((each) => each !== '')
    .map((each) => `           ${each}\n`)
    .join('')}`;
}

/**
 * Formats a product's report as text.
 *
 * @param isDetailed Whether to include the repair steps, the tables, and the questions with their answers.
 */
export function formatLensReport(
  { product, headline, findings, answers, tables }: LensReport,
  isDetailed: boolean,
): string {
  const head = `${formatProductLocation(product)}${headline === product.name ? '' : `: ${line(headline)}`} (${line(product.brief)})\n${findings.map((each) => formatFinding(each, isDetailed)).join('')}`;
  if (!isDetailed) return head;
  const width = Math.max(...answers.map(({ question }) => line(question).length));
  const answerLines = answers.map(({ question, answer }) => `${line(question).padEnd(width)}  ${line(answer)}\n`);
  return `${head}${tables.map(formatShortTable).join('')}${answers.length === 0 ? '' : '\n'}${answerLines.join('')}`;
}

/** Formats a table with one line for each detected product. */
export const formatDetectedProducts = (products: readonly DetectedProduct[]): string =>
  formatTextTable(
    ['LENS', 'PATH', 'SUMMARY'],
    products.map(({ lens, root, brief, certain }) => [
      line(lens),
      escapeForDisplay(root),
      `${line(brief)}${certain ? '' : ' (inferred from znode names)'}`,
    ]),
  );

/** Formats the explanation of a znode, followed by the fields decoded from its value. */
export const formatNodeExplanation = ({ product, text, fields, secret }: ZnodeExplanation): string =>
  `${formatProductLocation(product)}: ${line(text)}${secret ? ' This znode contains sensitive data.' : ''}\n${fields.map(([name, value]) => `  ${line(name)}: ${line(value)}\n`).join('')}`;

/** Converts a detected product to the object that `--json` prints. The lens documentation describes the fields. */
export const toDetectedProductJson = ({ lens, name, root, certain, brief }: DetectedProduct) => ({
  lens,
  name,
  root,
  certain,
  brief: formatInEnglish(brief),
});
export const toNodeExplanationJson = (path: string, { product, text, fields, secret }: ZnodeExplanation) => ({
  ...toDetectedProductJson(product),
  path: maskPath(path),
  text: formatInEnglish(text),
  secret,
  fields: Object.fromEntries(fields),
});
export const toLensRowsJson = ({ columns, rows }: LensTable) =>
  rows.map(({ path, session, subsets, cells }) => ({
    path: maskPath(path),
    session,
    is: subsets,
    cells: Object.fromEntries(columns.map(({ key }, at) => [key, toCellValue(cells[at] ?? null)])),
  }));
export const toLensReportJson = ({
  product,
  headline,
  findings,
  answers,
  tables,
  requests,
  unread,
  whole,
  incomplete,
  atMs,
}: LensReport) => ({
  ...toDetectedProductJson(product),
  headline: formatInEnglish(headline),
  requests,
  unread,
  whole,
  incomplete: maskReasonPaths(incomplete),
  atMs,
  findings: findings.map((each) => ({
    ...each,
    title: formatInEnglish(each.title),
    text: formatInEnglish(each.text),
    paths: each.paths.map(maskZnodeNames),
    steps: each.steps.map((step) => ({ ...step, text: formatInEnglish(step.text) })),
  })),
  answers: answers.map(({ question, answer, path }) => ({
    question: formatInEnglish(question),
    answer: formatInEnglish(answer),
    path: maskPath(path),
  })),
  tables: Object.fromEntries(tables.map((each) => [each.key, toLensRowsJson(each)])),
});
