/** Finds the placeholder for each masked range of a text, in the form that the field at that position needs. */

import { listAllFields, type Field, type FieldSyntax, type ScalarField } from '../fields/model.ts';
import { findMatches } from '../inline-secrets.ts';
import { trimSpan } from '../secret-spans.ts';
import { mergeSpans, type SecretSpan } from '../secrets.ts';
import type { TextSplice } from '../text-splices.ts';
import { PLACEHOLDER } from './placeholder.ts';

export interface ParsedText {
  readonly text: string;
  /** Null if the text does not parse. It then has no fields. */
  readonly syntax: FieldSyntax | null;
  /** All fields, in the order of the text. */
  readonly fields: readonly Field[];
}

const QUOTED_PLACEHOLDER = `"${PLACEHOLDER}"`;
/** Matches a YAML anchor, such as `&password `. */
const ANCHOR = /^&(\S+)\s*/;
/** Matches what a splice could cut in two: an escape, a doubled quote, a line break, or Maven's `@name@`. */
const SYNTAX_IN_SCALAR = /[\\'\r\n]|^@/;
/** Captures the text of an XML comment. */
const XML_COMMENT = /<!--([^]*?)(?:-->|$)/dg;

/** @param extent `scalars` replaces each scalar or XML comment that a mask touches, for a mask that ends in markup. */
export function listPlaceholders(
  parsed: ParsedText,
  masks: readonly SecretSpan[],
  extent: 'spans' | 'scalars',
): TextSplice[] {
  const { text, syntax, fields } = parsed;
  const enclosed = new Map(fields.filter((field) => isEnclosed(field, syntax)).map((each) => [each.range.start, each]));

  const masked = keepNullsAndAnchors(parsed, masks);
  const spans = mergeSpans([...masked, ...findAliasedValues(parsed, masked)]);
  const widened = (extent === 'spans' ? spans : widenToScalars(parsed, spans)).map(({ start, end }) => ({
    start,
    end: Math.max(end, enclosed.get(start)?.range.end ?? end),
  }));

  return mergeSpans(widened).map((span) => {
    const isComment = syntax === 'yaml' && /^\s#/.test(text.slice(span.start - 1, span.start + 1));
    return { ...span, text: isComment ? `# ${PLACEHOLDER}` : formatPlaceholder(enclosed.get(span.start)) };
  });
}

/** Whether the text is certain to parse after the splices, because each changes only the content of one scalar. */
export function keepsSyntax({ text, syntax, fields }: ParsedText, splices: readonly TextSplice[]): boolean {
  if (syntax === 'xml') return false;

  const findScalars = createOverlapFinder(fields.filter((field) => field.kind === 'scalar'));
  return splices.every((splice) => {
    const [scalar] = findScalars(splice);
    return scalar !== undefined && isInSimpleScalar(text, syntax, scalar, splice);
  });
}

function isInSimpleScalar(text: string, syntax: FieldSyntax | null, scalar: ScalarField, splice: TextSplice): boolean {
  const { range, style } = scalar;
  const isQuoted = style === 'single' || style === 'double';
  const { start, end } = isQuoted ? { start: range.start + 1, end: range.end - 1 } : range;
  if (SYNTAX_IN_SCALAR.test(text.slice(start, end))) return false;

  if (splice.text === QUOTED_PLACEHOLDER) return splice.start === range.start && splice.end === range.end;
  const isText = isQuoted || (style === 'plain' && syntax !== 'json');
  return isText && splice.text === PLACEHOLDER && splice.start >= start && splice.end <= end;
}

/** Whether a placeholder for the whole field needs quotes or brackets. */
function isEnclosed(field: Field, syntax: FieldSyntax | null): boolean {
  if (syntax === 'json') return true;
  if (field.kind === 'scalar') return field.style === 'single' || field.style === 'double';
  return field.kind !== 'alias' && field.isFlow === true;
}

/** A masked map loses its keys too, because they may be the secrets. */
function formatPlaceholder(field: Field | undefined): string {
  if (field === undefined) return PLACEHOLDER;
  if (field.kind === 'map') return `{${QUOTED_PLACEHOLDER}: ${QUOTED_PLACEHOLDER}}`;
  return field.kind === 'list' ? `[${QUOTED_PLACEHOLDER}]` : QUOTED_PLACEHOLDER;
}

/** An anchor that the document needs is no secret. Any other `&word` may be a password that was not quoted. */
function keepNullsAndAnchors({ text, syntax, fields }: ParsedText, spans: readonly SecretSpan[]): SecretSpan[] {
  const anchors = new Set<string>();
  for (const field of fields) {
    if (field.kind === 'alias') anchors.add(field.name);
    else if (field.kind !== 'scalar' && field.anchor !== undefined) anchors.add(field.anchor);
  }

  return spans.flatMap(({ start, end }) => {
    const secret = text.slice(start, end);
    if (syntax === 'json' && secret === 'null' && text[start - 1] !== '"') return [];

    const [anchor = '', name = ''] = ANCHOR.exec(secret) ?? [];
    const valueStart = anchors.has(name) ? start + anchor.length : start;
    return valueStart < end ? { start: valueStart, end } : [];
  });
}

/** In `password: *shared`, the secret is the value that has the anchor. It may hold more aliases. */
function findAliasedValues({ text, fields }: ParsedText, spans: readonly SecretSpan[]): SecretSpan[] {
  const aliases = fields.filter(({ kind }) => kind === 'alias');
  const masked = spans.flatMap(createOverlapFinder(aliases));
  const names = new Set(masked.flatMap((field) => (field.kind === 'alias' ? field.name : [])));
  if (names.size === 0) return [];

  const byAnchor = Map.groupBy(fields, ({ anchor }) => anchor);
  const values = new Set<Field>();
  // The loop also visits the names that it adds.
  for (const name of names)
    for (const field of listAllFields(byAnchor.get(name)?.filter((each) => !values.has(each)) ?? [])) {
      values.add(field);
      if (field.kind === 'alias') names.add(field.name);
    }

  return [...values]
    .filter((field) => field.kind === 'scalar' && field.type !== 'null')
    .map(({ range }) => trimSpan(text, range.start, range.end));
}

function widenToScalars({ text, syntax, fields }: ParsedText, spans: readonly SecretSpan[]): SecretSpan[] {
  const findScalars = createOverlapFinder(fields.filter(({ kind }) => kind === 'scalar'));
  const findComments = createOverlapFinder(
    syntax === 'xml' ? findMatches(text, XML_COMMENT).map((range) => ({ range })) : [],
  );

  return spans.flatMap((span) => {
    const scalars = [...findScalars(span), ...findComments(span)].map(({ range }) =>
      trimSpan(text, range.start, range.end),
    );
    // In XML, the rest of such a mask is markup.
    return syntax === 'xml' && scalars.length > 0 ? scalars : [span, ...scalars];
  });
}

/** Returns a function that lists the fields which overlap a span. Both must come in order, and without nesting. */
function createOverlapFinder<T extends { readonly range: SecretSpan }>(
  fields: readonly T[],
): (span: SecretSpan) => T[] {
  let first = 0;

  return ({ start, end }) => {
    while ((fields[first]?.range.end ?? Infinity) <= start) first++;
    let last = first;
    while ((fields[last]?.range.start ?? Infinity) < end) last++;
    return fields.slice(first, last);
  };
}
