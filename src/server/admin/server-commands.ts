/** Implements the four-letter commands srvr, stat, conf, envi, dirs and hash (StatCommand, ConfCommand, EnvCommand). */

import type { ServerStateForAdminCommands } from './admin-view.ts';
import { formatConnectionLine, listConnectionsOnPort } from './connection-commands.ts';
import {
  listEnsembleConfigEntries,
  formatProposalSizes,
  getEnsembleStatusIfInQuorum,
  READ_ONLY_SERVER_MODE,
} from './ensemble-view.ts';
import { toUnsignedHex, formatJavaDouble, joinLinesWithTrailingNewline } from './java-format.ts';
import { SERVER_VERSION } from './version.ts';

function formatStatsLines(view: ServerStateForAdminCommands): string[] {
  const { stats, tree } = view;
  const { latency } = stats;
  return [
    `Latency min/avg/max: ${latency.min}/${formatJavaDouble(latency.average)}/${latency.max}`,
    `Received: ${stats.packetsReceived}`,
    `Sent: ${stats.packetsSent}`,
    `Connections: ${view.connections().length}`,
    `Outstanding: ${view.outstanding}`,
    `Zxid: 0x${toUnsignedHex(tree.lastZxid)}`,
    `Mode: ${view.mode}`,
    `Node count: ${tree.nodeCount}`,
    ...(view.ensemble === null ? [] : formatProposalSizes(view.ensemble)),
  ];
}

function formatHeaderLines({ mode }: ServerStateForAdminCommands): string[] {
  return [
    `Zookeeper version: ${SERVER_VERSION}`,
    ...(mode === READ_ONLY_SERVER_MODE ? ['READ-ONLY mode; serving only read-only clients'] : []),
  ];
}

export function runSrvrCommand(view: ServerStateForAdminCommands): string {
  return joinLinesWithTrailingNewline([...formatHeaderLines(view), ...formatStatsLines(view)]);
}

export function runStatCommand(view: ServerStateForAdminCommands, onSecurePort: boolean): string {
  const clients = listConnectionsOnPort(view, onSecurePort).map((connection) => formatConnectionLine(connection, true));
  return joinLinesWithTrailingNewline([
    ...formatHeaderLines(view),
    'Clients:',
    ...clients,
    '',
    ...formatStatsLines(view),
  ]);
}

export async function runConfCommand(view: ServerStateForAdminCommands): Promise<string> {
  const sizes = await view.directorySizes();
  const out: string[] = [];
  for (const [key, value] of view.configuration()) {
    out.push(`${key}=${value}`);
    if (key === 'dataDir') out.push(`dataDirSize=${sizes.dataBytes}`);
    if (key === 'dataLogDir') out.push(`dataLogSize=${sizes.logBytes}`);
  }
  const { ensemble } = view;
  if (ensemble === null) return joinLinesWithTrailingNewline(out);
  for (const [key, value] of listEnsembleConfigEntries(ensemble)) out.push(`${key}=${value}`);
  if (getEnsembleStatusIfInQuorum(view) === null) return joinLinesWithTrailingNewline(out);
  // No newline follows the last line of the membership text.
  return `${joinLinesWithTrailingNewline([...out, 'membership: '])}${ensemble.membershipText}`;
}

export async function runDirsCommand(view: ServerStateForAdminCommands): Promise<string> {
  const sizes = await view.directorySizes();
  return joinLinesWithTrailingNewline([`datadir_size: ${sizes.dataBytes}`, `logdir_size: ${sizes.logBytes}`]);
}

export function runEnviCommand(view: ServerStateForAdminCommands): string {
  return joinLinesWithTrailingNewline([
    'Environment:',
    `zookeeper.version=${SERVER_VERSION}`,
    ...view.environment().map(([key, value]) => `${key}=${value}`),
  ]);
}

/** Lists the recorded tree digests. The server records one for every 128th transaction. */
export function runHashCommand(view: ServerStateForAdminCommands): string {
  return joinLinesWithTrailingNewline(
    view.digestHistory.map(({ zxid, digest }) => `${toUnsignedHex(zxid)}: ${digest}`),
  );
}
