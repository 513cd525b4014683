/**
 * Checks and selects ports on 127.0.0.1 for local servers. A server binds its ports itself, so two ensembles that start
 * concurrently can select the same port, and one of them then fails to start.
 */

import { randomInt } from 'node:crypto';
import { UsageError } from '#core/model/errors.ts';
import { checkCanListen } from '#platform/network/listen-exclusively.ts';
import { localEnsembleErrors } from '../core/messages.ts';
import { LOOPBACK_ADDRESS, type LocalServerLayout } from './layout.ts';

/**
 * The range from which free ports are selected. Operating systems use higher ports for outgoing connections. So a port
 * in this range is likely to still be free when the server is started again.
 */
const MIN_PORT = 20_000;
const MAX_PORT = 31_999;
const MAX_ATTEMPTS = 200;

/** Returns whether a server could listen on this port now. */
export async function isPortFree(port: number): Promise<boolean> {
  return (await describePortProblem(port)) === null;
}

/** Returns why a server cannot listen on this port, as text that completes "port N is", or null if the port is free. */
export function describePortProblem(port: number): Promise<string | null> {
  return checkCanListen({ host: LOOPBACK_ADDRESS, port }).then(
    () => null,
    (error: unknown) => ((error as NodeJS.ErrnoException).code === 'EACCES' ? 'reserved for administrators' : 'in use'),
  );
}

/**
 * Finds a random range of `count` consecutive free ports that are not in `excluded`, and returns the lowest one.
 *
 * @throws UsageError with code NoFreePort if no such range is found.
 */
export async function findConsecutiveFreePorts(count: number, excluded: ReadonlySet<number>): Promise<number> {
  for (let attempts = 0; attempts < MAX_ATTEMPTS; attempts++) {
    const first = randomInt(MIN_PORT, MAX_PORT + 2 - count);
    if (await areFree(first, count, excluded)) return first;
  }
  throw new UsageError('NoFreePort', localEnsembleErrors.noFreePortRange({ n: count, min: MIN_PORT, max: MAX_PORT }));
}

async function areFree(first: number, count: number, excluded: ReadonlySet<number>): Promise<boolean> {
  for (let i = 0; i < count; i++) if (excluded.has(first + i) || !(await isPortFree(first + i))) return false;
  return true;
}

/**
 * Returns `count` distinct free ports that are not in `excluded`.
 *
 * @throws UsageError with code NoFreePort if not enough ports are found.
 */
export async function findFreePorts(count: number, excluded: ReadonlySet<number>): Promise<number[]> {
  const ports = new Set<number>();
  for (let attempts = 0; ports.size < count; attempts++) {
    if (attempts === MAX_ATTEMPTS)
      throw new UsageError('NoFreePort', localEnsembleErrors.noFreePorts({ n: count, min: MIN_PORT, max: MAX_PORT }));
    const port = randomInt(MIN_PORT, MAX_PORT + 1);
    if (!excluded.has(port) && !ports.has(port) && (await isPortFree(port))) ports.add(port);
  }
  return [...ports];
}

/**
 * Checks all ports of all servers before any server is started.
 *
 * @throws UsageError with code PortTaken for the first port that is in use or is configured twice.
 */
export async function checkEnsemblePortsFree(servers: readonly LocalServerLayout[]): Promise<void> {
  const usageByPort = new Map<number, string>();
  const check = async (portKind: string, id: number, port: number, advice: string): Promise<void> => {
    const existingUsage = usageByPort.get(port);
    const problem = existingUsage === undefined ? await describePortProblem(port) : `also the ${existingUsage}`;
    if (problem !== null)
      throw new UsageError('PortTaken', `${portKind} port ${port} of server ${id} is ${problem}. ${advice}`);
    usageByPort.set(port, `${portKind} port of server ${id}`);
  };
  for (const { id, clientPort, peers, configFile } of servers) {
    await check('client', id, clientPort, 'Choose other ports with --client-port');
    const peerPortAdvice = `Change the port in the server.${id} line of every zoo.cfg, such as ${configFile}`;
    if (peers === null) continue;
    await check('quorum', id, peers.quorumPort, peerPortAdvice);
    await check('election', id, peers.electionPort, peerPortAdvice);
  }
}
