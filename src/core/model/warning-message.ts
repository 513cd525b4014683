/** Prepares the messages for the warnings of a successful job. The UI, the console and the CLI share this code. */

import { escapeForDisplay } from './display-escape.ts';

interface JobWarningInfo {
  readonly kind: 'secrets' | 'sequence';
  readonly path: string;
  readonly others?: readonly string[] | undefined;
  readonly more?: true | undefined;
}

/** Returns the message key for a warning, and the affected paths formatted for display. */
export function getJobWarningMessageParams({ kind, path, others = [], more }: JobWarningInfo): {
  readonly key: JobWarningInfo['kind'] | 'moreSecrets';
  readonly paths: string;
} {
  return {
    key: more === true ? 'moreSecrets' : kind,
    paths: [path, ...others].map((each) => escapeForDisplay(each)).join(', '),
  };
}

/** The English warning messages, which the console and the CLI share. */
export const ENGLISH_JOB_WARNING_MESSAGES = {
  'caution.secrets': 'The export may contain secrets in {paths}. The file is not encrypted, so store it securely.',
  'caution.moreSecrets':
    'The export may contain secrets in {paths} and other znodes. The file is not encrypted, so store it securely.',
  'caution.sequence':
    'Sequence counters were not copied. Under parents such as {paths}, new sequential znodes can repeat earlier numbers. To copy the counters, add --keep-counters.',
};
