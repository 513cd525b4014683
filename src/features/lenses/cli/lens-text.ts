/** What `zooscope lens` prints, for people and as JSON. Pure. */

import type {
  Cell,
  LensColumn,
  LensFinding,
  LensReport,
  LensTable,
  NodeMeaning,
  Phrase,
  Product,
} from '../contract.ts';
import { inLanguage } from '../core/kit/phrases.ts';
import { formatConfidenceLabel } from '../../../core/model/confidence.ts';
import { oneLine, visible } from '../../../core/model/visible-text.ts';
import { pathWithoutSecrets } from '../../../core/values/secrets.ts';
import { bytesText, countText, ageText } from '../../../app/cli/text-format.ts';
import { table } from '../../../app/cli/table.ts';

const ROWS_SHOWN = 12;
const CELL_WIDTH_MAX = 70;
const COPY_MARKS = { leader: '*', inSync: '', behind: '(behind)', gone: '(gone)', unknown: '(?)' };

const english = (phrase: Phrase): string => inLanguage(phrase, 'en');
const line = (phrase: Phrase): string => oneLine(english(phrase));
const masked = (path: string | null): string | null => (path === null ? null : pathWithoutSecrets(path));
const placeOf = ({ name, root, certain }: Product): string =>
  `${certain ? '' : 'Looks like '}${line(name)} in ${visible(root)}`;

function cellValue(cell: Cell) {
  if (cell === null || typeof cell !== 'object') return cell;
  return 'copies' in cell ? cell.copies : english('tone' in cell ? cell.text : cell);
}

function cellText(cell: Cell, { kind }: LensColumn): string {
  const value = cellValue(cell) ?? '';
  if (typeof value !== 'number')
    return oneLine(
      typeof value === 'string' ? value : value.map(({ name, state }) => name + COPY_MARKS[state]).join(' '),
    );
  if (kind === 'span') return ageText(value);
  return kind === 'bytes' ? bytesText(value) : countText(value);
}

/** All rows, each with its node. */
export const wholeTable = ({ columns, rows }: LensTable): string =>
  table(
    [...columns.map(({ label }) => line(label).toUpperCase()), 'NODE'],
    rows.map(({ cells, path }) => [
      ...columns.map((column, at) => cellText(cells[at] ?? null, column)),
      visible(masked(path) ?? ''),
    ]),
  );

function shortTable({ key, title, columns, rows }: LensTable): string {
  if (rows.length === 0) return '';
  const cut = (text: string): string => (text.length > CELL_WIDTH_MAX ? `${text.slice(0, CELL_WIDTH_MAX)}…` : text);
  const body = table(
    columns.map(({ label }) => line(label).toUpperCase()),
    rows.slice(0, ROWS_SHOWN).map(({ cells }) => columns.map((column, at) => cut(cellText(cells[at] ?? null, column)))),
  );
  return `\n${line(title)} (${rows.length > ROWS_SHOWN ? `${ROWS_SHOWN} of ${countText(rows.length)}; all with ` : ''}--table ${key})\n${body}`;
}

function findingText({ tone, confidence, title, text, steps, paths }: LensFinding, withSteps: boolean): string {
  const ways = steps.flatMap((step) => [
    `- ${step.destructive ? 'Destructive: ' : ''}${line(step.text)}`,
    ...(step.command === null ? [] : [`    ${oneLine(step.command)}`]),
  ]);
  const below = [
    line(text),
    ...(withSteps
      ? [
          ...paths
            .slice(0, 1)
            .map(
              (path) =>
                `node: ${visible(pathWithoutSecrets(path))}${paths.length > 1 ? ' and more, which --json lists' : ''}`,
            ),
          ...ways,
        ]
      : []),
  ];
  return `  ${tone.padEnd(7)}${line(title)}${formatConfidenceLabel(confidence)}\n${below
    .filter((each) => each !== '')
    .map((each) => `         ${each}\n`)
    .join('')}`;
}

/** @param inFull with the ways out, questions and tables */
export function reportText({ product, headline, findings, answers, tables }: LensReport, inFull: boolean): string {
  const head = `${placeOf(product)}${headline === product.name ? '' : `: ${line(headline)}`} (${line(product.brief)})\n${findings.map((each) => findingText(each, inFull)).join('')}`;
  if (!inFull) return head;
  const width = Math.max(...answers.map(({ question }) => line(question).length));
  return `${head}\n${answers.map(({ question, answer }) => `${line(question).padEnd(width)}  ${line(answer)}\n`).join('')}${tables.map(shortTable).join('')}`;
}

/** One line for each. */
export const productsText = (products: readonly Product[]): string =>
  table(
    ['LENS', 'PATH', 'SEEN'],
    products.map(({ lens, root, brief, certain }) => [
      line(lens),
      visible(root),
      `${line(brief)}${certain ? '' : ' (by names only)'}`,
    ]),
  );

/** What a node is, and below it what its value says. */
export const meaningText = ({ product, text, fields, secret }: NodeMeaning): string =>
  `${placeOf(product)}: ${line(text)}${secret ? ' Its value is secret.' : ''}\n${fields.map(([name, value]) => `  ${line(name)}: ${line(value)}\n`).join('')}`;

/** The objects of `--json`, as docs/lenses.md has them. */
export const productJson = ({ lens, name, root, certain, brief }: Product) => ({
  lens,
  name,
  root,
  certain,
  brief: english(brief),
});
export const meaningJson = (path: string, { product, text, fields, secret }: NodeMeaning) => ({
  ...productJson(product),
  path: masked(path),
  text: english(text),
  secret,
  fields: Object.fromEntries(fields),
});
export const rowsJson = ({ columns, rows }: LensTable) =>
  rows.map(({ path, session, subsets, cells }) => ({
    path: masked(path),
    session,
    is: subsets,
    cells: Object.fromEntries(columns.map(({ key }, at) => [key, cellValue(cells[at] ?? null)])),
  }));
export const reportJson = ({ product, headline, findings, answers, tables, ...rest }: LensReport) => ({
  ...productJson(product),
  headline: english(headline),
  ...rest,
  findings: findings.map((each) => ({
    ...each,
    title: english(each.title),
    text: english(each.text),
    paths: each.paths.map(pathWithoutSecrets),
    steps: each.steps.map((step) => ({ ...step, text: english(step.text) })),
  })),
  answers: answers.map(({ question, answer, path }) => ({
    question: english(question),
    answer: english(answer),
    path: masked(path),
  })),
  tables: Object.fromEntries(tables.map((each) => [each.key, rowsJson(each)])),
});
