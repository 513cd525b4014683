/**
 * Parses and validates a custom lens file (see docs/writing-a-lens.md). The file is only data, and nothing in it is
 * executed.
 */

import { parse, printParseErrorCode, type ParseError } from 'jsonc-parser';
import * as v from 'valibot';
import { conditionsOf } from '../../../../core/filter/filter.ts';
import { parseJsonPath } from '../../../../core/filter/json-path.ts';
import { parseFilter } from '../../../../core/filter/parse-filter.ts';
import { glob } from '../../../../core/filter/text-pattern.ts';
import { captureOf, isLiteral, partsOf } from '../kit/patterns.ts';
import type { Words } from '../kit/phrases.ts';

export const SHOWN = ['name', 'value', 'children', 'size', 'age', 'changed'] as const;

const object = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.strictObject(entries, ({ expected, received }) => {
    if (expected === 'never') return `is not known; here may stand ${Object.keys(entries).join(', ')}`;
    return received === 'undefined' ? 'is missing' : 'must be an object';
  });
const list = <Item extends v.GenericSchema>(item: Item) =>
  v.pipe(v.array(item, 'must be a list'), v.maxLength(200, 'may have 200 entries at most'));
const filled = <Item extends v.GenericSchema>(item: Item) => v.pipe(list(item), v.minLength(1, 'must not be empty'));

const Plain = v.pipe(v.string('must be a text'), v.trim(), v.maxLength(1_000, 'may have 1,000 characters at most'));
const Text = v.pipe(
  v.union([Plain, object({ en: Plain, zh: v.optional(Plain) })], 'must be a text, or { "en": …, "zh": … }'),
  v.transform((text): Words => (typeof text === 'string' ? [text, text] : [text.en, text.zh ?? text.en])),
);
const AnyPattern = v.pipe(
  Plain,
  v.check(
    (text) => partsOf(text).every((part) => isLiteral(part) || glob(part, false, false) !== null),
    'has a bracket that is not closed',
  ),
);
const noGap = v.check((text: string) => !partsOf(text).includes('**'), 'may have ** only in "nodes"');
const Relative = v.pipe(
  AnyPattern,
  v.check((text) => !text.startsWith('/'), 'lies below the root: leave out the first slash'),
);
const Pattern = v.pipe(Relative, noGap);
const Child = v.pipe(Relative, v.check(isLiteral, 'must be a plain path, without * or {name}'));
const Show = v.pipe(
  Plain,
  v.check(
    (text) =>
      text.startsWith('$') ? parseJsonPath(text) !== null : text.includes('{') || SHOWN.some((word) => word === text),
    `must be one of ${SHOWN.join(', ')}, a JSON path such as $.host, or a {name} of the path`,
  ),
);
const Where = v.pipe(
  Plain,
  v.rawTransform(({ dataset, addIssue, NEVER }) => {
    const { filter, problem } = parseFilter(dataset.value);
    if (filter !== null && conditionsOf(filter).every(({ on }) => on !== 'acl' && on !== 'machine')) return filter;
    addIssue({
      message:
        problem === null
          ? 'cannot ask for ACLs or the addresses of owners'
          : `is no filter: at character ${problem.start + 1}, ${problem.message}`,
    });
    return NEVER;
  }),
);

/** These fields select znodes. `ephemeral` declares that the result depends on ephemeral znodes. */
const selection = {
  path: Pattern,
  where: v.optional(Where),
  lacks: v.optional(Child),
  ephemeral: v.optional(v.boolean('must be true or false')),
};

const LensFile = object({
  version: v.literal(1, 'must be 1; a later version needs a later Zooscope'),
  name: v.pipe(Plain, v.nonEmpty('must not be empty'), v.maxLength(60, 'may have 60 characters at most')),
  at: v.optional(list(v.pipe(AnyPattern, noGap)), []),
  recognise: object({
    children: filled(v.pipe(Child, v.regex(/^[^/]+$/, 'must be the name of a child'))),
    confirm: v.optional(object(selection)),
  }),
  nodes: v.optional(
    list(object({ path: Relative, is: Text, secret: v.optional(v.boolean('must be true or false')) })),
    [],
  ),
  tables: v.optional(
    list(
      object({
        title: Text,
        ...selection,
        columns: filled(object({ label: Text, child: v.optional(Child), show: Show })),
      }),
    ),
    [],
  ),
  questions: v.optional(list(object({ ask: Text, ...selection, show: Show })), []),
  findings: v.optional(
    list(
      object({
        ...selection,
        tone: v.picklist(['wrong', 'risky', 'note'], 'must be wrong, risky or note'),
        title: Text,
        text: v.optional(Text, ''),
        steps: v.optional(list(object({ text: Text, command: v.optional(Plain) })), []),
      }),
    ),
    [],
  ),
});
export type LensFile = v.InferOutput<typeof LensFile>;
export type Selection = NonNullable<LensFile['recognise']['confirm']>;

/**
 * Parses a lens file, which is JSON that may contain comments and trailing commas.
 *
 * @returns The definition, or a string that says what is wrong and where.
 */
export function parseLensFile(text: string): LensFile | string {
  const errors: ParseError[] = [];
  let json: unknown;
  try {
    json = parse(text, errors, { allowTrailingComma: true });
  } catch (error) {
    if (error instanceof RangeError) return 'is nested too deeply';
    throw error;
  }
  const [error] = errors;
  if (error !== undefined) {
    const why = printParseErrorCode(error.error)
      .replace(/\B[A-Z]/g, ' $&')
      .toLowerCase();
    return `line ${text.slice(0, error.offset).split(/\r\n?|\n/).length} is no JSON: ${why}`;
  }
  const result = v.safeParse(LensFile, json);
  if (result.success) return unknownName(result.output) ?? result.output;
  return result.issues
    .slice(0, 3)
    .map((issue) => `${v.getDotPath(issue)?.replace(/\.(\d+)/g, '[$1]') ?? 'the file'} ${issue.message}`)
    .join('; ');
}

/** Returns an error message for the first `{name}` in a text that the corresponding path pattern does not capture. */
function unknownName({ nodes, tables, questions, findings }: LensFile): string | undefined {
  const check = (place: string, path: string, texts: readonly string[], given: readonly string[] = []): string[] => {
    const known = [...partsOf(path).map(captureOf), ...given];
    return [...texts.join(' ').matchAll(/\{(\w+)\}/g)]
      .filter(([, name]) => !known.includes(name))
      .map(([used]) => `${place} uses ${used}, which its path does not have`);
  };
  return [
    ...nodes.flatMap(({ path, is }, at) => check(`nodes[${at}]`, path, is)),
    ...tables.flatMap(({ path, columns }, at) =>
      check(
        `tables[${at}]`,
        path,
        columns.map(({ show }) => show),
      ),
    ),
    ...questions.flatMap(({ path, show }, at) => check(`questions[${at}]`, path, [show])),
    ...findings.flatMap(({ path, title, text, steps }, at) =>
      check(
        `findings[${at}]`,
        path,
        [...title, ...text, ...steps.flatMap((step) => step.text)],
        ['n', 'name', 'names', 'path'],
      ),
    ),
  ][0];
}
