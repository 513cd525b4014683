/** Writes new values and entries in the syntax and the layout of a text. */

import { isPlainTimestamp, type Field, type ScalarField } from '../model.ts';
import type { TextSplice } from '../../text-splices.ts';
import type { CopiedValue, NewChild, NewKey, NewMap, NewValue } from './field-change.ts';
import { getLayout, isBlockScalar, type Layout } from './layout.ts';
import { escapeProperty, isSafeInBrackets, listScalarSpellings, quoteYaml, spellYamlKey } from './spell-scalar.ts';

/** Where a value is written. */
export interface Placement {
  readonly inBrackets: boolean;
  /** The indentation of the value's key or dash. It is null in brackets whose content is on one line. */
  readonly indent: string | null;
}

const STANDARD_TAG_PREFIX = 'tag:yaml.org,2002:';

export class ValueSpeller {
  readonly #layout: Layout;
  readonly #attempt: number;

  /** @param attempt At 0, the spelling is the most natural one. Later attempts use safer ones. */
  constructor(layout: Layout, attempt: number) {
    this.#layout = layout;
    this.#attempt = attempt;
  }

  replace(old: Field, value: NewValue): TextSplice {
    const layout = this.#layout;
    if (layout.syntax === 'properties') return this.#replaceProperty(old, value);

    const inBrackets = layout.isInBrackets(old);
    const isOnOwnLine = layout.isLineStart(layout.skipBack(layout.findStart(old)));
    const placement = { inBrackets, indent: inBrackets && !isOnOwnLine ? null : layout.findIndent(old) };
    const isRoot = layout.getParent(old) === undefined;
    if (value.kind === 'typed' || layout.syntax === 'json' || isRoot) {
      const end = value.kind === 'typed' ? old.range.end : layout.findEnd(old);
      return { start: old.range.start, end, text: this.#spellValue(value, placement, old) };
    }

    const start = layout.findValueStart(old);
    const end = layout.findEnd(old);
    const text = this.#spellAfterIndicator(value, placement);
    const keepsSpacing = /^ +$/.test(layout.text.slice(start, old.range.start)) && /^ +\S/.test(text);
    const beforeComment = layout.text[end] === '#' ? ' ' : '';
    return keepsSpacing
      ? { start: old.range.start, end, text: text.trimStart() + beforeComment }
      : { start, end, text: text + beforeComment };
  }

  #replaceProperty(old: Field, value: NewValue): TextSplice {
    const text = this.#spellValue(value, { inBrackets: false, indent: '' }, old);
    const separator = this.#layout.getSeparator(old);
    const needsEqualsSign = separator === '' || (!/[=:]/.test(separator) && /^[=:]/.test(text));
    return { ...old.range, text: needsEqualsSign ? `=${text}` : text };
  }

  /** Returns an entry or an item, without the indentation of its first line and without a final line break. */
  spellChild({ key, value }: NewChild, placement: Placement): string {
    const { syntax, separator } = this.#layout;
    if (syntax === 'yaml' && !placement.inBrackets) {
      return (key === undefined ? '-' : `${this.#spellKey(key, false)}:`) + this.#spellAfterIndicator(value, placement);
    }

    const text = value.kind === 'map' ? this.#spellBracketedMap(value, placement) : this.#spellValue(value, placement);
    return key === undefined ? text : this.#spellKey(key, true) + separator + text;
  }

  #spellKey({ name, spelling }: NewKey, inBrackets: boolean): string {
    switch (this.#layout.syntax) {
      case 'json':
        return spelling ?? JSON.stringify(name);
      case 'properties':
        return spelling ?? escapeProperty(name, this.#layout.escapesUnicode).replace(/(?<!^\\) |[=:#!]/g, '\\$&');
      case 'yaml':
        return spellYamlKey(name, spelling, inBrackets);
    }
  }

  #spellBracketedMap({ children }: NewMap, { indent }: Placement): string {
    const { lineBreak, indentUnit, separator } = this.#layout;
    const inner = indent === null ? null : indent + indentUnit;
    const entries = Array.from(children.values(), (each) => this.spellChild(each, { inBrackets: true, indent: inner }));

    if (indent === null) return `{${entries.join(separator.endsWith(' ') ? ', ' : ',')}}`;
    return `{${entries.map((entry) => lineBreak + inner + entry).join(',')}${lineBreak}${indent}}`;
  }

  /** Returns what follows a colon or a dash of YAML. */
  #spellAfterIndicator(value: NewValue | NewMap, placement: Placement): string {
    if (value.kind === 'map') {
      const { lineBreak, indentUnit } = this.#layout;
      const indent = (placement.indent ?? '') + indentUnit;
      const spell = (child: NewChild) => lineBreak + indent + this.spellChild(child, { inBrackets: false, indent });
      return Array.from(value.children.values(), spell).join('');
    }

    if (value.kind === 'copied' && this.#attempt === 0 && !placement.inBrackets) {
      const source = getLayout(value.source);
      const isBlockToBlock = !source.isInBrackets(value.field);
      if (isBlockToBlock) return this.#copyText(value, source.findValueStart(value.field), placement);
    }
    return ` ${this.#spellValue(value, placement)}`;
  }

  #spellValue(value: NewValue, placement: Placement, old?: Field): string {
    if (value.kind === 'typed') {
      const scalar = old?.kind === 'scalar' ? old : undefined;
      const spellings = listScalarSpellings(this.#layout, scalar, value, placement.inBrackets);
      return spellings[this.#attempt] ?? spellings.at(-1) ?? '';
    }

    const { source, field } = value;
    const isSeveralLines = /[\r\n]/.test(source.text.slice(field.range.start, field.range.end));
    const canCopyText =
      source.syntax === 'yaml'
        ? field.path.length === 0 && this.#attempt === 0
        : !isSeveralLines || placement.indent !== null;
    return canCopyText ? this.#copyText(value, field.range.start, placement) : this.#spellOnOneLine(source.text, field);
  }

  /** Copies the source's own text, with the target's indentation and line breaks. */
  #copyText({ source: settings, field }: CopiedValue, start: number, { indent }: Placement): string {
    const source = getLayout(settings);
    const oldIndent = source.findIndent(field);
    const text = source.text.slice(start, source.findEnd(field));
    // An empty value may be followed by spaces, or lack even its colon.
    if (field.range.start === field.range.end && field.tag === undefined) return '';

    const [first = '', ...others] = text.split(/\r\n?|\n/);
    const move = (line: string): string =>
      line === ''
        ? ''
        : (indent ?? '') + (line.startsWith(oldIndent) ? line.slice(oldIndent.length) : line.trimStart());
    const lines = [first, ...others.map(move)].join(this.#layout.lineBreak);

    // At the very end of a text, a block has no final line break. Elsewhere it needs `-` to say so.
    const lacksFinalBreak = isBlockScalar(field) && !field.value.endsWith('\n');
    return lacksFinalBreak ? lines.replace(/^([^|>]*[|>]\d?)(?=\s)/, '$1-') : lines;
  }

  #spellOnOneLine(sourceText: string, field: Field): string {
    const { syntax, separator } = this.#layout;
    const comma = separator.endsWith(' ') ? ', ' : ',';
    const tag = field.tag === undefined ? '' : `${field.tag.replace(STANDARD_TAG_PREFIX, '!!')} `;
    const written = sourceText.slice(field.range.start, field.range.end);

    switch (field.kind) {
      case 'list':
        return `${tag}[${field.items.map((item) => this.#spellOnOneLine(sourceText, item)).join(comma)}]`;
      case 'map': {
        const entries = field.entries.map(({ key, keyRange, value }) => {
          const spelling = sourceText.slice(keyRange.start, keyRange.end);
          return this.#spellKey({ name: key, spelling }, true) + separator + this.#spellOnOneLine(sourceText, value);
        });
        return `${tag}{${entries.join(comma)}}`;
      }
      case 'scalar':
        return syntax === 'json' ? written : tag + this.#spellYamlScalar(field, written);
      case 'alias':
        return written;
    }
  }

  #spellYamlScalar(field: ScalarField, written: string): string {
    if (field.type === 'null') return 'null';
    if (field.type !== 'string' || isPlainTimestamp(field)) return field.value;

    const isReusable = field.style === 'plain' ? isSafeInBrackets(written) : !isBlockScalar(field);
    return isReusable && this.#attempt === 0 && !/[\r\n]/.test(written) ? written : quoteYaml(field.value);
  }
}
