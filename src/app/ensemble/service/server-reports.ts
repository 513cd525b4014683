/** Reads the complete `conf` and `mntr` output of one server. */

import type { ServerAddress } from '#core/client/transport.ts';
import { ignoreZooErrorUnlessCancelled } from '#core/tasks/cancel.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { maskSecretsInText } from '#core/values/secrets.ts';
import type { CommandReport, ServerReports } from '../contract/cluster.ts';
import { sendUnlessRefused, type FourLetterDeps } from './refused-commands.ts';

/** ZooKeeper 3.9 reports about 600 metrics, and more for each top-level znode. */
export const MAX_REPORT_ENTRIES = 2_000;
const MAX_LINE_LENGTH = 1_000;

/**
 * Parses a reply to `conf` (`key=value`) or `mntr` (key, tab, value). Secrets are masked.
 *
 * @param text The reply, or null if the server refuses the command.
 * @param isKeeper Whether the server is ClickHouse Keeper, which sends an empty reply to a disabled command.
 */
export function parseCommandReport(command: 'conf' | 'mntr', text: string | null, isKeeper: boolean): CommandReport {
  if (text === null || (isKeeper && text === '')) return { state: 'disabled', entries: [], omitted: 0 };
  const separator = command === 'conf' ? '=' : '\t';
  const lines = text.split(/\r?\n/).filter((line) => line.indexOf(separator) > 0);
  const entries = lines.slice(0, MAX_REPORT_ENTRIES).map((fullLine) => {
    const line = fullLine.slice(0, MAX_LINE_LENGTH);
    const [key = '', ...value] = (command === 'conf' ? maskSecretsInText(line) : line).split(separator);
    return { key, value: value.join(separator).trim() };
  });
  return { state: entries.length > 0 ? 'ok' : 'unavailable', entries, omitted: lines.length - entries.length };
}

/**
 * Sends `conf` and `mntr` to a server. A network error gives a report whose state is `unavailable`.
 *
 * @throws CancelledError if the signal is aborted.
 */
export async function readServerReports(
  deps: FourLetterDeps,
  server: ServerAddress,
  isKeeper: boolean,
  signal: CancelSignal | undefined,
): Promise<Omit<ServerReports, 'atMs'>> {
  const read = async (command: 'conf' | 'mntr'): Promise<CommandReport> => {
    try {
      return parseCommandReport(command, await sendUnlessRefused(deps, server, command, signal), isKeeper);
    } catch (error) {
      ignoreZooErrorUnlessCancelled(error);
      return { state: 'unavailable', entries: [], omitted: 0 };
    }
  };
  const [conf, mntr] = await Promise.all([read('conf'), read('mntr')]);
  return { conf, mntr };
}
