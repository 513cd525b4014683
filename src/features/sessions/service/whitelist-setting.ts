/** Suggests the four-letter command whitelist that servers need in order to report their clients. */

import { FOUR_LETTER_WHITELIST_CONFIG_LINE } from '#app/ensemble/core/whitelist.ts';
import type { EnsembleClientsSnapshot } from './query-clients.ts';

const WATCH_COMMANDS = ['wchc', 'wchp'];

/**
 * Returns a `4lw.commands.whitelist` line for zoo.cfg that enables the four-letter commands that the servers refused.
 * Returns null if no command needs to be enabled. The user replaces the existing line with this one, so it also lists
 * the commands that health monitoring needs.
 *
 * @param watches Whether to also enable `wchc` and `wchp`, because the watches could not be listed.
 */
export function suggestFourLetterWhitelistLine({ servers }: EnsembleClientsSnapshot, watches: boolean): string | null {
  const isIncomplete = servers.some(
    ({ listSource, refused }) =>
      (listSource === null && refused.includes('cons')) || (listSource === 'cons' && refused.includes('dump')),
  );
  if (!isIncomplete && !watches) return null;
  return [FOUR_LETTER_WHITELIST_CONFIG_LINE, ...(watches ? WATCH_COMMANDS : [])].join(',');
}
