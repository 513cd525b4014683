/** The full-text index of the manual's sections. */

import MiniSearch from 'minisearch';
import type { ManualHit } from '../../shared/contract/window.ts';
import type { ManualSection } from '../core/manual-sections.ts';

const MAX_HITS = 20;
const MAX_EXCERPT_LENGTH = 200;
/** An excerpt that is cut starts this many characters before its first match. */
const EXCERPT_LEAD = 40;
const MIN_PREFIX_LENGTH = 3;
/** A shorter word with a wrong letter is usually another word. */
const MIN_MISSPELT_LENGTH = 6;

/** People type questions, and these words would find every section. */
const STOP_WORDS = new Set(
  'a an and are be can do does for i if in is it my of on or that the to what will with'.split(' '),
);

const WORD = /[\p{L}\p{N}]+/gu;
/** Matches `accept-acl`, `ALL_PROXY` and `jute.maxbuffer`. */
const COMPOUND_NAME = /\b[a-z\d]+(?:[-_.][a-z\d]+)+/gi;

/** A compound name counts once more as a whole, so that it outranks its scattered parts. */
const splitIntoWords = (text: string): string[] => [...(text.match(WORD) ?? []), ...(text.match(COMPOUND_NAME) ?? [])];

function toTerm(word: string): string | null {
  const term = word.toLowerCase();
  return STOP_WORDS.has(term) ? null : term;
}

/** Returns the line with the most of the matched terms. */
function chooseExcerpt(lines: readonly string[], terms: readonly string[]): string {
  const countTerms = (line: string): number =>
    new Set(splitIntoWords(line.toLowerCase())).intersection(new Set(terms)).size;
  const line = lines.toSorted((a, b) => countTerms(b) - countTerms(a))[0] ?? '';
  if (line.length <= MAX_EXCERPT_LENGTH) return line;

  const firstMatch = line.search(new RegExp(terms.map((term) => RegExp.escape(term)).join('|'), 'i'));
  const start = firstMatch < EXCERPT_LEAD ? 0 : line.lastIndexOf(' ', firstMatch - EXCERPT_LEAD) + 1;
  const end = start + MAX_EXCERPT_LENGTH;
  return `${start > 0 ? '…' : ''}${line.slice(start, end)}${end < line.length ? '…' : ''}`;
}

/** Returns a function that lists the sections that best match a query. Indexing yields to the event loop. */
export async function indexSections(sections: readonly ManualSection[]): Promise<(query: string) => ManualHit[]> {
  const index = new MiniSearch({
    fields: ['pageTitle', 'heading', 'text'],
    tokenize: splitIntoWords,
    processTerm: toTerm,
    searchOptions: {
      boostTerm: (term) => (/[-_.]/.test(term) ? 4 : 1),
      boost: { heading: 3, pageTitle: 1.5 },
      prefix: (term) => term.length >= MIN_PREFIX_LENGTH,
      fuzzy: (term) => term.length >= MIN_MISSPELT_LENGTH && 1,
    },
  });
  await index.addAllAsync(
    sections.map((section, id) => ({ ...section, id, text: section.lines.join('\n') })),
    { chunkSize: 50 },
  );

  return (query) =>
    index
      .search(query)
      .slice(0, MAX_HITS)
      .map(({ id, terms }) => {
        const { lines, ...section } = sections[id as number] as ManualSection;
        return { ...section, excerpt: chooseExcerpt(lines, terms) };
      });
}
