/** Formats lens output in the current UI language. */

import type { Cell, LensColumn, Phrase, Product } from '../contract.ts';
import { harmless } from '../../../core/model/visible-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';

const { t, language } = useText();
const { bytes, number, span } = useFormat();

/**
 * Returns a phrase in the current language. It is sanitized, so that control characters in a znode name cannot reorder
 * the surrounding text.
 */
export const worded = (phrase: Phrase): string =>
  harmless(typeof phrase === 'string' ? phrase : phrase[language.value === 'en' ? 'en' : 'zh']);

/** Returns a name such as `Kafka`, or `Looks like Kafka` if the detection is uncertain. */
export const productName = ({ name, certain }: Product): string =>
  certain ? harmless(name) : t('lenses.looksLike', { name });

/** Returns a table cell as plain text. */
export function cellText(cell: Cell | undefined, { kind }: LensColumn): string {
  if (cell == null) return '';
  if (typeof cell === 'number') return kind === 'span' ? span(cell) : (kind === 'bytes' ? bytes : number)(cell);
  if (typeof cell === 'string' || 'en' in cell) return worded(cell);
  return 'tone' in cell ? worded(cell.text) : harmless(cell.copies.map(({ name }) => name).join(', '));
}

/** Returns the replicas in a cell, or an empty array for any other kind of cell. */
export const copiesIn = (cell: Cell | undefined) =>
  typeof cell === 'object' && cell !== null && 'copies' in cell ? cell.copies : [];

/** Returns the severity with which a cell is highlighted, or undefined if it has none. */
export const toneIn = (cell: Cell | undefined) =>
  typeof cell === 'object' && cell !== null && 'tone' in cell ? cell.tone : undefined;
