/** What servers have to allow so that they tell of their clients. */

import type { ClientsRound } from './ask-clients.ts';

/** What the table is made of, with `ruok`, which health checks ask for: the line replaces the one that is there. */
const WANTED = ['srvr', 'ruok', 'mntr', 'cons', 'dump', 'wchs'];
const FOR_WATCHES = ['wchc', 'wchp'];

/**
 * The line of zoo.cfg that would make servers tell what they do not.
 *
 * @param watches whether lists of watches are missed
 */
export function settingFor({ servers }: ClientsRound, watches: boolean): string | null {
  const missed = servers.some(({ toldBy, refused }) => (toldBy === null && refused.includes('cons')) || (toldBy === 'cons' && refused.includes('dump')));
  if (!missed && !watches) return null;
  return `4lw.commands.whitelist=${[...WANTED, ...(watches ? FOR_WATCHES : [])].join(',')}`;
}
