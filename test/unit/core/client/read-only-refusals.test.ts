import { expect, test } from 'vitest';
import { ErrorCode } from '#core/model/error-code.ts';
import { createClientFixture } from './client-fixture.ts';

/** Acts as a read-only server without local sessions. */
function startRefusingServer() {
  const fixture = createClientFixture({ connectString: 'a:1', canBeReadOnly: true });
  let refusals = 0;
  async function serve(seconds: number, isDown = false): Promise<void> {
    for (let second = 0; second < seconds; second++) {
      const link = fixture.net.last;
      if (link.state === 'opening' && !isDown) {
        link.open();
        if (link.readConnectRequest().readOnly === true) {
          refusals++;
          link.reply(0, 0n, ErrorCode.NotReadOnly);
        }
      }
      link.drop();
      await fixture.clock.advance(1_000);
    }
  }
  return { ...fixture, serve, countRefusals: () => refusals };
}

test('a client rarely repeats a read-only handshake that was refused, and keeps reporting that cause', async () => {
  const { serve, countRefusals, changes } = startRefusingServer();
  await serve(3_600);
  expect(countRefusals()).toBeGreaterThan(10);
  expect(countRefusals()).toBeLessThan(20);
  expect(changes.at(-1)?.reason).toContain('NotReadOnly');
});

test('a client asks for a read-only session immediately after the server has restarted', async () => {
  const { serve, countRefusals } = startRefusingServer();
  await serve(250);
  const before = countRefusals();
  await serve(10, true);
  await serve(10);
  expect(countRefusals()).toBe(before + 1);
});
