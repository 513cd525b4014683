/** The ports for clients go where a server's own line has them. */

import { expect, test } from 'vitest';
import type { ClientPorts } from '../../../../src/server/clients/client-ports.ts';
import { ReconfiguredPorts } from '../../../../src/server/peer/reconfigured-ports.ts';
import { parseServerSpec, type ServerSpec } from '../../../../src/server/replication/quorum/server-spec.ts';

const line = (clients: string): ServerSpec => parseServerSpec(1n, `a:1:2${clients}`, { agreed: true });

/** @returns what became of the ports `3` in the clear and `4` for TLS, after each line */
async function after(first: string, ...next: string[]): Promise<string[]> {
  const ports = { port: 3, securePort: 4 };
  const fake = {
    get port() {
      return ports.port;
    },
    get securePort() {
      return ports.securePort;
    },
    move: async (at: { port: number } | null, secure: boolean) => {
      if (at?.port === 7) throw new Error('in use');
      ports[secure ? 'securePort' : 'port'] = at?.port ?? -1;
    },
  };
  const errors: string[] = [];
  const lines = new ReconfiguredPorts(fake as unknown as ClientPorts, line(first), {
    log: (_level, message) => void errors.push(message),
  });
  const seen: string[] = [];
  for (const one of next) {
    await lines.follow(line(one));
    seen.push([ports.port, ports.securePort, ...errors.splice(0)].join(' '));
  }
  return seen;
}

test('they move, open and close with it, each by itself', async () => {
  expect(await after(';3;4', ';5;4', ';5;6', ';;6', ';5')).toEqual(['5 4', '5 6', '-1 6', '5 -1']);
});

test('those of zoo.cfg stay until a line names them, and all stay when it cannot be read or its port is taken', async () => {
  expect(await after('', ';3', ';;4', '')).toEqual(['3 4', '-1 4', '-1 -1']);
  expect(await after(';3;4', ';5;6;8', ';7;4')).toEqual([
    '3 4',
    '3 4 the new client port cannot be listened on; the old one stays',
  ]);
});
