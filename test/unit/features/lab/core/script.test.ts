/** Tests the parsing of valid and invalid Lab scripts. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom, type Random } from '#core/base/random.ts';
import { labErrors } from '#features/lab/core/messages.ts';
import { LAB_SCRIPT_GRAMMAR } from '#features/lab/core/script/grammar.ts';
import {
  MAX_REPORTED_SCRIPT_ERRORS,
  parseLabScript,
  parseLabScriptLeniently,
  decodeLabScriptFile,
} from '#features/lab/core/script/parse.ts';
import { getLabScriptEnsembleConfig } from '#features/lab/core/script/ensemble-config.ts';
import { WALKTHROUGHS } from '#features/lab/core/walkthroughs/walkthroughs.ts';
import { quoteCommandArgument } from '#core/model/command-tokenizer.ts';
import { getErrorText, joinMessages } from '#core/base/keyed-message.ts';
import { translateBackendMessage } from '#test/support/messages.ts';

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
  ['kil 1', 'line 1: “kil 1”: invalid step'],
  ['wait 5', 'such as 200ms'],
  ['kill old', '“old” is not defined'],
  ['kill 4', 'the server ID must be from 1 to 3'],
  ['kill 1\nservers 5', 'line 2: “servers 5”: ensemble settings must come before'],
  ['servers 12', 'from 2 to 9'],
  ['client A; expect A never said “working”', 'curly quotes'],
  ['exec echo "a', 'unclosed quote or a trailing backslash (")'],
])('the script %j is rejected before it runs', (script, message) => {
  expect(() => getLabScriptEnsembleConfig(parseLabScript(script))).toThrow(message);
});

function listErrors(script: string, language: 'en' | 'zh-CN' = 'en'): string[] {
  try {
    const { steps, mistakes } = parseLabScriptLeniently(script);
    getLabScriptEnsembleConfig(steps, mistakes);
    return [];
  } catch (error) {
    return translateBackendMessage(language, getErrorText(error)).split('\n');
  }
}

test.each([
  ['expect b say working', 'invalid step. Did you mean “expect b says working”?'],
  ['expect b "have lock"', 'invalid step. Did you mean “expect b says "have lock"”?'],
  ['expect 1 leader', 'invalid step. Did you mean “expect 1 is leader”?'],
  ['cut sever of b', 'invalid step. Did you mean “cut server of b”?'],
  ['expect b say have lock', 'invalid syntax. Expected “expect CLIENT says TEXT [within TIME]”. TIME'],
  [
    'expect b does not say working',
    'invalid syntax. Expected “expect CLIENT does not say TEXT [after SUCCESSOR] for TIME”. TIME',
  ],
  ['expect b to work well', 'an expect step must contain one of these keywords: leader, is,'],
  ['spawn c on 1', 'invalid syntax. Expected “spawn NAME [on WHO] COMMAND...”'],
  ['spawn c on 4 node', 'the server ID must be from 1 to 3'],
  ['kill leder', 'the name “leder” is not defined. Did you mean “leader”?'],
  ['name b as s', 'b is not a server. To refer to the server that it is connected to, use “server of b”'],
  ['expect b is leader', 'b is not a server. To refer'],
  ['restart b', 'b is not a server. To start it again, use a “spawn” step'],
  [
    'cut b as s; heal s',
    'the name “s” is not defined, because “as” can name only a server. Use “name server of b as s”',
  ],
  ['name 1 as s; cut server of s', 's is not a client or a program'],
  ['expect b does not say x after b for 1s', 'the “after” clause must name a client or program other than b'],
])('the error for %j suggests a correction', (line, hint) => {
  expect(listErrors(`spawn b node\n${line}`)).toEqual([expect.stringContaining(`”: ${hint}`)]);
});

test('all invalid lines are reported together, in both languages, without follow-on errors', () => {
  const script =
    'servers 12\nspwan a node\nkil leader as old\nstart old\nkill 13\npause aa\nspawn b "node\nname 1 2 as s\ncut b s\nname a as t\nheal t';
  const errors = listErrors(script);
  expect(errors.map((line) => /\d+/.exec(line)?.[0]).join()).toBe('1,2,3,5,6,7,8,10');
  expect(listErrors(script, 'zh-CN').slice(4)).toEqual(
    Array.from({ length: 4 }, (): unknown => expect.stringMatching(/^第 \d+ 行：“.*”：.*\p{Script=Han}/u)),
  );
  const many = listErrors('kil 1\n'.repeat(100_000));
  expect([many.length, many.at(-1)]).toEqual([
    MAX_REPORTED_SCRIPT_ERRORS + 1,
    'the script has more errors. Only the first 20 are shown',
  ]);
  expect(listErrors('kil 1\n'.repeat(30), 'zh-CN').join('\n')).not.toMatch(/invalid|errors/);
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

test(
  'a line with a corrupted token parses as one step, or is rejected with its number and a Chinese reason',
  { tags: 'slow' },
  () => {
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
        outcome = translateBackendMessage('zh-CN', getErrorText(error));
      }
      expect(outcome).toMatch(/^1 step$|^第 2 行：“.*”：\p{Script=Han}(?!.* (must be|is a) )/u);
    }
  },
);

test('a failed step is translated into Chinese, including the state of each server', () => {
  const servers = joinMessages('comma', [labErrors.killed({ id: 1 }), labErrors.looking({ id: 2 })]);
  const cause = labErrors.timedOut({ seconds: 1, cause: labErrors.noLeader({ servers }) });
  expect(translateBackendMessage('zh-CN', labErrors.atLine({ line: 3, text: 'expect leader', cause }))).toBe(
    '第 3 行：“expect leader”：等待 1 秒后超时：当前没有任何 Leader 获得过半支持（服务器 1 已被强制终止，服务器 2 处于 LOOKING 状态）',
  );
});
