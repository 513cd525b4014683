import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { FailureSchema } from '#app/shared/contract/shapes.ts';
import { toFailure } from '#app/shared/service/failure.ts';
import { backendTemplates, type BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import {
  defineMessages,
  fillTemplate,
  getErrorText,
  joinMessages,
  prefixMessage,
  type KeyedMessage,
} from '#core/base/keyed-message.ts';
import type { Incomplete } from '#app/shared/view/i18n/message-types.ts';
import { networkMessages } from '#core/messages/network.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { ConnectionLostError, KeeperError } from '#core/model/errors.ts';
import { DESKTOP_TEXTS } from '#app/shared/contract/desktop-texts.ts';
import { CONSOLE_TEXTS_EN } from '#features/console/core/texts/output.ts';
import { TIMELINE_TEXTS } from '#features/lab/core/narration/messages.ts';
import { getSocketErrorText } from '#platform/network/socket-error.ts';
import { translateBackendMessage } from '#test/support/messages.ts';

const SRC = fileURLToPath(new URL('../../../../../src', import.meta.url));
const sample = defineMessages('sample', { deleted: 'deleted {n} {n|znode|znodes} under {path}' });

test('a message has English text with the right plural form, and its parameters are not expanded again', () => {
  expect(sample.deleted({ n: 1, path: '/{n}$&' }).text).toBe('deleted 1 znode under /{n}$&');
  expect(sample.deleted({ n: 0, path: '/a' }).text).toBe('deleted 0 znodes under /a');
});

test.each([
  ['en', '{n|one|other}', { 0: 'other', 1: 'one', 21: 'other', '1,001': 'other' }],
  ['fr', '{n|one|other}', { 0: 'one', 1: 'one', 2: 'other' }],
  ['ru', '{n|one|few|many}', { 1: 'one', 3: 'few', 12: 'many', '1,021': 'one' }],
  ['ru', '{n|single|one|few|many|other}', { 1: 'single', 21: 'one', 3: 'few', 5: 'many', 1.5: 'other' }],
  ['ar', '{n|zero|one|two|few|many|other}', { 0: 'zero', 2: 'two', 3: 'few', 11: 'many', 100: 'other' }],
  ['zh-CN', '{n|single|{n} of them}', { 1: 'single', 2: '2 of them' }],
])('in %s, %s selects a form by the count', (language, template, expected) => {
  const actual = Object.keys(expected).map((n) => [n, fillTemplate(template, { n }, { language })]);
  expect(Object.fromEntries(actual)).toEqual(expected);
});

test('an incomplete translation may omit messages, but not parameters', () => {
  const candidates: Incomplete<BackendTranslations<typeof sample>>[] = [
    { messages: {} },
    // @ts-expect-error -- The parameter `path` is missing.
    { messages: { deleted: 'удалено: {n}' } },
  ];
  expect(candidates).toHaveLength(2);
});

test('a translation that lacks a message or a parameter does not compile', () => {
  const candidates: BackendTranslations<typeof sample>['messages'][] = [
    { deleted: '已删除 {path} 下的 {n} 个节点' },
    // @ts-expect-error -- The parameter `path` is missing.
    { deleted: '已删除 {n} 个节点' },
    // @ts-expect-error -- The message is missing.
    {},
  ];
  expect(candidates).toHaveLength(3);
});

test('an error stays English, and its nested messages reach the UI with their keys', () => {
  const causes = joinMessages('semicolon', [networkMessages.noResponse({ ms: 20 }), 'EPROTO from the system']);
  const error = new ConnectionLostError(prefixMessage('zk1:2181', causes), false);
  const { message, messageKeyed } = v.parse(FailureSchema, JSON.parse(JSON.stringify(toFailure(error))));
  expect(message).toBe('zk1:2181: no response within 20 ms; EPROTO from the system');
  expect(translateBackendMessage('en', messageKeyed ?? '')).toBe(message);
  expect(translateBackendMessage('zh-CN', messageKeyed ?? '')).toBe(
    'zk1:2181：20 毫秒内未收到响应；EPROTO from the system',
  );
});

test('every server error names its code in both languages', () => {
  for (const [name, code] of Object.entries(ErrorCode).filter(([, code]) => code !== ErrorCode.Ok)) {
    const { text } = new KeeperError(code, '/a');
    expect(translateBackendMessage('en', text)).toMatch(new RegExp(`\\(${name}\\): /a$`, 'i'));
    expect(translateBackendMessage('zh-CN', text)).toMatch(new RegExp(`\\p{Script=Han}.*（${name}）：/a$`, 'iu'));
  }
});

test('socket errors are translated, and unknown text from the system stays unchanged', () => {
  const failWith = (code: string): Error => Object.assign(new Error(`${code} from the system`), { code });
  const error = new AggregateError(['ECONNREFUSED', 'ENETUNREACH', 'ECONNREFUSED', 'EPROTO'].map(failWith));
  expect(translateBackendMessage('zh-CN', getSocketErrorText(error))).toBe(
    '连接被拒绝；网络不可达；EPROTO from the system',
  );
});

test('a failed system call is translated when it is nested, and keeps its English text', () => {
  const path = join(SRC, 'missing');
  let error: unknown;
  try {
    readFileSync(path);
  } catch (thrown) {
    error = thrown;
  }
  const message = prefixMessage('zk1', getErrorText(error));
  expect(translateBackendMessage('en', message)).toBe(`zk1: ${(error as Error).message}`);
  expect(translateBackendMessage('zh-CN', message)).toBe(`zk1：${path}：文件或文件夹不存在（ENOENT）`);
});

test('an error whose message was replaced drops its outdated key', () => {
  const error = new ConnectionLostError(networkMessages.reset(), false);
  error.message = 'replaced';
  expect(getErrorText(error)).toBe('replaced');
});

test('a key without a translation, such as one that another release stored, is shown in English', () => {
  expect(translateBackendMessage('zh-CN', sample.deleted({ n: 2, path: '/a' }))).toBe('deleted 2 znodes under /a');
});

/** Returns every message without parameters, so that its text is its template. */
async function listMessages(): Promise<KeyedMessage[]> {
  const messages: KeyedMessage[] = [];
  for (const file of readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts'))) {
    const source = readFileSync(join(SRC, file), 'utf8');
    for (const [, name = ''] of source.matchAll(/const (\w+) = defineMessages\(/g)) {
      const exported = (await import(pathToFileURL(join(SRC, file)).href)) as Record<string, object>;
      for (const create of Object.values(exported[name] as Record<string, () => KeyedMessage>)) messages.push(create());
    }
  }
  return messages;
}

/** Returns the message keys of the lenses' texts. */
async function listLensKeys(): Promise<string[]> {
  const folder = join(SRC, 'features/lenses/core');
  const keys: string[] = [];
  for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.ts'),
  )) {
    for (const [, name = ''] of readFileSync(join(folder, file), 'utf8').matchAll(/const (\w+) = defineLensTexts\(/g)) {
      const exported = (await import(pathToFileURL(join(folder, file)).href)) as Record<string, object>;
      keys.push(...(JSON.stringify(exported[name]).match(/(?<="messageKey":")[^"]+/g) ?? []));
    }
  }
  return keys;
}

test('the window names a flag only together with the command that takes it', async () => {
  // Traffic does not show its message. Only commands and the console give advice about hazards.
  const texts = (await listMessages())
    .filter(({ key }) => key !== 'trafficCounters.noAdminReply' && !key.startsWith('hazardAdvice.'))
    .map((message) => prefixMessage(message.key, message))
    .flatMap((nested) => [translateBackendMessage('en', nested), translateBackendMessage('zh-CN', nested)]);
  expect(texts.filter((text) => /--[a-z]/.test(text) && !/(zooscope |kubectl|journalctl).*--/.test(text))).toEqual([]);
});

test('every catalog has registered Chinese messages with the same keys and parameters', async () => {
  const listParams = (template: string): string[] => [...new Set(template.match(/(?<=\{)\w+(?=[|}])/g))].sort();
  const tables = { consoleOutput: CONSOLE_TEXTS_EN, desktop: DESKTOP_TEXTS, labTimeline: TIMELINE_TEXTS };
  const english = [
    ...(await listMessages()).map(({ key, text }) => [key, listParams(text)]),
    ...Object.entries(tables).flatMap(([area, templates]) =>
      Object.entries(templates).map(([name, template]) => [`${area}.${name}`, listParams(template)]),
    ),
  ];
  const chinese = Object.entries(backendTemplates['zh-CN'] ?? {}).flatMap(([area, templates]) =>
    Object.entries(templates).map(([name, template]) => [`${area}.${name}`, listParams(template)]),
  );
  expect(english.length).toBeGreaterThan(10);
  // A lens offers more parameters than its English texts use, so only its keys are compared.
  const lensKeys = await listLensKeys();
  const isLensText = ([key]: unknown[]): boolean => lensKeys.includes(String(key));
  expect(
    chinese
      .filter(isLensText)
      .map(([key]) => key)
      .sort(),
  ).toEqual(lensKeys.sort());
  expect(chinese.filter((entry) => !isLensText(entry)).sort()).toEqual(english.sort());
});
