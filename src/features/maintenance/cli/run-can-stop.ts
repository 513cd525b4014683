/** Runs `zooscope cluster can-stop`. */

import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import type { MaintenanceCheck } from '../contract/stop-verdict.ts';
import { checkMessages } from '../core/check-messages.ts';
import { decideStopVerdict, describeFailedChecks } from '../core/stop-verdict.ts';
import type { EnsembleProbe } from '../service/ensemble-probe.ts';
import { observeUntil } from '../service/wait-until.ts';
import { toJsonServerId, type ClusterCommandContext } from './run-cluster.ts';

export const VERDICT_EXIT_CODES = { safe: 0, unsafe: 3, unknown: 4 } as const;

export interface CanStopOptions {
  readonly server: bigint;
  readonly wait?: number;
  readonly hold?: number;
}

export async function runCanStop(
  { server, wait = 0, hold = 0 }: CanStopOptions,
  { ensemble, probe, json, signal, stdout, printMessage }: ClusterCommandContext,
): Promise<number> {
  releaseMainSession(ensemble, probe);
  let lastReason = '';
  const observation = await observeUntil(
    probe,
    wait,
    signal,
    (each) => {
      const { verdict, checks } = decideStopVerdict(each, server);
      const reason = describeFailedChecks(checks).text;
      if (verdict !== 'safe' && wait > 0 && reason !== lastReason) printMessage(`waiting: ${reason}`);
      lastReason = reason;
      return verdict === 'safe';
    },
    hold,
  );
  const { verdict, isLeader, checks } = decideStopVerdict(observation, server);
  if (json) {
    const reason = verdict === 'safe' ? null : describeFailedChecks(checks).text;
    stdout(
      toJsonOutputLine({ id: toJsonServerId(server), verdict, isLeader, reason, checks: checks.map(toJsonCheck) }),
    );
  } else if (observation.members?.every(({ id }) => id !== server)) {
    const { text } = describeFailedChecks(checks);
    stdout(`${text.charAt(0).toUpperCase()}${text.slice(1)}.\n`);
  } else {
    const headings = {
      safe: `Server ${server} is safe to stop.${isLeader ? ' It is the leader, so an election will follow.' : ''}`,
      unsafe: `It is unsafe to stop server ${server}.`,
      unknown: `It is unknown whether server ${server} can be stopped.`,
    };
    stdout(`${headings[verdict]}\n${checks.map(formatCheck).join('')}`);
  }
  return VERDICT_EXIT_CODES[verdict];
}

/** Closes the connection's own session, which would otherwise report each server that it loses. */
export function releaseMainSession({ client }: ClusterCommandContext['ensemble'], probe: EnsembleProbe): void {
  const close = (): Promise<void> => client.close();
  // The session is still reading the member list.
  if (client.state === 'connected') void Promise.resolve(probe.config?.()).then(close, close);
  else client.abandon();
}

const formatCheck = ({ name, state, detail }: MaintenanceCheck): string =>
  `  ${state.padEnd(7)}  ${checkMessages[name]().text}${detail === null ? '' : `: ${toSingleLine(detail.text)}`}\n`;

export const toJsonCheck = ({ name, state, detail }: MaintenanceCheck): object => ({
  name,
  state,
  detail: detail?.text ?? null,
});
