import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { parse as parseYaml, stringify as toYaml } from 'yaml';
import { MAX_MERGE_SIBLINGS, mergeText } from '#app/values/core/merge-text.ts';
import { findYamlFault } from '#app/values/core/yaml-syntax.ts';
import { mergeValues } from '#app/values/view/merge-values.ts';
import { ORDINARY_VALUES } from '../../../../support/ordinary-values.ts';

vi.mock('#app/values/view/yaml-checker.ts', () => ({
  checkYamlInWorker: (text: string) => Promise.resolve(text.includes('slow') ? 'unchecked' : findYamlFault(text)),
}));

async function merge(base: string, mine: string, theirs: string): Promise<string | null> {
  const merged = await mergeValues([Buffer.from(base), Buffer.from(mine), Buffer.from(theirs)]);
  return merged && String(Buffer.from(merged.data));
}

test.each([
  ['distant lines', 'A\nb\nc', 'a\nb\nC', 'A\nb\nC'],
  ['adjacent lines with names', 'a 1\nb\nc', 'a\nb 2\nc', 'a 1\nb 2\nc'],
  ['adjacent lines without names', 'A\nb\nc', 'a\nB\nc', null],
  ['an insertion and a deletion', 'new\na\nb\nc', 'a\nb', 'new\na\nb'],
  ['the same change', 'A\nb\nC', 'A\nb\nc', 'A\nb\nC'],
  ['the same line', 'a\nmine\nc', 'a\ntheirs\nc', null],
  ['a change and a deletion of one line', 'a\nB\nc', 'a\nc', null],
  ['a move and a deletion of one line', 'b\nc\na', 'b\nc', null],
  ['two insertions in one place', 'a\nb\nc\nd', 'a\nb\nc\ne', null],
])('a merge of %s keeps both changes or is refused', (_case, mine, theirs, merged) => {
  expect(mergeText(['a\nb\nc', mine, theirs])).toBe(merged);
});

test('repetitive text is merged up to the limit', () => {
  const body = '\nx\ny'.repeat(MAX_MERGE_SIBLINGS / 2 - 1);
  expect(mergeText([`a${body}\nz`, `A${body}\nz`, `a${body}\nZ`])).toBe(`A${body}\nZ`);
  expect(mergeText([`a${body}\nz`, `A${body}\nz`, `a${body}\nz\n`])).toBeNull();
});

test('a merge keeps the compression and the line endings, and refuses another encoding, null and binary data', async () => {
  const base = gzipSync('a=1\r\nb=1\r\n');
  const mine = gzipSync('a=2\r\nb=1\r\n');
  const merged = await mergeValues([base, mine, gzipSync('a=1\r\nb=2\r\n')]);
  expect(String(gunzipSync(merged!.data))).toBe('a=2\r\nb=2\r\n');
  expect(await mergeValues([base, mine, Buffer.from('a=1\r\nb=2\r\n')])).toBeNull();
  expect(await mergeValues([base, mine, null])).toBeNull();
  expect(await mergeValues([Uint8Array.of(0, 10, 0), Uint8Array.of(1, 10, 0), Uint8Array.of(0, 10, 1)])).toBeNull();
});

const toHadoop = (name: string, value: unknown): string =>
  `  <property>\n    <name>${name}</name>\n    <value>${String(value)}</value>\n  </property>\n`;

const BASES = {
  json: '{"id":9007199254740993,"isr":[1,2,3],"db":{"a":"\\u8ba2","b":1.0},"rules":[{"x":1},{"y":2},{"z":3}]}',
  spaced: '{"a": 1, "b": {}, "c": 3}',
  properties: ORDINARY_VALUES['/config/orders/db.properties'],
  crlf: ORDINARY_VALUES['/config/orders/db-crlf.properties'],
  yaml: ORDINARY_VALUES['/config/token-service/application.yml'],
  lists: 'base: &b 1\nhosts:\n- h: a\n  w: 1\n  x: 1\nports: [\n  1,\n  2,\n  3\n]\nend: 0\n',
  xml: ORDINARY_VALUES['/config/orders/ds.xml'],
  hadoop: `<configuration>\n${toHadoop('a', 'v1')}${toHadoop('b', 'v2')}${toHadoop('c', 'v3')}</configuration>\n`,
  solr: "<schema>\n  <field name='a' type='int'/>\n  <field name='b' type='long'/>\n</schema>\n",
  indexed: 'up[0].host=web1\nup[0].weight=1\nup[1].host=web2\nup[1].weight=2\nport=80\n',
  ini: '[a]\nport=1\n[b]\nport=1\nmax=2\n',
  tsv: 'eur\t1.0\nusd\t1.1\n',
};
type Replacement = [string, string];

test.each<[keyof typeof BASES, string, Replacement, Replacement, boolean]>([
  ['json', 'different fields', ['993', '995'], ['1.0', '2.0'], true],
  ['json', 'a changed field and one added after it', ['1.0', '2.0'], ['},"rules', ',"c":[]},"rules'], true],
  ['json', 'a deleted field and an added one', [',"b":1.0', ''], ['{"id', '{"new":{},"id'], true],
  ['json', 'a field and the final newline', ['993', '995'], [']}', ']}\n'], true],
  ['json', 'irregular spacing', ['993', '995 '], ['1.0', '2'], true],
  ['json', 'a list and a field', ['{"x":1},', ''], ['1.0', '2'], true],
  ['json', 'the same field', ['1.0', '2'], ['1.0', '3'], false],
  ['json', 'one list of scalars', ['[1,', '[4,'], [',3]', ',4]'], false],
  ['json', 'different objects of a list', ['"x":1', '"x":5'], ['"z":3', '"z":6'], false],
  [
    'json',
    'a removed and a moved object',
    ['{"x":1},', ''],
    ['{"x":1},{"y":2},{"z":3}', '{"y":2},{"z":3},{"x":1}'],
    false,
  ],
  ['json', 'a changed and a deleted field', ['1.0', '2'], [',"b":1.0', ''], false],
  ['json', 'one name, added in two places', ['{"id', '{"n":1,"id'], [']}', '],"n":2}'], false],
  ['json', 'one name in two spellings', ['{"id', '{"\\u006e":1,"id'], [']}', '],"n":2}'], false],
  ['json', 'a broken and a valid field', ['993', '993x'], ['1.0', '2'], false],
  ['spaced', 'the first field and one added before it', ['1', '2'], ['{', '{"n": 0, '], true],
  ['properties', 'adjacent settings', ['/login', '/in'], ['/token', '/t'], true],
  ['properties', 'a setting and its comment', ['db1', 'db2'], ['orders database', 'orders'], true],
  ['properties', 'a disabled setting and the next one', ['auth.token', '#auth.token'], ['=20', '=30'], true],
  ['properties', 'two new settings', ['db.pass', 'timeout=5\ndb.pass'], ['pool', 'retries=9\npool'], true],
  ['properties', 'one new setting', ['db.pass', 'timeout=5\ndb.pass'], ['pool', 'timeout=9\npool'], false],
  ['properties', 'one new line', ['db.pass', 'timeout=5\ndb.pass'], ['pool', 'timeout=5\npool'], false],
  [
    'properties',
    'one setting in two styles',
    ['db.pass', 'timeout=5\ndb.pass'],
    ['pool', '  timeout : 9\npool'],
    false,
  ],
  ['crlf', 'the last setting and one added after it', ['=20', '=30'], ['0\r\n', '0\r\nmin=1\r\n'], true],
  ['yaml', 'two settings of one map', ['app\n', 'bob\n'], ['#7f', '#8f'], true],
  ['yaml', 'a text whose check times out', ['app\n', 'slow\n'], ['#7f', '#8f'], false],
  ['yaml', 'one name in two maps', ['  port', '  ttl: 1\n  port'], ['  user', '  ttl: 2\n  user'], true],
  ['yaml', 'one name in one map', ['  pass', '  ttl: 1\n  pass'], ['  user', '  ttl: 2\n  user'], false],
  ['yaml', 'the indentation and a new setting', ['  port', '    port'], ['gateway\n', 'gateway\n  ttl: 1\n'], false],
  ['lists', 'a list and a setting', ['w: 1', 'w: 2'], ['end: 0', 'end: 1'], true],
  ['lists', 'one list', ['w: 1', 'w: 2'], ['x: 1', 'x: 2'], false],
  ['lists', 'one list in brackets', ['  1,', '  4,'], ['  3', '  5'], false],
  ['lists', 'an anchor and its new alias', ['&b ', ''], ['end: 0', 'end: *b'], false],
  ['xml', 'adjacent elements', ['x&amp;y', 'z'], ['30', '60'], true],
  ['xml', 'one new element', ['  <prop', '  <ttl>1</ttl>\n  <prop'], ['</data', '  <ttl>2</ttl>\n</data'], false],
  ['hadoop', 'adjacent properties', ['v1', 'x'], ['v2', 'y'], true],
  ['indexed', 'two fields of a list', ['weight=1', 'weight=0'], ['web1', 'web3'], false],
  ['indexed', 'a list and a key', ['weight=1', 'weight=0'], ['80', '81'], true],
  ['hadoop', 'a changed and a new property', ['v3', 'x'], ['</conf', `${toHadoop('d', 4)}</conf`], true],
  ['hadoop', 'a removed and a changed property', [toHadoop('a', 'v1'), ''], ['v2', 'y'], true],
  ['hadoop', 'one value', ['v1', 'x'], ['v1', 'y'], false],
  ['hadoop', 'the name and the value of one property', ['>a<', '>z<'], ['v1', 'y'], false],
  ['hadoop', 'one removed and changed property', [toHadoop('a', 'v1'), ''], ['v1', 'y'], false],
  [
    'hadoop',
    'one new property',
    ['  <prop', `${toHadoop('d', 4)}  <prop`],
    ['</conf', `${toHadoop('d', 5)}</conf`],
    false,
  ],
  ['solr', 'two elements with names in single quotes', ['int', 'date'], ['long', 'text'], true],
  ['ini', 'one name in two sections', ['port=1\n[', 'port=2\n['], ['port=1\nmax', 'port=3\nmax'], true],
  ['tsv', 'adjacent rows', ['1.0', '2.0'], ['1.1', '2.1'], true],
])('%s with edits of %s is merged exactly or not at all', async (format, _case, first, second, merges) => {
  const edit = (...edits: Replacement[]) => edits.reduce((text, each) => text.replace(...each), BASES[format]);
  for (const [mine, theirs] of [
    [first, second],
    [second, first],
  ] as const)
    expect(await merge(edit(), edit(mine), edit(theirs))).toBe(merges ? edit(first, second) : null);
});

test('both sides may append a field to a JSON object', async () => {
  expect(await merge('{"a":1}', '{"a":1,"b":2}', '{"a":1,"c":3}')).toBe('{"a":1,"c":3,"b":2}');
});

type Tree = number | Tree[] | { [name: string]: Tree };
type Settings = Record<string, Tree>;
const isMap = (tree: Tree | undefined): tree is Settings => typeof tree === 'object' && !Array.isArray(tree);

/** Changes, adds, removes or moves one entry at any depth. The few names and numbers make the edits collide. */
function editAtRandom(tree: Tree, random: (below: number) => number): Tree {
  if (typeof tree === 'number') return random(3);
  const entries = Object.entries(tree);
  const at = random(entries.length);
  const action = random(6);
  if (action === 0) entries.splice(random(entries.length + 1), 0, ['abxy'[random(4)]!, random(3)]);
  else if (action === 1 && entries.length > 1) entries.splice(at, 1);
  else if (action === 2) entries.splice(random(entries.length), 0, ...entries.splice(at, 1));
  else entries[at]![1] = editAtRandom(entries[at]![1], random);
  return Array.isArray(tree) ? entries.map(([, value]) => value) : Object.fromEntries(entries);
}

/** Merges the parsed values. A conflict becomes a text, which no merged value equals. */
function mergeTrees(base?: Tree, mine?: Tree, theirs?: Tree): unknown {
  const isSame = (a?: Tree, b?: Tree): boolean =>
    isMap(a) && isMap(b)
      ? Object.keys({ ...a, ...b }).every((name) => isSame(a[name], b[name]))
      : JSON.stringify(a) === JSON.stringify(b);
  if (isSame(base, mine)) return theirs;
  if (isSame(base, theirs) || isSame(mine, theirs)) return mine;
  if (!isMap(base) || !isMap(mine) || !isMap(theirs)) return 'conflict';
  const names = Object.keys({ ...mine, ...theirs });
  return Object.fromEntries(names.map((name) => [name, mergeTrees(base[name], mine[name], theirs[name])]));
}

const NESTED: Settings = {
  a: 1,
  hosts: [1, 2, 0].map((host) => ({ host, w: 1 })),
  db: { a: 1, b: 1, pool: { a: 1, b: 1 } },
  ids: [0, 1, 2],
  b: 1,
};
const FLAT: Settings = { a: 1, c: 1, d: 1, b: 1, e: 1, f: 1 };
const toProperties = (tree: Tree): string => toYaml(tree).trim().replaceAll(': ', '=');
const toHadoopFile = (tree: Tree): string =>
  `<configuration>\n${Object.entries(tree)
    .map(([name, value]) => toHadoop(name, value))
    .join('')}</configuration>\n`;
const fromHadoop = (text: string): string => text.replace(/<\/name>\s*<value>/g, '=').replace(/ *<[^>]*>/g, '');

test.each<[string, Settings, (tree: Tree) => string]>([
  ['one-line JSON', NESTED, (tree) => JSON.stringify(tree)],
  ['indented JSON', NESTED, (tree) => JSON.stringify(tree, null, 2)],
  ['YAML', NESTED, (tree) => toYaml(tree, { aliasDuplicateObjects: false })],
  ['YAML without indented lists', NESTED, (tree) => toYaml(tree, { aliasDuplicateObjects: false, indentSeq: false })],
  ['properties', FLAT, toProperties],
  ['Hadoop properties', FLAT, toHadoopFile],
])('no accepted merge of random edits of %s loses a change or repeats a name', async (_format, base, render) => {
  const rounds = 400;
  let seed = 1;
  const random = (below: number): number => (seed = (seed * 48_271) % 2_147_483_647) % below;
  let accepted = 0;
  for (let round = 0; round < rounds; round++) {
    const [mine, theirs] = [0, 1].map(() => editAtRandom(editAtRandom(base, random), random)) as [Tree, Tree];
    const merged = await merge(render(base), render(mine), render(theirs));
    if (merged === null) continue;
    accepted++;
    // This parser also reads JSON, and rejects a duplicate name.
    const parsed: unknown = parseYaml(fromHadoop(merged).replaceAll('=', ': '));
    expect(parsed, [render(mine), render(theirs), merged].join('\n\n')).toEqual(mergeTrees(base, mine, theirs));
  }
  expect(accepted).toBeGreaterThan(rounds / 3);
});
