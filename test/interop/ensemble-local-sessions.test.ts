/** Local sessions on members: the same conversations with three of Apache's servers and an observer, with ours, and with mixtures. */

import { bySuite } from '../support/soak.ts';
import { ALL_MIXTURES, holdEverywhere, SMALL_MIXTURES } from './ensemble-talks.ts';
import { LOCAL_TALKS, UPGRADE_TALKS } from './local-session-talks.ts';

holdEverywhere('local sessions', {
  name: 'with upgrades',
  options: { config: { localSessionsEnabled: 'true', localSessionsUpgradingEnabled: 'true' } },
  talks: [...LOCAL_TALKS, ...UPGRADE_TALKS],
  mixtures: bySuite({ regular: SMALL_MIXTURES, soak: ALL_MIXTURES }),
});

holdEverywhere('local sessions', {
  name: 'without upgrades',
  options: { config: { localSessionsEnabled: 'true' } },
  talks: LOCAL_TALKS,
  mixtures: bySuite({ regular: [], soak: ALL_MIXTURES }),
});
