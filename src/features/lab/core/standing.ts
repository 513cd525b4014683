/** What roles and cut lines mean together: a server that is cut off goes on calling itself what it was for a while. */

import { counterOf, epochOf } from '../../../core/model/zxid.ts';

interface Server {
  readonly id: number;
  readonly observer: boolean;
  readonly state: string;
  readonly role: string;
  readonly epoch: number | null;
  readonly zxid: bigint | null;
}

export interface Standing {
  readonly servers: readonly Server[];
  readonly lines: readonly { readonly a: string; readonly b: string; readonly cut: boolean }[];
}

const isCut = ({ lines }: Standing, one: number, other: number): boolean =>
  lines.some(({ a, b, cut }) => cut && [a, b].every((end) => Number(end) === one || Number(end) === other));

/** Of two that say so, the one of the later epoch. */
export function leaderOf<S extends Server>(servers: readonly S[]): S | undefined {
  return servers.filter(({ role }) => role === 'leader').sort((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0))[0];
}

/** Whether more than half of those that vote serve, and have a line to it. */
export function reachesQuorum(standing: Standing, leader: number): boolean {
  const voters = standing.servers.filter(({ observer }) => !observer);
  return voters.filter(({ id, role }) => role !== 'looking' && !isCut(standing, id, leader)).length * 2 > voters.length;
}

/** Whether it has no line to any other that votes. */
export function isCutOff(standing: Standing, server: number): boolean {
  return standing.servers.every(({ id, observer }) => id === server || observer || isCut(standing, id, server));
}

/** How many transactions it was seen to lack; 0 also where the zxids do not tell, as across epochs. */
export function behindBy({ servers }: Standing, { zxid }: Server): number {
  const ahead = leaderOf(servers)?.zxid ?? null;
  return zxid === null || ahead === null || epochOf(zxid) !== epochOf(ahead) ? 0 : Math.max(0, Number(ahead - zxid));
}

/** Whether it only looks behind: until the first write of an epoch, the leader's zxid alone is of that epoch. */
export function awaitsFirstWrite({ servers }: Standing, { zxid, epoch }: Server): boolean {
  const ahead = leaderOf(servers)?.zxid ?? null;
  return ahead !== null && counterOf(ahead) === 0 && epoch === epochOf(ahead) && zxid !== ahead;
}

/** What keeps a quorum from forming; null where it is a matter of time. */
export function obstacleOf(standing: Standing): 'tooFew' | 'unreached' | null {
  const voters = standing.servers.filter(({ observer }) => !observer);
  const running = voters.filter(({ state }) => state === 'running');
  if (running.length * 2 <= voters.length) return 'tooFew';
  return running.some((one) => running.filter(({ id }) => !isCut(standing, id, one.id)).length * 2 > voters.length)
    ? null
    : 'unreached';
}

/** The lines of a script that undo every fault. */
export function mendingScript({ servers, lines }: Standing): string {
  const starts = servers
    .filter(({ state }) => state !== 'running')
    .map(({ id, state }) => `${state === 'paused' ? 'resume' : 'start'} ${id}`);
  return [...(lines.length > 0 ? ['heal'] : []), ...starts].join('\n');
}
