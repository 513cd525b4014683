/** All that the view may ask of the app, and all that the app tells it by itself. */

import type { InferOutput } from 'valibot';
import { accessLookupCommands } from './access-lookups.ts';
import { aclEditorCommands } from './acl-editor.ts';
import { appCommands, appEvents } from './app.ts';
import { clusterCommands, clusterEvents } from './cluster.ts';
import { comparisonCommands, comparisonEvents } from './comparisons.ts';
import { configurationCommands } from './configuration.ts';
import { connectionFileCommands } from './connection-files.ts';
import { connectionCommands, connectionEvents } from './connections.ts';
import { consoleCommands, consoleEvents } from './console.ts';
import { coordinationCommands, coordinationEvents } from './coordination.ts';
import { dataDirCommands, dataDirEvents } from './data-dir.ts';
import type { ParamsOf, ResultOf } from './define.ts';
import { historyCommands, historyEvents } from './history.ts';
import { labCommands, labEvents } from './local-ensemble.ts';
import { lensCommands, lensEvents } from './lenses.ts';
import { manyCommands } from './many.ts';
import { monitoringCommands, monitoringEvents } from './monitoring.ts';
import { nodeCommands, nodeEvents } from './nodes.ts';
import { overviewCommands } from './overview.ts';
import { practiceCommands, practiceEvents } from './practice.ts';
import { questionCommands, questionEvents } from './questions.ts';
import { quotaCommands } from './quotas.ts';
import { searchCommands, searchEvents } from './search.ts';
import { secretCommands, secretEvents } from './secrets.ts';
import { sessionCommands } from './sessions.ts';
import { stageCommands } from './stage.ts';
import { transferCommands, transferEvents } from './transfer.ts';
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
