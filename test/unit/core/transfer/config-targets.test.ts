/** Fits the lists and keys of a configuration file to an existing target. */

import { describe, expect, test } from 'vitest';
import { PARTIAL_EXPORT_COMMENT } from '#core/transfer/format/layout.ts';
import { createApp, listDifferences, PRIVATE, toFile } from './config-app.ts';
import { MemoryAppendLog, runTransferJob, startTransferJob } from './engine-helpers.ts';

const createWith = (...paths: string[]) => createApp(paths.map((path) => [path, 'old']));
const listPaths = (app: ReturnType<typeof createApp>) => Object.keys(app.read()).sort();

describe('a list', () => {
  test.each([
    ['a: [ann, bob]', ['a[0]', 'a[1]', 'ab[2]', 'other'], ['a[2]']],
    ['a: []', ['other'], ['a[0]', 'a[1]']],
    ['a:', ['other'], ['a[0]']],
    ['a: [x]', ['other'], ['a']],
    ['a: [x]', ['a', 'a/child'], []],
    ['a: [{n: 1}]', ['a[0]', 'a[0]/n'], ['a[0]/role', 'a[1]', 'a[1]/n']],
    ['x.a: [1]', ['x', 'x/other', 'x.a[0]'], ['x/a[1]']],
    ['a: {0: x}', ['a[0]', 'a[1]'], []],
    ['a[404]: x', ['a[500]'], []],
  ])('%s keeps %j, and names or trims %j', async (text, kept, leftovers) => {
    const app = createWith(...kept, ...leftovers);
    const { end } = await app.import(toFile('yaml', text), { trimLists: false });
    expect(end.warnings?.find(({ kind }) => kind === 'leftoverItem')?.paths ?? []).toEqual(
      leftovers.map((path) => `/app/${path}`),
    );
    const before = listPaths(app);
    expect(before).toEqual(expect.arrayContaining([...kept, ...leftovers]));
    const trimmed = await app.import(toFile('yaml', text));
    expect(trimmed.end.progress.counts).toMatchObject({ fail: 0, leave: 0 });
    expect(trimmed.end.warnings?.map(({ kind }) => kind)).not.toContain('leftoverItem');
    expect(before.filter((path) => !(path in app.read()))).toEqual(leftovers);
  });

  test.each([
    [{ policy: 'stop' }, 'a: [old]', 'Exists'],
    [{ policy: 'unchanged' }, 'a: [old]', 'BadOptions'],
    [{ policy: 'stop' }, 'a: [old, old]', undefined],
    [{ policy: 'stop', trimLists: false }, 'a: [old]', undefined],
    [{ policy: 'skip' }, 'a: [old]', undefined],
  ] as const)('of two items keeps both under %j and %j, and fails with %s', async (spec, text, code) => {
    const app = createWith('a[0]', 'a[1]', 'other');
    const { end } = await app.import(toFile('yaml', text), spec);
    expect([end.failure?.code, listPaths(app)]).toEqual([code, ['a[0]', 'a[1]', 'other']]);
  });

  test.each([false, undefined])(
    'is resumed with the decision of a run that had trimLists %s',
    { tags: 'slow' },
    async (trimLists) => {
      const app = createWith('a[0]', 'a[1]');
      const keys = Array.from({ length: 1_200 }, (_, index) => `k${index}: 1`);
      const spec = app.toImport(toFile('yaml', ['a: [x]', ...keys].join('\n')));
      const log = new MemoryAppendLog();
      const { job } = startTransferJob(app.toImport(spec.from, { trimLists }), { nodesPerSecondMax: 2_000 }, { log });
      app.ensemble.after = () => void (app.ensemble.nodes.size > 900 && job.cancel());
      expect((await job.run()).state).toBe('cancelled');

      // A release that kept the items by default did not record the option.
      const stored = new MemoryAppendLog(log.lines.map((line) => line.replace(',\\"trimLists\\":false', '')));
      const { end } = await runTransferJob(spec, {}, { log: stored });
      expect([end.state, 'a[1]' in app.read()]).toEqual(['done', trimLists === false]);
    },
  );

  test('keeps an excluded item, also in a subtree of the file', async () => {
    const app = createWith('a[0]', 'a[1]', 'a[2]');
    await runTransferJob(app.toImport(toFile('yaml', 'x: {a: [1]}', 'x'), { trimLists: true }), { exclude: ['/a?1?'] });
    expect(listPaths(app)).toEqual(['a[0]', 'a[1]']);
  });

  test.each([
    ['a: @list@', '/a', ['a[0]', 'a[1]']],
    ['a: [x, @b@]', '/a?*', ['a']],
  ])('%s deletes nothing if the pattern %s excludes all of it', async (text, pattern, existing) => {
    const app = createWith(...existing);
    const spec = app.toImport(toFile('yaml', `${text}\nb: 1`), { trimLists: true });
    await runTransferJob(spec, { exclude: [pattern] });
    expect(listPaths(app)).toEqual([...existing, 'b']);
  });

  test.each([
    ['a: [{key: top-secret}]', ['exposesValue']],
    ['a: [{name: ann}]', []],
  ])('%s, which trims a private value, has the warnings %j', async (text, expected) => {
    const app = createWith('a[0]', 'a[0]/name', 'a[1]');
    app.ensemble.put('/app/a[1]/key', 'top-secret', PRIVATE);
    const { end } = await app.import(toFile('yaml', text), { trimLists: true });
    expect(end.warnings?.map(({ kind }) => kind).filter((kind) => kind !== 'dataNotCompared')).toEqual(expected);
  });

  test.each([
    ['db: [{url: x}]', ['db[0]', 'db[0]/url', 'db[0]/old'], 'db[0]/password', true],
    ['db: [{url: x}]', ['db[0]', 'db[0]/url', 'db[0]/auth'], 'db[0]/auth/password', true],
    ['db: [{url: x}]', ['db[0].url'], 'db[0].password', true],
    ['db: [{url: x}]', ['db[0]', 'db[0]/url', 'db[1]'], 'db[1]/password', false],
    ['db: [{url: x}]', ['db[0]', 'db[0]/url'], 'db[1]', false],
  ])('%s, trimmed beside %j, keeps and names the private %s: %s', async (text, existing, path, isKept) => {
    const app = createWith(...existing);
    app.ensemble.put(`/app/${path}`, 'top-secret', PRIVATE);
    const { end } = await app.import(toFile('yaml', text), { trimLists: true });
    const named = end.warnings?.find(({ kind }) => kind === 'privateField')?.paths ?? [];
    expect([path in app.read(), named]).toEqual([isKept, isKept ? [`/app/${path}`] : []]);
    expect([end.progress.counts.leave, 'db[0]/old' in app.read()]).toEqual([0, false]);
  });

  test('loses a flat field that is no more private than the others of its item', async () => {
    const app = createWith();
    for (const field of ['url', 'old']) app.ensemble.put(`/app/db[0].${field}`, 'x', PRIVATE);
    await app.import(toFile('yaml', 'db: [{url: x}]'), { trimLists: true });
    expect(listPaths(app)).toEqual(['db[0].url']);
  });

  test('of a partial export has no leftovers', async () => {
    const app = createWith('a[0]', 'a[1]');
    const file = toFile('yaml', `${PARTIAL_EXPORT_COMMENT}\na: [x]`);
    expect((await app.import(file)).end.warnings).toEqual([]);
    expect((await app.import(file, { trimLists: true })).end.failure?.message).toContain('omitted');
  });
});

describe('an exclusion', () => {
  const text = 'db: {url: new, password: new}\nmq: {password: new}';

  test.each([
    ['password', 'db.password', []],
    ['*password', 'db.password', []],
    ['/db/password', 'db.password', ['mq.password']],
    ['/db.password', 'db.password', ['mq.password']],
    ['/db.password', 'db/password', ['mq/password']],
  ])('%s protects the znode %s', async (pattern, path, created) => {
    const app = createWith('db.url', ...(path.includes('/') ? ['db', 'mq'] : []), path);
    const expected = { ...app.read(), ...Object.fromEntries(['db.url', ...created].map((each) => [each, 'new'])) };
    const spec = app.toImport(toFile('yaml', text));
    const { end } = await runTransferJob(spec, { exclude: [pattern] });
    expect([end.failure, app.read()]).toEqual([null, expected]);
    expect(end.warnings?.map(({ kind }) => kind)).not.toContain('unmatchedExclusion');
    const compared = await runTransferJob({ kind: 'compare', a: app.at(), b: spec.from }, { exclude: [pattern] });
    expect(compared.end.progress.counts).toMatchObject({ create: 0, change: 0, remove: 0 });
  });

  test('keeps the flat znodes that it matches from being extra, but no others', async () => {
    const app = createWith('db.url', 'db.password', 'ldap.password', 'ldap.passwordAge');
    await runTransferJob(app.toImport(toFile('yaml', text), { removeExtra: true }), { exclude: ['password'] });
    expect(app.read()).toEqual({ 'db.url': 'new', 'db.password': 'old', 'ldap.password': 'old' });
  });

  test('applies to the spelling in the file', async () => {
    const app = createWith('app.db.password');
    await runTransferJob(app.toImport(toFile('yaml', 'app: {db.password: new}')), { exclude: ['db.password'] });
    expect(app.read()).toEqual({ 'app.db.password': 'old' });
  });
});

describe('a new key', () => {
  test.each([
    [['jdbc.url', 'name'], undefined, 'jdbc.user'],
    [['jdbc.url'], 'nested', 'jdbc/user'],
    [[], undefined, 'jdbc/user'],
    [[], 'flat', 'jdbc.user'],
    [['name'], undefined, 'jdbc/user'],
    [['jdbc.url', 'log', 'log/level'], undefined, 'jdbc/user'],
    [['jdbc', 'jdbc/user'], 'flat', 'jdbc/user'],
  ] as const)('beside %j with the layout %s is %s', async (paths, keys, expected) => {
    const app = createWith(...paths);
    await app.import(toFile('properties', 'jdbc.user=new', '', undefined, keys));
    expect(listPaths(app).filter((path) => app.read()[path] === 'new')).toEqual([expected]);
  });

  test('is nested if the only dotted name comes from the same file, as in a fresh import', async () => {
    const app = createWith();
    await app.import(toFile('yaml', 'log.level: info'));
    await app.import(toFile('yaml', 'log.level: info\nserver: {port: 8080}'));
    expect(listPaths(app)).toEqual(['log.level', 'server', 'server/port']);
  });

  test('stays excluded in a flat target', async () => {
    const app = createWith('a.b');
    await runTransferJob(app.toImport(toFile('properties', 'db.key=s\nc.d=1')), { exclude: ['/db'] });
    expect(listPaths(app)).toEqual(['a.b', 'c.d']);
  });

  test.each(['password', '*password'])('that %s excludes leaves no empty parent in a flat target', async (pattern) => {
    const app = createWith('a.b');
    const spec = app.toImport(toFile('yaml', 'db: {password: s, user: u}'));
    const { end } = await runTransferJob(spec, { exclude: [pattern] });
    expect(listPaths(app)).toEqual(['a.b', 'db.user']);
    expect(end.warnings?.map(({ kind }) => kind)).toEqual(['flatKeys']);
  });

  test('goes below the empty parent that an interrupted import has created', async () => {
    const app = createApp(Object.entries({ 'a.b': '1', c: '' }));
    await app.import(toFile('yaml', 'a.b: 1\nc: {d: 2}'));
    expect(listPaths(app)).toEqual(['a.b', 'c', 'c/d']);
  });

  test.each([
    [[], 'z/a'],
    [['a.b'], 'z.a'],
  ])('beside %j is %s after a checkpoint, when the target looks flat', { tags: 'slow' }, async (paths, expected) => {
    const app = createWith(...paths);
    const keys = Array.from({ length: 1_400 }, (_, index) => `g.k${index}: 1\n`);
    const spec = app.toImport(toFile('yaml', `${keys.join('')}z: {a: new}`));
    const log = new MemoryAppendLog();
    const { job } = startTransferJob(spec, { nodesPerSecondMax: 2_000 }, { log });
    app.ensemble.after = () => void (app.ensemble.nodes.size > 900 && job.cancel());
    expect((await job.run()).state).toBe('cancelled');
    await runTransferJob(spec, {}, { log });
    expect(app.read()[expected]).toBe('new');
  });

  test('goes below a private parent, and the others stay flat when the job resumes', async () => {
    const app = createWith('a.b');
    app.ensemble.put('/app/db', '', PRIVATE);
    const keys = Array.from({ length: 600 }, (_, index) => `g.k${index}=1`);
    const spec = app.toImport(toFile('properties', ['a.b=1', 'db.key=s', ...keys].join('\n')));
    const log = new MemoryAppendLog();
    const { job } = startTransferJob(spec, { nodesPerSecondMax: 2_000 }, { log });
    app.ensemble.after = () => void (app.ensemble.nodes.size > 200 && job.cancel());
    expect((await job.run()).state).toBe('cancelled');
    await runTransferJob(spec, {}, { log });
    expect(listPaths(app).filter((path) => path.includes('/'))).toEqual(['db/key']);
    expect(await listDifferences(spec.from, app.at())).toEqual([]);
  });
});

test.each([
  ['cors:\n  "[/**]": {origins: x, methods: y}', 'line 3: the key cors[/**].methods contains a slash', []],
  ['info:\n  version: @version@', 'line 3: the key info.version has a placeholder', []],
  ['info:\n  version: @version@', 'target/classes', ['info', 'info/version']],
  ['info:\n  version: @version@', '"/info.version"', ['info.version']],
  ['x:\n  list: [a, @b@, c]', 'the key x.list[1]', []],
])('%j is refused with a pattern that excludes the key (%s)', async (text, problem, existing) => {
  const app = createWith('a', ...existing);
  const before = app.read();
  const spec = app.toImport(toFile('yaml', `a: "@quoted@"\n${text}`), { removeExtra: true });
  const message = (await runTransferJob(spec)).end.failure?.message ?? '';
  expect(message).toContain(problem);
  expect(app.read()).toEqual(before);
  const exclude = [/: "([^"]*)"$/.exec(message)![1]!];
  const { end } = await runTransferJob(spec, { exclude });
  expect([end.failure, end.progress.leftOut['excluded']]).toEqual([null, 1]);
  expect(end.warnings?.map(({ kind }) => kind)).not.toContain('unmatchedExclusion');
  expect(app.read()).toEqual({ ...before, a: '@quoted@' });
  const compared = await runTransferJob({ kind: 'compare', a: spec.from, b: app.at() }, { exclude });
  expect(compared.end).toMatchObject({ failure: null, progress: { counts: { create: 0, change: 0, remove: 0 } } });
});

// These trees keep some dots of their keys in znode names. The first one looks flat.
test.each([
  ['yaml', 'a.b: 1\nc: [x]', { 'a.b': '1', 'c[0]': 'x' }],
  ['yaml', 'a.b: 1\nc: {d.e: [{f: 2}]}', { 'a.b': '1', c: '', 'c/d.e[0]': '', 'c/d.e[0]/f': '2' }],
  ['properties', 'a=\na.b=1\nc.d[]=x,y', { a: '', 'a.b': '1', c: '', 'c/d[0]': 'x', 'c/d[1]': 'y' }],
  ['json', '{"a": {"b": null}, "c.d": []}', { a: '', 'a/b': null, 'c.d': '' }],
] as const)('a tree with the keys of the %s file %j is identical with it', async (format, text, tree) => {
  const app = createApp(Object.entries(tree));
  expect(await listDifferences(toFile(format, text), app.at())).toEqual([]);
  await app.import(toFile(format, text), { trimLists: true });
  expect(app.read()).toEqual(tree);
});
