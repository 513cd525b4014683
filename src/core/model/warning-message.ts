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
  'caution.secrets': 'The file holds what looks like secrets, in {paths}. It is not encrypted: mind who gets it.',
  'caution.moreSecrets':
    'The file holds what looks like secrets, in {paths} and in more nodes. It is not encrypted: mind who gets it.',
  'caution.sequence':
    'Sequence counters cannot be copied: new sequential nodes below {paths}, and parents like it, will sort before the copied ones or clash with them.',
};
