/** Tests an import on the paths of a custom format, with the real engine on a fake ensemble. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createErrorReporter } from '#app/shared/cli/report-error.ts';
import { createTransferJob } from '#core/transfer/job.ts';
import { runTransfer } from '#features/transfer/cli/run-transfer.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import { posixTest } from '#test/support/platform.ts';
import { createSeededRandom, FakeTransferEnsemble } from '#test/unit/core/transfer/engine-helpers.ts';
import { createTempWorkspace } from '#test/tooling/workspace.ts';

const VAULT = { id: 'v', profileId: null, name: 'Vault', decoder: 'cat', encoder: 'cat', paths: ['/app/db'] };
/** Its values begin with `enc:`. */
const PREFIXED = { ...VAULT, decoder: 'grep ^enc:' };
const PROBLEM = 'plain text on the paths of a custom format: /app/db/user (Vault).';

interface ImportSetup {
  /** What the user types at a terminal. Without it, the command runs in a script. */
  readonly answer?: string;
  readonly source?: 'app.yml' | 'folder';
  readonly value?: string;
  readonly previous?: string | Uint8Array | undefined;
}

async function runImport(options: readonly string[], stored: object, setup: ImportSetup = {}) {
  const { answer, source = 'app.yml', value = 'shop', previous } = setup;
  const home = createTempWorkspace({
    'custom-formats.json': JSON.stringify({ schema: 1, ...stored }),
    'app.yml': `port: 1\ndb:\n  user: ${value}\n`,
    'folder/db/user': value,
  });
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  if (previous !== undefined) for (const path of ['/app', '/app/db']) ensemble.put(path, '');
  if (previous !== undefined) ensemble.put('/app/db/user', previous);
  const command = parseCliArguments(['import', join(home, source), 'a:1', '/app', ...options], '1', {});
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
  const data = ensemble.nodes.get('/app/db/user')?.data;
  return { ...seen, code, isWritten: Buffer.from(data ?? []).toString() === value };
}

test.each([
  ['--quiet', 2, false],
  ['--yes', 2, false],
  ['--dry-run', 1, false],
  ['--accept-plain-text', 0, true],
])('a script with %s names the plain text, and exits with %i', async (option, exitCode, writes) => {
  const { code, out, err, isWritten } = await runImport([option], { formats: [VAULT] });
  expect([code, isWritten]).toEqual([exitCode, writes]);
  expect(out + err).toContain(writes ? 'plain text on the paths of a custom format: /app/db/user' : PROBLEM);
});

test.each([{ paths: ['/other'] }, { profileId: 'another' }])('a format with %o causes no question', async (fields) => {
  const { err, asked, isWritten } = await runImport([], { formats: [{ ...VAULT, ...fields }] }, { answer: '' });
  expect([err.includes('plain text'), asked, isWritten]).toEqual([false, '', true]);
});

posixTest.each([
  ['app.yml', 'enc:new', undefined, true],
  ['app.yml', 'new', undefined, false],
  ['folder', 'new', undefined, false],
  ['folder', 'enc:new', undefined, true],
  ['folder', 'new', 'never encoded', true],
  ['folder', 'enc:new', 'enc:old', true],
  ['folder', 'new', 'enc:old', false],
  ['folder', 'new', Uint8Array.of(0, 255, 1), false],
] as const)('from %s, %j over %j is written: %s', async (source, value, previous, writes) => {
  const options = ['--policy', 'overwrite', '--no-archive'];
  const { code, isWritten } = await runImport(options, { formats: [PREFIXED] }, { source, value, previous });
  expect([code, isWritten]).toEqual([writes ? 0 : 2, writes]);
});

posixTest('a new file of a folder is written if the decoder accepts any text, because it may be exported', async () => {
  expect(await runImport([], { formats: [VAULT] }, { source: 'folder' })).toMatchObject({ code: 0, isWritten: true });
});

test('formats that cannot be read cause a warning, and the import continues', async () => {
  const { code, err, isWritten } = await runImport([], { schema: 99 });
  expect([code, isWritten]).toEqual([0, true]);
  expect(err).toContain('unknown whether one applies');
});

test.each([
  ['n', 2, false],
  ['y', 0, true],
])('a terminal asks before the first write, and %s gives exit code %i', async (answer, code, isWritten) => {
  expect(await runImport([], { formats: [VAULT] }, { answer })).toMatchObject({
    code,
    isWritten,
    asked: 'Nothing has been written yet. Continue the import? [y/N] ',
  });
});
