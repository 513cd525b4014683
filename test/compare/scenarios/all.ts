import type { Scenario } from '../scenario.ts';
import { DEPLOYMENT_SCENARIOS } from './deployment.ts';
import { READING_SCENARIOS } from './reading.ts';
import { UNDO_SCENARIOS } from './undo.ts';
import { WRITING_SCENARIOS } from './writing.ts';

export const SCENARIOS: readonly Scenario[] = [
  ...READING_SCENARIOS,
  ...WRITING_SCENARIOS,
  ...DEPLOYMENT_SCENARIOS,
  ...UNDO_SCENARIOS,
];
