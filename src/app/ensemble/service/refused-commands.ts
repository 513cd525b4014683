/**
 * Sends four-letter commands, and remembers which of them each server has refused. Apache allows only `srvr` by default
 * and logs every refusal, so a refused command is sent again only after Refresh, a reconnect or a restart of the server.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import type { MonitoringCommandSender } from '../../shared/service/ports.ts';
import { isWhitelistRefusal } from './parse-srvr.ts';

/** The timeout for each four-letter command that is sent to a server. */
export const SERVER_QUERY_TIMEOUT_MS = 3_000;

/** The commands that each server has refused, by `host:port`. The entry `admin` stands for its AdminServer. */
export type RefusedCommands = Map<string, Set<string>>;

export interface FourLetterDeps {
  /** Sends a command over the connection's route, even a refused one. Use it only for a command that the user typed. */
  readonly ask: MonitoringCommandSender;
  /** All users of a connection share this record. */
  readonly refused: RefusedCommands;
}

export function getRefusedCommands({ refused }: Pick<FourLetterDeps, 'refused'>, server: ServerAddress): Set<string> {
  const name = formatServer(server);
  const commands = refused.get(name) ?? new Set<string>();
  refused.set(name, commands);
  return commands;
}

/** Lets the refused commands be sent again. AdminServers are not retried, because that can last until a timeout. */
export function forgetRefusedCommands(refused: RefusedCommands): void {
  for (const commands of refused.values())
    for (const command of commands) if (command !== 'admin') commands.delete(command);
}

/**
 * Sends a four-letter command, unless the server has refused it before. `srvr` is always sent, because even a refusal
 * shows that the server is running.
 *
 * @returns The reply, or null if the server refuses the command.
 * @throws ZooError if the server does not reply or the signal is aborted.
 */
export async function sendUnlessRefused(
  deps: FourLetterDeps,
  server: ServerAddress,
  command: string,
  signal: CancelSignal | undefined,
): Promise<string | null> {
  if (command !== 'srvr' && getRefusedCommands(deps, server).has(command)) return null;
  const text = await deps.ask(server, command, { timeoutMs: SERVER_QUERY_TIMEOUT_MS, signal });
  const isRefused = isWhitelistRefusal(text);
  if (isRefused) getRefusedCommands(deps, server).add(command);
  else getRefusedCommands(deps, server).delete(command);
  return isRefused ? null : text;
}
