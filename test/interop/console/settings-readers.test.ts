/** Checks that SnakeYAML, Spring Boot and java.util.Properties read what Zooscope writes as it was meant. */

import { expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { parseAddress } from '#core/model/setting-address.ts';
import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { replaceScalar } from '#core/values/fields/single-field.ts';
import { findYamlProblem } from '#core/values/syntax/yaml-syntax.ts';
import { createSettingsPair } from '../../support/random-settings.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { copyEachSetting, findWrongCopies, readAsApplications } from '../../support/settings-readers.ts';
import { YAML_DIALECT_SAMPLES } from '../../support/yaml-samples.ts';

const VALUES = [
  ...[
    'jdbc:mysql://db/shop?useSSL=false',
    ':8080',
    'db:5432',
    'a?b',
    '?a',
    '-a',
    '- a',
    '-',
    'a, b',
    'a]',
    '{a}',
    'a:',
  ],
  ...['012345', '089', '12:30', 'NO', 'on', 'True', '0.50', '1.5', '1e3', '1_000', '0x1F', '+1', '-0', '5', 'true', ''],
  ...['2026-01-31', 'Café', '订单😀', 'first #1', '#a', 'a: b', '=a', ' a ', 'C:\\users', 'a\nb', 'a\n', "it's", '"a"'],
  ...['*a', '&a', '!a', '|', '>', '%a', '@a@', '`a`', `\${a:b}`, '<<', '=', '---', 'a\tb', '\u0085'],
];
/** Each has the field `a`, `a[0]` or `a.b`, whose type is a string or none. */
const TEMPLATES = [
  ['yaml', 'a: x\nz: 1', 'a'],
  ['yaml', 'z: 1\na:', 'a'],
  ['yaml', "a: 'x' # note\r\nz: 1\r\n", 'a'],
  ['yaml', 'z: 1\na: |\n  x', 'a'],
  ['yaml', 'a: [x, y]\nz: 1', 'a[0]'],
  ['yaml', 'a: {b: x}\nz: 1', 'a.b'],
  ['yaml', 'a: {b: null, c: 1}\nz: 1', 'a.b'],
  ['properties', '# 注释\na=x\nz=1', 'a'],
  ['properties', 'a: x\nz: 1', 'a'],
  ['properties', 'a x\nz 1', 'a'],
  ['properties', 'z=1\na', 'a'],
] as const;
/** Between them, these have every kind of token. */
const DOCUMENTS = [
  `# head\nserver:\n  port: 8080 # http\n\n  name: "a b"\n  tag: 'c'\n  empty:\nlist:\n  - one two\n    three\n  - k: v\n`,
  'a: |\n  one\n\n  two\nb: >- # c\n  three\nc: &x\n  d: 1\ne: *x\n---\nf: "x\n  y"\ng: [\n  1,\n  2\n]',
  'a:\r\n  b: |\r\n    x\r\n  c: [d, "e", {}]\r\n',
];
const INSERTIONS = ['\t', '\n\t', '\t\n', '\n  \t\n', '\n\t# c\n', ...'\0\x1b\x7f\x86\ufeff\uffff\u00a0 #"%'];
const OTHER_TEXTS = [
  ...['a: [/b?c=d]', 'a: {b: :8080}', 'a: ["/b?c", b:8080]\nb: /b?c\nc: :8080', 'a: !!str\t1', '{\n\t"a": 1\n}'],
  ...['a: x\u2028y', 'a: "x\u2028y"', 'a: "x"\u2028\nb: y\x85', '# a\u2029b\nc: 1', '# a\n\ufeff# b\nc: 1', 'a: 😀'],
];

describeWithPrerequisites(['java', 'maven'], 'an application', () => {
  test('reads a typed value exactly as it was typed', async () => {
    const cases = TEMPLATES.flatMap(([syntax, template, key]) =>
      // An empty field has the empty value already, so nothing would be written.
      VALUES.filter((value) => value !== '' || !template.endsWith(':')).map((value) => {
        const task = replaceScalar(template, parseAddress(key)!, value, { name: `app.${syntax}` });
        const result = runSlicedTaskWithoutPausing(task);
        return { syntax, key, value, text: 'text' in result ? result.text : `refused: ${result.reason}` };
      }),
    );
    const readings = await readAsApplications(cases);

    const misread = cases.filter(({ key, value }, at) => {
      const { plain, spring } = readings[at]!;
      const isExact = spring?.[`1 ${key}`] === value && plain?.[`1 ${key}`]?.replace(/^\w+ /, '') === value;
      return !isExact || spring['1 z'] !== '1';
    });
    expect(misread).toEqual([]);
  }, 180_000);

  test('finds only the copied setting changed, and no difference after all are copied', async () => {
    const random = createSeededRandom(141);
    const copies = (['yaml', 'yaml', 'yaml', 'json', 'properties'] as const)
      .flatMap((syntax) => Array.from({ length: 40 }, () => createSettingsPair(random, syntax)))
      .flatMap(([left, right]) => [...copyEachSetting(left, right), ...copyEachSetting(right, left)]);

    const { wrong, checkedCount } = await findWrongCopies(copies);
    expect(wrong).toEqual([]);
    expect(checkedCount).toBeGreaterThan(1_000);
  }, 180_000);

  test('rejects exactly the YAML that the syntax check reports', async () => {
    const edited = DOCUMENTS.flatMap((text) =>
      Array.from({ length: text.length + 1 }, (_, at) =>
        INSERTIONS.map((inserted) => text.slice(0, at) + inserted + text.slice(at)),
      ),
    );
    const texts = [...edited.flat(), ...OTHER_TEXTS];
    const readings = await readAsApplications(texts.map((text) => ({ syntax: 'yaml', text })));
    const { accepted = [], rejected = [] } = Object.groupBy(texts, (_, at) =>
      readings[at]!.plain === null ? 'rejected' : 'accepted',
    );

    expect(rejected.filter((text) => findYamlProblem(text) === null)).toEqual([]);
    expect(accepted.filter((text) => findYamlProblem(text) !== null)).toEqual([]);
    expect(Math.min(accepted.length, rejected.length)).toBeGreaterThan(500);
  }, 180_000);

  test('SnakeYAML accepts and rejects the same samples as our parser', async () => {
    const { accepted, rejected } = YAML_DIALECT_SAMPLES;
    const texts = [...accepted, ...rejected].map(([text]) => text);
    const readings = await readAsApplications(texts.map((text) => ({ syntax: 'yaml', text })));

    expect(texts.filter((_, at) => readings[at]?.plain === null)).toEqual(rejected.map(([text]) => text));
  });
});
