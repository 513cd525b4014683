/** Formats the report of `zooscope sessions --failover` as English text. */

import { formatCount, formatQuantity, MS_PER_SECOND } from '#core/base/units.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { describeWatch } from '../core/event-text.ts';
import { tallyFailover, type ClientOutcome, type Failover, type FailoverClient } from '#core/model/failover.ts';

const OUTCOME_TEXTS: Record<ClientOutcome, string> = {
  reconnected: 'reconnected',
  connected: 'stayed connected',
  expired: 'expired',
  closed: 'closed',
  ended: 'ended',
  waiting: 'not reconnected yet',
};

const CAUSE_TEXTS = { killed: 'was killed or crashed', stopped: 'was stopped', paused: 'was paused' };

const formatDuration = (ms: number): string =>
  ms < MS_PER_SECOND ? `${ms} ms` : `${(ms / MS_PER_SECOND).toFixed(1)} s`;

function describeCause({ lostServers, waitingServers, election }: Failover): string {
  const parts = lostServers.map(({ server, cause }) => `server ${server} ${CAUSE_TEXTS[cause]}`);
  if (election !== null)
    parts.push(`server ${election.leader} was elected after ${formatDuration(election.leaderlessMs)}`);
  parts.push(...waitingServers.map((server) => `server ${server} has no quorum`));
  return parts.join(', ') || 'a server left the quorum';
}

function summarize(failover: Failover): string {
  const { outcomes, withinMs } = tallyFailover(failover);
  if (outcomes.length === 0) return 'no client was affected';
  const within = withinMs === null ? '' : ` within ${formatDuration(withinMs)}`;
  const parts = outcomes.map(
    ({ outcome, n }) => `${formatCount(n)} ${OUTCOME_TEXTS[outcome]}${outcome === 'reconnected' ? within : ''}`,
  );
  return `${formatQuantity(failover.clients.length, 'client')}: ${parts.join(', ')}`;
}

function describeClient(client: FailoverClient): string[] {
  const { session, address, outcome, fromServer, toServer, disconnectedMs, droppedWatches, successor } = client;
  const target = outcome === 'reconnected' ? ` to server ${toServer}` : '';
  const time = disconnectedMs === null ? 'an unknown time' : formatDuration(disconnectedMs);
  const after = client.settledAtMs === null ? '' : ` after ${time}`;

  const details = [
    ...client.lostEphemerals.map((path) => `lost ephemeral znode ${escapeForDisplay(path)}`),
    ...(client.omittedEphemerals > 0 ? [`lost ${formatCount(client.omittedEphemerals)} more ephemeral znodes`] : []),
    ...(droppedWatches ?? []).map((watch) => `not set again: ${describeWatch(watch)}`),
    ...(droppedWatches === null && outcome !== 'waiting' ? ['unknown whether it has set its watches again'] : []),
    ...client.lostReplies.map(({ op, path }) => `took effect without a reply: ${op} ${escapeForDisplay(path)}`),
    ...(successor === null ? [] : [`continued as ${formatHexId(successor.session)} (inferred)`]),
  ];
  return [
    `${formatHexId(session)}  ${address}  was on server ${fromServer}, ${OUTCOME_TEXTS[outcome]}${target}${after}`,
    ...details.map((detail) => `  ${detail}`),
  ];
}

export function formatFailover(failover: Failover): string {
  const { atMs, clients, isEstimate, isComplete } = failover;
  const lines = [
    `${new Date(atMs).toISOString()}  ${describeCause(failover)}`,
    summarize(failover),
    ...(isEstimate ? ['The times are estimates, because nothing recorded when the server stopped running.'] : []),
    ...(isComplete ? [] : ['Clients may be missing, because the servers no longer have their whole recording.']),
    ...(clients.length > 0 ? ['', ...clients.flatMap(describeClient)] : []),
  ];
  return `${lines.join('\n')}\n`;
}
