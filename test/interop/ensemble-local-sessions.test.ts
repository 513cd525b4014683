/**
 * Tests local sessions by running the same scenarios on three Apache voters with an observer, on embedded servers, and
 * on mixed ensembles.
 */

import { pickRegularOrSoak } from '../support/soak.ts';
import { ALL_MIXED_ENSEMBLES, defineEnsembleComparisonTests, SMALL_MIXED_ENSEMBLES } from './ensemble-scenarios.ts';
import { LOCAL_SESSION_SCENARIOS, SESSION_UPGRADE_SCENARIOS } from './local-session-scenarios.ts';

defineEnsembleComparisonTests('local sessions', {
  name: 'with upgrades',
  options: { config: { localSessionsEnabled: 'true', localSessionsUpgradingEnabled: 'true' } },
  scenarios: [...LOCAL_SESSION_SCENARIOS, ...SESSION_UPGRADE_SCENARIOS],
  mixedEnsembles: pickRegularOrSoak({ regular: SMALL_MIXED_ENSEMBLES, soak: ALL_MIXED_ENSEMBLES }),
});

defineEnsembleComparisonTests('local sessions', {
  name: 'without upgrades',
  options: { config: { localSessionsEnabled: 'true' } },
  scenarios: LOCAL_SESSION_SCENARIOS,
  mixedEnsembles: pickRegularOrSoak({ regular: [], soak: ALL_MIXED_ENSEMBLES }),
});
