/**
 * Parses and validates a custom lens file (see docs/writing-a-lens.md). The file is only data, and nothing in it is
 * executed.
 */

import { parse, printParseErrorCode, type ParseError } from 'jsonc-parser';
import * as v from 'valibot';
import { listFilterConditions } from '../../../../core/filter/filter.ts';
import { parseJsonPath } from '../../../../core/filter/json-path.ts';
import { parseFilter } from '../../../../core/filter/parse-filter.ts';
import { createGlobPattern } from '../../../../core/filter/text-pattern.ts';
import { TONE_BY_SEVERITY } from '../../../../core/model/severity.ts';
import { getPatternCaptureName, isLiteralPatternSegment, splitPathSegments } from '../kit/patterns.ts';
import type { BilingualTemplate } from '../kit/phrases.ts';

export const CUSTOM_LENS_ZNODE_ATTRIBUTES = ['name', 'value', 'children', 'size', 'age', 'changed'] as const;

const objectSchema = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.strictObject(entries, ({ expected, received }) => {
    if (expected === 'never') return `is not known; here may stand ${Object.keys(entries).join(', ')}`;
    return received === 'undefined' ? 'is missing' : 'must be an object';
  });
const listSchema = <Item extends v.GenericSchema>(item: Item) =>
  v.pipe(v.array(item, 'must be a list'), v.maxLength(200, 'may have 200 entries at most'));
const nonEmptyListSchema = <Item extends v.GenericSchema>(item: Item) =>
  v.pipe(listSchema(item), v.minLength(1, 'must not be empty'));

const PlainTextSchema = v.pipe(
  v.string('must be a text'),
  v.trim(),
  v.maxLength(1_000, 'may have 1,000 characters at most'),
);
const BilingualTextSchema = v.pipe(
  v.union(
    [PlainTextSchema, objectSchema({ en: PlainTextSchema, zh: v.optional(PlainTextSchema) })],
    'must be a text, or { "en": …, "zh": … }',
  ),
  v.transform((text): BilingualTemplate => (typeof text === 'string' ? [text, text] : [text.en, text.zh ?? text.en])),
);
const AnyPatternSchema = v.pipe(
  PlainTextSchema,
  v.check(
    (text) =>
      splitPathSegments(text).every(
        (part) => isLiteralPatternSegment(part) || createGlobPattern(part, false, false) !== null,
      ),
    'has a bracket that is not closed',
  ),
);
const noRecursiveWildcard = v.check(
  (text: string) => !splitPathSegments(text).includes('**'),
  'may have ** only in "nodes"',
);
const RelativePatternSchema = v.pipe(
  AnyPatternSchema,
  v.check((text) => !text.startsWith('/'), 'lies below the root: leave out the first slash'),
);
const PatternSchema = v.pipe(RelativePatternSchema, noRecursiveWildcard);
const ChildPathSchema = v.pipe(
  RelativePatternSchema,
  v.check(isLiteralPatternSegment, 'must be a plain path, without * or {name}'),
);
const ShowSchema = v.pipe(
  PlainTextSchema,
  v.check(
    (text) =>
      text.startsWith('$')
        ? parseJsonPath(text) !== null
        : text.includes('{') || CUSTOM_LENS_ZNODE_ATTRIBUTES.some((keyword) => keyword === text),
    `must be one of ${CUSTOM_LENS_ZNODE_ATTRIBUTES.join(', ')}, a JSON path such as $.host, or a {name} of the path`,
  ),
);
const WhereSchema = v.pipe(
  PlainTextSchema,
  v.rawTransform(({ dataset, addIssue, NEVER }) => {
    const { filter, problem } = parseFilter(dataset.value);
    if (filter !== null && listFilterConditions(filter).every(({ on }) => on !== 'acl' && on !== 'machine'))
      return filter;
    addIssue({
      message:
        problem === null
          ? 'cannot ask for ACLs or the addresses of owners'
          : `is no filter: at character ${problem.start + 1}, ${problem.message}`,
    });
    return NEVER;
  }),
);

/**
 * The fields with which a custom lens file selects znodes. The file sets `ephemeral` to declare that the selection
 * depends on ephemeral znodes.
 */
const selectorFields = {
  path: PatternSchema,
  where: v.optional(WhereSchema),
  lacks: v.optional(ChildPathSchema),
  ephemeral: v.optional(v.boolean('must be true or false')),
};

const CustomLensDefinition = objectSchema({
  version: v.literal(1, 'must be 1; a later version needs a later Zooscope'),
  name: v.pipe(PlainTextSchema, v.nonEmpty('must not be empty'), v.maxLength(60, 'may have 60 characters at most')),
  at: v.optional(listSchema(v.pipe(AnyPatternSchema, noRecursiveWildcard)), []),
  recognise: objectSchema({
    children: nonEmptyListSchema(v.pipe(ChildPathSchema, v.regex(/^[^/]+$/, 'must be the name of a child'))),
    confirm: v.optional(objectSchema(selectorFields)),
  }),
  nodes: v.optional(
    listSchema(
      objectSchema({
        path: RelativePatternSchema,
        is: BilingualTextSchema,
        secret: v.optional(v.boolean('must be true or false')),
      }),
    ),
    [],
  ),
  tables: v.optional(
    listSchema(
      objectSchema({
        title: BilingualTextSchema,
        ...selectorFields,
        columns: nonEmptyListSchema(
          objectSchema({ label: BilingualTextSchema, child: v.optional(ChildPathSchema), show: ShowSchema }),
        ),
      }),
    ),
    [],
  ),
  questions: v.optional(
    listSchema(objectSchema({ ask: BilingualTextSchema, ...selectorFields, show: ShowSchema })),
    [],
  ),
  findings: v.optional(
    listSchema(
      v.pipe(
        objectSchema({
          ...selectorFields,
          severity: v.optional(v.picklist(['error', 'warning', 'info'], 'must be error, warning or info')),
          // `tone` is the released name of `severity`.
          tone: v.optional(
            v.picklist(['wrong', 'risky', 'note'], 'is deprecated. Use "severity": "error", "warning" or "info"'),
          ),
          title: BilingualTextSchema,
          text: v.optional(BilingualTextSchema, ''),
          steps: v.optional(
            listSchema(objectSchema({ text: BilingualTextSchema, command: v.optional(PlainTextSchema) })),
            [],
          ),
        }),
        v.check(
          ({ severity, tone }) => (severity === undefined) !== (tone === undefined),
          'must have exactly one severity',
        ),
        v.transform(({ severity, tone, ...finding }) => ({
          ...finding,
          tone: tone ?? TONE_BY_SEVERITY[severity ?? 'info'],
        })),
      ),
    ),
    [],
  ),
});
export type CustomLensDefinition = v.InferOutput<typeof CustomLensDefinition>;
export type CustomLensSelector = NonNullable<CustomLensDefinition['recognise']['confirm']>;

/**
 * Parses a lens file, which is JSON that may contain comments and trailing commas.
 *
 * @returns The definition, or a string that says what is wrong and where.
 */
export function parseCustomLensFile(text: string): CustomLensDefinition | string {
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
    const reason = printParseErrorCode(error.error)
      .replace(/\B[A-Z]/g, ' $&')
      .toLowerCase();
    return `line ${text.slice(0, error.offset).split(/\r\n?|\n/).length} is no JSON: ${reason}`;
  }
  const result = v.safeParse(CustomLensDefinition, json);
  if (result.success) return findUnknownPlaceholder(result.output) ?? result.output;
  return result.issues
    .slice(0, 3)
    .map((issue) => `${v.getDotPath(issue)?.replace(/\.(\d+)/g, '[$1]') ?? 'the file'} ${issue.message}`)
    .join('; ');
}

/**
 * The texts in a custom lens file can use `{name}` placeholders, which the accompanying path pattern must define.
 * Returns an error message for the first undefined placeholder, or undefined if there is none.
 */
function findUnknownPlaceholder({ nodes, tables, questions, findings }: CustomLensDefinition): string | undefined {
  const check = (
    location: string,
    path: string,
    texts: readonly string[],
    builtInNames: readonly string[] = [],
  ): string[] => {
    const known = [...splitPathSegments(path).map(getPatternCaptureName), ...builtInNames];
    return [...texts.join(' ').matchAll(/\{(\w+)\}/g)]
      .filter(([, name]) => !known.includes(name))
      .map(([used]) => `${location} uses ${used}, which its path does not have`);
  };
  return [
    ...nodes.flatMap(({ path, is }, index) => check(`nodes[${index}]`, path, is)),
    ...tables.flatMap(({ path, columns }, index) =>
      check(
        `tables[${index}]`,
        path,
        columns.map(({ show }) => show),
      ),
    ),
    ...questions.flatMap(({ path, show }, index) => check(`questions[${index}]`, path, [show])),
    ...findings.flatMap(({ path, title, text, steps }, index) =>
      check(
        `findings[${index}]`,
        path,
        [...title, ...text, ...steps.flatMap((step) => step.text)],
        ['n', 'name', 'names', 'path'],
      ),
    ),
  ][0];
}
