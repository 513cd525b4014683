/** All that the view may ask of the app, and all that the app tells it by itself. */

import type { InferOutput } from 'valibot';
import { accessLookupCommands } from './access-lookups.ts';
import { aclEditorCommands } from './acl-editor.ts';
import { appCommands, appEvents } from './app.ts';
import { clusterCommands, clusterEvents } from './cluster.ts';
import { comparisonCommands, comparisonEvents } from '../../features/comparisons/contract.ts';
import { configurationCommands } from '../../features/configuration/contract.ts';
import { connectionFileCommands } from './connection-files.ts';
import { connectionCommands, connectionEvents } from './connections.ts';
import { consoleCommands, consoleEvents } from '../../features/console/contract.ts';
import { coordinationCommands, coordinationEvents } from '../../features/coordination/contract.ts';
import { dataDirCommands, dataDirEvents } from '../../features/data-dir/contract.ts';
import type { ParamsOf, ResultOf } from './define.ts';
import { historyCommands, historyEvents } from './history.ts';
import { labCommands, labEvents } from '../../features/local-ensemble/contract.ts';
import { lensCommands, lensEvents } from '../../features/lenses/contract.ts';
import { manyCommands } from '../../features/bulk-edit/contract.ts';
import { monitoringCommands, monitoringEvents } from '../../features/health/contract.ts';
import { nodeCommands, nodeEvents } from './nodes.ts';
import { overviewCommands } from '../../features/overview/contract.ts';
import { practiceCommands, practiceEvents } from '../../features/playground/contract.ts';
import { questionCommands, questionEvents } from './questions.ts';
import { quotaCommands } from '../../features/quotas/contract.ts';
import { searchCommands, searchEvents } from '../../features/search/contract.ts';
import { secretCommands, secretEvents } from './secrets.ts';
import { sessionCommands } from '../../features/sessions/contract.ts';
import { stageCommands } from '../../features/lab/contract.ts';
import { transferCommands, transferEvents } from './jobs.ts';
import { watchCommands, watchEvents } from './watches.ts';
import { windowCommands, windowEvents } from './window.ts';

export const COMMANDS = {
  ...appCommands,
  ...connectionCommands,
  ...connectionFileCommands,
  ...accessLookupCommands,
  ...secretCommands,
  ...consoleCommands,
  ...comparisonCommands,
  ...nodeCommands,
  ...aclEditorCommands,
  ...watchCommands,
  ...clusterCommands,
  ...monitoringCommands,
  ...labCommands,
  ...stageCommands,
  ...transferCommands,
  ...historyCommands,
  ...overviewCommands,
  ...sessionCommands,
  ...coordinationCommands,
  ...configurationCommands,
  ...searchCommands,
  ...manyCommands,
  ...quotaCommands,
  ...lensCommands,
  ...dataDirCommands,
  ...practiceCommands,
  ...questionCommands,
  ...windowCommands,
} as const;

export const EVENTS = {
  ...appEvents,
  ...connectionEvents,
  ...secretEvents,
  ...consoleEvents,
  ...comparisonEvents,
  ...nodeEvents,
  ...watchEvents,
  ...clusterEvents,
  ...monitoringEvents,
  ...labEvents,
  ...transferEvents,
  ...historyEvents,
  ...coordinationEvents,
  ...lensEvents,
  ...searchEvents,
  ...dataDirEvents,
  ...practiceEvents,
  ...questionEvents,
  ...windowEvents,
} as const;

export type CommandName = keyof typeof COMMANDS;
export type EventName = keyof typeof EVENTS;
export type Params<N extends CommandName> = ParamsOf<(typeof COMMANDS)[N]>;
export type Result<N extends CommandName> = ResultOf<(typeof COMMANDS)[N]>;
export type EventPayload<N extends EventName> = InferOutput<(typeof EVENTS)[N]>;
