/** Defines the directory layout of a local ensemble and the content of its configuration files. */

import { formatQuantity } from '#core/base/units.ts';
import { join } from 'node:path';

export interface EnsembleSize {
  /** The number of voting servers. */
  readonly servers: number;
  readonly observers: number;
}

/** The paths and ports of one server of a local ensemble. */
export interface LocalServerLayout {
  /** The server id, starting at 1. Observers are numbered after the voting servers. */
  readonly id: number;
  readonly observer: boolean;
  /** The server's own directory. This path and all the others are absolute. */
  readonly directory: string;
  readonly configFile: string;
  readonly dataDir: string;
  readonly logFile: string;
  readonly clientPort: number;
  /** The quorum and election ports, or null for a standalone server. */
  readonly peers: QuorumAndElectionPorts | null;
}

export interface QuorumAndElectionPorts {
  readonly quorumPort: number;
  readonly electionPort: number;
}

export const LOOPBACK_ADDRESS = '127.0.0.1';

/** Returns the paths of a server inside the ensemble's directory. */
export function getLocalServerPaths(
  directory: string,
  id: number,
): Pick<LocalServerLayout, 'directory' | 'configFile' | 'dataDir' | 'logFile'> {
  const serverDirectory = join(directory, `server-${id}`);
  return {
    directory: serverDirectory,
    configFile: join(serverDirectory, 'zoo.cfg'),
    dataDir: join(serverDirectory, 'data'),
    logFile: join(serverDirectory, 'server.log'),
  };
}

/** Returns the id in a directory name such as `server-2`, or null for any other name. */
export function parseServerDirectoryId(name: string): number | null {
  const digits = /^server-([1-9]\d{0,2})$/.exec(name)?.[1];
  return digits === undefined ? null : Number(digits);
}

/** Formats the size of an ensemble, for example `3 servers and 2 observers`. */
export function formatEnsembleSize({ servers, observers }: EnsembleSize): string {
  return observers === 0
    ? formatQuantity(servers, 'server')
    : `${formatQuantity(servers, 'server')} and ${formatQuantity(observers, 'observer')}`;
}

/** Formats the client address of a local server, for example `127.0.0.1:2181`. */
export const formatLocalClientAddress = ({ clientPort }: Pick<LocalServerLayout, 'clientPort'>): string =>
  `${LOOPBACK_ADDRESS}:${clientPort}`;

/** Returns the connect string that lists all the given servers. */
export const formatLocalConnectString = (servers: readonly LocalServerLayout[]): string =>
  servers.map(formatLocalClientAddress).join(',');

/**
 * Returns the zoo.cfg of one server. It uses only settings that both the embedded server and Apache ZooKeeper
 * understand.
 */
export function formatLocalZooCfg(server: LocalServerLayout, all: readonly LocalServerLayout[]): string {
  const lines = [
    '# Created by Zooscope for a local ensemble. Apache ZooKeeper can also start from this file.',
    'tickTime=2000',
    'initLimit=10',
    'syncLimit=5',
    `dataDir=${escapePathForJavaProperties(server.dataDir)}`,
    `clientPort=${server.clientPort}`,
    `clientPortAddress=${LOOPBACK_ADDRESS}`,
    '4lw.commands.whitelist=*',
    'admin.enableServer=false',
    '# Enable TTL znodes.',
    'extendedTypesEnabled=true',
    'autopurge.purgeInterval=1',
    '# Preallocate only 1 MB of each transaction log, because the server reads the unused space at startup.',
    'preAllocSize=1024',
    ...(server.observer ? ['peerType=observer'] : []),
    ...all.flatMap(formatServerConfigLine),
  ];
  return `${lines.join('\n')}\n`;
}

/**
 * Returns an array with this server's `server.N` line for zoo.cfg. For a standalone server, the array is empty. The line
 * has the client address, so that a client can find all members from one of them.
 */
export function formatServerConfigLine(server: LocalServerLayout): string[] {
  const { id, observer, peers } = server;
  if (peers === null) return [];
  const role = observer ? ':observer' : '';
  return [
    `server.${id}=${LOOPBACK_ADDRESS}:${peers.quorumPort}:${peers.electionPort}${role};${formatLocalClientAddress(server)}`,
  ];
}

/** Returns a zoo.cfg in which the `server.N` line of this server has another client port, if it has one at all. */
export const replaceMemberClientPort = (text: string, id: number, port: number): string =>
  text.replace(
    new RegExp(`^([ \\t]*server\\.${id}[ \\t=:][^;\\n]*;(?:[^;\\n]*:)?)\\d+`, 'm'),
    (_line, start: string) => start + port,
  );

/**
 * Escapes a path for zoo.cfg, which Java reads as ISO-8859-1 with java.util.Properties. Windows separators become
 * slashes, which Java accepts on every system. Other backslashes and non-ASCII characters are escaped.
 */
export function escapePathForJavaProperties(path: string): string {
  const normalized = process.platform === 'win32' ? path.replaceAll('\\', '/') : path.replaceAll('\\', '\\\\');
  return normalized.replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
