/** Describes a failover in the window. */

import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { tallyFailover, type Failover } from '#core/model/failover.ts';

export function describeFailoverCause({ lostServers, waitingServers, election }: Failover): string {
  const { t } = useText();
  const parts = lostServers.map(({ server, cause }) => t(`sessions.failover.causes.${cause}`, { server }));
  parts.push(...waitingServers.map((server) => t('sessions.failover.causes.notServing', { server })));
  if (parts.length > 0) return parts.join(t('common.list'));
  return t(election === null ? 'sessions.failover.causes.leftQuorum' : 'sessions.failover.causes.election');
}

/** Returns a text such as "7 clients: 6 reconnected within 1.2 s, 1 expired". */
export function summarizeFailover(failover: Failover): string {
  const { t, count } = useText();
  const { outcomes, withinMs, withDroppedWatches } = tallyFailover(failover);
  if (outcomes.length === 0)
    return t(failover.isComplete ? 'sessions.failover.noClients' : 'sessions.failover.unknown');

  const parts = outcomes.map(({ outcome, n }) =>
    outcome === 'reconnected' && withinMs !== null
      ? count('sessions.failover.reconnectedWithin', n, { time: useFormat().duration(withinMs) })
      : count(`sessions.failover.tally.${outcome}`, n),
  );
  if (withDroppedWatches > 0) parts.push(count('sessions.failover.droppedWatches', withDroppedWatches));
  return count('sessions.failover.summary', failover.clients.length, { parts: parts.join(t('common.list')) });
}
