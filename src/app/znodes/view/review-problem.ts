import type { Severity } from '#core/model/severity.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { DisplayedSyntaxError } from '#app/values/view/use-syntax-check.ts';

/**
 * A line above the changes of a review. A warning loses data or widens access. An error is a broken value, or prevents
 * the save. Everything else is information.
 */
export interface ReviewProblem {
  readonly severity: Severity;
  readonly text: string;
  /** Goes to what the problem is about. */
  readonly show?: () => void;
}

/** An error that the stored value already had is only information. */
export const toSyntaxProblem = ({ key, text, isNew }: DisplayedSyntaxError): ReviewProblem => ({
  severity: isNew ? 'error' : 'info',
  text: key === 'unchecked' ? text : useText().t('review.problem', { problem: text }),
});
