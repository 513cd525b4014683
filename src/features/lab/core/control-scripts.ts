/**
 * Builds the scripts that the Lab's buttons run. A write never waits for its reply, so the next button works
 * immediately even when the ensemble is broken.
 */

import type { LabEvent } from '../../../core/model/server-events.ts';
import { findCurrentLeader, canReachQuorum, type LabClusterState } from './cluster-state.ts';

interface LabStateWithClients extends LabClusterState {
  readonly clients: readonly { readonly name: string; readonly server: number | null; readonly waits: boolean }[];
}

/** The parent of all znodes that the Lab's "Write" button creates. */
export const LAB_ROOT_ZNODE_PATH = '/lab';
export const CREATE_LAB_ROOT_ZNODE_COMMAND = `create ${LAB_ROOT_ZNODE_PATH} &`;
const WRITES_PATH_REPLY = new RegExp(`^create ${LAB_ROOT_ZNODE_PATH}(: (OK|NodeExists)|/.*: NoNode)$`);

const getWriterName = (id: number): string => `writer${id}`;

/**
 * Returns whether a server already has a writer client. A client that is waiting for a reply counts too, because
 * replacing it would abort its write.
 */
const hasWriter = ({ clients }: LabStateWithClients, id: number): boolean =>
  clients.some(({ name, server, waits }) => name === getWriterName(id) && (server === id || waits));

/**
 * Returns whether `/lab` exists, according to the replies in the event log. An earlier create request may have been
 * lost, or the znode may have been deleted since.
 */
function writesPathExists(events: readonly LabEvent[]): boolean {
  const last = events.findLast((event) => event.kind === 'said' && WRITES_PATH_REPLY.test(event.text));
  return last?.kind === 'said' && !last.text.endsWith('NoNode');
}

/**
 * Builds a script that writes through server `id`. The znode name includes the server id, because both sides of a
 * partition assign the same sequence numbers.
 */
export function buildLabWriteScript(labState: LabStateWithClients, id: number, events: readonly LabEvent[]): string {
  const writer = getWriterName(id);
  return [
    ...(hasWriter(labState, id) ? [] : [`client ${writer} on ${id} &`]),
    ...(writesPathExists(events) ? [] : [`${writer} ${CREATE_LAB_ROOT_ZNODE_COMMAND}`]),
    `${writer} create -s ${LAB_ROOT_ZNODE_PATH}/via${id}- &`,
  ].join('\n');
}

/**
 * Builds the script for a button's command. Before a link is cut, the script connects a writer client to the leader,
 * because a session cannot be created without a quorum. That client can then send writes to the isolated leader.
 */
export function buildLabControlScript(labState: LabStateWithClients, line: string): string {
  const id = findCurrentLeader(labState.servers)?.id;
  if (id === undefined || !/^(cut|partition) /.test(line) || hasWriter(labState, id) || !canReachQuorum(labState, id))
    return line;
  return `client ${getWriterName(id)} on ${id}\n${line}`;
}
