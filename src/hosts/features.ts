/** The features of the backend, in the order of their activation. List a feature after those whose services it uses. */

import type { NodeFeatures } from '../app/backend/node/features.ts';

export const BACKEND_FEATURES: NodeFeatures = {
  localEnsemble: { when: 'start', load: () => import('../features/local-ensemble/node/register.ts') },
  backup: { when: 'start', load: () => import('../features/backup/node/register.ts') },
  sessions: { when: 'background', load: () => import('../features/sessions/node/register.ts') },
  dataDir: { when: 'background', load: () => import('../features/data-dir/node/register.ts') },
  search: { when: 'background', load: () => import('../features/search/service/register.ts') },
  lenses: { when: 'background', load: () => import('../features/lenses/node/register.ts') },
  health: { when: 'background', load: () => import('../features/health/node/register.ts') },
  maintenance: { when: 'background', load: () => import('../features/maintenance/node/register.ts') },
  snapshots: { when: 'background', load: () => import('../features/snapshots/node/register.ts') },
  bulkEdit: { when: 'call', load: () => import('../features/bulk-edit/service/register.ts') },
  comparisons: { when: 'call', load: () => import('../features/comparisons/node/register.ts') },
  configuration: { when: 'call', load: () => import('../features/configuration/service/register.ts') },
  connectionFiles: { when: 'call', load: () => import('../features/connection-files/service/register.ts') },
  console: { when: 'call', load: () => import('../features/console/node/register.ts') },
  coordination: { when: 'call', load: () => import('../features/coordination/service/register.ts') },
  lab: { when: 'call', load: () => import('../features/lab/node/register.ts') },
  logAnalysis: { when: 'call', load: () => import('../features/log-analysis/node/register.ts') },
  overview: { when: 'call', load: () => import('../features/overview/service/register.ts') },
  playground: { when: 'call', load: () => import('../features/playground/service/register.ts') },
  quotas: { when: 'call', load: () => import('../features/quotas/service/register.ts') },
  traffic: { when: 'call', load: () => import('../features/traffic/node/register.ts') },
};
