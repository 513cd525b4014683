import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createPlainTcpAccessSettings, type AccessSettings } from '#app/connections/contract/access.ts';
import { resolveEnsembleAccess, type ResolvedEnsembleAccess } from '#app/connections/cli/access/resolve-access.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import { silentLogger } from '#core/base/logger.ts';
import { openTransferJobFolder } from '#features/transfer/cli/job-folder.ts';
import { openTransferSourceAndTarget } from '#features/transfer/cli/transfer-sides.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';

vi.mock('#app/connections/cli/access/resolve-access.ts', { spy: true });

const direct = createPlainTcpAccessSettings();
const viaKubectl = (context: string | null) => ({
  ...direct,
  kubernetes: { kubeconfig: null, context, namespace: 'zk' },
});
const viaSsh = (destination: string, port: number | null = null) => ({ ...direct, ssh: { destination, port } });

/** Returns a function that runs a command, and reports whether it found an interrupted job. */
function setUp(saved?: AccessSettings) {
  const home = createTemporaryDirectory();
  onTestFinished(() => removeTemporaryDirectory(home));
  const command = parseCliArguments(['delete', '--connection', 'pods', '/a', '-r', '-y'], '1', {});
  if (command.kind !== 'transfer') throw new Error(JSON.stringify(command));
  return async (access: AccessSettings, end: 'done' | 'interrupted' | 'interruptedInOlderRelease') => {
    vi.mocked(resolveEnsembleAccess).mockResolvedValue({
      profile: { name: 'pods', connectString: 'zk-0:2181', access: saved ?? access },
      route: { access },
    } as unknown as ResolvedEnsembleAccess);
    const options = { command, dataDirectory: home, env: {}, terminal: { isTty: false } as Terminal };
    const sides = await openTransferSourceAndTarget({ ...options, logger: silentLogger });
    const folder = await openTransferJobFolder(home, sides.command);
    await folder.log.append(['progress']);
    if (end === 'interruptedInOlderRelease') rmSync(join(folder.folder, 'routed'));
    await folder.release(end !== 'done');
    return folder.interrupted && (folder.isRouteUnknown ? 'unknownRoute' : true);
  };
}

test('a job that is stored for the current Kubernetes context is found, and new jobs are pinned', async () => {
  const run = setUp(viaKubectl(null));
  await run(viaKubectl(null), 'interruptedInOlderRelease');
  expect(await run(viaKubectl('staging'), 'done')).toBe('unknownRoute');
  expect(await run(viaKubectl('staging'), 'interrupted')).toBe(false);
  expect(await run(viaKubectl('production'), 'done')).toBe(false);
});

test('a job resumes only over its own route', async () => {
  const run = setUp();
  const routes = [direct, viaSsh('staging'), viaSsh('prod'), viaSsh('prod', 2222)];
  for (const route of routes) expect(await run(route, 'interrupted')).toBe(false);
  expect(await run(viaSsh('other-user@prod'), 'interrupted')).toBe(true);
  for (const route of routes) expect(await run(route, 'done')).toBe(true);
});

test('a job that is stored without its SSH host is found', async () => {
  const run = setUp();
  await run(direct, 'interruptedInOlderRelease');
  expect(await run(viaSsh('staging'), 'done')).toBe('unknownRoute');
});

test('a job without the mark `routed` may have used SSH, also if it is resumed directly and more than once', async () => {
  const run = setUp();
  await run(direct, 'interruptedInOlderRelease');
  expect([await run(direct, 'interrupted'), await run(direct, 'done')]).toEqual(['unknownRoute', 'unknownRoute']);
});
