/** Tests the readers of files that are not UTF-8. Each file must be decoded correctly or rejected, never garbled. */

import { Readable } from 'node:stream';
import { describe, expect, test } from 'vitest';
import { parseAppConfigFile } from '#app/connections/core/app-config/parse-app-config.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { EXPORT_WAS_EDITED_MESSAGE_KEY } from '#core/transfer/format/layout.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import { encodeValueLayers } from '#core/values/decode-value.ts';
import { haveLineEndingsChanged } from '#core/values/editable-text.ts';
import { decodeFileWithComments } from '#core/values/text-file.ts';
import { planConnectionImport } from '#features/connection-files/service/import-plan.ts';
import { readScriptCommands } from '#features/console/cli/input.ts';
import { parseAlertRules, removeRuleComments } from '#features/health/core/rules/rules-file.ts';
import { decodeLabScriptFile } from '#features/lab/core/script/parse.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { buildExportText, createInMemoryExportInput, createNodeRecord } from '../transfer/memory-export.ts';

const NOT_UTF8 = 'the text is not valid UTF-8. Save the file as UTF-8';
const HAS_NUL = 'the text has a NUL character';
const latin1 = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const gbk = (text: string): Uint8Array => encodeValueLayers(['gbk'], text);

test('a conversion of line endings is detected, but an added line is not', () => {
  expect(haveLineEndingsChanged('a\nb\r\n', 'a\r\nb\r\n')).toBe(true);
  expect(haveLineEndingsChanged('a\n', 'a\nb\n')).toBe(false);
  expect(haveLineEndingsChanged('a', 'a\nb')).toBe(false);
});

test('a lab script and a connection file in GBK are rejected with the line number', () => {
  expect(() => decodeLabScriptFile(gbk('# orders\ncreate /a 订单服务'))).toThrow(`line 2: ${NOT_UTF8}`);

  const file = gbk(JSON.stringify({ servers: [{ alias: '订单服务', url: 'zk1.test:2181' }] }));
  expect(() => planConnectionImport(file, [], undefined, 'a.json')).toThrow(`a.json: line 1: ${NOT_UTF8}`);
});

describe("ZooInspector's properties file", () => {
  const plan = (bytes: Uint8Array) => planConnectionImport(bytes, [], undefined, 'a.cfg');
  const settings = 'hosts=zk1:2181\nauthScheme=digest\nauthData=ann:';

  test.each([
    ['a Latin-1 value', latin1(`${settings}Köln`), 'Köln'],
    ['a Latin-1 comment', latin1(`# Grüße\n${settings}secret`), 'secret'],
    ['a GBK comment', gbk(`# 订单服务\n${settings}secret`), 'secret'],
  ])('is read with %s', (_what, bytes, password) => {
    expect(JSON.stringify(plan(bytes).entries[0]?.draft)).toContain(password);
  });

  test('is refused with a GBK value', () => {
    expect(() => plan(gbk(`${settings}订单服务`))).toThrow(`a.cfg: line 3: ${NOT_UTF8}`);
  });
});

test('only the comments of alert rules may have another encoding', () => {
  const { text, problem } = decodeFileWithComments(latin1('# Grüße\nin /a at least 1 # Köln'), removeRuleComments);
  expect([problem, parseAlertRules(text).problems]).toEqual([null, []]);

  const damaged = decodeFileWithComments(latin1('# Grüße\nin /café at least 1'), removeRuleComments);
  expect(damaged.problem?.text).toBe(`line 2: ${NOT_UTF8}`);
});

test.each([1, 5, 100])('a console script in chunks of %i bytes is refused with its invalid line', async (size) => {
  const bytes = Buffer.concat([encodeUtf8('ls /订\r\nls /\r\n'), latin1('ls /café/a\r\nls /')]);
  const chunks = [];
  for (let at = 0; at < bytes.length; at += size) chunks.push(bytes.subarray(at, at + size));

  const commands = Readable.from(readScriptCommands('a.zk', Readable.from(chunks)));
  await expect(commands.toArray()).rejects.toThrow(`a.zk: line 3: ${NOT_UTF8}`);
});

describe("an application's configuration", () => {
  test.each([
    '# 订单服务\nzookeeper.connect=zk1:2181\napp.title=订单服务',
    'zookeeper.connect=zk1:2181 # 订单服务',
    'dubbo:\n  registry:\n    address: zookeeper://zk1:2181?application=订单服务 # 注册中心',
  ])('is read if GBK is only in text that is not used: %j', (text) => {
    expect(parseAppConfigFile('a.properties', gbk(text))).toMatchObject({
      kind: 'found',
      ensembles: [{ connectString: 'zk1:2181' }],
    });
  });

  test.each([
    'zookeeper.connect=zk1:2181/订单服务\ndubbo.registry.address=zookeeper://zk2:2181',
    'zookeeper.connect=zk1:2181\nzookeeper.ssl.trustStore.location=/订单服务/ca.pem',
    'dubbo.registry.address=zookeeper://zk1:2181\ndubbo.registry.username=ann\ndubbo.registry.password=订单服务',
  ])('is refused if a used value is in GBK: %j', (text) => {
    expect(parseAppConfigFile('a.properties', encodeUtf8(text))).toMatchObject({ kind: 'found' });
    for (const name of ['a.properties', 'a.conf'])
      expect(parseAppConfigFile(name, gbk(text))).toHaveProperty('ensembles.0.isDamaged', true);
  });

  test('has a Latin-1 password only in a properties file', () => {
    const bytes = latin1(
      'dubbo.registry.address=zookeeper://zk1:2181\ndubbo.registry.username=ann\ndubbo.registry.password=Köln',
    );
    const config = parseAppConfigFile('a.properties', bytes);

    expect(config).toHaveProperty('ensembles.0.digest.password', 'Köln');
    expect(config).not.toHaveProperty('ensembles.0.isDamaged');
    expect(parseAppConfigFile('a.conf', bytes)).toHaveProperty('ensembles.0.isDamaged', true);
  });

  test('is refused in UTF-16 without a mark', () => {
    expect(parseAppConfigFile('a.properties', Buffer.from('zookeeper.connect=zk1:2181', 'utf16le'))).toEqual({
      kind: 'hasNul',
    });
  });
});

describe('an export', () => {
  const { text } = buildExportText([createNodeRecord(''), createNodeRecord('a', { data: encodeUtf8('café') })]);
  const validate = (bytes: Uint8Array, edited = false): Promise<unknown> =>
    validateExportFile({ ...createInMemoryExportInput(bytes), name: 'a.jsonl', edited }, tools, () => undefined);

  test.each([
    ['Latin-1', Buffer.from(text, 'latin1'), NOT_UTF8],
    ['UTF-16LE without a mark', Buffer.from(text, 'utf16le'), HAS_NUL],
    ['UTF-16BE without a mark', Buffer.from(text, 'utf16le').swap16(), HAS_NUL],
    ['UTF-16 with a lone surrogate', Buffer.from(`\ufeff${text.replace('é', '\ud800')}`, 'utf16le'), NOT_UTF8],
  ])('in %s is refused by name, even as edited', async (_what, bytes, cause) => {
    for (const edited of [false, true])
      await expect(validate(bytes, edited)).rejects.toThrow(new RegExp(`^a.jsonl: (line \\d: )?${cause}`));
  });

  test('with a UTF-8 mark and an invalid byte is refused with the line', async () => {
    await expect(validate(latin1(`\xef\xbb\xbf${text}`))).rejects.toThrow(`a.jsonl: line 3: ${NOT_UTF8}`);
  });

  test.each(['cafÃ©', 'caf??'])('whose text a shell has turned into %s fails its checksum', async (garbled) => {
    const failure = { code: 'BadExport', reason: { key: EXPORT_WAS_EDITED_MESSAGE_KEY } };
    await expect(validate(encodeUtf8(text.replace('café', garbled)))).rejects.toMatchObject(failure);
  });
});
