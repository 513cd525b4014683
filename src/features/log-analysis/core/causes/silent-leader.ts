/** Recognises a pause of the leader that was too short to break the quorum, in a log without the pause monitor. */

import { RESUME_WINDOW_MS } from '../log-record.ts';
import { detailMessages, toLaneText } from '../messages/report-messages.ts';
import { findPeriod, isNearGap, sliceEvents, type TimelineEvent } from '../timeline/timeline.ts';
import { LINK_LOSSES, selectKinds, unique, type Episode, type Finding, type Inference } from './episode.ts';

/**
 * A quiet log proves nothing, so the followers must confirm it. A follower asks the leader to revalidate each session
 * that reconnects. It logs `Missing session` if the reply is so late that the client has already tried again.
 */
function explainSilence(resumed: TimelineEvent, { triggers, events }: Episode): Finding | null {
  const { lane, at, silenceMs = 0 } = resumed;
  // The start of a silence is known only to the second.
  const from = at - silenceMs + 1000;
  const to = at - RESUME_WINDOW_MS;
  const around = sliceEvents(events, to, at + RESUME_WINDOW_MS);
  const lateReplies = selectKinds(around, 'late-revalidation').filter((reply) => reply.lane !== lane);
  if (lateReplies.length === 0) return null;
  // Another file of the same server may have lines in that period.
  if (isNearGap(lane, at) || sliceEvents(lane.events, from, to - 1).length > 0) return null;

  const own = around.filter((event) => event.lane === lane);
  const expiries = selectKinds(own, 'session-expired');
  // Only a leader expires sessions, which identifies it in a log that begins after its election.
  const isLeader = expiries.length > 0 || findPeriod(lane, from)?.state === 'leading';
  if (!isLeader || selectKinds(own, 'started').length > 0) return null;

  const effects = sliceEvents(triggers, from, at + RESUME_WINDOW_MS);
  const timeouts = selectKinds(effects, 'client-timeout');
  const followers = unique(lateReplies.map((reply) => reply.lane));
  if (effects.length === 0 || (timeouts.length === 0 && followers.length < 2)) return null;
  return {
    // A partition that heals also delivers late replies. It does not delay expiries, which the leader's own timer causes.
    confidence: expiries.length > 0 ? 'medium' : 'low',
    evidence: [expiries[0] ?? resumed, ...lateReplies],
    servers: [lane.name],
    detail: detailMessages.silentLeader({ server: toLaneText(lane.name), seconds: Math.round(silenceMs / 1000) }),
  };
}

export const inferSilentLeader: Inference = (episode) => {
  const { triggers, events } = episode;
  // If the quorum broke, the rules that compare both ends of the connection have better evidence.
  if (selectKinds(triggers, ...LINK_LOSSES).length > 0) return null;
  const findings = events
    .filter(({ lane, silenceMs }) => lane.kind === 'server' && silenceMs !== undefined)
    .flatMap((resumed) => explainSilence(resumed, episode) ?? []);
  return findings.find(({ confidence }) => confidence === 'medium') ?? findings[0] ?? null;
};
