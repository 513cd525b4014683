/** Builds the findings, tables and answers of a lens report. */

import type { Cell, LensAnswer, LensColumn, LensFinding, LensTable, Phrase } from '../../contract.ts';
import { allowsDestructiveAdvice, weakestConfidence, type Confidence } from '../../../../core/model/confidence.ts';
import type { Fields } from './fields.ts';
import { commandOf, say, some, type Facts, type Words } from './phrases.ts';

export const PATHS_MAX = 100;

/**
 * A step that fixes a problem. Mark it as destructive if it deletes data or can lose writes. It is then shown only for
 * a confirmed finding.
 */
export type StepTexts = readonly [en: string, zh: string, command?: string | undefined, risk?: 'destructive'];

export interface FindingTexts {
  readonly tone: LensFinding['tone'];
  /** The default is `inferred`. Declare `confirmed` only for a finding that was reproduced with the real product. */
  readonly confidence?: Confidence;
  readonly title: Words;
  /** Explains the consequences of the problem. */
  readonly text: Words;
  readonly steps?: readonly StepTexts[];
}

/** A znode, server or other item that a finding is about. */
export interface Subject {
  readonly name: string;
  readonly path: string;
  readonly session?: bigint | null | undefined;
  /** Lowers the finding's confidence, for example when some of this subject's znodes could not be read. */
  readonly confidence?: Confidence | undefined;
}

/**
 * Lowers a finding's confidence to at most `limit`, and removes the destructive steps that the new confidence does not
 * justify.
 */
export function limitConfidence(finding: LensFinding, limit: Confidence): LensFinding {
  const confidence = weakestConfidence([finding.confidence, limit]);
  const steps = finding.steps.filter((step) => !step.destructive || allowsDestructiveAdvice(confidence));
  return { ...finding, confidence, steps };
}

/**
 * Creates a function that returns one finding for all subjects with the same problem, or no finding if there are no
 * subjects. The templates can use `n`, `names`, the first subject's `name` and `path`, and the parameters from
 * `getParams`.
 */
export function findingsBy<Code extends string>(texts: Readonly<Record<Code, FindingTexts>>) {
  return <S extends Subject>(code: Code, subjects: readonly S[], factsOf?: (first: S) => Facts): LensFinding[] => {
    const [first] = subjects;
    if (first === undefined) return [];
    const { tone, confidence = 'inferred', title, text, steps = [] } = texts[code];
    const facts = {
      n: subjects.length,
      names: some(subjects.map(({ name }) => name)),
      name: first.name,
      path: first.path,
      ...factsOf?.(first),
    };
    const finding: LensFinding = {
      code,
      tone,
      confidence,
      title: say(title, facts),
      text: say(text, facts),
      session: first.session ?? null,
      paths: [...new Set(subjects.map(({ path }) => path))].slice(0, PATHS_MAX),
      steps: steps.map(([en, zh, command, risk]) => ({
        text: say([en, zh], facts),
        command: command === undefined ? null : commandOf(command, facts),
        destructive: risk === 'destructive',
      })),
    };
    return [limitConfidence(finding, weakestConfidence(subjects.map((subject) => subject.confidence ?? 'confirmed')))];
  };
}

export interface TableTexts<Column extends string = string, Subset extends string = string> {
  readonly key: string;
  readonly title: Words;
  readonly columns: Readonly<Record<Column, readonly [en: string, zh: string, kind: LensColumn['kind']]>>;
  /** The labels of the row filters, one for each kind of problem, most severe first. */
  readonly subsets?: Readonly<Record<Subset, Words>>;
}

export interface Row<Column extends string, Subset extends string> {
  readonly path: string | null;
  readonly session?: bigint | null | undefined;
  readonly cells: Readonly<Record<Column, Cell | undefined>>;
  readonly is?: Readonly<Record<Subset, boolean>>;
  readonly fields?: Fields;
}

/** Builds a table with one row per item. Rows in the most severe subset come first. */
export function tableOf<Item, Column extends string, Subset extends string = never>(
  texts: TableTexts<Column, Subset>,
  items: readonly Item[],
  rowOf: (item: Item) => NoInfer<Row<Column, Subset>>,
): LensTable {
  const keys = Object.keys(texts.columns) as Column[];
  const subsets = Object.entries<Words>(texts.subsets ?? {}) as [Subset, Words][];
  const rows = items.map(rowOf).map(({ path, session = null, cells, is, fields = [] }) => ({
    path,
    session,
    fields,
    cells: keys.map((key) => cells[key] ?? null),
    subsets: subsets.map(([key]) => key).filter((key) => is?.[key]),
  }));
  const rank = ({ subsets: [worst] }: (typeof rows)[number]): number =>
    worst === undefined ? subsets.length : subsets.findIndex(([key]) => key === worst);
  return {
    key: texts.key,
    title: say(texts.title),
    rows: rows.sort((a, b) => rank(a) - rank(b)),
    columns: keys.map((key) => {
      const [en, zh, kind] = texts.columns[key];
      return { key, label: { en, zh }, kind };
    }),
    subsets: subsets
      .map(([key, words]) => ({
        key,
        label: say(words),
        count: rows.filter((row) => row.subsets.includes(key)).length,
      }))
      .filter(({ count }) => count > 0),
  };
}

/** Creates a cell that is coloured as an error (`wrong`), a warning (`risky`) or a leader (`leads`). */
export const toned = (tone: 'wrong' | 'risky' | 'leads', words: Words | string, facts?: Facts): Cell => ({
  tone,
  text: typeof words === 'string' ? words : say(words, facts),
});

export const NONE = say(['none', '无']);

/** @param answer The answer, or undefined if it is unknown. */
export const answerTo = (question: Words, answer: Phrase | undefined, path: string | null = null): LensAnswer => ({
  question: say(question),
  answer: answer ?? say(['not known', '未知']),
  path,
});

/**
 * Formats the subjects' names. If there are no subjects, returns "none" when `isComplete` is true and undefined
 * otherwise.
 */
export function namesOr(subjects: readonly { readonly name: string }[], allSeen: boolean): Phrase | undefined {
  if (subjects.length > 0) return some(subjects.map(({ name }) => name));
  return allSeen ? NONE : undefined;
}

/** Groups items by key and preserves their order. An item with several keys appears in each of those groups. */
export function grouped<Item>(
  items: readonly Item[],
  keysOf: (item: Item) => string | readonly string[],
): Map<string, Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    for (const key of [keysOf(item)].flat()) {
      if (groups.get(key)?.push(item) === undefined) groups.set(key, [item]);
    }
  }
  return groups;
}
