/** What is to be known of a job although nothing failed, for the sentences of window, console and command line. */

import { visible } from './visible-text.ts';

interface Told {
  readonly kind: 'secrets' | 'sequence';
  readonly path: string;
  readonly others?: readonly string[] | undefined;
  readonly more?: true | undefined;
}

/** Which sentence it is, and the nodes that it names, as paths are shown. */
export function cautionWords({ kind, path, others = [], more }: Told): {
  readonly key: Told['kind'] | 'moreSecrets';
  readonly paths: string;
} {
  return {
    key: more === true ? 'moreSecrets' : kind,
    paths: [path, ...others].map((each) => visible(each)).join(', '),
  };
}

/** The English sentences, which the console and the command line share. */
export const CAUTION_ENGLISH = {
  'caution.secrets': 'The file holds what looks like secrets, in {paths}. It is not encrypted: mind who gets it.',
  'caution.moreSecrets':
    'The file holds what looks like secrets, in {paths} and in more nodes. It is not encrypted: mind who gets it.',
  'caution.sequence':
    'Sequence counters cannot be copied: new sequential nodes below {paths}, and parents like it, will sort before the copied ones or clash with them.',
};
