/** Checks on an Apache server that `CHANGEME` in a file does not replace a secret. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { at, create, importFiles, OVERWRITE, readValues, run, useScriptServer, world } from './script-support.ts';

const yaml = (pool: number, password: string): string => `db:\n  pool: ${pool}\n  password: ${password}\n`;

async function expectExit(code: number, args: readonly string[]) {
  const result = await run(args);
  expect(result.code, result.out + result.err).toBe(code);
  return result;
}

async function expectRefusal(args: readonly string[]): Promise<void> {
  const before = await readValues();
  expect((await expectExit(2, args)).err).toMatch(/would replace a real secret.* --ignore-field /);
  expect(await readValues()).toEqual(before);
}

describeWithPrerequisites(['java', 'zookeeper'], 'CHANGEME over a secret', () => {
  useScriptServer();

  test('a folder is refused, by the command and by the console, until the placeholder is accepted', async () => {
    await create({ 'app.yml': yaml(1, 'real') });
    const command = [...importFiles({ 'app.yml': yaml(2, 'CHANGEME') }), ...OVERWRITE];
    await expectRefusal(command);

    const inConsole = await run(['sh', world.address, '--yes', 'cp', '-r', '-f', `json://${command[1]}`, world.root]);
    expect(inConsole.err).toContain('would replace a real secret');
    expect(await readValues()).toEqual({ 'app.yml': yaml(1, 'real') });

    const { out } = await expectExit(1, [...command, '--dry-run', '--patch']);
    expect(out).not.toContain('CHANGEME');

    await expectExit(0, [...command, '--accept-placeholders']);
    expect(await readValues()).toEqual({ 'app.yml': yaml(2, 'CHANGEME') });
  });

  test.each(['folder', 'file'])('a plan is refused if its %s got the placeholder after it was saved', async (kind) => {
    const file = join(world.home, 'application.yml');
    const checkOut = (pool: number, password: string): string[] => {
      if (kind === 'file') writeFileSync(file, yaml(pool, password));
      return kind === 'file' ? ['import', file, ...at()] : importFiles({ 'app.yml': yaml(pool, password) });
    };
    const plan = join(world.home, 'release.plan');
    await expectExit(0, checkOut(1, 'real'));
    await expectExit(0, [...checkOut(2, 'rotated'), ...OVERWRITE, '--save-plan', plan]);

    await expectRefusal([...checkOut(2, 'change-me'), '--plan', plan]);
    await expectExit(0, [...checkOut(2, 'rotated'), '--plan', plan]);
  });

  test('a reference and a new znode need no option', async () => {
    await create({ 'app.yml': yaml(1, 'real') });
    const files = { 'app.yml': yaml(1, `\${DB_PASSWORD}`), 'new.yml': yaml(1, 'CHANGEME') };
    await expectExit(0, [...importFiles(files), ...OVERWRITE]);
    expect(await readValues()).toEqual(files);
  });

  test('a copy, an export and an undo write the word, because it is also a real default', async () => {
    await create({ a: yaml(1, 'changeme'), b: yaml(1, 'real'), c: yaml(1, 'real') });
    const file = join(world.home, 'a.jsonl');
    await expectExit(0, ['copy', ...at('/a'), ...at('/b'), ...OVERWRITE]);
    await expectExit(0, ['export', ...at('/a'), '-o', file]);
    await expectExit(0, ['import', file, ...at('/c'), ...OVERWRITE]);

    const { undo } = await expectExit(0, [...importFiles({ a: yaml(1, 'real') }), ...OVERWRITE]);
    await expectExit(0, undo);
    expect(new Set(Object.values(await readValues()))).toEqual(new Set([yaml(1, 'changeme')]));
  });
});
