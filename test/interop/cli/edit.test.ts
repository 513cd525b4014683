/** Tests `edit` and `set --encode` of `zooscope sh` at a real terminal and with a real editor process. */

import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { encodeValueLayers } from '#core/values/decode-value.ts';
import { CLI_LAUNCHER_PATH, spawnCli } from '../../e2e/cli-process.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { createRandomTextValue } from '../../support/text-values.ts';

const TERMINAL_SCRIPT = fileURLToPath(new URL('../../support/at_terminal.py', import.meta.url));
const SEEDS = Number(process.env['ZOOSCOPE_SEEDS'] ?? 32);
const CHANGE_DIGIT = 'perl -pi -e s/2181/2182/';
const encodeGbk = (text: string): Buffer => Buffer.from(encodeValueLayers(['gbk'], text));

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'editing values on the command line', () => {
  let home: string;
  let servers: ServerGroupHandle;
  let otherClient: KazooClient;

  beforeAll(async () => {
    home = createTemporaryDirectory();
    servers = await startApacheStandalone();
    otherClient = await startKazoo(servers.connectString);
  });
  afterAll(async () => {
    await otherClient?.close();
    await servers?.stopAll();
    removeTemporaryDirectory(home);
  });

  function runAtTerminal(commands: string, editor: string): Promise<{ failed: boolean; shown: string }> {
    const args = [
      TERMINAL_SCRIPT,
      '[]',
      process.execPath,
      CLI_LAUNCHER_PATH,
      'sh',
      servers.connectString,
      '-c',
      commands,
    ];
    const env = { ...process.env, ZOOSCOPE_HOME: home, TMPDIR: home, VISUAL: editor };
    return new Promise((resolve) => {
      execFile(requirePrerequisites('kazoo').kazoo.python, args, { env }, (error, output) => {
        resolve({ failed: error !== null, shown: output });
      });
    });
  }
  const read = async (path: string): Promise<Buffer> => (await otherClient.get(path)).data;

  test('edit changes one digit and no other byte', async () => {
    const values = Array.from({ length: SEEDS }, (_, seed) => createRandomTextValue(seed));
    for (const [seed, { stored }] of values.entries()) await otherClient.create(`/value-${seed}`, stored);
    const commands = values.map((_, seed) => `edit /value-${seed}`).join('\n');
    expect(await runAtTerminal(commands, CHANGE_DIGIT)).toMatchObject({ failed: false });
    for (const [seed, value] of values.entries()) {
      expect(value.decompress(await read(`/value-${seed}`)), value.title).toEqual(value.expected);
    }
  });

  test('edit writes nothing if the editor saves GBK', async () => {
    await otherClient.create('/utf8', Buffer.from('name=a'));
    writeFileSync(join(home, 'saved'), encodeGbk('name=订单服务'));
    const result = await runAtTerminal('edit /utf8', `cp "${join(home, 'saved')}"`);
    expect(result).toMatchObject({ failed: true, shown: expect.stringContaining('Save the file as UTF-8') });
    expect((await read('/utf8')).toString()).toBe('name=a');
  });

  test('set --encode refuses a file in GBK, and stores a file in UTF-8 in the encoding of the value', async () => {
    const file = join(home, 'input');
    await otherClient.create('/legacy', encodeGbk('name=订单服务'));
    const set = () => spawnCli(home, ['sh', servers.connectString, '-c', `set --encode /legacy @${file}`]);

    writeFileSync(file, encodeGbk('name=支付服务'));
    const refused = set();
    expect(await refused.ended).toBe(2);
    expect(refused.err()).toContain(`${file}: line 1: the text is not valid UTF-8`);
    expect(await read('/legacy')).toEqual(encodeGbk('name=订单服务'));

    writeFileSync(file, 'name=支付服务');
    expect(await set().ended).toBe(0);
    expect(await read('/legacy')).toEqual(encodeGbk('name=支付服务'));
  });
});
