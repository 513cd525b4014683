/** Tests the CLI on Node for Windows, under Wine: a local ensemble, the console, History and transfers. */

import { appendFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { getUndoId } from '#app/history/contract/history.ts';
import { canListenOnPort } from '../../support/ports.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  startWine,
  WINDOWS_NODE_PATH,
  WINDOWS_WORK_DIR,
  type WineEnvironment,
  type WineRunResult,
} from '../../support/wine.ts';
import { connectTestClient, toUtf8Bytes } from '../client/support.ts';
import type { EnsembleReadyJsonOutput } from '../local-ensemble/launcher-support.ts';

const ENSEMBLE = `${WINDOWS_WORK_DIR}\\本地 Ensemble`;

describeWithPrerequisites(['wine'], 'the command line on Node for Windows', () => {
  let wine: WineEnvironment;
  let ready: EnsembleReadyJsonOutput;
  const hostPath = (name: string): string => wine.hostPath(`${WINDOWS_WORK_DIR}\\${name}`);
  const runConsole = (...lines: string[]): Promise<WineRunResult> =>
    wine.zooscope(['sh', ready.connect], { input: lines.join('\n') });

  beforeAll(async () => {
    wine = await startWine();
    const options = ['--servers', '3', '--dir', ENSEMBLE, '--client-port', '0', '--json', '--detach'];
    const { code, stdout, stderr } = await wine.zooscope(['ensemble', ...options]);
    expect(code, stderr).toBe(0);
    ready = JSON.parse(stdout) as EnsembleReadyJsonOutput;
  });
  afterAll(() => wine.stop());

  test('--version prints the version of the package', async () => {
    const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
    expect(await wine.zooscope(['--version'])).toEqual({
      code: 0,
      stdout: expect.stringContaining(version),
      stderr: '',
    });
  });

  test('the console writes and reads Chinese names and values, and replaces a file', async () => {
    const result = await runConsole(
      'create /配置 旧',
      "get -o '值 1.txt' /配置",
      'set /配置 新值',
      "get -o '值 1.txt' /配置",
      'get /配置',
    );
    expect(result).toMatchObject({ code: 0, stdout: expect.stringContaining('新值') });
    expect(readFileSync(hostPath('值 1.txt'), 'utf8')).toBe('新值');
  });

  test('a custom format passes bytes through cmd.exe, and a path cannot start a command', async () => {
    const script = 'const fs = require("fs"); process.stdout.write(fs.readFileSync(0).reverse());';
    writeFileSync(hostPath('reverse.cjs'), script);
    const command = `${WINDOWS_NODE_PATH} "${WINDOWS_WORK_DIR}\\reverse.cjs" %ZOOSCOPE_PATH%`;
    await wine.zooscope(['formats', 'add', 'reversed', '--decoder', command, '--encoder', command]);
    const data = Buffer.from('值\r\n\n\x1a\0');
    const result = await runConsole(
      `set -p -b --format reversed '/a&echo' ${data.toString('base64')}`,
      "get -b '/a&echo'",
    );
    expect(result).toMatchObject({ code: 0, stdout: expect.stringContaining(data.reverse().toString('base64')) });
  });

  test('History compacts its index, and a later console can undo the write', async () => {
    expect(await runConsole('create /history before')).toMatchObject({ code: 0 });
    const index = hostPath('home\\console\\history\\index.log');
    appendFileSync(index, '{"forget":[]}\n'.repeat(1_001));
    expect(await runConsole('set /history after')).toMatchObject({ code: 0 });
    const text = readFileSync(index, 'utf8');
    expect(text).not.toContain('forget');
    expect(readdirSync(hostPath('home\\console\\history')).filter((name) => name.startsWith('index'))).toEqual([
      'index.log',
    ]);
    const operationId = [...text.matchAll(/"operationId":"(\w+)"/g)].at(-1)?.[1] ?? '';
    expect(await runConsole(`undo ${getUndoId({ operationId })}`, 'get /history')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('before'),
    });
  });

  test('an export replaces a file, and an import restores the subtree', async () => {
    await runConsole('create /source 根', 'create /source/子 数据');
    const file = `${WINDOWS_WORK_DIR}\\导出 1.jsonl`;
    appendFileSync(wine.hostPath(file), 'an older file');
    expect(await wine.zooscope(['export', ready.connect, '/source', '-o', file, '--overwrite-file'])).toMatchObject({
      code: 0,
    });
    expect(await wine.zooscope(['import', file, ready.connect, '/copy'])).toMatchObject({ code: 0 });
    expect(await runConsole('get /copy/子')).toMatchObject({ code: 0, stdout: '数据' });
  });

  test('names that Windows does not allow survive a consistent export to a file and to a folder', async () => {
    const names = [
      'aux',
      'NUL.txt',
      'a:b',
      'A',
      'a',
      'dot.',
      '..\\up',
      'q?*',
      'longna~1',
      'long name',
      'x'.repeat(300),
    ];
    const client = await connectTestClient(ready.connect);
    await client.create('/names', null);
    for (const name of names) await client.create(`/names/${name}`, toUtf8Bytes(name));
    const source = ['export', ready.connect, '/names', '--consistent'];
    for (const args of [
      [...source, '-o', 'names.jsonl.gz'],
      [...source, '--format', 'dir', '-o', 'names'],
      ['diff', 'names', 'names.jsonl.gz'],
    ]) {
      const { code, stdout, stderr } = await wine.zooscope(args);
      expect(code, stdout + stderr).toBe(0);
    }
    await client.close();
    expect(readdirSync(hostPath('names'))).toHaveLength(names.length + 1);
  });

  test('an export to a reserved file name is refused', async () => {
    const result = await wine.zooscope(['export', ready.connect, '/', '-o', 'aux.jsonl']);
    expect(result).toMatchObject({ code: 2, stderr: expect.stringContaining('Windows reserves this name') });
    expect(existsSync(hostPath('aux.jsonl'))).toBe(false);
  });

  test('--stop ends all three servers, however the directory is spelled', async () => {
    expect(ready.servers).toHaveLength(3);
    const directory = ENSEMBLE.toUpperCase().replaceAll('\\', '/');
    expect(await wine.zooscope(['ensemble', '--stop', '--dir', directory])).toMatchObject({ code: 0, stderr: '' });
    for (const { client } of ready.servers) expect(await canListenOnPort(Number(client.split(':')[1]))).toBe(true);
  });
});
