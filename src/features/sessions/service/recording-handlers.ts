/** Handles the calls of `contract/recording.ts`. */

import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { CommandHandlersFor } from '#app/shared/service/context.ts';
import { UsageError } from '#core/model/errors.ts';
import type { RecordedSession } from '#core/model/session-timeline.ts';
import type { NamedRecordedSession, recordingCommands } from '../contract/recording.ts';
import { sessionErrors } from '../core/messages.ts';
import { guessClientNameFromPaths } from './client-name.ts';
import { prependChroot } from './client-registry.ts';
import type { ConnectionRecordings } from './connection-recordings.ts';
import type { RecordedEnsemble } from './recorded-ensemble.ts';
import type { SessionHistory } from './session-history.ts';

export interface RecordingDeps {
  readonly connections: Pick<ConnectionsService, 'get'>;
  readonly recordings: Pick<ConnectionRecordings, 'find'>;
  readonly sessionHistory: Pick<SessionHistory, 'findAnywhere'>;
}

export function createRecordingHandlers({
  connections,
  recordings,
  sessionHistory,
}: RecordingDeps): CommandHandlersFor<keyof typeof recordingCommands> {
  const find = (connectionId: string): Promise<RecordedEnsemble | null> =>
    recordings.find(connections.get(connectionId));
  const getChroot = (connectionId: string): string => connections.get(connectionId).client.chroot;

  async function get(connectionId: string): Promise<RecordedEnsemble> {
    const ensemble = await find(connectionId);
    if (ensemble === null) throw new UsageError('NotServing', sessionErrors.notRecorded());
    return ensemble;
  }

  /** The control bypasses the client, which checks the permission of every other write as it sends it. */
  async function getWritable(connectionId: string): Promise<RecordedEnsemble> {
    const ensemble = await get(connectionId);
    const refusal = connections.get(connectionId).checkWrite();
    if (refusal !== null) throw refusal;
    return ensemble;
  }

  async function addName(recorded: RecordedSession): Promise<NamedRecordedSession> {
    if (recorded.end === null) return { ...recorded, who: null };
    const seen = await sessionHistory.findAnywhere(recorded.session);
    return { ...recorded, who: seen?.who ?? guessClientNameFromPaths(recorded.end.ephemerals) };
  }

  return {
    async 'sessions.recording'({ connectionId }) {
      const ensemble = await find(connectionId);
      if (ensemble === null) return null;
      const { sessions, downServers } = await ensemble.listSessions();
      return { sessions: await Promise.all(sessions.map(addName)), downServers, chroot: getChroot(connectionId) };
    },
    'sessions.timeline': async ({ connectionId, session, cursor }) =>
      (await get(connectionId)).readTimeline(session, cursor),
    'sessions.failovers': async ({ connectionId }) => (await find(connectionId))?.listFailovers() ?? null,
    'sessions.findEnded': async ({ connectionId, text }) => (await get(connectionId)).findEndedByPath(text),
    'sessions.currentWatches': async ({ connectionId, session }) =>
      (await get(connectionId)).listSessionWatches(session),
    'sessions.znodeWatches': async ({ connectionId, path }) =>
      (await find(connectionId))?.listZnodeWatches(prependChroot(path, getChroot(connectionId))) ?? null,
    async 'sessions.expire'({ connectionId, session }) {
      await (await getWritable(connectionId)).expire(session);
      return null;
    },
    async 'sessions.disconnect'({ connectionId, session }) {
      await (await getWritable(connectionId)).disconnect(session);
      return null;
    },
  };
}
