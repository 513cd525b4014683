import { expect, test } from 'vitest';
import { mergeText } from '#app/values/core/merge-text.ts';
import { findChangeAuthors } from '#app/values/core/merge/change-authors.ts';
import type { ConflictReason } from '#app/values/core/merge/conflict.ts';
import { ORDINARY_VALUES } from '../../../../support/ordinary-values.ts';

/** Returns the merged text, or the reason of the conflict. */
async function merge(base: string, mine: string, theirs: string): Promise<string> {
  const result = await mergeText([base, mine, theirs]);
  return 'reason' in result ? result.reason : result.text;
}

test.each([
  ['distant lines', 'A\nb\nc', 'a\nb\nC', 'A\nb\nC'],
  ['adjacent lines with names', 'a 1\nb\nc', 'a\nb 2\nc', 'a 1\nb 2\nc'],
  ['adjacent lines without names', 'A\nb\nc', 'a\nB\nc', 'adjacentLines'],
  ['an insertion and a deletion', 'new\na\nb\nc', 'a\nb', 'new\na\nb'],
  ['the same change', 'A\nb\nC', 'A\nb\nc', 'A\nb\nC'],
  ['the same line', 'a\nmine\nc', 'a\ntheirs\nc', 'sameLines'],
  ['a change and a deletion of one line', 'a\nB\nc', 'a\nc', 'sameLines'],
  ['a move and a deletion of one line', 'b\nc\na', 'b\nc', 'changedAndRemoved'],
  ['a changed move and a deletion of one line', 'b\nc\na 1', 'b\nc', 'changedAndRemoved'],
  ['two insertions in one place', 'a\nb\nc\nd', 'a\nb\nc\ne', 'adjacentLines'],
  ['one new name in two places', 'n 1\na\nb\nc', 'a\nb\nc\nn 2', 'bothAdded'],
  ['the last line and the final line break', 'a\nb\nC', 'a\nb\nc\n', 'a\nb\nC\n'],
])('a plain merge of %s keeps both changes or says why not', async (_case, mine, theirs, expected) => {
  expect(await merge('a\nb\nc', mine, theirs)).toBe(expected);
});

test.each([
  ['one pattern that both added', '*.a\n*.b\n', '*.x\n*.a\n*.b\n', '*.a\n*.b\n*.x\n', 'bothAdded'],
  ['two new patterns', '*.a\n*.b\n', '*.x\n*.a\n*.b\n', '*.a\n*.b\n*.y\n', '*.x\n*.a\n*.b\n*.y\n'],
  ['a YAML list of scalars', '- a\n- b\n- c\n', '- b\n- c\n', '- a\n- b\n', 'scalarList'],
  ['a list below a Chinese key', '主机:\n- a\n- b\n- c', '主机:\n- b\n- c', '主机:\n- a\n- b', 'scalarList'],
  ['new Chinese keys', '甲=1\n', '甲=1\n乙=2\n', '甲=1\n丙=3\n', '甲=1\n丙=3\n乙=2\n'],
])(
  'a merge of %s, which the editor takes for plain text, is checked too',
  async (_case, base, mine, theirs, expected) => {
    expect(await merge(base, mine, theirs)).toBe(expected);
  },
);

const toHadoop = (name: string, value: unknown): string =>
  `  <property>\n    <name>${name}</name>\n    <value>${String(value)}</value>\n  </property>\n`;
const toRoute = (id: string): string => `  - id: ${id}\n    uri: lb://${id}\n    order: 1\n`;

const BASES = {
  json: '{"id":9007199254740993,"isr":[1,2,3],"db":{"a":"\\u8ba2","b":1.0},"rules":[{"x":1},{"y":2},{"z":3}]}',
  spaced: '{"a": 1, "b": {}, "c": 3}',
  indented: '{\n  "a": 1,\n  "b": 2\n}\n',
  properties: ORDINARY_VALUES['/config/orders/db.properties'],
  crlf: ORDINARY_VALUES['/config/orders/db-crlf.properties'],
  repeated: 'a=1\nb=2\na=3\nc=4\n',
  yaml: ORDINARY_VALUES['/config/token-service/application.yml'],
  lists: 'base: &b 1\nhosts:\n- host: a\n  w: 1\n  x: 1\nports: [\n  1,\n  2,\n  3\n]\nend: 0\n',
  routes: `routes:\n${['cart', 'shop', 'user'].map(toRoute).join('')}end: 0\n`,
  profiles: 'port: 1\nttl: 2\n---\nspring.profiles: prod\nport: 3\nttl: 4\n',
  named: 'name: a\n---\nname: b\n',
  unnamed: '- to: a\n  w: 1\n- to: b\n  w: 1\n',
  script: 'run: |\n  cd /srv\n  make\n  make test\n  make install\n',
  template: 'a: 1\n{{- if .b }}\nb: 2\nc: 3\n{{- end }}\n',
  xml: ORDINARY_VALUES['/config/orders/ds.xml'],
  nested: '<app>\n<db>\n<name>a</name>\n<host>b</host>\n<port>1</port>\n</db>\n<log/>\n</app>',
  single: `<configuration>\n${toHadoop('a', 'v1')}</configuration>\n`,
  oneLineXml: '<db><host>a</host><port>1</port></db>',
  hadoop: `<configuration>\n${toHadoop('a', 'v1')}${toHadoop('b', 'v2')}${toHadoop('c', 'v3')}</configuration>\n`,
  solr: "<schema>\n  <field name='a' type='int'/>\n  <field name='b' type='long'/>\n</schema>\n",
  sql: '<select>\n  select a\n  from t\n  where b\n  <if test="c">and c</if>\n</select>\n',
  indexed: 'up[0].host=web1\nup[0].weight=1\nup[1].host=web2\nup[1].weight=2\nport=80\n',
  ini: '[a]\nport=1\n[b]\nport=1\nmax=2\n',
  tsv: 'eur\t1.0\nusd\t1.1\n',
  hosts: 'web1 1\nweb2 1\nweb3 1\nweb4 1\nweb5 1\n',
};
type Replacement = [string | RegExp, string];
type Case = [keyof typeof BASES, string, Replacement, Replacement];

const edit = (base: keyof typeof BASES, ...edits: Replacement[]): string =>
  edits.reduce((text, each) => text.replace(...each), BASES[base]);

const mergeBothWays = (base: keyof typeof BASES, first: Replacement, second: Replacement) =>
  Promise.all([
    merge(edit(base), edit(base, first), edit(base, second)),
    merge(edit(base), edit(base, second), edit(base, first)),
  ]);

test.each<Case>([
  ['json', 'different fields', ['993', '995'], ['1.0', '2.0']],
  ['json', 'a changed field and one added after it', ['1.0', '2.0'], ['},"rules', ',"c":[]},"rules']],
  ['json', 'a deleted field and an added one', [',"b":1.0', ''], ['{"id', '{"new":{},"id']],
  ['json', 'a field and the final newline', ['993', '995'], [']}', ']}\n']],
  ['json', 'irregular spacing', ['993', '995 '], ['1.0', '2']],
  ['json', 'a list and a field', ['{"x":1},', ''], ['1.0', '2']],
  ['json', 'different objects of a list', ['"x":1', '"x":5'], ['"z":3', '"z":6']],
  ['spaced', 'the first field and one added before it', ['1', '2'], ['{', '{"n": 0, ']],
  ['indented', 'the last field and one added after it', ['2', '5'], ['\n}', ',\n  "c": 3\n}']],
  ['properties', 'adjacent settings', ['/login', '/in'], ['/token', '/t']],
  ['properties', 'a setting and its comment', ['db1', 'db2'], ['orders database', 'orders']],
  ['properties', 'a disabled setting and the next one', ['auth.token', '#auth.token'], ['=20', '=30']],
  ['properties', 'two new settings', ['db.pass', 'timeout=5\ndb.pass'], ['pool', 'retries=9\npool']],
  ['properties', 'a new setting and a comment on the next', ['pool', 'ttl=5\npool'], ['pool', '# at most\npool']],
  ['crlf', 'the last setting and one added after it', ['=20', '=30'], ['0\r\n', '0\r\nmin=1\r\n']],
  ['repeated', 'a duplicate key and another one', ['a=3', 'a=5'], ['c=4', 'c=6']],
  ['yaml', 'two settings of one map', ['app\n', 'bob\n'], ['#7f', '#8f']],
  ['yaml', 'one name in two maps', ['  port', '  ttl: 1\n  port'], ['  user', '  ttl: 2\n  user']],
  ['yaml', 'a new last child and a new map after it', ['datas', '  ttl: 1\ndatas'], ['datas', 'log:\n  a: 1\ndatas']],
  ['lists', 'a list and a setting', ['w: 1', 'w: 2'], ['end: 0', 'end: 1']],
  ['lists', 'two fields of a named item', ['w: 1', 'w: 2'], ['x: 1', 'x: 2']],
  ['lists', 'an anchored value and its new alias', ['&b 1', '&b 2'], ['end: 0', 'end: *b']],
  ['routes', 'two routes', ['lb://cart', 'lb://c'], ['lb://user', 'lb://u']],
  ['routes', 'a changed route and a new one', ['lb://user', 'lb://u'], ['end', `${toRoute('pay')}end`]],
  ['routes', 'a changed route and a removed one', ['lb://user', 'lb://u'], [toRoute('shop'), '']],
  ['profiles', 'one document', ['port: 3', 'port: 5'], ['ttl: 4', 'ttl: 6']],
  ['profiles', 'the common document', ['port: 1', 'port: 5'], ['ttl: 2', 'ttl: 6']],
  ['unnamed', 'two new items', [/^/, '- to: c\n  w: 1\n'], [/$/, '- to: d\n  w: 1\n']],
  ['script', 'distant lines of a string', ['/srv', '/opt'], ['install', 'deploy']],
  ['template', 'adjacent settings', ['b: 2', 'b: 4'], ['c: 3', 'c: 5']],
  ['xml', 'adjacent elements', ['x&amp;y', 'z'], ['30', '60']],
  ['nested', 'the host and the port of a setting', ['>b<', '>c<'], ['>1<', '>2<']],
  ['nested', 'the name and the port of a setting', ['>a<', '>c<'], ['>1<', '>2<']],
  ['oneLineXml', 'adjacent elements', ['>a<', '>b<'], ['>1<', '>2<']],
  ['sql', 'distant lines of a text', ['select a', 'select x'], ['where b', 'where y']],
  ['hadoop', 'adjacent properties', ['v1', 'x'], ['v2', 'y']],
  ['hadoop', 'a changed and a new property', ['v3', 'x'], ['</conf', `${toHadoop('d', 4)}</conf`]],
  ['hadoop', 'a removed and a changed property', [toHadoop('a', 'v1'), ''], ['v2', 'y']],
  ['indexed', 'a list and a key', ['weight=1', 'weight=0'], ['80', '81']],
  ['indexed', 'two items', ['weight=1', 'weight=0'], ['web2', 'web3']],
  ['solr', 'two elements with names in single quotes', ['int', 'date'], ['long', 'text']],
  ['ini', 'one name in two sections', ['port=1\n[', 'port=2\n['], ['port=1\nmax', 'port=3\nmax']],
  ['ini', 'one new name in two sections', ['[a]\n', '[a]\nttl=1\n'], ['max', 'ttl=2\nmax']],
  ['ini', 'a new setting and a comment on the next', ['max', 'ttl=5\nmax'], ['max', '; at most\nmax']],
  ['ini', 'a deleted setting and a comment on the next', ['port=1\nmax', 'max'], ['max', '# at most\nmax']],
  ['tsv', 'adjacent rows', ['1.0', '2.0'], ['1.1', '2.1']],
  ['hosts', 'a moved line and a distant one', ['web1 1\nweb2 1', 'web2 1\nweb1 1'], ['web5 1', 'web5 2']],
])('%s with edits of %s is merged exactly', async (base, _case, first, second) => {
  const expected = edit(base, first, second);
  expect(await mergeBothWays(base, first, second)).toEqual([expected, expected]);
});

const NEW_ELEMENT: Replacement = ['</data', '  <ttl>2</ttl>\n</data'];

test.each<[...Case, ConflictReason]>([
  ['json', 'the same field', ['1.0', '2'], ['1.0', '3'], 'bothChanged'],
  ['json', 'one list of scalars', ['[1,', '[4,'], [',3]', ',4]'], 'scalarList'],
  ['json', 'a removed and a moved object', ['{"x":1},', ''], [/(\{"x":1\}),(.*)\]/, '$2,$1]'], 'changedAndRemoved'],
  ['json', 'a changed and a deleted field', ['1.0', '2'], [',"b":1.0', ''], 'changedAndRemoved'],
  ['json', 'one name, added in two places', ['{"id', '{"n":1,"id'], [']}', '],"n":2}'], 'bothAdded'],
  ['json', 'one name in two spellings', ['{"id', '{"\\u006e":1,"id'], [']}', '],"n":2}'], 'bothAdded'],
  ['properties', 'one new setting', ['db.pass', 'ttl=5\ndb.pass'], ['pool', 'ttl=9\npool'], 'bothAdded'],
  ['properties', 'one key in two styles', ['db.pass', 'ttl=5\ndb.pass'], ['pool', '  ttl : 9\npool'], 'bothAdded'],
  ['properties', 'one comment', ['orders database', 'orders'], ['orders database', 'database'], 'sameLines'],
  ['properties', 'one new comment', ['pool', '#ttl=5\npool'], ['pool', '#ttl=5\n\npool'], 'sameLines'],
  ['repeated', 'both lines of a duplicate key', ['a=1', 'a=5'], ['a=3', 'a=6'], 'bothChanged'],
  ['yaml', 'one name in one map', ['  pass', '  ttl: 1\n  pass'], ['  user', '  ttl: 2\n  user'], 'bothAdded'],
  [
    'yaml',
    'a nested and a dotted key',
    ['  port', '  ttl: 1\n  port'],
    ['cache:', 'server.ttl: 2\ncache:'],
    'bothAdded',
  ],
  ['lists', 'one list in brackets', ['  1,', '  4,'], ['  3', '  5'], 'scalarList'],
  ['lists', 'an anchor and its new alias', ['&b ', ''], ['end: 0', 'end: *b'], 'otherMeaning'],
  ['lists', 'an item and its similar replacement', ['host: a', 'host: b'], ['x: 1', 'x: 2'], 'changedAndRemoved'],
  ['routes', 'two new last routes', ['end', `${toRoute('a')}end`], ['end', `${toRoute('b')}end`], 'sameListPosition'],
  ['routes', 'one new ID', ['routes:\n', 'routes:\n  - id: a\n'], ['end', `${toRoute('a')}end`], 'bothAdded'],
  ['profiles', 'a replaced document', ['prod', 'test'], ['ttl: 4', 'ttl: 6'], 'changedAndRemoved'],
  ['named', 'one new document', [/^/, 'name: c\n---\n'], [/$/, '---\nname: c\nw: 1\n'], 'bothAdded'],
  ['unnamed', 'one new item', [/^/, '- to: c\n  w: 1\n'], [/$/, '- to: c\n  w: 2\n'], 'bothAdded'],
  ['script', 'one line of a string', ['/srv', '/opt'], ['/srv', '/usr'], 'bothChanged'],
  ['xml', 'one new element', ['  <prop', '  <ttl>1</ttl>\n  <prop'], NEW_ELEMENT, 'bothAdded'],
  ['xml', 'an element that is commented out', [/<timeout.*/, '<!--\n  $&\n-->'], ['30', '60'], 'changedAndRemoved'],
  ['indexed', 'a replaced item', ['weight=1', 'weight=0'], ['web1', 'web3'], 'changedAndRemoved'],
  ['indexed', 'indexes that leave a gap', [/up\[1.*\n/g, ''], ['port=80', 'port=80\nup[2].host=web3'], 'otherMeaning'],
  ['single', 'the name and the value of the only item', ['>a<', '>z<'], ['v1', 'y'], 'changedAndRemoved'],
  ['hadoop', 'one value', ['v1', 'x'], ['v1', 'y'], 'bothChanged'],
  ['hadoop', 'the name and the value of one property', ['>a<', '>z<'], ['v1', 'y'], 'changedAndRemoved'],
  ['hadoop', 'one removed and changed property', [toHadoop('a', 'v1'), ''], ['v1', 'y'], 'changedAndRemoved'],
  ['ini', 'a deleted setting and its new comment', ['max=2\n', ''], ['max', '# at most\nmax'], 'adjacentLines'],
  ['ini', 'two new comments on one setting', ['max', '# limit\nmax'], ['max', '# at most\nmax'], 'adjacentLines'],
  ['hosts', 'a line beside a moved one', [/(web1 1\n)([^]*)/, '$2$1'], ['web2 1', 'web2 2'], 'moved'],
])('%s with edits of %s is a conflict', async (base, _case, first, second, reason) => {
  expect(await mergeBothWays(base, first, second)).toEqual([reason, reason]);
});

test.each([
  ['{"a":1}', '{"a":1,"b":2}', '{"a":1,"c":3}', '{"a":1,"c":3,"b":2}'],
  ['a: 1\n', 'a: 1\nb: 2\n', 'a: 1\nc: 3\n', 'a: 1\nc: 3\nb: 2\n'],
  ['a=1', 'a=1\nb=2', 'a=1\nc=3', 'a=1\nc=3\nb=2'],
])('both sides may append a key to %j', async (base, mine, theirs, merged) => {
  expect(await merge(base, mine, theirs)).toBe(merged);
});

test.each([
  ['CRLF', 'a: 1\nb: 2\n', 'a: 5\nb: 2\nc: 3\n', 'a: 1\r\nb: 6\r\n', 'a: 5\r\nb: 6\r\nc: 3\r\n'],
  ['LF in plain text', 'a\r\nb\r\nc', 'A\r\nb\r\nc', 'a\nb\nC', 'A\nb\nC'],
  ['a line with another ending', 'a=1\r\nb=2\r\n', 'a=5\r\nb=2\r\n', 'a=1\r\nb=2\r\nc=3\n', 'a=5\r\nb=2\r\nc=3\n'],
  ['a map in braces', 'db: {a: 1, b: 2} # n', 'db: {a: 5, b: 2} # n', 'db: {a: 1, c: 3} # n', 'db: {a: 5, c: 3} # n'],
  ['a value in braces', '{a: 1, b: 2}', '{a: 5, b: 2}', '{a: 1, b: 6}', '{a: 5, b: 6}'],
  ['minified JSON', '{\n  "a": 1,\n  "b": 2\n}', '{\n  "a": 5,\n  "b": 2\n}', '{"a":1,"b":6}', '{"a":5,"b":6}'],
  ['the indentation', 'a:\n  b: 1\n', 'a:\n  b: 1\n  c: 2\n', 'a:\n    b: 1\n', 'a:\n    b: 1\n    c: 2\n'],
  ['one key in braces', 'db: {a: 1}', 'db: {a: 2}', 'db: {a: 3}', 'bothChanged'],
  ['comments beside braces', 'db: {a: 1, b: 2}', 'db: {a: 5, b: 2} # x', 'db: {a: 1, b: 6} # y', 'sameLines'],
  [
    'braces with an alias',
    'db: {a: &x 1, b: *x, c: 1, d: 1}',
    'db: {a: &x 1, b: *x, c: 2, d: 1}',
    'db: {a: &x 1, b: *x, c: 1, d: 2}',
    'sameLines',
  ],
])('a merge after a change of %s keeps both changes or says why not', async (_case, base, mine, theirs, expected) => {
  expect([await merge(base, mine, theirs), await merge(base, theirs, mine)]).toEqual([expected, expected]);
});

test.each(['on-profile', 'onProfile', 'on_profile'])('a Spring document is identified by %s', async (key) => {
  const render = (profile: string, port: number, ttl: number): string =>
    `port: 1\n---\nspring.config.activate.${key}: ${profile}\nport: ${port}\nttl: ${ttl}\n`;
  const base = render('prod', 3, 4);
  expect(await merge(base, render('prod', 5, 4), render('prod', 3, 6))).toBe(render('prod', 5, 6));
  expect(await merge(base, render('dev', 3, 4), render('prod', 3, 6))).toBe('changedAndRemoved');
});

test('a setting that both sides added in different places occurs once', async () => {
  expect(await merge('a=1\nb=2\n', 'n=5\na=1\nb=2\n', 'a=1\nb=2\nn=5\n')).toBe('a=1\nb=2\nn=5\n');
});

test('in a znode named *.properties, the text after # belongs to the value', async () => {
  expect(await mergeText(['a: 1 #x', 'a: 2 #x', 'a: 1 #y'], '/db.properties')).toMatchObject({ reason: 'bothChanged' });
});

test('a conflict names its field, and its line unless the value has only one', async () => {
  const changeBoth = (base: keyof typeof BASES, old: string) =>
    mergeText([edit(base), edit(base, [old, '7']), edit(base, [old, '8'])]);

  expect(await changeBoth('routes', 'lb://shop')).toEqual({
    reason: 'bothChanged',
    path: ['routes', 1, 'uri'],
    line: 6,
  });
  expect(await changeBoth('hadoop', 'v2')).toEqual({ reason: 'bothChanged', path: ['property', 'value'], line: 8 });
  expect(await changeBoth('json', '1.0')).toEqual({ reason: 'bothChanged', path: ['db', 'b'] });
  expect(await changeBoth('tsv', '1.1')).toEqual({ reason: 'sameLines', line: 2 });
});

test('a one-line value with thousands of changed fields is merged', async () => {
  const render = (toValue: (partition: number) => number) =>
    JSON.stringify(Object.fromEntries(Array.from({ length: 3_000 }, (_, at) => [`p${at}`, toValue(at)])));
  const base = render(() => 0);
  const mine = render((at) => at % 2);
  const theirs = render((at) => (at === 10 ? 7 : 0));

  expect(await merge(base, mine, theirs)).toBe(render((at) => (at === 10 ? 7 : at % 2)));
});

test('a line that only one side has is attributed to whoever added it there, or removed it from the other', () => {
  const base = 'host=a\nmax=1\nttl=1\nold=1';
  expect(findChangeAuthors([base, 'new=1\nhost=a\nmax=2\nttl=2\nold=1', 'host=b\r\nmax=1\r\nttl=3'])).toEqual({
    mine: ['mine', 'theirs', 'mine', 'mine', 'theirs'],
    theirs: ['theirs', 'mine', 'theirs'],
  });
});

test.each(['&', ';', ' ', ','])('a conflict in pairs that %j separates does not blame the first key', async (sign) => {
  const toText = (host: string, port: number): string => `host=${host}${sign}port=${port}`;
  expect(await mergeText([toText('a', 1), toText('b', 1), toText('a', 2)])).toEqual({ reason: 'severalPairs' });
});

test.each([
  ['a URL', 'url=http://h/?a=1&b=1', ''],
  ['a properties file', 'url=a=1&b=1', '/app.properties'],
])('a conflict in the one property of %s names that property', async (_case, base, name) => {
  const sides = [base, base.replace('a=1', 'a=2'), base.replace('b=1', 'b=2')] as const;
  expect(await mergeText(sides, name)).toEqual({ reason: 'bothChanged', path: ['url'] });
});

test('a line of several pairs that one side changed is merged', async () => {
  expect(await merge('host=a&port=1', 'host=b&port=1', 'host=a&port=1\nmax=2')).toBe('host=b&port=1\nmax=2');
});
