/** Finds two servers with the same myid, and tells which of them has the wrong file. */

import { detailMessages, toLaneText } from '../messages/report-messages.ts';
import { wasRunning, type TimelineLane } from '../timeline/timeline.ts';
import { selectKinds, type Inference } from './episode.ts';

const getUsedId = ({ borrowedId, serverId }: TimelineLane): string | null => borrowedId ?? serverId;

/** Returns the difference between the myid and the number in a lane's name: 0 for `zk1`, but 1 for the pod `zk-0`. */
function getNameOffset({ name, serverId }: TimelineLane): number {
  // A generated name repeats the myid, so it is no evidence.
  const number = /^server\b(?!-)/.test(name) ? undefined : /(\d+)\D*$/.exec(name)?.[1];
  return Number(serverId ?? NaN) - Number(number);
}

/** Returns the one of two servers whose myid is wrong, or undefined if the logs do not show it. */
function findCulprit(twins: readonly TimelineLane[], servers: readonly TimelineLane[]): TimelineLane | undefined {
  const offsets = servers.filter((lane) => !twins.includes(lane)).map(getNameOffset);
  const fitsName = (lane: TimelineLane): boolean =>
    offsets.length > 0 && offsets.every((offset) => offset === getNameOffset(lane));
  // A port that is in use proves nothing, because the server with the wrong myid may have started first.
  return [
    twins.filter(({ borrowedId }) => borrowedId !== null),
    twins.filter(({ byKind }) => byKind.has('address-not-local')),
    twins.filter((lane) => !fitsName(lane)),
  ].find((suspects) => suspects.length === 1)?.[0];
}

/** Two logs with the same myid may also come from two ensembles, so they count only together with a symptom. */
export const inferDuplicateMyid: Inference = ({ triggers, timeline: { servers } }) => {
  const findTwin = (lane: TimelineLane): TimelineLane | undefined =>
    servers.find((other) => other !== lane && getUsedId(other) !== null && getUsedId(other) === getUsedId(lane));
  const twins = servers.filter(findTwin);

  const own = triggers.filter(({ lane }) => twins.includes(lane));
  const stated = selectKinds(own, 'duplicate-myid', 'election-port-in-use', 'address-not-local');
  // A server with a borrowed myid may have had elections for other reasons while its myid was right.
  const evidence = stated.length > 0 ? stated : selectKinds(own, 'looking').filter(({ lane }) => !lane.borrowedId);
  if (evidence.length === 0) {
    // The server that logs the conflict may well be the healthy one.
    const conflicts = selectKinds(triggers, 'duplicate-myid');
    const detail = detailMessages.sharedMyid();
    return conflicts.length === 0 ? null : { confidence: 'medium', evidence: conflicts, servers: [], detail };
  }

  const culprit = findCulprit(twins, servers);
  const owner = culprit && findTwin(culprit);
  const isProven = stated.some(
    ({ lane, at }) => lane.borrowedId !== null || wasRunning(findTwin(lane) ?? lane, at, 500),
  );
  const finding = { confidence: isProven ? 'high' : 'medium', evidence } as const;

  if (culprit === undefined || owner === undefined)
    return { ...finding, servers: twins.map(({ name }) => name), detail: detailMessages.sharedMyid() };
  const names = { server: toLaneText(culprit.name), owner: toLaneText(owner.name), id: getUsedId(culprit) ?? '' };
  return { ...finding, servers: [culprit.name], detail: detailMessages.borrowedMyid(names) };
};
