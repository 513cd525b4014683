import { expect, test, vi } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { BackgroundHealthChecks } from '#features/health/service/background-checks.ts';

const checked = vi.hoisted((): string[] => []);

vi.mock('#features/health/service/path-rules.ts', () => ({
  checkPathAlertRule(_target: unknown, { text }: { text: string }) {
    checked.push(text);
    return Promise.resolve({ found: 0, paths: [], unchecked: null, nodes: 1, bytes: text === 'small' ? 200 : 5e6 });
  },
}));

test('rules with large replies share 5 MB per minute, and do not delay a small one', async () => {
  let nowMs = 0;
  const target = {
    client: { state: 'connected', readPolicy: { backoff: { isWaitRecent: false } } },
    serverQueries: { servers: [], clock: { monotonicMs: () => nowMs } },
  };
  const checks = new BackgroundHealthChecks(() => target as never, silentLogger);
  const rules = { paths: ['wide', 'wider', 'small'].map((text) => ({ text })), probe: null, settings: { flood: {} } };
  for (; nowMs < 600_000; nowMs += 5_000) {
    checks.startDueChecks(rules as never, { servers: [] } as never, {} as never);
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect(checked.filter((text) => text !== 'small')).toHaveLength(11);
  expect(checked.filter((text) => text === 'small')).toHaveLength(30);
});
