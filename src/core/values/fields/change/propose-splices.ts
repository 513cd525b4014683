/** Turns a plan into edits of the text. They are not checked here. */

import type { TextSplice } from '../../text-splices.ts';
import { listAllFields, listChildFields, type Field } from '../model.ts';
import type { Settings } from '../read-settings.ts';
import { groupNewChildren, type ChangePlan, type NewChild } from './field-change.ts';
import { getLayout, isBlockScalar, type Layout } from './layout.ts';
import { ValueSpeller } from './spell-value.ts';

const ATTEMPT_COUNT = 2;
const WHITESPACE = ' \t\r\n';
const ENDS_WITH_COMMENT_LINE = /(?:^|[\r\n])[ \t]*[#!][^\r\n]*\s*$/;
const FINAL_LINE_BREAK = /(?:\r\n?|\n)$/;
/** Matches the end of a YAML value that is empty, quoted, in brackets, or only the header of a block. */
const NOT_PLAIN_END = /(?:^|["'\]}]|[|>][+-]?)$/;

/** Yields the most natural edit first. */
export function* proposeSplices(settings: Settings, plan: ChangePlan): Generator<TextSplice[]> {
  const layout = getLayout(settings);
  const { text, syntax, lineBreak } = layout;
  const isOpenEnded = syntax !== 'json' && !layout.isLineStart(text.length);

  for (let attempt = 0; attempt < ATTEMPT_COUNT; attempt++) {
    const writer = new SpliceWriter(layout, plan, new ValueSpeller(layout, attempt));
    for (const root of settings.documents) writer.visit(root);

    const splices = isOpenEnded ? writer.listOpenEndedSplices() : writer.splices;
    yield splices;
    // The final line break belongs to the value of a YAML block that has become the last one.
    if (isOpenEnded && syntax === 'yaml') yield [...splices, { start: text.length, end: text.length, text: lineBreak }];
  }
}

/** Visits the fields in the order of the text, so the splices are in order too. */
class SpliceWriter {
  readonly splices: TextSplice[] = [];
  readonly #layout: Layout;
  readonly #plan: ChangePlan;
  readonly #speller: ValueSpeller;
  /** The index of the first splice that adds or removes whole lines at the end of the text. */
  #firstFinalSplice: number | undefined;

  constructor(layout: Layout, plan: ChangePlan, speller: ValueSpeller) {
    this.#layout = layout;
    this.#plan = plan;
    this.#speller = speller;
  }

  visit(field: Field): void {
    const value = this.#plan.replaced.get(field);
    if (value !== undefined) this.splices.push(this.#replaceFollowingTabs(this.#speller.replace(field, value)));
    else if (this.#layout.hasBrackets(field)) this.#editBrackets(field);
    else if (field.kind === 'map' || field.kind === 'list') this.#editLines(field);
  }

  /** Returns the splices for a text without a final line break, which then has none afterwards either. */
  listOpenEndedSplices(): TextSplice[] {
    if (this.#firstFinalSplice === undefined) return this.splices;
    const { text, lineBreak } = this.#layout;

    let first = this.#firstFinalSplice;
    const joinsPrevious = (): boolean =>
      this.splices[first - 1]?.end === this.splices[first]?.start && this.splices[first]?.start !== text.length;
    while (joinsPrevious()) first--;

    const final = this.splices.slice(first);
    const start = final[0]?.start ?? text.length;
    const lines = final.map((splice) => splice.text).join('');
    const previousBreak = FINAL_LINE_BREAK.exec(text.slice(Math.max(0, start - 2), start))?.[0] ?? '';

    const last = {
      start: lines === '' ? start - previousBreak.length : start,
      end: text.length,
      text: (start === text.length ? lineBreak : '') + lines.replace(FINAL_LINE_BREAK, ''),
    };
    return [...this.splices.slice(0, first), last];
  }

  /** SnakeYAML accepts a tab before a comment or a line's end only after an unquoted value. */
  #replaceFollowingTabs(splice: TextSplice): TextSplice {
    const { syntax, text } = this.#layout;
    if (syntax !== 'yaml' || !NOT_PLAIN_END.test(splice.text)) return splice;

    const blank = /^[ \t]*\t/.exec(text.slice(splice.end, splice.end + 1_000))?.[0] ?? '';
    return { ...splice, end: splice.end + blank.length, text: splice.text + blank.replaceAll('\t', ' ') };
  }

  #replaceLines(start: number, end: number, text: string): void {
    if (end === this.#layout.text.length) this.#firstFinalSplice ??= this.splices.length;
    this.splices.push({ start, end, text });
  }

  /** Edits properties, or a YAML map or list without brackets. */
  #editLines(parent: Field): void {
    const layout = this.#layout;
    const children = listChildFields(parent);
    const added = groupNewChildren(this.#plan, parent);
    const [first] = children;
    const leading = added.get(null) ?? [];
    if (first === undefined) return this.#insertLines(parent.range.end, leading, '');

    const indent = added.size === 0 ? '' : layout.findIndent(first);
    const canLead = leading.length > 0 && (parent.kind === 'list' || this.#canInsertAbove(first));
    if (canLead) this.#insertLines(layout.skipBack(layout.findStart(first)), leading, indent);

    for (const child of children) {
      const following = [...(added.get(child) ?? []), ...(child === children.at(-1) && !canLead ? leading : [])];
      if (this.#plan.removed.has(child)) this.#removeLines(child);
      else this.visit(child);

      if (following.length === 0) continue;
      this.#closeFinalBlock(child);
      this.#insertLines(layout.findLineEnd(layout.findEnd(child)), following, indent);
    }
  }

  /** A new entry must not come between a comment and its key, or between a dash and its item. */
  #canInsertAbove(field: Field): boolean {
    const layout = this.#layout;
    const lineStart = layout.skipBack(layout.findStart(field));
    const above = layout.text.slice(Math.max(0, lineStart - 1_000), lineStart);
    return layout.isLineStart(lineStart) && !ENDS_WITH_COMMENT_LINE.test(above);
  }

  /** A block at the very end of a text would gain a final line break when a line follows it, unless it has `-`. */
  #closeFinalBlock(field: Field): void {
    const { text } = this.#layout;
    if (this.#layout.findEnd(field) < text.length) return;

    const last = listAllFields([field]).at(-1) ?? field;
    const at = last.range.start + 1;
    const isUntouched = (this.splices.at(-1)?.end ?? 0) < at;
    if (isBlockScalar(last) && isUntouched && /^\d?\s/.test(text.slice(at, at + 2))) {
      this.splices.push({ start: at, end: at, text: '-' });
    }
  }

  #insertLines(at: number, children: readonly NewChild[], indent: string): void {
    const spell = (child: NewChild): string =>
      indent + this.#speller.spellChild(child, { inBrackets: false, indent }) + this.#layout.lineBreak;
    if (children.length > 0) this.#replaceLines(at, at, children.map(spell).join(''));
  }

  #removeLines(field: Field): void {
    const layout = this.#layout;
    const start = layout.skipBack(layout.findStart(field));
    // The first entry of a list item leaves the dash on its line.
    const text = layout.isLineStart(start) ? '' : layout.lineBreak;
    this.#replaceLines(start, layout.findLineEnd(layout.findEnd(field)), text);
  }

  /** Edits JSON, or a YAML map or list in brackets. */
  #editBrackets(parent: Field): void {
    const children = listChildFields(parent);
    const kept = children.filter((child) => !this.#plan.removed.has(child));
    if (kept.length === children.length && !this.#plan.added.has(parent)) {
      return children.forEach((child) => this.visit(child));
    }

    const gap = this.#findGap(children);
    const indent = /[\r\n]/.test(gap) ? gap.replace(/^\s*[\r\n]/, '') : null;
    const added = groupNewChildren(this.#plan, parent);
    const spellAfter = (child: Field | null): string[] =>
      (added.get(child) ?? []).map((each) => this.#speller.spellChild(each, { inBrackets: true, indent }));

    // Each new child is attached to the last kept one before it, or else to the first kept one.
    const groups = [spellAfter(null)];
    for (const child of children) {
      if (!this.#plan.removed.has(child)) groups.push([]);
      for (const text of spellAfter(child)) groups.at(-1)?.push(text);
    }

    if (kept.length === 0) this.#replaceContent(parent, groups.flat().join(`,${gap}`));
    else this.#editAroundKept(children, groups, gap);
  }

  /** Returns the whitespace that follows a comma. */
  #findGap(children: readonly Field[]): string {
    const layout = this.#layout;
    const last = children.at(-1);
    const start = last === undefined ? 0 : layout.findStart(last);
    const gap = layout.text.slice(layout.skipBack(start, WHITESPACE), start);

    if (/[\r\n]/.test(gap)) return layout.lineBreak + gap.replace(/^\s*[\r\n]/, '');
    if (children.length > 1) return gap;
    return layout.separator.endsWith(' ') ? ' ' : '';
  }

  #replaceContent(parent: Field, text: string): void {
    const children = listChildFields(parent);
    const [first] = children;
    const isInside = text === '' || first === undefined;
    const start = isInside ? parent.range.start + 1 : this.#layout.findStart(first);
    const end = isInside ? parent.range.end - 1 : (children.at(-1) ?? first).range.end;
    this.splices.push({ start, end: first === undefined ? start : end, text });
  }

  /** @param groups The new children before the first kept child, and then those after each kept child. */
  #editAroundKept(children: readonly Field[], groups: readonly (readonly string[])[], gap: string): void {
    const layout = this.#layout;
    const insert = (at: number, text: string) => text !== '' && this.splices.push({ start: at, end: at, text });
    let keptCount = 0;

    for (const child of children) {
      const start = layout.findStart(child);
      const { end } = child.range;
      const commaAt = layout.skipBlank(end);
      const hasComma = layout.text[commaAt] === ',';

      if (this.#plan.removed.has(child)) {
        const afterComma = hasComma ? commaAt + 1 : end;
        const spaceAfter = /^\s*/.exec(layout.text.slice(afterComma, afterComma + 1_000))?.[0].length ?? 0;
        const isBeforeKept = keptCount < groups.length - 1;
        if (isBeforeKept) this.splices.push({ start, end: afterComma + spaceAfter, text: '' });
        else this.splices.push({ start: layout.skipBack(start, WHITESPACE), end: afterComma, text: '' });
        continue;
      }

      if (keptCount === 0) insert(start, (groups[0] ?? []).map((text) => `${text},${gap}`).join(''));
      this.visit(child);
      insert(end, (groups[++keptCount] ?? []).map((text) => `,${gap}${text}`).join(''));

      const becomesLast = keptCount === groups.length - 1 && child !== children.at(-1);
      if (becomesLast && hasComma) this.splices.push({ start: commaAt, end: commaAt + 1, text: '' });
    }
  }
}
