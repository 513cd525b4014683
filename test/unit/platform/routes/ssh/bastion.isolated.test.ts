import { expect, onTestFinished, test, vi } from 'vitest';
import { sshMessages } from '#core/messages/ssh.ts';
import { SshBastion } from '#platform/routes/ssh/bastion.ts';
import type { SshTunnelConsumer } from '#platform/routes/ssh/prompt-responder.ts';
import { createSshTunnelError } from '#platform/routes/ssh/ssh-output-parser.ts';
import type { LocalSshEnvironment, SshTunnel, SshTunnelDeps } from '#platform/routes/ssh/tunnel.ts';

const logins = vi.hoisted((): number[] => []);

vi.mock('#platform/routes/ssh/shared-login-tunnel.ts', () => ({
  MultiplexedSshTunnel: class implements SshTunnel {
    readonly #deps: SshTunnelDeps;
    constructor(deps: SshTunnelDeps) {
      this.#deps = deps;
    }
    stream: SshTunnel['stream'] = async (_server, onStep) => {
      onStep({ layer: 'tunnel', detail: 'bastion', waits: true });
      logins.push(performance.now() / 1000);
      const refused = createSshTunnelError('bastion', 'LoginRefused', sshMessages.connectionClosed());
      throw this.#deps.recordLoginFailure(refused, false);
    };
    close(): void {}
  },
}));

test('the delay after a refused login doubles, up to five minutes', async () => {
  const now = vi.spyOn(performance, 'now');
  const host = { folders: [], shares: true } as unknown as LocalSshEnvironment;
  const bastion = new SshBastion(host, { destination: 'bastion', port: null });
  const consumer = {} as SshTunnelConsumer;
  bastion.add(consumer);
  onTestFinished(() => void bastion.remove(consumer));
  for (let seconds = 0; seconds < 1100; seconds += 10) {
    now.mockReturnValue(seconds * 1000);
    await expect(bastion.stream({ host: 'zk', port: 2181 }, vi.fn(), vi.fn())).rejects.toThrow();
  }
  now.mockRestore();
  expect(logins).toEqual([0, 30, 90, 210, 450, 750, 1050]);
});
