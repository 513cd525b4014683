/**
 * The lines of a script behind the switches of the window. Must hold: a write waits for nobody, so that the next switch
 * works at once, whatever is broken.
 */

import type { LabEvent } from '../../../core/model/server-events.ts';
import { leaderOf, reachesQuorum, type Standing } from './standing.ts';

interface WithClients extends Standing {
  readonly clients: readonly { readonly name: string; readonly server: number | null; readonly waits: boolean }[];
}

/** All that the switch “Write” creates is below it. */
export const WRITES_FOLDER = '/lab';
export const FOLDER_LINE = `create ${WRITES_FOLDER} &`;
const OF_FOLDER = new RegExp(`^create ${WRITES_FOLDER}(: (OK|NodeExists)|/.*: NoNode)$`);

const writerOf = (id: number): string => `writer${id}`;

/** One that waits is kept: a new one of its name would end its write. */
const hasWriter = ({ clients }: WithClients, id: number): boolean =>
  clients.some(({ name, server, waits }) => name === writerOf(id) && (server === id || waits));

/** By the answers: a request for it may have been lost, and somebody may have deleted it. */
function hasFolder(events: readonly LabEvent[]): boolean {
  const last = events.findLast((event) => event.kind === 'said' && OF_FOLDER.test(event.text));
  return last?.kind === 'said' && !last.text.endsWith('NoNode');
}

/** The node is named after the server: the two sides of a cut give out the same sequence numbers. */
export function writeScript(stage: WithClients, id: number, events: readonly LabEvent[]): string {
  const writer = writerOf(id);
  return [
    ...(hasWriter(stage, id) ? [] : [`client ${writer} on ${id} &`]),
    ...(hasFolder(events) ? [] : [`${writer} ${FOLDER_LINE}`]),
    `${writer} create -s ${WRITES_FOLDER}/via${id}- &`,
  ].join('\n');
}

/** A new session takes a quorum, so the leader's writer gets its own before a line is cut: else it could propose nothing afterwards. */
export function switchScript(stage: WithClients, line: string): string {
  const id = leaderOf(stage.servers)?.id;
  if (id === undefined || !/^(cut|partition) /.test(line) || hasWriter(stage, id) || !reachesQuorum(stage, id))
    return line;
  return `client ${writerOf(id)} on ${id}\n${line}`;
}
