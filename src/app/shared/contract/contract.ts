/** Lists every command that the UI can call on the backend, and every event that the backend can emit. */

import type { InferOutput } from 'valibot';
import { kerberosAndKubeLookupCommands } from '../../connections/contract/access-lookups.ts';
import { accessReportCommands } from '../../acl/contract/access-report.ts';
import { aclEditorCommands } from '../../acl/contract/acl-editor.ts';
import { appCommands, appEvents } from './app.ts';
import { clusterCommands, clusterEvents } from '../../ensemble/contract/cluster.ts';
import { connectionCommands, connectionEvents } from '../../connections/contract/connections.ts';
import { sharingCommands, sharingEvents } from '../../connections/contract/sharing.ts';
import type { InferCommandParams, InferCommandResult } from './define.ts';
import { historyCommands, historyEvents } from '../../history/contract/history.ts';
import { evidenceCommands } from '../../history/contract/evidence.ts';
import { pointCommands, pointEvents } from '../../history/contract/points.ts';
import { timelineCommands, timelineEvents } from '../../history/contract/timeline.ts';
import { nodeCommands, nodeEvents } from '../../znodes/contract/nodes.ts';
import { valueWriteCommands } from '../../znodes/contract/value-writes.ts';
import { draftCommands } from '../../znodes/contract/drafts.ts';
import { unreadCommands } from '../../znodes/contract/unread.ts';
import { routePromptCommands, routePromptEvents } from '../../connections/contract/route-prompts.ts';
import { secretCommands, secretEvents } from '../../secrets/contract/secrets.ts';
import { subscriptionCommands, subscriptionEvents } from '../../subscriptions/contract/subscriptions.ts';
import { transferCommands, transferEvents } from '../../jobs/contract/jobs.ts';
import { watchCommandSchemas, watchEventSchemas } from '../../watches/contract/watches.ts';
import { bookmarkCommands, bookmarkEvents } from '../../workbench/contract/bookmarks.ts';
import { expectedDifferenceCommands } from '../../compare/contract/expected-differences.ts';
import { customFormatCommands, customFormatEvents } from '../../values/contract/custom-formats.ts';
import { windowCommands, windowEvents } from './window.ts';
import { exportFileCommands } from '../../jobs/contract/export-files.ts';

/**
 * The backend calls of the core app. The calls of a feature are not listed here: each feature passes them to
 * `defineFeature`.
 */
export const APP_COMMANDS = {
  ...appCommands,
  ...connectionCommands,
  ...sharingCommands,
  ...kerberosAndKubeLookupCommands,
  ...secretCommands,
  ...nodeCommands,
  ...valueWriteCommands,
  ...draftCommands,
  ...unreadCommands,
  ...subscriptionCommands,
  ...aclEditorCommands,
  ...accessReportCommands,
  ...watchCommandSchemas,
  ...clusterCommands,
  ...transferCommands,
  ...exportFileCommands,
  ...historyCommands,
  ...timelineCommands,
  ...evidenceCommands,
  ...pointCommands,
  ...routePromptCommands,
  ...windowCommands,
  ...bookmarkCommands,
  ...customFormatCommands,
  ...expectedDifferenceCommands,
} as const;

export const APP_EVENTS = {
  ...appEvents,
  ...connectionEvents,
  ...sharingEvents,
  ...secretEvents,
  ...nodeEvents,
  ...subscriptionEvents,
  ...watchEventSchemas,
  ...clusterEvents,
  ...transferEvents,
  ...historyEvents,
  ...timelineEvents,
  ...pointEvents,
  ...routePromptEvents,
  ...windowEvents,
  ...bookmarkEvents,
  ...customFormatEvents,
} as const;

/** Every call, by name. Each feature's contract.ts adds its calls to this interface by declaration merging. */
export interface Commands extends Readonly<typeof APP_COMMANDS> {}

/** The payload schema of every event, by name. Features extend it in the same way as `Commands`. */
export interface Events extends Readonly<typeof APP_EVENTS> {}

export type CommandName = keyof Commands;
export type EventName = keyof Events;
export type CommandParams<N extends CommandName> = InferCommandParams<Commands[N]>;
export type CommandResult<N extends CommandName> = InferCommandResult<Commands[N]>;
export type EventPayload<N extends EventName> = InferOutput<Events[N]>;
