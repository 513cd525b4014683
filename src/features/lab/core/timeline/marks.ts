/**
 * Converts events to marks, which are the dots and arrows on the Lab's timeline. Each server and client has its own
 * horizontal lane. An arrow reaches another server only if that server reported receiving the packet.
 */

import type { LabEvent, LabEventOfKind } from '../../../../core/model/server-events.ts';
import { sortLabEventsByTime } from './event-retention.ts';

/** The lane that all unnamed clients share. A server's lane is identified by the server id. */
export const OTHER_CLIENTS_LANE = '*';

export interface TimelineMark {
  readonly event: LabEvent;
  /** The lane of the mark. It is empty for an event that affects all lanes. */
  readonly lane: string;
  /** The lane to which the mark's arrow points. */
  readonly to?: string;
  /** For a sent packet, the event in which the peer received it. */
  arrival?: LabEvent;
}

function toPacketKey({
  kind,
  server,
  peer,
  packet,
  zxid,
  session,
  cxid,
  leader,
  round,
  settled,
}: LabEventOfKind<'sent' | 'received'>): string {
  return [
    ...(kind === 'sent' ? [server, peer] : [peer, server]),
    packet,
    zxid,
    session,
    cxid,
    leader,
    round,
    settled,
  ].join();
}

function toMark(event: LabEvent, sessions: Readonly<Record<string, string>>): TimelineMark {
  const lane = String(event.server);
  if (event.kind === 'sent') return { event, lane, to: String(event.peer) };
  if (event.kind === 'said') return { event, lane: event.client };
  if (event.kind === 'action') return { event, lane: '' };
  if (event.kind === 'request') return { event, lane: sessions[event.session] ?? OTHER_CLIENTS_LANE, to: lane };
  if (event.kind === 'reply' || event.kind === 'watch' || event.kind === 'attached')
    return { event, lane, to: sessions[event.session] ?? OTHER_CLIENTS_LANE };
  return { event, lane };
}

/**
 * Returns the marks in time order.
 *
 * @param sessions Maps a session id to the lane of its client.
 */
export function buildTimelineMarks(
  events: readonly LabEvent[],
  sessions: Readonly<Record<string, string>>,
): TimelineMark[] {
  const marks: TimelineMark[] = [];
  const inFlight = new Map<string, TimelineMark[]>();
  for (const event of sortLabEventsByTime(events)) {
    // Among identical packets, match the one sent last. An earlier one may have been lost with its connection.
    const sent = event.kind === 'received' ? inFlight.get(toPacketKey(event))?.pop() : undefined;
    if (sent !== undefined) {
      sent.arrival = event;
      continue;
    }
    const mark = toMark(event, sessions);
    marks.push(mark);
    if (event.kind !== 'sent') continue;
    const samePackets = inFlight.get(toPacketKey(event)) ?? [];
    samePackets.push(mark);
    inFlight.set(toPacketKey(event), samePackets);
  }
  return marks;
}

/**
 * Whether the event is a read, watch or connect by a client that does not belong to the Lab. The app's own UI causes
 * many such events.
 */
export function isExternalClientRead(event: LabEvent, labSessions: Readonly<Record<string, string>>): boolean {
  if (event.kind === 'sent' || event.kind === 'received')
    return event.packet === 'REVALIDATE' && labSessions[event.session ?? ''] === undefined;
  const reads =
    event.kind === 'watch' ||
    event.kind === 'attached' ||
    ((event.kind === 'request' || event.kind === 'reply') && !event.write);
  return reads && labSessions[event.session] === undefined;
}
