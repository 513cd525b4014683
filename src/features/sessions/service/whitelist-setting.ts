/** Suggests the four-letter command whitelist that servers need in order to report their clients. */

import { FOUR_LETTER_WHITELIST_CONFIG_LINE } from '../../../app/core/cluster/whitelist.ts';
import type { EnsembleClientsSnapshot } from './query-clients.ts';

const WATCH_COMMANDS = ['wchc', 'wchp'];

/**
 * Returns the `4lw.commands.whitelist` line for zoo.cfg that enables the missing commands, or null if none is missing.
 * The line also has the commands that health monitoring needs, because it replaces the user's existing line.
 *
 * @param watches Whether the watch lists were needed but unavailable.
 */
export function suggestWhitelistSetting({ servers }: EnsembleClientsSnapshot, watches: boolean): string | null {
  const isIncomplete = servers.some(
    ({ toldBy, refused }) =>
      (toldBy === null && refused.includes('cons')) || (toldBy === 'cons' && refused.includes('dump')),
  );
  if (!isIncomplete && !watches) return null;
  return [FOUR_LETTER_WHITELIST_CONFIG_LINE, ...(watches ? WATCH_COMMANDS : [])].join(',');
}
