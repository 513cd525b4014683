/** Compares sessions that move between servers with the same sessions on an Apache ensemble. */

import { pickRegularOrSoak } from '../support/soak.ts';
import { ALL_MIXED_ENSEMBLES, defineEnsembleComparisonTests, SMALL_MIXED_ENSEMBLES } from './ensemble-scenarios.ts';
import { SESSION_MOVE_SCENARIOS } from './session-move-scenarios.ts';

defineEnsembleComparisonTests('members', {
  name: 'sessions that move',
  options: {},
  scenarios: SESSION_MOVE_SCENARIOS,
  mixedEnsembles: pickRegularOrSoak({ regular: SMALL_MIXED_ENSEMBLES, soak: ALL_MIXED_ENSEMBLES }),
});
