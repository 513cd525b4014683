/** Imports, compares and exports configuration files. */

import { describe, expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { CONFIG_FORMATS, type ConfigFormat } from '#core/model/config-formats.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import { ConfigFileWriter } from '#core/transfer/config-files/config-writer.ts';
import { MAX_CONFIG_FILE_BYTES, MAX_CONFIG_ZNODES } from '#core/transfer/config-files/keys.ts';
import { createThirdPartyZnodeRecord } from '#core/transfer/third-party/node-sorter.ts';
import { createRandomConfigTree } from '#test/support/config-samples.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';
import { createApp, listDifferences, PRIVATE, toFile } from './config-app.ts';
import { MemoryAppendLog, runTransferJob, startTransferJob } from './engine-helpers.ts';

const BATCHES = Array.from({ length: pickValueForRegularOrSoakRun({ regular: 1, soak: 20 }) }, (_, index) => index);

describe.each(CONFIG_FORMATS)('%s', (format) => {
  test.each(BATCHES)('random trees survive an export and an import (batch %i)', { tags: 'slow' }, async (batch) => {
    let diffCount = 0;
    for (let seed = batch * 15; seed < (batch + 1) * 15; seed++) {
      const tree = createRandomConfigTree(seed, 25);
      const app = createApp(tree);
      const { text, end, items } = await app.export(format, {}, seed % 3 === 0);
      const label = `seed ${seed}\n${text}`;
      if (seed % 3 === 0) expect(text, label).toMatch(/^[\n -~]*$/);
      const file = toFile(format, text);
      const skipped = items.flatMap(({ action, path }) => (action === 'leave' ? path : []));
      const duplicates = items.flatMap(({ reason, path }) => (reason === 'duplicateKey' ? path : []));
      if (duplicates.length === 0) {
        expect([await listDifferences(file, app.at()), await listDifferences(app.at(), file)], label).toEqual([[], []]);
        diffCount++;
      }
      const before = structuredClone(app.ensemble.nodes);
      const removeExtra = duplicates.length === 0;
      expect((await app.import(file, { removeExtra })).end.failure, label).toBeNull();
      expect(app.ensemble.nodes, label).toEqual(before);

      await app.import(file, { to: app.at('/copy') });
      const copy = app.read('/copy');
      const toValues = (entries: [string, string | null][]) =>
        new Map(entries.flatMap(([path, data]) => (data ? [[path.replaceAll('/', '.'), data]] : [])));
      const kept = [...tree].filter(([path]) => !skipped.includes(path));
      expect(toValues(Object.entries(copy)), label).toEqual(toValues(kept));
      if (end.warnings?.length === 0 && skipped.length === 0)
        expect(Object.keys(copy).sort(), label).toEqual([...tree.keys()].sort());
    }
    expect(diffCount).toBeGreaterThan(0);
  });

  test('an export names what it cannot hold, and neither a diff nor an import takes that for extra', async () => {
    const long = 'x'.repeat(501);
    const app = createApp(Object.entries({ key: 'v', blobs: '', 'blobs/a': Uint8Array.of(0xff), [long]: 'v' }));
    app.ensemble.set('/app', encodeUtf8('root'));
    const { text, items } = await app.export(format);
    expect(items.map(({ path, reason }) => [path, reason])).toEqual([
      ['', 'rootData'],
      ['blobs/a', 'notText'],
      [long, 'invalidKey'],
    ]);
    const { end } = await runTransferJob({ kind: 'compare', a: toFile(format, text), b: app.at() });
    expect(end.progress.counts).toMatchObject({ create: 0, change: 0, remove: 0, leave: 0 });
    expect(end.warnings).toMatchObject([{ kind: 'dataNotCompared', count: 3 }]);
    const before = structuredClone(app.ensemble.nodes);
    await app.import(toFile(format, text), { removeExtra: true });
    expect(app.ensemble.nodes).toEqual(before);
  });

  test('an export that could not be read back is refused', async () => {
    const value = '\0'.repeat(MAX_CONFIG_FILE_BYTES / 4);
    const { end } = await createApp([['a', value]]).export(format);
    expect(end.failure?.message).toContain('Export a smaller subtree');
  });
});

test('an export has lists, unquoted numbers and readable text', async () => {
  const text = `db:
  hosts:
    - zk-1
    - name: zk-2
      ports:
        - 2181
    - - a
      - b
  pin: "010"
  script: |
    echo a
    echo b
  url: jdbc:mysql://db:3306/shop
  user: null
`;
  const app = createApp();
  await app.import(toFile('yaml', text));
  expect((await app.export('yaml')).text).toBe(text);
  expect((await app.export('properties')).text).toContain('db.hosts[1].ports[0]=2181\ndb.hosts[2][0]=a\n');
  expect(JSON.parse((await app.export('json')).text)).toMatchObject({
    db: { hosts: ['zk-1', { name: 'zk-2', ports: [2181] }, ['a', 'b']], pin: '010', user: null },
  });
});

test('an export names the keys that it quotes, although they may have been numbers or booleans', async () => {
  const app = createApp();
  const ordinary = 'port: 2181\nratio: 0.5\nsafe: true\nname: "null"\nid: 1234567890123456789\n';
  await app.import(toFile('yaml', `${ordinary}a: 1_000_000\nb: 0755\nc: no\nd: 1.10\non: [push]\n`));
  const listWarnings = async (format: ConfigFormat) => (await app.export(format)).end.warnings ?? [];

  const paths = ['/app/a', '/app/b', '/app/c', '/app/d', '/app/on[0]'];
  expect(await listWarnings('yaml')).toEqual([{ kind: 'quotedAsText', count: 5, paths }]);
  expect(await listWarnings('json')).toEqual([{ kind: 'quotedAsText', count: 1, paths: ['/app/d'] }]);
  expect(await listWarnings('properties')).toEqual([]);
});

test('an export names the znodes whose path the file does not keep', async () => {
  const app = createApp(Object.entries({ a: 'v', 'a/b': 'v', 'c.d': 'v' }));
  expect((await app.export('yaml')).end.warnings).toEqual([{ kind: 'pathNotKept', count: 1, paths: ['/app/a/b'] }]);
  expect((await app.export('properties')).end.warnings).toMatchObject([{ paths: ['/app/c.d'] }]);
});

test.each(CONFIG_FORMATS)('a partial %s export cannot delete what it omits', async (format) => {
  const app = createApp(Object.entries({ a: '', 'a/b': '1', secret: 's' }));
  const excluded = await app.export(format, { exclude: ['/secret'] });
  app.ensemble.put('/app/a.b', '2');
  const duplicated = await app.export(format);
  expect(duplicated.items).toMatchObject([{ path: 'a.b', reason: 'duplicateKey' }]);
  for (const { text } of [excluded, duplicated])
    expect((await app.import(toFile(format, text), { removeExtra: true })).end.failure?.message).toContain('omitted');
  await app.import(toFile(format, excluded.text), { to: app.at('/copy') });
  expect(app.read('/copy')).toEqual({ a: '', 'a/b': '1' });
});

test('a file that shares no key with the target cannot delete its znodes', async () => {
  const app = createApp([['a', '1']]);
  const { end } = await app.import(toFile('yaml', 'a: 1\n---\nb: 2', '', 2), { removeExtra: true });
  expect(end.failure?.message).toContain('no top-level key in common with /app');
  expect(app.read()).toEqual({ a: '1' });
});

test('an export with more znodes than an import accepts is refused', () => {
  const writer = new ConfigFileWriter('yaml', false, () => undefined);
  const add = (index: number) => writer.add(createThirdPartyZnodeRecord(`k${index}`, null), false);
  for (let index = 0; index < MAX_CONFIG_ZNODES; index++) add(index);
  expect(() => add(-1)).toThrow('exceeds the limit of 100000 znodes');
});

test('a new key goes below the protected znode whose name it extends', async () => {
  const app = createApp([['open', '']]);
  for (const name of ['db', 'mq.auth', 'flag']) app.ensemble.put(`/app/${name}`, '', PRIVATE);
  app.ensemble.put('/app/db/public', '', OPEN_ACL);
  app.ensemble.put('/app/vault', '', [{ perms: 31, id: { scheme: 'digest', id: 'bob:hash' } }]);
  const text = 'db.token: s\ndb.public.x: s\nmq: { auth: { key: s } }\nopen.a: o\nvault.key: s\nflag: ""\nflag.a: o';
  const { items } = await app.import(toFile('yaml', text));
  const withValue = (value: string) => Object.keys(app.read()).filter((path) => app.read()[path] === value);
  expect(withValue('s')).toEqual(['db/public.x', 'db/token', 'mq.auth/key']);
  for (const path of withValue('s')) expect(app.ensemble.nodes.get(`/app/${path}`)?.acl).toEqual(PRIVATE);
  expect(withValue('o')).toEqual(['flag.a', 'open.a']);
  expect(items).toContainEqual(expect.objectContaining({ path: 'vault', reason: 'unreadable' }));
});

test('a file without keys is not imported, because it would delete everything', async () => {
  const { end } = await createApp([['a', '1']]).import(toFile('yaml', '# nothing\n'), { removeExtra: true });
  expect(end.failure?.message).toContain('the file has no keys');
});

test('an import keeps the data of parents and every ACL, and a new znode inherits its parent’s', async () => {
  const app = createApp();
  app.ensemble.put('/app/db', 'note', PRIVATE);
  app.ensemble.put('/app/db/user', 'old', PRIVATE);
  const file = toFile('yaml', 'db: { user: new, pool: { size: 010 } }');
  const { end } = await app.import(file, { removeExtra: true });
  expect(end.warnings).toEqual([
    { kind: 'keptAsTyped', count: 1, paths: ['/app/db/pool/size'] },
    { kind: 'dataNotCompared', count: 1, paths: ['/app/db'] },
  ]);
  expect(app.read()).toEqual({ db: 'note', 'db/user': 'new', 'db/pool': '', 'db/pool/size': '010' });
  for (const path of Object.keys(app.read())) expect(app.ensemble.nodes.get(`/app/${path}`)?.acl).toEqual(PRIVATE);
  expect(await listDifferences(file, app.at())).toEqual([]);
});

test('a key uses the znode that already has its property name', async () => {
  const app = createApp(Object.entries({ 'db.user': 'old', log: '', 'log/level': 'INFO' }));
  app.ensemble.put('/app/db.password', 'old', PRIVATE);
  const file = toFile('yaml', 'db: { user: a, password: b }\nlog.level: DEBUG');
  expect(await listDifferences(app.at(), file)).toEqual(['change db.password', 'change db.user', 'change log/level']);
  await app.import(file);
  expect(app.read()).toEqual({ 'db.user': 'a', 'db.password': 'b', log: '', 'log/level': 'DEBUG' });
  expect(await listDifferences(file, toFile('properties', 'db.user=a\ndb.password=b\nlog.level=DEBUG'))).toEqual([]);
  expect(await listDifferences(toFile('yaml', 'x: { db: { user: a } }', 'x'), app.at())).not.toContain(
    'remove db/user',
  );
});

test('matching the keys reads only their znodes and parents, and never lists a wide parent', async () => {
  const others = Array.from({ length: 20_001 }, (_, index) => [`wide/n${index}`, ''] as const);
  const keys = { wide: '', 'wide/a.b': '', 'wide/a.b/c': '1', db: '', 'db/user': '1', other: '', 'other/x': '1' };
  const app = createApp([...Object.entries(keys), ...others]);
  const file = toFile('yaml', 'wide.a.b.c: 2\nwide..x: 2\ndb.user: 2');
  const requests: string[] = [];
  app.ensemble.after = (operation, path) => void requests.push(`${operation} ${path}`);
  await runTransferJob(app.toImport(file), { acl: false });
  const matched = ['', '/db', '/db/user', '/wide', '/wide/.x', '/wide/a', '/wide/a.b', '/wide/a.b.c', '/wide/a.b/c'];
  // The job reads the stat of each target with getACL, because an undo needs the ACL.
  const read = [...matched, '', '/db', '/db/user', '/wide', '/wide..x', '/wide/a.b', '/wide/a.b/c'];
  const listPaths = (pattern: RegExp) =>
    requests.filter((each) => pattern.test(each)).map((each) => each.split('/app')[1]);
  expect(listPaths(/^getACL/).sort()).toEqual(read.sort());
  expect(listPaths(/^getChildren/).sort()).toEqual(['', '/db', '/wide/a.b']);
  expect(app.read()).toMatchObject({ 'wide/a.b/c': '2', 'db/user': '2', 'wide..x': '2' });
});

test('an empty parent that an interrupted import has created does not take over a key', async () => {
  const app = createApp(Object.entries({ a: '', 'a/b': '' }));
  await app.import(toFile('yaml', 'a: { b: { c: 1 } }\na.b: 2'));
  expect(app.read()).toEqual({ a: '', 'a/b': '', 'a/b/c': '1', 'a.b': '2' });
});

test('an interrupted import resumes, but not with another document', async () => {
  const keys = Array.from({ length: 600 }, (_, index) => `g${index % 7}.k${index}`);
  const text = `${keys.map((key) => `${key}: no`).join('\n')}\n---\nother: 1`;
  const app = createApp();
  const log = new MemoryAppendLog();
  const spec = app.toImport(toFile('yaml', text, '', 1));
  const { job } = startTransferJob(spec, { nodesPerSecondMax: 2_000 }, { log });
  app.ensemble.after = () => void (app.ensemble.nodes.size > 200 && job.cancel());
  expect((await job.run()).state).toBe('cancelled');
  const other = await runTransferJob(app.toImport(toFile('yaml', text, '', 2)), {}, { log });
  expect(other.end.failure?.code).toBe('LogMismatch');
  const { end } = await runTransferJob(spec, {}, { log });
  expect(end.warnings).toMatchObject([{ kind: 'keptAsTyped', count: 600 }]);
  expect(await listDifferences(spec.from, app.at())).toEqual([]);
});
