/** Tests how the console shows passwords again, and what it says about the logins of an ACL. */

import { expect, test, vi } from 'vitest';
import { maskCommandPasswords } from '#features/console/core/mask-command.ts';
import { CommandHistory } from '#features/console/service/command-history.ts';
import type { LogFolder } from '#app/shared/service/ports.ts';
import { createServiceHarness } from '../../../app/shared/service/service-harness.ts';

async function openConsole() {
  const harness = createServiceHarness();
  harness.ensemble.put('/app');
  const ids = { consoleId: 'c', connectionId: await harness.open() };
  const listOutput = () => harness.emitted('console.output');
  const listLines = (): string[] =>
    listOutput().flatMap(({ lines }) => lines.map(({ parts }) => parts.map(({ text }) => text).join('')));

  /** Runs a line, declines its question if `isAsked`, and returns its output. */
  async function run(text: string, isAsked = false): Promise<string> {
    const before = listLines().length;
    const running = harness.call('console.run', { ...ids, text, language: 'en' });
    if (isAsked) {
      await vi.waitFor(() => expect(listOutput().at(-1)?.question).toEqual(expect.any(String)));
      await harness.call('console.answer', { ...ids, answer: 'no' });
    }
    await running;
    return listLines().slice(before).join('\n');
  }
  return { run, isOpen: () => harness.ensemble.node('/app').acl[0]?.id.scheme === 'world' };
}

test.each([
  ['addauth digest bob:s3cret', 'addauth digest bob:••••••'],
  ['ls /; add_auth digest "bob:s3 cret"', 'ls /; add_auth digest "bob:••••••'],
  ['adauth digest bob:s3cret', 'adauth digest bob:••••••'],
  ['grep digest /jobs/a:b', 'grep digest /jobs/a:b'],
  ['addauth token s3cret', 'addauth token ••••••'],
  [
    'setAcl /a username_password:bob:s3:cret:rw,world:anyone:r',
    'setAcl /a username_password:bob:••••••:rw,world:anyone:r',
  ],
  ['setAcl /a auth:bob:s3cret:cdrwa', 'setAcl /a auth:bob:••••••:cdrwa'],
  ['setAcl /a auth:bob:cdrwa,world:anyone:r', 'setAcl /a auth:bob:cdrwa,world:anyone:r'],
  ['setAcl /a auth::cdrwa', 'setAcl /a auth::cdrwa'],
  ['setAcl /a auth:bob:cdrwa; ls /', 'setAcl /a auth:bob:cdrwa; ls /'],
  ['addauth bob:s3cret', 'addauth bob:••••••'],
  ['addauth digest:bob:s3cret', 'addauth digest:••••••'],
  ['setAcl /a username_password:bob:s3cret', 'setAcl /a username_password:bob:••••••'],
  ['setAcl /a username_password:bob:s3cret:xyz', 'setAcl /a username_password:bob:••••••'],
  ['setAcl /a username_password:bob:"s3 cret":rw', 'setAcl /a username_password:bob:••••••:rw'],
  ['setAcl /a digest:bob:s3cret:cdrwa', 'setAcl /a digest:bob:••••••:cdrwa'],
  ['setAcl /a digest:bob:smGaoVKd/cQkjm7b88GyorAUz20=:r', 'setAcl /a digest:bob:smGaoVKd/cQkjm7b88GyorAUz20=:r'],
])('%s is shown as %s', (line, shown) => expect(maskCommandPasswords(line)).toBe(shown));

test.each([
  ['addath digest bob:s3cret', 0],
  ['adauth bob:s3cret', 0],
  ['gte /app/db:3306', 1],
  ['setAcl /a username_password:bob:s3cret:rw', 0],
  ['set /app root:s3cret@tcp(db:3306)/shop', 0],
  ['set /app db:3306', 1],
])('%s adds %d lines to the stored history', async (line, count) => {
  const append = vi.fn(() => Promise.resolve());
  const history = new CommandHistory();
  await history.open({ log: () => ({ read: () => [], append }) } as unknown as LogFolder, 'profile');
  await history.add(line, { directory: '/', previousDirectory: '/' });
  expect(append).toHaveBeenCalledTimes(count);
});

test('a value that is written below a secret chroot is not added to the stored history', async () => {
  const append = vi.fn(() => Promise.resolve());
  const history = new CommandHistory();
  history.chroot = '/app/secrets';
  await history.open({ log: () => ({ read: () => [], append }) } as unknown as LogFolder, 'profile');

  for (const line of ['set /db hunter2', 'ls /']) await history.add(line, { directory: '/', previousDirectory: '/' });
  expect(append.mock.calls).toEqual([[[expect.stringContaining('ls /')]]]);
});

test('history and redo mask a password, and history cannot be searched for it', async () => {
  const { run } = await openConsole();
  await run('addauth digest bob:s3cret');
  expect(await run('history')).toBe('0 - addauth digest bob:••••••\n1 - history');
  expect(await run('redo 0')).toBe('addauth digest bob:••••••');
  expect(await run('history s3c')).not.toContain('addauth');
});

test('an auth entry needs a confirmation after a user has logged in with two passwords', async () => {
  const { run, isOpen } = await openConsole();
  await run('addauth digest bob:typo; addauth digest bob:right');
  expect(await run('setAcl /app auth::cdrwa', true)).toContain('as bob with several passwords');
  expect(isOpen()).toBe(true);

  await run('setAcl /app username_password:bob:right:cdrwa');
  expect(isOpen()).toBe(false);
});

test('a password outside ASCII needs a confirmation only if it is the only access', async () => {
  const { run, isOpen } = await openConsole();
  await run('addauth digest bob:pässwort');
  expect(await run('setAcl /app username_password:bob:pässwort:cdrwa', true)).toContain('outside ASCII');
  expect(isOpen()).toBe(true);

  expect(await run('setAcl /app username_password:bob:pässwort:cdrwa,world:anyone:a')).toBe('');
  expect(isOpen()).toBe(false);
});
