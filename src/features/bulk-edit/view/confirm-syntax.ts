/** Asks before a replacement gives values a syntax error or a duplicate key, as the editor does. */

import { useText } from '#app/shared/view/i18n/use-text.ts';
import { ask } from '#app/values/view/mask-questions.ts';
import { findEditProblem } from '#core/values/syntax/value-syntax.ts';
import { checkDuplicateKeysInWorker, WINDOW_PARSERS } from '#app/values/view/yaml-checker.ts';
import { formatPathsInText } from '#core/values/readable-names.ts';
import type { ValueChangePreview } from './preview-rows.ts';

/** Resolves to whether the write may proceed. A value whose check did not finish counts as doubtful too. */
export async function confirmNewSyntaxErrors(
  previews: readonly ValueChangePreview[],
  signal: AbortSignal,
): Promise<boolean> {
  const broken: { readonly path: string; readonly line: number }[] = [];

  for (const { path, getTexts } of previews) {
    const problem = await findEditProblem({ path, ...getTexts() }, WINDOW_PARSERS, checkDuplicateKeysInWorker);
    if (signal.aborted) return false;
    if (problem?.isNew || problem?.key === 'unchecked') broken.push({ path, line: problem.line });
  }

  const [first] = broken;
  if (first === undefined) return true;

  const { t, count } = useText();
  const question = {
    title: count('bulkEdit.syntax.title', broken.length),
    text: t('bulkEdit.syntax.text', { path: formatPathsInText(first.path), line: first.line }),
    confirm: t('review.saveAnyway'),
    cancel: t('review.back'),
  };
  return ask(question, signal);
}
