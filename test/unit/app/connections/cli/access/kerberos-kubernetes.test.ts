/** Tests the command-line options for Kerberos and Kubernetes. */

import { expect, test } from 'vitest';
import { parseCliArguments } from '#test/support/command-line.ts';
import { openTransferJobFolder } from '#features/transfer/cli/job-folder.ts';
import type { TransferCommand } from '#features/transfer/cli/parsed-command.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';

const parseCopyCommand = (...options: readonly string[]) =>
  parseCliArguments(['copy', 'zk:2181', '/a', 'zk:2181', '/b', ...options], '0');

test('the source and the target can have separate Kerberos and Kubernetes options', () => {
  expect(
    parseCopyCommand('--kube-namespace', 'orders', '--kube-context-to', 'shop', '--server-principal-from', 'zk@A.TEST'),
  ).toMatchObject({
    settings: {
      accessFrom: {
        kerberos: { serverPrincipal: 'zk@A.TEST', keytab: null },
        kubernetes: { context: null, namespace: 'orders' },
      },
      accessTo: { kubernetes: { context: 'shop', namespace: 'orders' } },
    },
  });
});

test.each([
  [['--kerberos', '--sasl', 'ann'], '--sasl cannot be combined with'],
  [['--kubernetes', '--ssh', 'bastion'], '--ssh cannot be combined with'],
  [['--kube-context', ''], '--kube-context must not be empty'],
  [['--kube-namespace', 'Orders'], 'lowercase letters'],
  [['--server-principal', 'zk/a b'], 'SERVICE[/HOST][@REALM]'],
])('the options %j are rejected with a usage error', (options, message) => {
  expect(parseCopyCommand(...options)).toMatchObject({ exitCode: 2, err: expect.stringContaining(message) });
});

test('the same command in another Kubernetes cluster uses another job folder', async () => {
  const home = createTemporaryDirectory();
  const first = await openTransferJobFolder(home, {
    ...(parseCopyCommand() as TransferCommand),
    networks: [undefined, 'staging'],
  });
  const second = await openTransferJobFolder(home, {
    ...(parseCopyCommand() as TransferCommand),
    networks: [undefined, 'production'],
  });
  expect(second.folder).not.toBe(first.folder);
  await Promise.all([first.release(false), second.release(false)]);
  removeTemporaryDirectory(home);
});
