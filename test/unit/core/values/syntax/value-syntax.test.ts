import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { DIRECT_PARSERS, findSyntaxHazard } from '#core/values/syntax/broken-value.ts';
import { findNewDuplicateKey } from '#core/values/syntax/duplicate-keys.ts';
import {
  findDuplicateKeyProblem,
  findValueSyntaxProblem,
  MAX_SYNTAX_CHECK_LENGTH,
  type ValueSyntaxInput,
} from '#core/values/syntax/value-syntax.ts';
import { findYamlFault } from '#core/values/syntax/yaml-syntax.ts';
import { createYamlChecker, YAML_CHECK_TIMEOUT_MS } from '#app/values/view/yaml-checker.ts';

const YAML = 'host: db\nport: 8080\n';
const check = (text: string, input: Partial<ValueSyntaxInput> = {}) =>
  findValueSyntaxProblem({ text, previous: YAML, path: '/a', ...input }, DIRECT_PARSERS);

describe('YAML', () => {
  test.each([
    ['host: db\nport: 8080: [x', 'colon', 2],
    ['a: 1\nb: [x\nc: 2\n', 'bracket', 2],
    ['a: 1\nb: {x: [1}\nc: 2\n', 'bracket', 2],
    ['a: 1\nb: "x\nc: "y"\n', 'quote', 2],
    ['a:\n\tb: 1\n', 'tab', 2],
    ['a:\n    b: 1\n  c: 2\n', 'indent', 3],
    ['a: 1\nport:8080\n', 'key', 2],
    ['a: 1\nb: "C:\\dir"\n', 'escape', 2],
    ['a: 1\nb: *.example.com\n', 'alias', 2],
    ['a: &x 1\n---\nb: *x\n', 'alias', 3],
    ['a: 1\nb: @secret\n', 'start', 2],
    ['a: 1\nb: ["x" "y"]\n', 'comma', 2],
    ['a: [\n1,\n2\n]\nb: c: d\n', 'colon', 5],
    ['a: 1\r\nb: c: d\r\n', 'colon', 2],
  ])('%j has the error %s on line %i', async (text, fault, line) => {
    expect(await check(text)).toMatchObject({ key: `yamlProblem.${fault}`, line, isNew: true });
  });

  test.each([
    `url: \${DB_URL:jdbc:mysql://db/shop}\nport: \${random.int[1,9]}`,
    'version: @project.version@\nlist: [@a@, @b-c@]',
    'a: 1\n---\na: 2\n...\n---\n',
    'a: !Ref b\nc: !!com.shop.Cart {d: 1}\ne: !!binary aGk=',
    'a: 1\na: 2',
    'a: &base {x: 1}\nb:\n  <<: *base',
    'a:\n  b: {\n"x": [1, # one ]\n2],\ny: it\'s\n}\nc: 1',
    'a:\n  b: "one\ntwo"\n',
    'a: "x"#comment',
    '# only a comment',
  ])('%j is accepted', async (text) => {
    expect(await check(text)).toBeNull();
  });

  test('an alias bomb is not expanded', async () => {
    const levels = Array.from(
      { length: 60 },
      (_, level) => `a${level + 1}: &a${level + 1} [${`*a${level},`.repeat(9)}]`,
    );
    expect(await check(['a0: &a0 x', ...levels].join('\n'))).toBeNull();
  });

  test('nesting that overflows the stack is an error', async () => {
    expect(await check(`a: ${'['.repeat(20_000)}${']'.repeat(20_000)}`)).toMatchObject({ key: 'yamlProblem.deep' });
  });
});

test.each([
  ['a=1\ndir=C:\\users', 2],
  ['a=1\\\n  #\\u12', 2],
  ['a=\\u00e9\nb=C:\\\\users\n# C:\\users\nno separator\na=2', undefined],
])('the properties %j have an error on line %s', async (text, line) => {
  expect((await check(text, { previous: 'a=1' }))?.line).toBe(line);
});

test.each([
  ['the stored JSON', '"a": 1}', { previous: '{"a": 1}' }, 'jsonProblem'],
  ['the stored XML', 'a></a>', { previous: '<a></a>' }, 'xmlProblem'],
  ['the stored YAML', 'port: 8080: [x', {}, 'yamlProblem'],
  ['the name', 'port: 8080: [x', { previous: '', path: '/app.yml' }, 'yamlProblem'],
  ['one stored line of YAML', 'port: 8080: [x', { previous: 'port: 8080\n' }, 'yamlProblem'],
  ['the editor', '[1', { previous: '[', shown: 'json' }, 'jsonProblem'],
  ['the new text', 'a: 1\nb: c: d', { previous: '' }, 'yamlProblem'],
  ['the user', '{"a"', { previous: '{}', selected: 'text' }, undefined],
  ['nothing', 'state: failed: timeout', { previous: 'ok' }, undefined],
] as const)('the format can come from %s', async (_source, text, input, key) => {
  expect((await check(text, input))?.key.split('.')[0]).toBe(key);
});

describe('a stored template', () => {
  test.each([
    'a: 1\n{{- if .Values.b }}\nb: {{ .Values.b }}:{{ .Values.c }}\n{{- end }}\n',
    '---\na: 1\n{% for x in y %}\nb: <%= x %>\n{% endfor %}\n',
    `{"a": 1, "port": \${port}}`,
    '<a><%= x %>1</a>',
  ])('%j can be edited', async (previous) => {
    expect(await check(previous.replace('1', '2'), { previous })).toBeNull();
  });

  test('is still checked outside its tags', async () => {
    const previous = 'a: {{ x }}:80\nb: 1\n';
    expect(await check(`${previous}c: d: e`, { previous })).toMatchObject({ line: 3, isNew: true });
  });

  test('is needed for a tag to be skipped', async () => {
    expect(await check('a: {{ x }}:80\nb: 1')).toMatchObject({ line: 1 });
    expect(await check(`{"a": \${x}}`, { previous: `{"a": "\${x}"}` })).toMatchObject({ line: 1 });
  });
});

describe('a character that only SnakeYAML rejects', () => {
  const findHazard = (previous: string | null, text: string) =>
    findSyntaxHazard({ path: '/a', data: encodeUtf8(text), previous: previous === null ? null : encodeUtf8(previous) });
  const WITH_TAB = `host: \${db}\n\t\nport: 8080\n`;

  test.each([
    ['host: db\nport:\t8081\n', 'strayTab', 'line 2, column 6: a tab'],
    ['host: db\n\t\nport: 8081\n', 'strayTab', 'line 2, column 1: a tab'],
    ['host: db\n\t# note\nport: 8081\n', 'strayTab', 'line 2, column 1: a tab'],
    ['host: db\nport: \x1b8081\n', 'strayControl', 'line 2, column 7: a control character'],
    ['host: db\nport: 8081\0\n', 'strayControl', 'line 2, column 11: a control character'],
    ['host: db\nport: [:8081]\n', 'strayIndicator', 'line 2, column 8: an unquoted ? or : between brackets'],
  ])('is reported in %j, which stays readable', async (text, fault, position) => {
    const detail = `invalid YAML at ${position}`;

    expect(await check(text)).toMatchObject({ key: `yamlProblem.${fault}`, line: 2, isNew: true });
    expect(await findHazard(YAML, text)).toEqual({ kind: 'brokenSyntax', detail });
    expect(await findHazard(null, text)).toEqual({ kind: 'invalidSyntax', detail });
    expect(findYamlFault(text)).toBeNull();
  });

  test.each([
    [WITH_TAB, WITH_TAB.replace('8080', '8081')],
    ['host: db\nport:\t8080\n', 'host: db\nport:\t8081\n'],
  ])('only warns if %j had one already', async (previous, text) => {
    expect(await check(text, { previous })).toMatchObject({ line: 2, isNew: false });
    expect(await findHazard(previous, text)).toMatchObject({ kind: 'invalidSyntax' });
  });

  test.each(['a: [x', `a: [\${x}]`, 'port: 1'])('does not excuse the new line %j', async (line) => {
    expect(await findHazard(WITH_TAB, WITH_TAB + line)).toMatchObject({
      kind: 'brokenSyntax',
      detail: expect.stringContaining('line 4') as string,
    });
  });

  test.each(['host: a\tb\t# c\td\nport: "\t"\n', '\0\0\0\x05'])('%j has none', async (text) => {
    expect(await findHazard(YAML, text)).toBeNull();
  });
});

test('an error that was already stored is marked, but is not new', async () => {
  const previous = 'Accept: */*\nHost: a\n';
  expect(await check(`Via: b\n${previous}`, { previous })).toMatchObject({ line: 2, isNew: false });
  expect(await check(`Via: *b\n${previous}`, { previous })).toMatchObject({ line: 1, isNew: true });
});

describe('a duplicate key', () => {
  const checkKeys = (previous: string, text: string) =>
    findDuplicateKeyProblem({ text, previous, path: '/a' }, (request) => Promise.resolve(findNewDuplicateKey(request)));

  test.each([
    ['shop:\n  a: 1\n', 'shop:\n  a: 1\nshop:\n  b: 2\n', 3, 1],
    ['{"a": 1}', '{"b": [{"a": 1,\n"\\u0061": 2}]}', 2, 1],
    ['a=1\nb=2', 'a=1\nb=2\nb = 3', 3, 2],
    ['a=1\n#---\na=2\nb=1', 'a=1\n#---\na=2\nb=1\na=3', 5, 3],
    ['a=1\nb=1', 'a=1\nb=1\n#------\na=2', 4, 1],
    ['', 'a: 1\n"a": 2', 2, 1],
    ['a=1\na=2\nb=1', 'a=1\na=2\na=3\nb=1\nb=2', 5, 4],
    ['x:\n  a: 1\n  a: 2\ny:\n  a: 1\n', 'x:\n  a: 1\n  a: 2\ny:\n  a: 1\n  a: 2\n', 6, 5],
  ])('is marked if %j becomes %j', async (previous, text, line, firstLine) => {
    expect(await checkKeys(previous, text)).toMatchObject({ key: 'duplicateKey', line, firstLine, isNew: true });
  });

  test.each([
    ['a: 1\na: 2\n', 'b: 0\na: 1\na: 3\n'],
    ['x:\n  a: 1\n  a: 2\n', 'y:\n  a: 1\n  a: 2\n'],
    [YAML, 'a: 1\n---\na: 2\n'],
    [YAML, 'a:\n- b: 1\n- b: 2\nb: 3\n'],
    [YAML, 'a: &a {x: 1}\nb:\n  <<: *a\n  <<: *a\n  x: 2\n'],
    ['a=1', 'a=1\n#a=2\nA=3'],
    ['a=1\nb=1\n#---\na=2\n', 'a=1\nb=1\n#---\na=2\nb=2\n'],
    ['a=1\r\nb=1\r\n', 'a=1\r\nb=\r\n!---\r\nb=2\r\n'],
    ['a=1', 'the first line\nthe second line\n'],
    ['server=a\nserver=b\n', 'server=a\nserver=b\nserver=c\n'],
    ['x:\n  a: 1\n  a: 2\n', 'x:\n  a: 0\n  a: 1\n  a: 2\n'],
    ['<a><b/></a>', '<a><b/><b/></a>'],
    [YAML, `a: 1\na: 2\n#${'x'.repeat(262_144)}`],
  ])('is not reported in case %#', async (previous, text) => {
    expect(await checkKeys(previous, text)).toBeNull();
  });

  test('is not searched for in an unedited value, so opening one starts no worker', async () => {
    const worker = vi.fn();
    await findDuplicateKeyProblem({ text: '{"a":1}', previous: '{"a":1}', path: '/a' }, worker);
    expect(worker).not.toHaveBeenCalled();
  });
});

test('a text above the limit is not checked', async () => {
  expect(await check('a: b: c'.padEnd(MAX_SYNTAX_CHECK_LENGTH + 1))).toBeNull();
});

test('a worker that takes too long is stopped, and the next check gets a new one', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const terminate = vi.fn();
  const startWorker = vi.fn(() => {
    const worker = {
      terminate,
      onmessage: (_event: unknown) => undefined,
      postMessage: (text: string) => void (text === 'slow' || worker.onmessage({ data: null })),
    };
    return worker as never;
  });
  const checkYaml = createYamlChecker(startWorker);
  const slow = findValueSyntaxProblem({ text: 'slow', previous: YAML, path: '/a' }, { ...DIRECT_PARSERS, checkYaml });
  const next = checkYaml('a: 1');
  await vi.advanceTimersByTimeAsync(YAML_CHECK_TIMEOUT_MS);
  expect(await slow).toMatchObject({ key: 'unchecked', isNew: false });
  expect(await next).toBeNull();
  expect([terminate.mock.calls.length, startWorker.mock.calls.length]).toEqual([1, 2]);
});
