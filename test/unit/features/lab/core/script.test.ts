/** Tests the parsing of valid and invalid Lab scripts. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom, type Random } from '../../../../../src/core/base/random.ts';
import { LAB_SCRIPT_GRAMMAR } from '../../../../../src/features/lab/core/script/grammar.ts';
import {
  MAX_REPORTED_SCRIPT_ERRORS,
  parseLabScript,
  parseLabScriptLeniently,
  decodeLabScriptFile,
} from '../../../../../src/features/lab/core/script/parse.ts';
import { getLabScriptEnsembleConfig } from '../../../../../src/features/lab/core/script/ensemble-config.ts';
import { WALKTHROUGHS } from '../../../../../src/features/lab/core/walkthroughs/walkthroughs.ts';
import { quoteCommandArgument } from '../../../../../src/core/model/command-tokenizer.ts';
import type { UsageError } from '../../../../../src/core/model/errors.ts';
import { translateErrorCause } from '../../../../../src/app/view/i18n/causes.ts';
import '../../../../../src/features/lab/view/messages.ts';

test('the parser ignores case, whitespace, comments and line-ending style', () => {
  expect(
    parseLabScript('\ufeff# why\r\n  KILL Leader as old \r\n\r\nslow\told 2 1.5s # late\rclient A; A create -e /x &'),
  ).toMatchObject([
    { line: 2, choice: 'kill', who: ['leader'], name: 'old' },
    { line: 4, who: ['old'], others: ['2'], ms: 1_500 },
    { form: 'client' },
    { path: '/x', value: null, flags: ['create', '-e', '&'] },
  ]);
});

test.each([
  ['kil 1', 'line 1: “kil 1”: there is no such step'],
  ['wait 5', 'TIME is as 200ms'],
  ['kill old', 'nobody is called old'],
  ['kill 4', 'the servers are 1 to 3'],
  ['kill 1\nservers 5', 'line 2: “servers 5”: it has to stand before'],
  ['servers 12', 'from 2 to 9'],
  ['client A; expect A never said “working”', 'curly quotes'],
  ['exec echo "a', 'ends within "'],
])('the script %j is rejected before it runs', (script, message) => {
  expect(() => getLabScriptEnsembleConfig(parseLabScript(script))).toThrow(message);
});

function listErrors(script: string): string[] {
  try {
    const { steps, mistakes } = parseLabScriptLeniently(script);
    getLabScriptEnsembleConfig(steps, mistakes);
    return [];
  } catch (error) {
    return (error as UsageError).message.split('\n');
  }
}

test.each([
  ['expect b say working', 'there is no such step; did you mean “expect b says working”?'],
  ['expect b "have lock"', 'there is no such step; did you mean “expect b says "have lock"”?'],
  ['expect 1 leader', 'there is no such step; did you mean “expect 1 is leader”?'],
  ['cut sever of b', 'there is no such step; did you mean “cut server of b”?'],
  ['expect b say have lock', 'write “expect CLIENT says TEXT [within TIME]”; TIME'],
  ['expect b does not say working', 'write “expect CLIENT does not say TEXT [after SUCCESSOR] for TIME”; TIME'],
  ['expect b to work well', 'an expectation has one of these: leader, is,'],
  ['spawn c on 1', 'write “spawn NAME [on WHO] COMMAND...”'],
  ['spawn c on 4 node', 'the servers are 1 to 3'],
  ['kill leder', 'nobody is called leder; did you mean “leader”?'],
  ['name b as s', 'b is no server: for the one that it is connected to, write “server of b”'],
  ['expect b is leader', 'b is no server: for the one'],
  ['restart b', 'b is no server: begin it anew with spawn'],
  ['cut b as s; heal s', 'nobody is called s; only a server is named by as: write “name server of b as s”'],
  ['name 1 as s; cut server of s', 's is no client and no program'],
  ['expect b does not say x after b for 1s', 'b cannot be its own successor'],
])('the error for %j suggests a correction', (line, hint) => {
  expect(listErrors(`spawn b node\n${line}`)).toEqual([expect.stringContaining(`”: ${hint}`)]);
});

test('all invalid lines are reported together, in both languages, without follow-on errors', () => {
  const errors = listErrors(
    'servers 12\nspwan a node\nkil leader as old\nstart old\nkill 13\npause aa\nspawn b "node\nname 1 2 as s\ncut b s\nname a as t\nheal t',
  );
  expect(errors.map((line) => /\d+/.exec(line)?.[0]).join()).toBe('1,2,3,5,6,7,8,10');
  expect(translateErrorCause('zh-CN', errors.slice(4).join('\n')).split('\n')).toEqual(
    Array.from({ length: 4 }, (): unknown => expect.stringMatching(/^第 \d+ 行：“.*”：.*\p{Script=Han}/u)),
  );
  const many = listErrors('kil 1\n'.repeat(100_000));
  expect([many.length, many.at(-1)]).toEqual([MAX_REPORTED_SCRIPT_ERRORS + 1, 'there are more mistakes than these 20']);
  expect(translateErrorCause('zh-CN', many.join('\n'))).not.toMatch(/there/);
});

test('“server” and “of” can be used as names', () => {
  expect(
    parseLabScript('client server; name 1 as of; cut server of as x; spawn p on server of server ./on 1').slice(2),
  ).toMatchObject([
    { who: ['server'], others: ['of'] },
    { who: ['server of server'], command: ['./on', '1'] },
  ]);
});

test('every walkthrough script parses without errors', () => {
  for (const { setup, steps } of WALKTHROUGHS)
    expect(parseLabScriptLeniently([...setup, ...steps.flatMap(({ script }) => script)].join('\n')).mistakes).toEqual(
      [],
    );
});

test('walkthroughs have the same answers and server placeholders in both languages', () => {
  const servers = (texts: object): Set<string> => new Set(JSON.stringify(texts).match(/\{\w+\}/g));
  for (const { en, 'zh-CN': zh } of WALKTHROUGHS.flatMap(({ steps }) => steps)) {
    expect([zh.answers.length, servers(zh)]).toEqual([en.answers.length, servers(en)]);
  }
});

test('a stored script still parses, also in UTF-16 with CRLF', () => {
  const text = readFileSync(new URL('../../../../vectors/stored/f23f796/lost-write.lab', import.meta.url), 'utf8');
  const steps = parseLabScript(text);
  expect(steps.map(({ form }) => form).join(' ')).toBe(
    'tick client client create read set cut set wait process expectLeader heal process expectRole expectNode',
  );
  expect(parseLabScript(decodeLabScriptFile(Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')))).toEqual(
    steps,
  );
});

const pick = (random: Random, items: readonly string[]): string => items[randomIntBelow(random, items.length)] ?? '';
const SAMPLES: Readonly<Record<string, string>> = {
  WHO: '1|leader|A|server of A',
  OTHER: '2|follower|Server OF A',
  SUCCESSOR: 'Z',
  GROUP: '1|1,A',
  OTHERS: '2,3',
  NAME: 'B|旧',
  CLIENT: 'A',
  PATH: '/|/a/b',
  TIME: '0s|1.5min',
  COUNT: '0|3',
  PERCENT: '20%',
  'COMMAND...': 'node -v',
};

/** Generates a random line that matches a usage pattern of the grammar. */
function generateLine(random: Random, usage: string, value: string): string[] {
  const tokens = usage.replace(/ \[([^\]]+)\]/g, (_whole, part: string) => pick(random, ['', ` ${part}`])).split(' ');
  return tokens.map((token) =>
    token === 'VALUE' || token === 'TEXT'
      ? quoteCommandArgument(value)
      : pick(random, (SAMPLES[token] ?? token).split('|')),
  );
}

test('every generated line parses as its grammar form, and quoted text round-trips', () => {
  const random = createSeededRandom(1);
  for (const [form, usage] of Object.entries(LAB_SCRIPT_GRAMMAR)) {
    for (let run = 0; run < 40; run++) {
      const value = Array.from({ length: 1 + randomIntBelow(random, 4) }, () =>
        pick(random, [...'x &#;"\'\\\n“锁{$']),
      ).join('');
      const tokens = generateLine(random, usage, value);
      const line = tokens.join(pick(random, [' ', '\t', '\u00a0 ']));
      expect(parseLabScript(line, ['A', 'Z']), line).toMatchObject([
        { form, value: tokens.includes(quoteCommandArgument(value)) ? value : null },
      ]);
    }
  }
});

test('a line with a corrupted token parses as one step, or is rejected with its number and a Chinese reason', () => {
  const random = createSeededRandom(2);
  for (let run = 0; run < 1_000; run++) {
    const tokens = generateLine(random, pick(random, Object.values(LAB_SCRIPT_GRAMMAR)), 'get /x: 1');
    tokens.splice(
      randomIntBelow(random, tokens.length),
      randomIntBelow(random, 2),
      pick(random, ['constructor', '"', '-1', '“a”', '5', 'as', '&']),
    );
    let outcome: string;
    try {
      outcome = `${parseLabScript(`\n${tokens.join(' ')}`, ['A', 'Z']).length} step`;
    } catch (error) {
      outcome = translateErrorCause('zh-CN', (error as UsageError).message);
    }
    expect(outcome).toMatch(/^1 step$|^第 2 行：“.*”：\p{Script=Han}(?!.* (is as|stands in|is a) )/u);
  }
});

test('a failed step is translated into Chinese, including the state of each server', () => {
  expect(
    translateErrorCause(
      'zh-CN',
      'line 3: “expect leader within 1s”: after 1 s, nobody leads a quorum: server 1 is killed, server 2 has crashed, server 3 looks for a leader',
    ),
  ).toBe(
    '第 3 行：“expect leader within 1s”：1 秒后，没有拥有法定多数的 leader：服务器 1 已被杀掉，服务器 2 已崩溃，服务器 3 正在寻找 leader',
  );
});
