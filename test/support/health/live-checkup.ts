/** Runs the health check-up in this process against running servers, without building the app. */

import { decodeUtf8 } from '#core/base/utf8.ts';
import { parseConnectString } from '#core/client/connect-string.ts';
import { connect } from '#hosts/library/client.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import { DEFAULT_ALERT_RULES } from '#features/health/core/rules/rules.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { pollAllServers, createClusterPollState } from '#app/ensemble/service/cluster-poll.ts';
import { runHealthCheck } from '#features/health/service/run-health-check.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { createCancelSource, ignoreZooErrorUnlessCancelled } from '#core/tasks/cancel.ts';
import { DEFAULT_JUTE_MAX_BUFFER } from '#core/wire/framing.ts';
import { sendFourLetterCommand } from '../raw-client.ts';
import { summarizeHealthCheckReport } from './simulated-checkup.ts';

export async function runLiveHealthCheck(connectString: string): Promise<Record<string, string>> {
  const client = await connect(connectString);
  const unused = (): Promise<never> => Promise.reject(new Error('The check-up does not use this on a local server.'));
  const queryContext: ServerQueryDeps = {
    clock: nodeJsClock,
    refused: new Map(),
    servers: parseConnectString(connectString).servers,
    ask: ({ host, port }, command) =>
      sendFourLetterCommand(host, port, command, 30_000).catch((error: unknown) => {
        throw new ConnectionLostError(String(error).replace('ECONNREFUSED', 'connection refused'), false);
      }),
    askAdmin: unused,
    config: async () =>
      decodeUtf8((await client.getConfig().catch(ignoreZooErrorUnlessCancelled))?.data ?? new Uint8Array()),
  };
  const target = {
    name: '',
    client,
    serverQueries: queryContext,
    readOnly: true,
    juteMaxBuffer: DEFAULT_JUTE_MAX_BUFFER,
    openSession: unused,
  };
  const cancel = createCancelSource();
  const pollState = createClusterPollState(cancel);
  const round = () => pollAllServers(queryContext, { id: '', client }, pollState, true);
  try {
    return summarizeHealthCheckReport(
      await runHealthCheck({ target, rules: DEFAULT_ALERT_RULES, round, requests: () => 0 }, cancel.signal),
    );
  } finally {
    await client.close();
  }
}
