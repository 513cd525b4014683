import { expect, onTestFinished, test, vi } from 'vitest';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import { resolveEnsembleAccess, type ResolvedEnsembleAccess } from '#app/connections/cli/access/resolve-access.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import { silentLogger } from '#core/base/logger.ts';
import { openTransferJobFolder } from '#features/transfer/cli/job-folder.ts';
import { openTransferSourceAndTarget } from '#features/transfer/cli/transfer-sides.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';

vi.mock('#app/connections/cli/access/resolve-access.ts', { spy: true });

const createAccess = (context: string | null) => ({
  ...createPlainTcpAccessSettings(),
  kubernetes: { kubeconfig: null, context, namespace: 'zk' },
});

test('a job that an older release stored for the current Kubernetes context is found, and new jobs are pinned', async () => {
  const home = createTemporaryDirectory();
  onTestFinished(() => removeTemporaryDirectory(home));
  const command = parseCliArguments(['delete', '--connection', 'pods', '/a', '-r', '-y'], '1', {});
  if (command.kind !== 'transfer') throw new Error(JSON.stringify(command));
  /** Returns whether an interrupted job was found. An older release left the context null. */
  const run = async (context: string | null, isInterrupted: boolean): Promise<boolean> => {
    vi.mocked(resolveEnsembleAccess).mockResolvedValue({
      profile: { name: 'pods', connectString: 'zk-0:2181', access: createAccess(null) },
      route: { access: createAccess(context) },
    } as unknown as ResolvedEnsembleAccess);
    const options = { command, dataDirectory: home, env: {}, terminal: { isTty: false } as Terminal };
    const sides = await openTransferSourceAndTarget({ ...options, logger: silentLogger });
    const folder = await openTransferJobFolder(home, sides.command);
    await folder.log.append(['progress']);
    await folder.release(isInterrupted);
    return folder.interrupted;
  };
  await run(null, true);
  expect(await run('staging', false)).toBe(true);
  expect(await run('staging', true)).toBe(false);
  expect(await run('production', false)).toBe(false);
});
