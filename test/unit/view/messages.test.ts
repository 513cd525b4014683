/** The languages say the same things, and no template says anything by itself. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse as parseVue } from 'vue/compiler-sfc';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { HINTS } from '../../../src/app/contract/hints.ts';
import { REASONS } from '../../../src/app/contract/reasons.ts';
import { ErrorCode, errorText } from '../../../src/core/model/error-code.ts';
import { socketReason } from '../../../src/platform/network/socket-reason.ts';
import { causeIn } from '../../../src/app/view/i18n/causes.ts';
import { i18n, languageFor } from '../../../src/app/view/i18n/i18n.ts';
import { zhCauses } from '../../../src/app/view/i18n/zh-cn/causes.ts';
import { en, zhCn } from '../../support/messages.ts';
import { textsOf } from './message-texts.ts';

const VIEW = join(import.meta.dirname, '../../../src/view');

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

  test('every row of the live feed has a word', () => {
    const told = sourcesOf('services').flatMap((text) => [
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

/** The sources below a folder of src, but those of the view's texts. */
function sourcesOf(folder: string): string[] {
  const files = readdirSync(join(VIEW, '..', folder), { recursive: true, encoding: 'utf8' });
  return files
    .filter((file) => file.endsWith('.ts') && !file.includes('i18n'))
    .map((file) => readFileSync(join(VIEW, '..', folder, file), 'utf8'));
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

  test('none is there for what nobody says any more', () => {
    const sources = [
      'client',
      'contract',
      'hosts',
      'lab',
      'model',
      'platform',
      'recipes',
      'services',
      'transfer',
      'view/api',
    ]
      .flatMap(sourcesOf)
      .join('\n');
    const parts = Object.keys(zhCauses)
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
  const files = readdirSync(VIEW, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.vue'))
    .sort();

  test('there are some', () => expect(files.length).toBeGreaterThan(30));

  test.each(files)('%s holds no literal text', (file) => {
    const { descriptor } = parseVue(readFileSync(join(VIEW, file), 'utf8'), { filename: file });
    const root = descriptor.template?.ast as TemplateNode | undefined;
    expect(root === undefined ? [] : literalsIn(root)).toEqual([]);
  });
});
