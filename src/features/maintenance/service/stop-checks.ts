/** Decides for every member of an ensemble whether it can be stopped. */

import { getMemberPlaceholder } from '#app/ensemble/core/server-rows.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { StopChecks } from '../contract.ts';
import { decideStopVerdict } from '../core/stop-verdict.ts';
import type { EnsembleProbe } from './ensemble-probe.ts';
import { observeEnsemble } from './observe-ensemble.ts';

export async function readStopChecks(probe: EnsembleProbe, signal: CancelSignal | undefined): Promise<StopChecks> {
  const observation = await observeEnsemble(probe, signal);
  const members = observation.members ?? [];
  return {
    atMs: observation.atMs,
    members: members.map((member) => ({
      addresses: [
        getMemberPlaceholder(member.id),
        ...observation.servers
          .filter((server) => server === member.server || server.id === member.id)
          .map(({ status }) => status.server),
      ],
      verdict: decideStopVerdict(observation, member.id),
    })),
    fallback: observation.members === null ? decideStopVerdict(observation, 0n) : null,
  };
}
