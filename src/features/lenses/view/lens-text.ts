/** What lenses say, in the language in force. */

import type { Cell, LensColumn, Phrase, Product } from '../contract.ts';
import { harmless } from '../../../core/model/visible-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';

const { t, language } = useText();
const { bytes, number, span } = useFormat();

/** Names in it cannot turn the words around them. */
export const worded = (phrase: Phrase): string =>
  harmless(typeof phrase === 'string' ? phrase : phrase[language.value === 'en' ? 'en' : 'zh']);

/** `Kafka`, or `Looks like Kafka`. */
export const productName = ({ name, certain }: Product): string =>
  certain ? harmless(name) : t('lenses.looksLike', { name });

/** A cell as plain text. */
export function cellText(cell: Cell | undefined, { kind }: LensColumn): string {
  if (cell == null) return '';
  if (typeof cell === 'number') return kind === 'span' ? span(cell) : (kind === 'bytes' ? bytes : number)(cell);
  if (typeof cell === 'string' || 'en' in cell) return worded(cell);
  return 'tone' in cell ? worded(cell.text) : harmless(cell.copies.map(({ name }) => name).join(', '));
}

/** The replicas in a cell; none in any other. */
export const copiesIn = (cell: Cell | undefined) =>
  typeof cell === 'object' && cell !== null && 'copies' in cell ? cell.copies : [];

/** How a cell stands out, if it does. */
export const toneIn = (cell: Cell | undefined) =>
  typeof cell === 'object' && cell !== null && 'tone' in cell ? cell.tone : undefined;
