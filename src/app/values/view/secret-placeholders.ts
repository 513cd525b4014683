/**
 * Lets an editor work on a text without holding its secrets. Each secret is replaced by one character, which is drawn
 * as a mask. Moving, deleting and undoing therefore treat it as a unit, and no widget of the editor can reveal it.
 */

import { SECRET_MASK, findSecretSpans, maskSecretsInText, type SecretSpan } from '#core/values/secrets.ts';

/** Unicode assigns no characters in planes 4 to 13. */
const PLACEHOLDERS = /[\u{40000}-\u{dffff}]/gu;
const FIRST_PLACEHOLDER = 0x40000;
const PLACEHOLDER_LENGTH = 2;
/** Every mask is redrawn on each keystroke. The last one extends over any further secrets. */
const MAX_MASKS = 5_000;
/** Each stored secret costs one search of the edited text. */
const MAX_STORED_SECRETS = 200;

/** Says what to hide in a text. */
export interface HiddenSecrets {
  readonly isWholeValue: boolean;
  /** The text before the user's edit. Its secrets stay hidden after the edit has changed their names. */
  readonly stored?: string | undefined;
}

export const findPlaceholders = (text: string): SecretSpan[] =>
  Array.from(text.matchAll(PLACEHOLDERS), ({ index }) => ({ start: index, end: index + PLACEHOLDER_LENGTH }));

export const replacePlaceholdersWithMasks = (text: string): string => text.replace(PLACEHOLDERS, SECRET_MASK);

/** The notice and the editor both scan the stored and the edited text, which can be megabytes long. */
let recentScans: readonly { readonly text: string; readonly spans: readonly SecretSpan[] }[] = [];

/** Finds the secrets of a text. A mask that was pasted or stored as text is none, and must not look like one. */
export function findRealSecrets(text: string, isWholeValue: boolean): readonly SecretSpan[] {
  if (isWholeValue) return text === '' || text === SECRET_MASK ? [] : [{ start: 0, end: text.length }];
  const scan = recentScans.find((each) => each.text === text) ?? {
    text,
    spans: findSecretSpans(text).filter(({ start, end }) => text.slice(start, end) !== SECRET_MASK),
  };
  recentScans = [scan, ...recentScans.filter((each) => each !== scan)].slice(0, 2);
  return scan.spans;
}

function findStoredSecrets(text: string, stored: string): SecretSpan[] {
  const secrets = findRealSecrets(stored, false).slice(0, MAX_STORED_SECRETS);
  const visible = secrets.length === 0 ? '' : maskSecretsInText(stored);
  const spans: SecretSpan[] = [];
  for (const secret of new Set(secrets.map(({ start, end }) => stored.slice(start, end)))) {
    // A value such as `true` also appears in other settings.
    if (visible.includes(secret)) continue;
    for (let start = text.indexOf(secret); start >= 0; start = text.indexOf(secret, start + secret.length)) {
      const end = start + secret.length;
      if (!/\w/.test(text.charAt(start - 1) + text.charAt(end))) spans.push({ start, end });
    }
  }
  return spans;
}

function mergeSpans(spans: readonly SecretSpan[]): SecretSpan[] {
  const merged: { start: number; end: number }[] = [];
  for (const span of spans.toSorted((a, b) => a.start - b.start)) {
    const last = merged.at(-1);
    if (last === undefined || (span.start >= last.end && merged.length < MAX_MASKS)) merged.push({ ...span });
    else last.end = Math.max(last.end, span.end);
  }
  return merged;
}

/** The secrets of one editor. Equal secrets get the same placeholder, so a diff shows which ones have changed. */
export class SecretPlaceholders {
  readonly #bySecret = new Map<string, string>();
  readonly #secrets = new Map<string, string>();
  #hasLineBreaks = false;

  get size(): number {
    return this.#secrets.size;
  }

  /** Returns the placeholder for a secret. */
  add(secret: string): string {
    const placeholder = this.#bySecret.get(secret) ?? String.fromCodePoint(FIRST_PLACEHOLDER + this.size);
    this.#bySecret.set(secret, placeholder);
    this.#secrets.set(placeholder, secret);
    this.#hasLineBreaks ||= secret.includes('\n');
    return placeholder;
  }

  hide(text: string, hidden: HiddenSecrets | null): string {
    if (hidden === null) return text;
    const spans = mergeSpans([
      ...findRealSecrets(text, hidden.isWholeValue),
      ...(hidden.stored === undefined ? [] : findStoredSecrets(text, hidden.stored)),
      // The text's own characters from these planes would otherwise turn into secrets.
      ...findPlaceholders(text),
    ]);
    const parts = spans.map(
      ({ start, end }, at) => text.slice(spans[at - 1]?.end ?? 0, start) + this.add(text.slice(start, end)),
    );
    return parts.join('') + text.slice(spans.at(-1)?.end ?? 0);
  }

  /** @param lineEnding The editor's line ending, which may have changed since a secret was hidden. */
  restore(shown: string, lineEnding: string): string {
    if (this.size === 0) return shown;
    return shown.replace(PLACEHOLDERS, (each) => this.#secrets.get(each)?.replace(/\r?\n/g, lineEnding) ?? each);
  }

  /**
   * Finds the secrets of a shown text that are wholly or partly readable, because they were typed or pasted. They are
   * recognised in the real text, so a span includes the placeholders that belong to the same secret.
   */
  findExposed(shown: string, lineEnding: string, isWholeValue: boolean): SecretSpan[] {
    const placeholders = findPlaceholders(shown);
    let next = 0;
    /** How much longer the real text is before the next placeholder. The offsets arrive in ascending order. */
    let shift = 0;
    const toShown = (offset: number, edge: keyof SecretSpan): number => {
      for (let span = placeholders[next]; span && span.start + shift < offset; span = placeholders[++next]) {
        const extra = this.restore(shown.slice(span.start, span.end), lineEnding).length - PLACEHOLDER_LENGTH;
        if (offset < span.end + shift + extra) return span[edge];
        shift += extra;
      }
      return offset - shift;
    };
    const spans = findRealSecrets(this.restore(shown, lineEnding), isWholeValue).map(({ start, end }) => ({
      start: toShown(start, 'start'),
      end: toShown(end, 'end'),
    }));
    return mergeSpans(spans.filter(({ start, end }) => shown.slice(start, end).replace(PLACEHOLDERS, '') !== ''));
  }

  /** Lists the shown lines that stand for several real ones, with the number of line breaks that each hides. */
  listHiddenLineBreaks(getLines: () => readonly string[]): { line: number; count: number }[] {
    if (!this.#hasLineBreaks) return [];
    return getLines()
      .map((text, at) => ({ line: at + 1, count: this.restore(text, '\n').split('\n').length - 1 }))
      .filter(({ count }) => count > 0);
  }

  /** Converts an offset in the real text. One within a secret becomes the offset of its placeholder. */
  toShownOffset(shown: string, offset: number): number {
    let result = offset;
    for (const { start, end } of findPlaceholders(shown)) {
      if (result <= start) break;
      const length = this.#secrets.get(shown.slice(start, end))?.length ?? PLACEHOLDER_LENGTH;
      result = result < start + length ? start : result - length + PLACEHOLDER_LENGTH;
    }
    return result;
  }
}

/** Masks a text for a display that is not an editor. */
export const maskHiddenSecrets = (text: string, hidden: HiddenSecrets | null): string =>
  hidden === null ? text : replacePlaceholdersWithMasks(new SecretPlaceholders().hide(text, hidden));
