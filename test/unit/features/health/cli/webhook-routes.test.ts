/** Tests which webhooks and proxies keep `zooscope monitor` from starting. The check sends nothing. */

import { afterEach, expect, test, vi } from 'vitest';
import { checkWebhookRoutes } from '#features/health/cli/monitor.ts';
import { DEFAULT_ALERT_RULES } from '#features/health/core/rules/rules.ts';

function check(proxy: string, ...webhooks: string[]): Promise<void> {
  for (const name of ['http_proxy', 'HTTP_PROXY', 'all_proxy', 'ALL_PROXY']) vi.stubEnv(name, undefined);
  vi.stubEnv('https_proxy', proxy);
  vi.stubEnv('no_proxy', 'direct.test');
  return checkWebhookRoutes({ ...DEFAULT_ALERT_RULES, webhooks });
}

afterEach(() => void vi.unstubAllEnvs());

test.each(['https://ann:hunter2@proxy.test:3128', 'http://proxy.test', 'proxy.test', 'socks4://proxy.test:1080'])(
  'a webhook that would use the proxy %s is refused, without showing a secret',
  async (proxy) => {
    const checking = check(proxy, 'https://direct.test/a', 'https://hooks.test/token teams');
    await expect(checking).rejects.toThrow(/webhook hooks\.test: https_proxy is invalid.*NO_PROXY/);
    await expect(checking).rejects.not.toThrow(/hunter2|token/);
  },
);

test('a webhook with an invalid port is refused', async () => {
  await expect(check('proxy.test:3128', 'https://hooks.test:99999/a')).rejects.toThrow('hooks.test:99999');
});

test('a valid proxy is accepted, and so is an invalid one that no webhook uses', async () => {
  await expect(check('proxy.test:3128', 'https://hooks.test/a')).resolves.toBeUndefined();

  const direct = ['https://direct.test/a', 'https://127.0.0.1/a', 'http://hooks.test/a'];
  await expect(check('https://proxy.test', ...direct)).resolves.toBeUndefined();
});
