/** Events as marks on lanes. Must hold: an arrow reaches another server only if that server said that it got the packet. */

import type { LabEvent, LabEventOf } from '../../../../core/model/server-events.ts';
import { inOrder } from './kept-events.ts';

/** The lane of all clients that have no name. Those of servers are their numbers. */
export const OTHER_CLIENTS = '*';

export interface Mark {
  readonly event: LabEvent;
  /** Empty for what concerns all. */
  readonly lane: string;
  /** Where an arrow points. */
  readonly to?: string;
  /** Of a packet. */
  arrival?: LabEvent;
}

function keyOf({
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
}: LabEventOf<'sent' | 'received'>): string {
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

function markOf(event: LabEvent, sessions: Readonly<Record<string, string>>): Mark {
  const lane = String(event.server);
  if (event.kind === 'sent') return { event, lane, to: String(event.peer) };
  if (event.kind === 'said') return { event, lane: event.client };
  if (event.kind === 'action') return { event, lane: '' };
  if (event.kind === 'request') return { event, lane: sessions[event.session] ?? OTHER_CLIENTS, to: lane };
  if (event.kind === 'reply' || event.kind === 'watch' || event.kind === 'attached')
    return { event, lane, to: sessions[event.session] ?? OTHER_CLIENTS };
  return { event, lane };
}

/** The marks in the order of time. @param sessions the lanes of clients */
export function marksOf(events: readonly LabEvent[], sessions: Readonly<Record<string, string>>): Mark[] {
  const marks: Mark[] = [];
  const underWay = new Map<string, Mark[]>();
  for (const event of inOrder(events)) {
    // Of equal packets the last: an earlier one may have gone down with its connection.
    const sent = event.kind === 'received' ? underWay.get(keyOf(event))?.pop() : undefined;
    if (sent !== undefined) {
      sent.arrival = event;
      continue;
    }
    const mark = markOf(event, sessions);
    marks.push(mark);
    if (event.kind !== 'sent') continue;
    const equal = underWay.get(keyOf(event)) ?? [];
    equal.push(mark);
    underWay.set(keyOf(event), equal);
  }
  return marks;
}

/** A read, a watch or the coming of a client that is not the lab's: the window itself makes many. */
export function isOthersRead(event: LabEvent, own: Readonly<Record<string, string>>): boolean {
  if (event.kind === 'sent' || event.kind === 'received')
    return event.packet === 'REVALIDATE' && own[event.session ?? ''] === undefined;
  const reads =
    event.kind === 'watch' ||
    event.kind === 'attached' ||
    ((event.kind === 'request' || event.kind === 'reply') && !event.write);
  return reads && own[event.session] === undefined;
}
