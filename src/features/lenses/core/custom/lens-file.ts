/**
 * Parses and validates a custom lens file (see docs/lenses.md). The file is only data, and nothing in it is
 * executed.
 */

import { parse, printParseErrorCode, type ParseError } from 'jsonc-parser';
import * as v from 'valibot';
import { getErrorText, joinMessages, type KeyedMessage } from '#core/base/keyed-message.ts';
import { listFilterConditions } from '#core/filter/filter.ts';
import { parseAddress } from '#core/model/setting-address.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { createGlobPattern } from '#core/filter/text-pattern.ts';
import { TONE_BY_SEVERITY, findSeverityOfTone, SEVERITIES } from '#core/model/severity.ts';
import { getPatternCaptureName, isLiteralPatternSegment, splitPathSegments } from '../kit/path-matcher.ts';
import type { LensTemplate } from '../kit/templates.ts';
import { lensFileMessages } from './messages.ts';

export const CUSTOM_LENS_ZNODE_ATTRIBUTES = ['name', 'value', 'children', 'size', 'age', 'changed'] as const;

type MessageName = keyof typeof lensFileMessages & string;

/** Encodes a message and its parameters as the string that valibot requires. `describeIssue` decodes it. */
const toIssue = (name: MessageName, params: KeyedMessage['params'] = {}): string => JSON.stringify([name, params]);

function describeIssue(issue: v.BaseIssue<unknown>): KeyedMessage {
  const [name, params] = JSON.parse(issue.message) as [MessageName, KeyedMessage['params']];
  const createMessage = lensFileMessages[name] as (params: KeyedMessage['params']) => KeyedMessage;
  const field = v.getDotPath(issue)?.replace(/\.(\d+)/g, '[$1]') ?? lensFileMessages.topLevel();
  return createMessage({ ...params, field });
}

const objectSchema = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.strictObject(entries, ({ expected, received }) => {
    if (expected === 'never') return toIssue('unknownField', { fields: Object.keys(entries).join(', ') });
    return toIssue(received === 'undefined' ? 'missingField' : 'notObject');
  });
const listSchema = <Item extends v.GenericSchema>(item: Item) =>
  v.pipe(v.array(item, toIssue('notArray')), v.maxLength(200, toIssue('tooManyEntries', { limit: 200 })));
const nonEmptyListSchema = <Item extends v.GenericSchema>(item: Item) =>
  v.pipe(listSchema(item), v.minLength(1, toIssue('empty')));

const PlainTextSchema = v.pipe(
  v.string(toIssue('notString')),
  v.trim(),
  v.maxLength(1_000, toIssue('tooLong', { limit: '1,000' })),
);
const TemplateSchema = v.pipe(
  v.union(
    [PlainTextSchema, objectSchema({ en: PlainTextSchema, zh: v.optional(PlainTextSchema) })],
    toIssue('notText'),
  ),
  v.transform((text): LensTemplate => {
    if (typeof text === 'string') return { en: text };
    return text.zh === undefined ? { en: text.en } : { en: text.en, translations: { zh: text.zh } };
  }),
);
const AnyPatternSchema = v.pipe(
  PlainTextSchema,
  v.check(
    (text) =>
      splitPathSegments(text).every(
        (part) => isLiteralPatternSegment(part) || createGlobPattern(part, false, false) !== null,
      ),
    toIssue('unclosedBracket'),
  ),
);
const noRecursiveWildcard = v.check(
  (text: string) => !splitPathSegments(text).includes('**'),
  toIssue('recursiveWildcard'),
);
const RelativePatternSchema = v.pipe(
  AnyPatternSchema,
  v.check((text) => !text.startsWith('/'), toIssue('absolutePath')),
);
const PatternSchema = v.pipe(RelativePatternSchema, noRecursiveWildcard);
const ChildPathSchema = v.pipe(RelativePatternSchema, v.check(isLiteralPatternSegment, toIssue('notPlainPath')));
const ShowSchema = v.pipe(
  PlainTextSchema,
  v.check(
    (text) =>
      text.startsWith('$')
        ? parseAddress(text) !== null
        : text.includes('{') || CUSTOM_LENS_ZNODE_ATTRIBUTES.some((keyword) => keyword === text),
    toIssue('invalidShow', { keywords: CUSTOM_LENS_ZNODE_ATTRIBUTES.join(', ') }),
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
          ? toIssue('unsupportedFilter')
          : toIssue('invalidFilter', { position: problem.start + 1, cause: getErrorText(problem) }),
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
  ephemeral: v.optional(v.boolean(toIssue('notBoolean'))),
};

const CustomLensDefinition = objectSchema({
  version: v.literal(1, toIssue('unsupportedVersion')),
  name: v.pipe(PlainTextSchema, v.nonEmpty(toIssue('empty')), v.maxLength(60, toIssue('tooLong', { limit: 60 }))),
  at: v.optional(listSchema(v.pipe(AnyPatternSchema, noRecursiveWildcard)), []),
  recognise: objectSchema({
    children: nonEmptyListSchema(v.pipe(ChildPathSchema, v.regex(/^[^/]+$/, toIssue('notChildName')))),
    confirm: v.optional(objectSchema(selectorFields)),
  }),
  nodes: v.optional(
    listSchema(
      objectSchema({
        path: RelativePatternSchema,
        is: TemplateSchema,
        secret: v.optional(v.boolean(toIssue('notBoolean'))),
      }),
    ),
    [],
  ),
  tables: v.optional(
    listSchema(
      objectSchema({
        title: TemplateSchema,
        ...selectorFields,
        columns: nonEmptyListSchema(
          objectSchema({ label: TemplateSchema, child: v.optional(ChildPathSchema), show: ShowSchema }),
        ),
      }),
    ),
    [],
  ),
  questions: v.optional(listSchema(objectSchema({ ask: TemplateSchema, ...selectorFields, show: ShowSchema })), []),
  findings: v.optional(
    listSchema(
      v.pipe(
        objectSchema({
          ...selectorFields,
          severity: v.optional(v.picklist(SEVERITIES, toIssue('invalidSeverity'))),
          // A stored lens file may have `tone` instead of `severity`.
          tone: v.optional(v.picklist(Object.values(TONE_BY_SEVERITY), toIssue('invalidTone'))),
          title: TemplateSchema,
          text: v.optional(TemplateSchema, ''),
          steps: v.optional(
            listSchema(objectSchema({ text: TemplateSchema, command: v.optional(PlainTextSchema) })),
            [],
          ),
        }),
        v.check(({ severity, tone }) => (severity === undefined) !== (tone === undefined), toIssue('severityCount')),
        v.transform(({ severity, tone, ...finding }) => ({
          ...finding,
          severity: severity ?? findSeverityOfTone(tone) ?? 'info',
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
 * @returns The definition, or a problem that says what is wrong and where.
 */
export function parseCustomLensFile(text: string): CustomLensDefinition | { readonly problem: KeyedMessage } {
  const errors: ParseError[] = [];
  let json: unknown;
  try {
    json = parse(text, errors, { allowTrailingComma: true });
  } catch (error) {
    if (error instanceof RangeError) return { problem: lensFileMessages.nestedTooDeeply() };
    throw error;
  }
  const [error] = errors;
  if (error !== undefined) {
    const reason = printParseErrorCode(error.error)
      .replace(/\B[A-Z]/g, ' $&')
      .toLowerCase();
    const line = text.slice(0, error.offset).split(/\r\n?|\n/).length;
    return { problem: lensFileMessages.invalidJson({ line, reason }) };
  }
  const result = v.safeParse(CustomLensDefinition, json);
  if (!result.success) return { problem: joinMessages('semicolon', result.issues.slice(0, 3).map(describeIssue)) };
  const problem = findUnknownPlaceholder(result.output);
  return problem === undefined ? result.output : { problem };
}

/**
 * The texts in a custom lens file can use `{name}` placeholders, which the accompanying path pattern must define.
 * Returns an error message for the first undefined placeholder, or undefined if there is none.
 */
function findUnknownPlaceholder({
  nodes,
  tables,
  questions,
  findings,
}: CustomLensDefinition): KeyedMessage | undefined {
  const listTexts = ({ en, translations = {} }: LensTemplate): string[] => [en, ...Object.values(translations)];
  const check = (
    location: string,
    path: string,
    texts: readonly string[],
    builtInNames: readonly string[] = [],
  ): KeyedMessage[] => {
    const known = [...splitPathSegments(path).map(getPatternCaptureName), ...builtInNames];
    return [...texts.join(' ').matchAll(/\{(\w+)\}/g)]
      .filter(([, name]) => !known.includes(name))
      .map(([placeholder]) => lensFileMessages.unknownPlaceholder({ field: location, placeholder }));
  };
  return [
    ...nodes.flatMap(({ path, is }, index) => check(`nodes[${index}]`, path, listTexts(is))),
    ...tables.flatMap(({ path, columns }, index) =>
      check(
        `tables[${index}]`,
        path,
        columns.map(({ show }) => show),
      ),
    ),
    ...questions.flatMap(({ path, show }, index) => check(`questions[${index}]`, path, [show])),
    ...findings.flatMap(({ path, title, text, steps }, index) =>
      check(`findings[${index}]`, path, [title, text, ...steps.map((step) => step.text)].flatMap(listTexts), [
        'n',
        'name',
        'names',
        'path',
      ]),
    ),
  ][0];
}
