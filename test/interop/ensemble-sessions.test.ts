/** Sessions that move between servers, compared with an Apache ensemble. */

import { bySuite } from '../support/soak.ts';
import { ALL_MIXTURES, holdEverywhere, SMALL_MIXTURES } from './ensemble-talks.ts';
import { MOVE_TALKS } from './session-move-talks.ts';

holdEverywhere('members', {
  name: 'sessions that move',
  options: {},
  talks: MOVE_TALKS,
  mixtures: bySuite({ regular: SMALL_MIXTURES, soak: ALL_MIXTURES }),
});
