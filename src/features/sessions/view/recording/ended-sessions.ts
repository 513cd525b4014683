import type { NamedRecordedSession, SessionRecording } from '../../contract/recording.ts';
import { formatSessionIds } from '../session-text.ts';

export type EndedSession = NamedRecordedSession & { readonly end: NonNullable<NamedRecordedSession['end']> };

/** Returns the ended sessions, the latest first. */
export const listEndedSessions = (recording: SessionRecording | null | undefined): EndedSession[] =>
  (recording?.sessions ?? [])
    .filter((session): session is EndedSession => session.end !== null)
    .sort((one, other) => other.end.atMs - one.end.atMs);

/** Whether a session's name, address, ID or deleted znodes contain the filter text. */
export function matchesEndedSession({ who, connection, session, end }: EndedSession, filterText: string): boolean {
  const needle = filterText.trim().toLowerCase();
  const texts = [who, connection?.address, ...formatSessionIds(session), ...end.ephemerals];
  return texts.some((text) => text?.toLowerCase().includes(needle) === true);
}
