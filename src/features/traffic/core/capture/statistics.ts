/** Counts what the decoder saw and missed, and turns the counts into notes for the report. */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { captureMessages } from '../../contract/capture-messages.ts';

export class CaptureStatistics {
  packets = 0;
  packetsWithoutTime = 0;
  unsupportedPackets = 0;
  unsupportedLinkType = 0;
  /** The TCP segments of any protocol that the snapshot length shortened. */
  truncatedSegments = 0;
  /** The connections that carry ZooKeeper's protocol. The losses below are counted only for these. */
  connections = 0;
  /** Connects, refusals and four-letter commands. */
  attempts = 0;
  tlsConnections = 0;
  undecodedConnections = 0;
  unrecognizedConnections = 0;
  /** The connections whose client sent far more retransmissions than new segments. */
  repeatingConnections = 0;
  connectionLimitHits = 0;
  /** Pings and handshakes are not counted. */
  requests = 0;
  matchedReplies = 0;
  unansweredRequests = 0;
  unmatchedReplies = 0;
  requestsFromReplies = 0;
  gaps = 0;
  lostBytes = 0;
  missedRequests = 0;
  invalidFrames = 0;
}

/** Every capture begins and ends with some requests in flight. A smaller share than this is not worth a note. */
const NOTABLE_SHARE = 0.01;

export function describeLosses(counts: Readonly<CaptureStatistics>): KeyedMessage[] {
  const notes: KeyedMessage[] = [];
  const addNote = (count: number, create: (params: { count: number }) => KeyedMessage, minimum = 0): void => {
    if (count > minimum) notes.push(create({ count }));
  };

  const notable = counts.requests * NOTABLE_SHARE;
  addNote(counts.tlsConnections, captureMessages.tls);
  addNote(counts.undecodedConnections, captureMessages.undecoded);
  addNote(counts.unrecognizedConnections, captureMessages.unrecognized);
  addNote(counts.truncatedSegments, captureMessages.truncated);

  if (counts.gaps > 0) notes.push(captureMessages.lost({ bytes: counts.lostBytes, gaps: counts.gaps }));
  addNote(counts.repeatingConnections, captureMessages.repeats);
  addNote(counts.missedRequests, captureMessages.missedRequests);
  addNote(counts.invalidFrames, captureMessages.invalidFrames);

  if (counts.matchedReplies === 0) addNote(counts.unansweredRequests, captureMessages.noReplies);
  else addNote(counts.unansweredRequests, captureMessages.unanswered, notable);
  addNote(counts.requestsFromReplies, captureMessages.onlyReplies);
  addNote(counts.unmatchedReplies, captureMessages.unmatched, notable);

  addNote(counts.unsupportedPackets, ({ count }) =>
    captureMessages.skippedLink({ count, linkType: counts.unsupportedLinkType }),
  );
  addNote(counts.packetsWithoutTime, captureMessages.noTimestamps);
  addNote(counts.connectionLimitHits, captureMessages.forgotten);
  return notes;
}
