/** Recognises a pause of a follower that was too short to drop it from the quorum, but outlasted a session. */

import { RESUME_WINDOW_MS } from '../log-record.ts';
import { detailMessages, toLaneText } from '../messages/report-messages.ts';
import { findEvents, findPeriod, isNearGap, sliceEvents, type TimelineEvent } from '../timeline/timeline.ts';
import { LINK_LOSSES, selectKinds, type Episode, type Finding, type Inference } from './episode.ts';

/**
 * `Missing session` shows that a client tried to reconnect more than once, so it was running. A running follower would
 * have logged each attempt when it arrived, and the expiry shows that the leader was running too.
 */
function explainRejection(rejection: TimelineEvent, { events }: Episode): Finding | null {
  const { lane, at, session, silenceMs } = rejection;
  if (silenceMs === undefined || findPeriod(lane, at)?.state !== 'following' || isNearGap(lane, at)) return null;
  const from = at - silenceMs + 1000;
  const to = at - RESUME_WINDOW_MS;
  const repeat = findEvents(lane, ['late-revalidation'], to, at + RESUME_WINDOW_MS)[0];
  const expiry = selectKinds(sliceEvents(events, from, to), 'session-expired').find((one) => one.session === session);
  if (repeat === undefined || expiry === undefined || sliceEvents(lane.events, from, to).length > 0) return null;
  return {
    // A proxy that held back the client's connections would also deliver them together.
    confidence: 'low',
    evidence: [expiry, rejection, repeat],
    servers: [lane.name],
    detail: detailMessages.silentFollower({ server: toLaneText(lane.name), seconds: Math.round(silenceMs / 1000) }),
  };
}

export const inferSilentFollower: Inference = (episode) => {
  if (selectKinds(episode.triggers, ...LINK_LOSSES).length > 0) return null;
  const rejections = selectKinds(episode.triggers, 'session-rejected');
  return rejections.flatMap((rejection) => explainRejection(rejection, episode) ?? [])[0] ?? null;
};
