/** The languages say the same things, and no template says anything by itself. */

import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { parse as parseVue } from 'vue/compiler-sfc';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { HINTS } from '../../../src/app/contract/hints.ts';
import { REASONS } from '../../../src/app/contract/reasons.ts';
import { ErrorCode, errorText } from '../../../src/core/model/error-code.ts';
import { socketReason } from '../../../src/platform/network/socket-reason.ts';
import { causeIn, listCausePatterns } from '../../../src/app/view/i18n/causes.ts';
import { i18n, languageFor } from '../../../src/app/view/i18n/i18n.ts';
import { registerMessages } from '../../../src/app/view/i18n/messages.ts';
import { en, zhCn } from '../../support/messages.ts';
import { textsOf } from './message-texts.ts';

const SRC = join(import.meta.dirname, '../../../src');
/** Every file below src, with forward slashes. */
const sourceFiles = readdirSync(SRC, { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll(sep, '/'))
  .sort();
const MESSAGE_FILE = /\/view\/(i18n\/|messages\/|en\.ts|zh-cn\.ts)/;

const english = textsOf(en);
const chinese = textsOf(zhCn);
const parametersOf = (text: string): string[] => [...new Set(text.match(/\{\w+\}/g) ?? [])].sort();

describe('messages', () => {
  test('both languages have the same keys', () => {
    expect([...chinese.keys()].sort()).toEqual([...english.keys()].sort());
  });

  test('the same parameters stand in both', () => {
    for (const [key, text] of english)
      expect([key, parametersOf(chinese.get(key) ?? '')]).toEqual([key, parametersOf(text)]);
  });

  test('none is empty in one language only, and every one can be read by the message format', () => {
    onTestFinished(() => void (i18n.global.locale.value = 'en'));
    for (const [language, texts] of [
      ['en', english],
      ['zh-CN', chinese],
    ] as const) {
      i18n.global.locale.value = language;
      for (const [key, text] of texts) {
        expect([key, text === '']).toEqual([key, english.get(key) === '']);
        if (text !== '') expect(i18n.global.t(key, {}, { plural: 2 }), key).not.toBe(key);
      }
    }
  });

  test('every one compiles: a sign of the format that is meant as text stands in quotes', () => {
    const told = vi.spyOn(console, 'error').mockImplementation(() => undefined);
    const complaintsOf = (text: string): number => {
      told.mockClear();
      i18n.global.mergeLocaleMessage('en', { probe: text });
      i18n.global.t('probe', {}, { plural: 2, locale: 'en' });
      return told.mock.calls.length;
    };
    try {
      expect(complaintsOf('what stands before the @, and more')).toBeGreaterThan(0);
      const bad = [...english, ...chinese].filter(([, text]) => text !== '' && complaintsOf(text) > 0);
      expect(bad).toEqual([]);
    } finally {
      told.mockRestore();
    }
  });

  test('no English sentence was left in the Chinese', () => {
    const left = [...english].filter(([key, text]) => chinese.get(key) === text && /[a-z]+ [a-z]+ [a-z]+/i.test(text));
    expect(left.map(([key]) => key)).toEqual([]);
  });

  test('the Chinese calls the roles of servers what the servers call them', () => {
    const translated = [...chinese].filter(([, text]) => /领导者|追随者|跟随者|观察者/.test(text));
    expect(translated).toEqual([]);
  });

  test('every hint of the contract has a text', () => {
    for (const hint of HINTS) expect(english.has(hint), hint).toBe(true);
  });

  test('every reason of the contract has a text', () => {
    for (const name of REASONS) expect(english.has(`reason.${name}`), name).toBe(true);
  });

  test('every feature with English messages registers them under its own name', () => {
    const features = sourceFiles.flatMap((file) => /^features\/([^/]+)\/view\/en\.ts$/.exec(file)?.[1] ?? []);
    expect(features.length).toBeGreaterThan(10);
    for (const name of features)
      expect(en).toHaveProperty(name.replace(/-(.)/g, (_dash, letter: string) => letter.toUpperCase()));
  });

  test('the failure texts of features join those of the app', () => {
    for (const key of ['error.NoSuchMoment', 'hint.otherMoment', 'reason.limit.ensembles', 'reason.limit.jobs'])
      expect(i18n.global.te(key, 'en') && i18n.global.te(key, 'zh-CN'), key).toBe(true);
    expect([...english.keys()].filter((key) => /^\w+\.failures\./.test(key))).toEqual([]);
  });

  test('a namespace cannot be registered twice', () => {
    expect(() => registerMessages('quotas', { en: en.quotas, 'zh-CN': zhCn.quotas })).toThrow('already in use');
  });

  test('every row of the live feed has a word', () => {
    const told = sourcesOf(/\/service\//).flatMap((text) => [
      ...text.matchAll(/feed\s*\.add(Write\(|\(\{\s*kind: 'session',\s*type:)\s*'(\w+)'/g),
    ]);
    expect(told.length).toBeGreaterThan(5);
    for (const [, how, type] of told)
      expect(english.has(`panels.feedPanel.${how === 'Write(' ? 'wrote' : 'types'}.${type}`), type).toBe(true);
  });

  test('the language follows the first one that is known', () => {
    expect(languageFor(['zh-TW', 'en'])).toBe('zh-CN');
    expect(languageFor(['de', 'en-GB', 'zh'])).toBe('en');
    expect(languageFor(['de'])).toBe('en');
  });
});

/** The TypeScript sources whose path below src matches, except the message files. */
function sourcesOf(paths: RegExp): string[] {
  return sourceFiles
    .filter((file) => file.endsWith('.ts') && paths.test(file) && !MESSAGE_FILE.test(file))
    .map((file) => readFileSync(join(SRC, file), 'utf8'));
}

describe('technical causes', () => {
  const inChinese = (cause: string): string => causeIn('zh-CN', cause);
  const codes = [
    'ECONNREFUSED',
    'ECONNRESET',
    'EPIPE',
    'ETIMEDOUT',
    'EHOSTUNREACH',
    'ENETUNREACH',
    'ENETDOWN',
    'EACCES',
    'ENOTFOUND',
    'EAI_AGAIN',
  ];

  test('what sockets and servers answer is said in Chinese', () => {
    for (const code of codes)
      expect(inChinese(socketReason(Object.assign(new Error(code), { code }))), code).toMatch(/\p{Script=Han}/u);
    for (const code of Object.values(ErrorCode))
      expect(inChinese(errorText(code)), errorText(code)).toMatch(/\p{Script=Han}/u);
  });

  test('a cause within another one is found; names and what is not known stay', () => {
    expect(inChinese('zk1:2181: connection refused (nothing listens there)')).toBe(
      'zk1:2181: 连接被拒绝（该端口没有程序在监听）',
    );
    expect(inChinese('the connection was lost before the reply came: [::1]:2181: nothing was heard for 20 ms')).toBe(
      '收到响应前连接中断：[::1]:2181: 20 毫秒内没有收到任何数据',
    );
    expect(inChinese('zk1: the name is not known (ENOTFOUND)')).toBe('zk1: 名称未知 (ENOTFOUND)');
    expect(inChinese('ENOENT: no such file, open /a')).toBe('ENOENT: no such file, open /a');
    expect(causeIn('en', 'the connection was reset')).toBe('the connection was reset');
  });

  test('the causes of the Lab are matched before those of the app, and those of other features after them', () => {
    const patterns = listCausePatterns('zh-CN');
    expect(patterns[0]).toBe('line {n}: “{text}”: {cause}');
    expect(patterns.indexOf('its servers run: stop them first')).toBeGreaterThan(patterns.indexOf('interrupted'));
  });

  test('none is there for what nobody says any more', () => {
    // Causes come from the backend and the view's link to it. The embedded server only writes them to its log.
    const sources = sourcesOf(/^(?!server\/|.*\/view\/(?!api\/))/).join('\n');
    const parts = listCausePatterns('zh-CN')
      .flatMap((english) => english.split(/\{\w+\}/))
      .map((part) => part.trim());
    expect(parts.filter((part) => part !== '' && !sources.includes(part))).toEqual([]);
  });
});

interface TemplateNode {
  readonly type: number;
  readonly content?: unknown;
  readonly children?: readonly TemplateNode[];
  readonly props?: readonly {
    readonly type: number;
    readonly name: string;
    readonly value?: { readonly content: string };
  }[];
}

const TEXT = 2;
const ATTRIBUTE = 6;
/** Attributes that people read or hear. */
const SPOKEN = new Set([
  'alt',
  'aria-label',
  'confirm',
  'description',
  'hint',
  'label',
  'placeholder',
  'text',
  'title',
]);
const hasWords = (text: string): boolean => /\p{L}/u.test(text);

function literalsIn(node: TemplateNode): string[] {
  const own =
    node.type === TEXT && typeof node.content === 'string' && hasWords(node.content) ? [node.content.trim()] : [];
  const spoken = (node.props ?? [])
    .filter(({ type, name, value }) => type === ATTRIBUTE && SPOKEN.has(name) && hasWords(value?.content ?? ''))
    .map(({ name, value }) => `${name}="${value?.content ?? ''}"`);
  return [...own, ...spoken, ...(node.children ?? []).flatMap(literalsIn)];
}

describe('templates', () => {
  const files = sourceFiles.filter((file) => file.endsWith('.vue'));

  test('there are some', () => expect(files.length).toBeGreaterThan(200));

  test.each(files)('%s holds no literal text', (file) => {
    const { descriptor } = parseVue(readFileSync(join(SRC, file), 'utf8'), { filename: file });
    const root = descriptor.template?.ast as TemplateNode | undefined;
    expect(root === undefined ? [] : literalsIn(root)).toEqual([]);
  });
});
