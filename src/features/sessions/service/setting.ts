/** What servers have to allow so that they tell of their clients. */

import { WHITELIST } from '../../../app/core/cluster/whitelist.ts';
import type { ClientsRound } from './ask-clients.ts';

const FOR_WATCHES = ['wchc', 'wchp'];

/**
 * The line of zoo.cfg that would make servers tell what they do not. It replaces the one that is there, so it has the words of Health too.
 *
 * @param watches whether lists of watches are missed
 */
export function settingFor({ servers }: ClientsRound, watches: boolean): string | null {
  const missed = servers.some(
    ({ toldBy, refused }) =>
      (toldBy === null && refused.includes('cons')) || (toldBy === 'cons' && refused.includes('dump')),
  );
  if (!missed && !watches) return null;
  return [WHITELIST, ...(watches ? FOR_WATCHES : [])].join(',');
}
