/** Tests the warning about an import on the paths of a custom format, with the real engine on a fake ensemble. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createErrorReporter } from '#app/shared/cli/report-error.ts';
import { createTransferJob } from '#core/transfer/job.ts';
import { runTransfer } from '#features/transfer/cli/run-transfer.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import { createSeededRandom, FakeTransferEnsemble } from '#test/unit/core/transfer/engine-helpers.ts';
import { createTempWorkspace } from '#test/tooling/workspace.ts';

const VAULT = { id: 'v', profileId: null, name: 'Vault', decoder: 'cat', encoder: 'cat', paths: ['/app/db'] };
const WARNING =
  'warning: the import stores plain text in 1 znode on the paths of the custom format Vault: /app/db/user.';

/** @param answer What the user types at a terminal. Without it, the command runs in a script. */
async function runImport(options: readonly string[], stored: object, answer?: string) {
  const home = createTempWorkspace({
    'custom-formats.json': JSON.stringify({ schema: 1, ...stored }),
    'app.yml': 'port: 1\ndb:\n  user: shop\n',
  });
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  const command = parseCliArguments(['import', join(home, 'app.yml'), 'a:1', '/app', ...options], '1', {});
  if (command.kind !== 'transfer') throw new Error(JSON.stringify(command));
  const seen = { out: '', err: '', asked: '' };
  const output = {
    stdout: (text: string) => void (seen.out += text),
    stderr: (text: string) => void (seen.err += text),
  };
  const prompt = (question: string) => Promise.resolve(answer ?? null).finally(() => (seen.asked += question));
  const code = await runTransfer({
    command,
    dataDirectory: home,
    logger: { log: () => undefined },
    ...output,
    reportError: createErrorReporter(output, command.settings.json),
    columns: null,
    terminal: { isTty: answer !== undefined, prompt, askHidden: prompt, print: () => undefined },
    env: {},
    onSignal: () => () => undefined,
    exitNow: () => undefined,
    createJob: (spec, ...rest) =>
      createTransferJob(
        spec.kind === 'write' ? { ...spec, to: { ...spec.to, source: ensemble.source() } } : spec,
        ...rest,
      ),
  });
  return { ...seen, code, isWritten: ensemble.nodes.has('/app/db/user') };
}

test.each(['--json', '--quiet', '--dry-run'])('a script with %s gets one warning on standard error', async (option) => {
  const { code, out, err, isWritten } = await runImport([option], { formats: [VAULT] });
  expect([code, isWritten, err.split(WARNING).length - 1]).toEqual([0, option !== '--dry-run', 1]);
  expect(out).not.toContain('Vault');
});

test.each([{ paths: ['/other'] }, { profileId: 'another' }])('a format with %o causes no warning', async (fields) => {
  const { err, asked, isWritten } = await runImport([], { formats: [{ ...VAULT, ...fields }] }, '');
  expect([err.includes('plain text'), asked, isWritten]).toEqual([false, '', true]);
});

test('formats that cannot be read cause a warning, and the import continues', async () => {
  const { code, err, isWritten } = await runImport([], { schema: 99 });
  expect([code, isWritten]).toEqual([0, true]);
  expect(err).toMatch(/unknown whether a custom format applies: .*newer/);
});

test.each([
  ['n', 2, false],
  ['y', 0, true],
])('a terminal asks before the first write, and %s gives exit code %i', async (answer, code, isWritten) => {
  expect(await runImport([], { formats: [VAULT] }, answer)).toMatchObject({
    code,
    isWritten,
    err: expect.stringContaining(WARNING) as unknown,
    asked: 'Nothing has been written yet. Continue the import? [y/N] ',
  });
});
