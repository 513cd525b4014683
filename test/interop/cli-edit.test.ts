/** `edit` and `set --encode` of `zooscope sh`, at a real terminal and with a real editor process. */

import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { encodeValue } from '../../src/core/values/open-value.ts';
import { CLI, zooscope } from '../e2e/hosts-support.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith, requireParts } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { randomTextValue } from '../support/text-values.ts';

const AT_TERMINAL = fileURLToPath(new URL('../support/at_terminal.py', import.meta.url));
const SEEDS = Number(process.env['ZOOSCOPE_SEEDS'] ?? 32);
const CHANGE_DIGIT = 'perl -pi -e s/2181/2182/';
const gbk = (text: string): Buffer => Buffer.from(encodeValue(['gbk'], text));

describeWith(['java', 'zookeeper', 'kazoo'], 'editing values on the command line', () => {
  let home: string;
  let servers: ServersHandle;
  let other: KazooClient;

  beforeAll(async () => {
    home = temporaryDirectory();
    servers = await startApacheStandalone();
    other = await startKazoo(servers.connectString);
  });
  afterAll(async () => {
    await other?.close();
    await servers?.stopAll();
    removeTemporaryDirectory(home);
  });

  function runAtTerminal(commands: string, editor: string): Promise<{ failed: boolean; shown: string }> {
    const args = [AT_TERMINAL, '[]', process.execPath, CLI, 'sh', servers.connectString, '-c', commands];
    const env = { ...process.env, ZOOSCOPE_HOME: home, TMPDIR: home, VISUAL: editor };
    return new Promise((resolve) => {
      execFile(requireParts('kazoo').kazoo.python, args, { env }, (error, shown) => {
        resolve({ failed: error !== null, shown });
      });
    });
  }
  const read = async (path: string): Promise<Buffer> => (await other.get(path)).data;

  test('edit changes one digit and no other byte', async () => {
    const values = Array.from({ length: SEEDS }, (_, seed) => randomTextValue(seed));
    for (const [seed, { stored }] of values.entries()) await other.create(`/value-${seed}`, stored);
    const commands = values.map((_, seed) => `edit /value-${seed}`).join('\n');
    expect(await runAtTerminal(commands, CHANGE_DIGIT)).toMatchObject({ failed: false });
    for (const [seed, value] of values.entries()) {
      expect(value.unpack(await read(`/value-${seed}`)), value.title).toEqual(value.expected);
    }
  });

  test('edit writes nothing if the editor saves GBK', async () => {
    await other.create('/utf8', Buffer.from('name=a'));
    writeFileSync(join(home, 'saved'), gbk('name=订单服务'));
    const result = await runAtTerminal('edit /utf8', `cp "${join(home, 'saved')}"`);
    expect(result).toMatchObject({ failed: true, shown: expect.stringContaining('did not save the value as UTF-8') });
    expect((await read('/utf8')).toString()).toBe('name=a');
  });

  test('set --encode stores a GBK file in a GBK value, and refuses it for a UTF-8 value', async () => {
    const file = join(home, 'input');
    writeFileSync(file, gbk('name=支付服务'));
    await other.create('/legacy', gbk('name=订单服务'));
    await other.create('/modern', Buffer.from('name=订单服务'));
    const commands = ['/legacy', '/modern'].flatMap((path) => ['-c', `set --encode ${path} @${file}`]);
    const run = zooscope(home, ['sh', servers.connectString, ...commands]);
    expect(await run.ended).toBe(1);
    expect(run.err()).toMatch(/is read as GBK[^]*\/modern is not UTF-8/);
    expect(await read('/legacy')).toEqual(gbk('name=支付服务'));
    expect((await read('/modern')).toString()).toBe('name=订单服务');
  });
});
