/** Formats the messages of `zooscope ensemble`. Standard output is for programs, and standard error is for the user. */

import type { LocalServerEngineName } from '../contract.ts';
import type { ServerProcessExit } from '../../../platform/processes/server-process.ts';
import {
  formatLocalClientAddress,
  formatLocalConnectString,
  formatEnsembleSize,
  type EnsembleSize,
} from '../node/layout.ts';
import { findExitCauseInLog } from '../service/log-cause.ts';
import type { LaunchedServer, LaunchedServerExit, ServerProcessGroup } from './servers.ts';

/** Formats the connect string and the running servers as one line of JSON. */
export function formatEnsembleReadyJson(servers: ServerProcessGroup, engine: LocalServerEngineName): string {
  const entries = servers.all.map(({ place, pid }) => ({
    id: place.id,
    pid,
    client: formatLocalClientAddress(place),
    config: place.configFile,
    engine,
  }));
  return `${JSON.stringify({ connect: formatLocalConnectString(servers.all.map(({ place }) => place)), servers: entries })}\n`;
}

/** Formats a summary for the user, with one line for each server. */
export function formatEnsembleReadyText(
  servers: ServerProcessGroup,
  size: EnsembleSize,
  engine: LocalServerEngineName,
  directory: string,
  howToStop = 'Ctrl-C',
): string {
  const formatServer = ({ place, pid }: LaunchedServer): string =>
    `  ${place.id}  ${formatLocalClientAddress(place)}  pid ${pid}${place.observer ? '  observer' : ''}\n`;
  return `zooscope: ${formatEnsembleSize(size)} (${engine}) in ${directory}; ${howToStop} stops ${servers.all.length === 1 ? 'it' : 'them'}\n${servers.all.map(formatServer).join('')}`;
}

/** Formats the message for a server that exited before the ensemble was ready. */
export function formatServerStartFailure({ place, exit }: LaunchedServerExit): string {
  return `server ${place.id} did not start: ${formatExitStatus(exit)}${formatExitCause(exit)}; its log: ${place.logFile}`;
}

/** Formats the message for a server that exited after start-up, including the effect on the quorum. */
export function formatUnexpectedServerExit(
  { place, pid, exit }: LaunchedServerExit,
  servers: ServerProcessGroup,
  size: EnsembleSize,
): string {
  const description = `server ${place.id} (pid ${pid}) ended by itself: ${formatExitStatus(exit)}${formatExitCause(exit)}; its log: ${place.logFile}`;
  const running = servers.countRunning();
  if (running === 0) return `${description}. No server runs any more`;
  const remaining = `${running} of ${size.servers + size.observers} run on, and it is not started again`;
  const quorum =
    servers.countRunningVoters() * 2 > size.servers
      ? ''
      : '; these are no majority, and serve nothing until others are started';
  return `${description}. ${remaining}${quorum}`;
}

function formatExitStatus({ code, signal }: ServerProcessExit): string {
  return signal === null ? `exit code ${code ?? 'unknown'}` : `signal ${signal}`;
}

/** Extracts the cause of an exit from the server's log. A server that was killed by a signal has not logged a cause. */
function formatExitCause({ signal, logTail }: ServerProcessExit): string {
  const cause = signal === null ? findExitCauseInLog(logTail) : null;
  return cause === null ? '' : `: ${cause}`;
}

/**
 * Returns the name of the default directory. It includes the numbers of servers and observers, so that ensembles of
 * different sizes do not share files.
 */
export function getDefaultEnsembleName({ servers, observers }: EnsembleSize): string {
  return observers === 0 ? `servers-${servers}` : `servers-${servers}-observers-${observers}`;
}

/** Formats a file system error for the user, with the directory and the original error message. */
export function formatDirectoryError(directory: string, error: Error): string {
  return `${directory} cannot be used: ${error.message}`;
}
