/** Tests `diff --patch` and `--ignore-field`, as a command and in the console, on Apache's server. */

import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { create, run, useScriptServer, world } from './script-support.ts';

const diff = (...options: string[]) =>
  run(['diff', world.address, `${world.root}/a`, world.address, `${world.root}/b`, ...options]);
const diffInConsole = (options: string, ...flags: string[]) =>
  run(['sh', world.address, ...flags, '-c', `diff ${options} ${world.root}/a ${world.root}/b`]);
const parseLines = (out: string): unknown[] =>
  out
    .trim()
    .split('\n')
    .map((line): unknown => JSON.parse(line));

const createTrees = () =>
  create({
    a: '',
    b: '',
    'a/app.yml': 'db:\n  host: a\n  password: hunter1\nretry: 3\n',
    'b/app.yml': 'db:\n  host: b\n  password: hunter2\nretry: 5\n',
    'a/flags': '{"x": 1, "y": 2}',
    'b/flags': '{"y":2,"x":1}',
    'a/timeout': '300',
    'b/timeout': '2500',
  });
const IGNORED = ['db.*', '/app.yml:retry', '/timeout:*'].flatMap((key) => ['--ignore-field', key]);

describeWithPrerequisites(['java', 'zookeeper'], 'diff by setting', () => {
  useScriptServer();

  test('--patch prints the differing settings and lines, and masks them also in JSON', async () => {
    await createTrees();
    const patch = [
      '  - db.host: a',
      '  + db.host: b',
      '  - db.password: ••••••',
      '  + db.password: ••••••',
      '  ~ a masked secret differs',
      '  - retry: 3',
      '  + retry: 5',
    ].join('\n');
    for (const { code, out } of [await diff('--patch'), await diffInConsole('--patch')]) {
      expect(code).toBe(1);
      for (const part of [patch, '  ~ the formatting', '  - 1: 300\n  + 1: 2500']) expect(out).toContain(part);
    }

    const settings = [{ key: 'db.password', a: '••••••', b: '••••••', secretDiffers: true }];
    const options = '--patch --ignore-field db.host --ignore-field retry';
    for (const { out } of [await diff(...options.split(' '), '--json'), await diffInConsole(options, '--json')]) {
      expect(parseLines(out)).toContainEqual(expect.objectContaining({ path: 'app.yml', settings }));
      expect(out).not.toContain('hunter');
    }
  });

  test('--ignore-field accepts other values and formatting, but no missing key', async () => {
    await createTrees();
    const inConsole = IGNORED.map((word) => (word.startsWith('-') ? word : `'${word}'`)).join(' ');
    const accepted = await diff(...IGNORED);
    expect([accepted.code, (await diffInConsole(inConsole)).code]).toEqual([0, 0]);
    expect(accepted.out).toContain('1 identical, 3 different only as expected');

    await world.superuser.setData(`${world.root}/b/app.yml`, Buffer.from('db:\n  host: b\nretry: 5\n'), -1);
    expect([(await diff(...IGNORED)).code, (await diffInConsole(inConsole)).code]).toEqual([1, 1]);
    expect([(await diff('--ignore-field', '/a:')).code, (await diffInConsole('--ignore-field /a:')).code]).toEqual([
      2, 2,
    ]);
  });

  test('a counter is mentioned only if its znode may have sequential children', async () => {
    await create({ a: '', b: '', 'a/one': '', 'b/one': '', 'a/two': '' });
    expect((await diff()).out).not.toContain('sequence counter');
    expect((await diff('--counters')).out).toContain('the sequence counter of 1 znode differs');

    await create({ 'a/one/job-0000000000': '' });
    expect((await diff()).out).toContain('the sequence counter of 1 znode differs: /one (A 1, B 0)');
  });
});
