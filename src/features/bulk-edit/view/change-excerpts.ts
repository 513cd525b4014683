/** Cuts the lines before and after each change of a bulk edit out of the whole value, in which secrets are found. */

import { truncateText } from '#core/base/slice-text.ts';
import { cutExcerpt, type Excerpt } from '#core/values/excerpt.ts';
import type { MaskableText } from '#core/values/maskable-text.ts';
import { applyTextSplices, type TextSplice } from '#core/values/text-splices.ts';
import { findHiddenSpans } from '#app/values/view/hidden-secrets.ts';

export interface ChangeExcerpts {
  readonly goes: Excerpt;
  readonly comes: Excerpt;
}

const MAX_MATCH_LENGTH = 640;
const BLANK: Excerpt = { before: '', match: '', after: '' };

/** Whether a splice inserts whole lines, so that the lines beside it are not its context. */
function isNewLine(text: string, { start, end, text: inserted }: TextSplice): boolean {
  const isAtLineStart = start === 0 || text[start - 1] === '\n';
  return start === end && (isAtLineStart ? inserted.endsWith('\n') : end === text.length && /^\r?\n/.test(inserted));
}

function analyseEdit(path: string, stored: string, splices: readonly TextSplice[]) {
  const withSecrets = (text: string): MaskableText => ({
    text,
    secrets: findHiddenSpans(text, { isWholeValue: false, path, stored }),
  });

  let shift = 0;
  const newStarts = splices.map(({ start, end, text }) => {
    const newStart = start + shift;
    shift += text.length - (end - start);
    return newStart;
  });
  return { previous: withSecrets(stored), edited: withSecrets(applyTextSplices(stored, splices)), newStarts };
}

/** The value is searched for secrets only when one of its rows is first shown. */
export function createChangeExcerpts(
  path: string,
  stored: string,
  splices: readonly TextSplice[],
): (index: number, isMasked: boolean) => ChangeExcerpts {
  let analysis: ReturnType<typeof analyseEdit> | undefined;

  return (index, isMasked) => {
    const { previous, edited, newStarts } = (analysis ??= analyseEdit(path, stored, splices));
    const cut = (source: MaskableText, start: number, end: number): Excerpt => {
      const excerpt = cutExcerpt(isMasked ? source : { ...source, secrets: [] }, { start, end });
      return { ...excerpt, match: truncateText(excerpt.match, MAX_MATCH_LENGTH) };
    };

    const splice = splices[index] as TextSplice;
    const newStart = newStarts[index] as number;
    const comes = cut(edited, newStart, newStart + splice.text.length);
    if (!isNewLine(stored, splice)) return { goes: cut(previous, splice.start, splice.end), comes };
    return { goes: BLANK, comes: { ...BLANK, match: comes.match.replace(/^[\r\n]+|[\r\n]+$/g, '') } };
  };
}
