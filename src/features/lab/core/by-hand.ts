/**
 * Builds the scripts that the Lab's buttons run. A write never waits for its reply, so the next button works
 * immediately even when the ensemble is broken.
 */

import type { LabEvent } from '../../../core/model/server-events.ts';
import { leaderOf, reachesQuorum, type Standing } from './standing.ts';

interface WithClients extends Standing {
  readonly clients: readonly { readonly name: string; readonly server: number | null; readonly waits: boolean }[];
}

/** The parent of all znodes that the Lab's "Write" button creates. */
export const WRITES_FOLDER = '/lab';
export const FOLDER_LINE = `create ${WRITES_FOLDER} &`;
const OF_FOLDER = new RegExp(`^create ${WRITES_FOLDER}(: (OK|NodeExists)|/.*: NoNode)$`);

const writerOf = (id: number): string => `writer${id}`;

/** A client that is waiting for a reply is reused, because a new client with the same name would abort its write. */
const hasWriter = ({ clients }: WithClients, id: number): boolean =>
  clients.some(({ name, server, waits }) => name === writerOf(id) && (server === id || waits));

/**
 * Checks the replies in the event log, because the create request may have been lost, or the znode may have been
 * deleted since.
 */
function hasFolder(events: readonly LabEvent[]): boolean {
  const last = events.findLast((event) => event.kind === 'said' && OF_FOLDER.test(event.text));
  return last?.kind === 'said' && !last.text.endsWith('NoNode');
}

/**
 * Builds a script that writes through server `id`. The znode name includes the server id, because both sides of a
 * partition assign the same sequence numbers.
 */
export function writeScript(stage: WithClients, id: number, events: readonly LabEvent[]): string {
  const writer = writerOf(id);
  return [
    ...(hasWriter(stage, id) ? [] : [`client ${writer} on ${id} &`]),
    ...(hasFolder(events) ? [] : [`${writer} ${FOLDER_LINE}`]),
    `${writer} create -s ${WRITES_FOLDER}/via${id}- &`,
  ].join('\n');
}

/**
 * Builds the script for a button's command. Creating a session requires a quorum, so the script connects a writer to
 * the leader before it cuts a link. Otherwise the isolated leader would have no client whose writes it could propose.
 */
export function switchScript(stage: WithClients, line: string): string {
  const id = leaderOf(stage.servers)?.id;
  if (id === undefined || !/^(cut|partition) /.test(line) || hasWriter(stage, id) || !reachesQuorum(stage, id))
    return line;
  return `client ${writerOf(id)} on ${id}\n${line}`;
}
