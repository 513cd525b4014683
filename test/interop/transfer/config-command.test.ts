/** Imports a configuration file and sets a value in a custom format, as a script would. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { at, create, OVERWRITE, PRIVATE, read, readValues, run, useScriptServer, world } from './script-support.ts';

function importYaml(text: string): string[] {
  const file = join(world.home, 'application.yml');
  writeFileSync(file, text);
  return ['import', file, ...at(), ...OVERWRITE];
}

describeWithPrerequisites(['java', 'zookeeper', 'openssl'], 'the command line', () => {
  useScriptServer();

  test('names a leftover item with --no-trim-lists, otherwise deletes only that, and can undo it', async () => {
    await create({ 'admins[0]': 'ann', 'admins[1]': 'eve', other: 'kept' });
    const before = await read();
    const command = importYaml('admins: [ann]');
    const kept = await run([...command, '--no-trim-lists']);
    expect(kept).toMatchObject({ code: 0, err: expect.stringContaining('admins[1]') });
    expect(await read()).toEqual(before);
    const { code, undo } = await run([...command, '--format', 'yml']);
    expect([code, Object.values(await readValues())]).toEqual([0, ['ann', 'kept']]);
    expect([(await run(undo)).code, await read()]).toEqual([0, before]);
  });

  test('neither overwrites nor deletes an excluded key of a flat target', async () => {
    await create({ 'db.url': 'old', 'db.password': 'real' });
    const command = importYaml('db: { url: new, password: x }\nmq: { password: x }');
    const { code } = await run([...command, '--exclude', 'password', '--remove-extra']);
    expect([code, await readValues()]).toEqual([0, { 'db.url': 'new', 'db.password': 'real' }]);
  });

  test('says that an empty file has no keys', async () => {
    expect(await run(importYaml(''))).toMatchObject({ code: 2, err: expect.stringContaining('the file has no keys') });
  });

  test('does not move a private item to a public one with --trim-lists', async () => {
    await create({ 'users[0]': '', 'users[1]': '' });
    await create({ 'users[1]/key': 'top-secret' }, PRIVATE);
    const { code } = await run([...importYaml('users: [{ key: top-secret }]'), '--trim-lists']);
    const holders = Object.entries(await readValues()).flatMap(([path, data]) => (data === 'top-secret' ? path : []));
    expect([code, holders]).toEqual([2, [expect.stringContaining('users[1]/key')]]);
  });

  test('with --yes, says that a key may be wrong and prints the undo command, or refuses with --strict', async () => {
    await create({ db: 'not encrypted with this key' });
    const before = await read();
    const cipher = 'openssl enc -aes-256-cbc -pbkdf2 -pass pass:other';
    await run(['formats', 'add', 'aes', '--decoder', `${cipher} -d`, '--encoder', cipher]);
    const command = ['set', ...at('/db'), 'new', '--format', 'aes'];
    expect([(await run([...command, '--strict'])).code, await read()]).toEqual([1, before]);
    const { code, err, undo } = await run([...command, '--yes']);
    expect([code, err]).toEqual([0, expect.stringContaining('The key or the format may be wrong')]);
    expect([(await run(undo)).code, await read()]).toEqual([0, before]);
  });
});
