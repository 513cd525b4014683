/** Runs the health check-up in this process against running servers, without building the app. */

import { decodeUtf8 } from '../../../src/core/base/text.ts';
import { parseConnectString } from '../../../src/core/client/connect-string.ts';
import { connect } from '../../../src/hosts/library/client.ts';
import { ConnectionLostError } from '../../../src/core/model/errors.ts';
import { DEFAULT_RULES } from '../../../src/features/health/core/rules/rules.ts';
import { nodeClock } from '../../../src/platform/runtime/node-clock.ts';
import { askAll, nothingKept } from '../../../src/app/service/cluster/cluster-round.ts';
import { runCheckup } from '../../../src/features/health/service/run-checkup.ts';
import type { Asking } from '../../../src/app/service/server-queries/asking.ts';
import { createCancel, unlessCancelled } from '../../../src/core/tasks/cancel.ts';
import { JUTE_MAX_BUFFER_DEFAULT } from '../../../src/core/wire/framing.ts';
import { fourLetterWord } from '../raw-client.ts';
import { summarizeCheckup } from './simulated-checkup.ts';

export async function runLiveCheckup(connectString: string): Promise<Record<string, string>> {
  const client = await connect(connectString);
  const unused = (): Promise<never> => Promise.reject(new Error('The check-up does not use this on a local server.'));
  const asking: Asking = {
    clock: nodeClock,
    refused: new Map(),
    servers: parseConnectString(connectString).servers,
    ask: ({ host, port }, word) =>
      fourLetterWord(host, port, word, 30_000).catch((error: unknown) => {
        throw new ConnectionLostError(String(error).replace('ECONNREFUSED', 'connection refused'), false);
      }),
    askAdmin: unused,
    config: async () => decodeUtf8((await client.getConfig().catch(unlessCancelled))?.data ?? new Uint8Array()),
  };
  const target = {
    name: '',
    client,
    asking,
    readOnly: true,
    packetBytesMax: JUTE_MAX_BUFFER_DEFAULT,
    openSession: unused,
  };
  const cancel = createCancel();
  const kept = nothingKept(cancel);
  const connection = { ...asking, id: '', client, profile: { connectString } };
  const round = () => askAll({ clock: nodeClock, askServer: asking.ask }, connection, kept, true);
  try {
    return summarizeCheckup(
      await runCheckup({ target, rules: DEFAULT_RULES, round, requests: () => 0 }, cancel.signal),
    );
  } finally {
    await client.close();
  }
}
