/** Tests on Apache's server that `--ignore-field` keeps what it names in every layout, and is never silent. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { formatIgnoredField } from '#core/model/ignored-fields.ts';
import { parseAclList } from '../../sim/undo/choices.ts';
import { listNamedSettings } from '../../support/setting-names.ts';
import {
  at,
  create,
  MIRROR,
  OVERWRITE,
  PRIVATE,
  readValues,
  run,
  runJson,
  useScriptServer,
  world,
} from './script-support.ts';

useScriptServer();

type Znodes = Record<string, readonly [string | null, string | null]>;

async function createSides(znodes: Znodes): Promise<void> {
  for (const [side, root] of ['a', 'b'].entries()) {
    const values = Object.entries(znodes).flatMap(([path, both]) =>
      both[side] === null ? [] : [[`${root}/${path}`, both[side]]],
    );
    await create({ [root]: '', ...Object.fromEntries(values) });
  }
}

const readTarget = async () =>
  Object.fromEntries(
    Object.entries(await readValues()).flatMap(([path, data]) =>
      path.startsWith('b/') ? [[path.slice(2), data]] : [],
    ),
  );
const ignore = (...keys: string[]): string[] => keys.flatMap((key) => ['--ignore-field', key]);
const copy = (...flags: string[]): string[] => ['copy', ...at('/a'), ...at('/b'), ...flags];
const diff = (...flags: string[]): string[] => ['diff', ...at('/a'), ...at('/b'), ...flags];

test('every name that reads a generated setting also keeps it, in each syntax and layout', async () => {
  const settings = listNamedSettings(169, 12);
  const znodes: Znodes = Object.assign({}, ...settings.map((each) => each.znodes));
  const flags = ignore(...settings.map(({ field }) => formatIgnoredField(field)));
  expect(settings.length).toBeGreaterThan(250);
  await createSides(znodes);

  expect(await runJson(copy(...OVERWRITE, ...flags))).toMatchObject({ code: 0, warnings: [] });
  const expected = Object.entries(znodes).map(([path, [source]]) => [path, source!.replace('STAGING', 'PROD')]);
  expect(await readTarget()).toEqual(Object.fromEntries(expected));
  expect(await run(diff(...flags))).toMatchObject({ code: 0 });
});

const list = (...items: string[]): string => `ds:\n${items.map((item) => `  - {${item}}\n`).join('')}`;

describe('a list in another order', () => {
  const source = list('name: b, password: s2, pool: 2', 'name: a, password: s1, pool: 2');
  const target = list('name: a, password: p1, pool: 1', 'name: b, password: p2, pool: 1');

  test('refuses an index, and the suggested name then works', async () => {
    await createSides({ app: [source, target] });
    const { code, err } = await run(copy(...OVERWRITE, ...ignore('ds[0].password')));
    expect([code, await readTarget()]).toEqual([2, { app: target }]);
    expect(err).toContain('use ds[name=a].password');

    expect(await run(copy(...OVERWRITE, ...ignore('ds[name=a].password')))).toMatchObject({ code: 0 });
    expect(await readTarget()).toEqual({ app: source.replace('s1', 'p1') });
    expect((await run(['get', ...at('/b/app'), '--field', 'ds[name=a].password'])).out).toContain('p1');
  });

  test('keeps the value of each item, also if the items have no names', async () => {
    const unnamed = (text: string): string => text.replaceAll('name', 'user').replaceAll(/, pool: \d/g, '');
    await createSides({ app: [source, target], unnamed: [unnamed(source), unnamed(target)] });
    expect(await run(copy(...OVERWRITE, ...ignore('ds[*].password')))).toMatchObject({ code: 0 });

    const kept = source.replace('s1', 'p1').replace('s2', 'p2');
    expect(await readTarget()).toEqual({ app: kept, unnamed: unnamed(kept) });
  });

  test('is refused where each key is a znode, but another field of an item may change', async () => {
    const toRoute = (index: number, ids: readonly [string, string]): Znodes => ({
      [`routes[${index}]`]: ['', ''],
      [`routes[${index}]/id`]: ids,
      [`routes[${index}]/path`]: ['/new', '/old'],
      [`routes[${index}]/uri`]: ['STAGING', 'PROD'],
    });
    await createSides({ ...toRoute(0, ['b', 'a']), ...toRoute(1, ['a', 'b']), ...toRoute(2, ['c', 'c']) });

    for (const key of ['routes[*].uri', '/**/uri:*', '/routes[0]/uri:*']) {
      const { code, err } = await run(copy(...OVERWRITE, ...ignore(key)));
      expect([key, code, err.includes('routes[2]')]).toEqual([key, 2, false]);
    }
    expect(await run(copy(...OVERWRITE, ...ignore('routes[id=c].uri')))).toMatchObject({ code: 0 });
    expect(await readTarget()).toMatchObject({
      'routes[2]/path': '/new',
      'routes[2]/uri': 'PROD',
      'routes[1]/uri': 'STAGING',
    });
  });
});

test.each(['/**/password:*', '/ds[0]/password:*'])('%s keeps its znode if a new item name is accepted', async (key) => {
  await createSides({ 'ds[0]': ['', ''], 'ds[0]/name': ['primary', 'main'], 'ds[0]/password': ['STAGING', 'PROD'] });
  await world.superuser.setACL(`${world.root}/a/ds[0]/password`, parseAclList(PRIVATE), -1);

  expect(await run(copy(...OVERWRITE, ...ignore(key), '--accept-ignored-fields'))).toMatchObject({ code: 0 });
  expect(await readTarget()).toMatchObject({ 'ds[0]/name': 'primary', 'ds[0]/password': 'PROD' });
  // Only the value is ignored, so the znode still gets the source's private ACL.
  expect((await world.superuser.getACL(`${world.root}/b/ds[0]/password`)).acl).toEqual(parseAclList(PRIVATE));
});

test('an item whose name is ignored too, and a key in another spelling, keep their values', async () => {
  await createSides({
    hosts: [list('host: s, password: s, pool: 2'), list('host: p, password: p, pool: 1')],
    omitted: [list('name: a, pool: 2'), list('name: a, password: p, pool: 1')],
    spelled: ['db:\n  jdbcUrl: s\n  pool: 2\n', 'db:\n  jdbc_url: p\n  pool: 1\n'],
  });
  expect(await run(copy(...OVERWRITE, ...ignore('ds[0].host', 'ds[0].password', 'db.jdbc-url')))).toMatchObject({
    code: 0,
  });
  expect(await readTarget()).toEqual({
    hosts: list('host: p, password: p, pool: 2'),
    omitted: list('name: a, password: p, pool: 2'),
    spelled: 'db:\n  jdbc_url: p\n  pool: 2\n',
  });
});

describe('where each key is a znode', () => {
  const target = {
    db: '',
    'db/password': 'a=b',
    'db/url': 'PROD',
    old: '',
    'old/mail': '',
    'old/mail/password': 'PROD',
    'old/x': '1',
    pool: '1',
  };

  function importYaml(text: string, ...flags: string[]): string[] {
    writeFileSync(join(world.home, 'app.yml'), text);
    return ['import', join(world.home, 'app.yml'), ...at('/b'), ...MIRROR, ...flags];
  }

  test('a protected znode stays with its ancestors, and one that only the source has is refused', async () => {
    await createSides(Object.fromEntries(Object.entries(target).map(([path, data]) => [path, [null, data]])));
    const flags = ignore('db.*', '*.password');
    const refused = await run(importYaml('db:\n  url: s\n  user: s\npool: 2\n', ...flags));
    expect([refused.code, await readTarget()]).toEqual([2, target]);
    expect(refused.err).toContain('db/user');

    expect(await run(importYaml('db:\n  url: s\n  password: c=d\npool: 2\n', ...flags))).toMatchObject({ code: 0 });
    const { 'old/x': _deleted, ...kept } = target;
    expect(await readTarget()).toEqual({ ...kept, pool: '2' });
  });

  test('a value with settings below a wildcard is refused, and so is a key inside a string', async () => {
    const both = (text: string) => [text.replace('X', 's'), text.replace('X', 'p')] as const;
    await createSides({
      db: ['', ''],
      'db/url': both('X'),
      'db/login': both('{"user": "X"}'),
      map: both('data: |\n  password: X\n'),
    });
    const flags = [...OVERWRITE, ...ignore('db.*', 'data.password')];
    const { code, err } = await run(copy(...flags));
    expect([code, err]).toEqual([2, expect.stringMatching(/in 2 znodes.*\/db\/login:\* keeps it/)]);
    expect(await run(copy(...flags, ...ignore('/db/login:*', '/map:*')))).toMatchObject({ code: 0 });
  });

  test('a key below each service is kept, and its znodes are named', async () => {
    await createSides({ 'shop.server.port': ['2', '1'] });
    const result = await runJson(copy(...OVERWRITE, ...ignore('server.port')));
    expect(result).toMatchObject({ code: 0, warnings: ['keptByKeyEnd'] });
    expect(await readTarget()).toEqual({ 'shop.server.port': '1' });
  });

  test('a key at the root that also matches the end of another is refused, until it is tied to the root', async () => {
    await createSides({ 'server.port': ['2', '1'], 'management.server.port': ['2', '1'] });
    const refused = await run(copy(...OVERWRITE, ...ignore('server.port')));
    expect(refused).toMatchObject({ code: 2, err: expect.stringContaining('use /:server.port') });
    expect(await runJson(copy(...OVERWRITE, ...ignore('/:server.port')))).toMatchObject({ warnings: [] });
    expect(await readTarget()).toEqual({ 'server.port': '1', 'management.server.port': '2' });
  });

  test('a key does not cover a document, or the whole job, because of a name', async () => {
    const document = ['mail:\n  host: s\npool: 2\n', 'mail:\n  host: p\npool: 1\n'] as const;
    await createSides({
      mail: ['', ''],
      'mail/data': document,
      'mail/other.yml': ['pool: 2', 'pool: 1'],
      pool: ['2', '1'],
      url: ['jdbc:mysql://mail-b/x', 'jdbc:mysql://mail/x'],
    });
    expect(await run(copy(...OVERWRITE, ...ignore('mail.*', 'b.*')))).toMatchObject({ code: 0 });
    expect(await readTarget()).toEqual({
      mail: '',
      'mail/data': 'mail:\n  host: p\npool: 2\n',
      'mail/other.yml': 'pool: 2',
      url: 'jdbc:mysql://mail-b/x',
      pool: '2',
    });
  });
});

describe('an argument that matches nothing', () => {
  const yaml = (password: string, pool: number): string => `db:\n  password: ${password}\n  pool: ${pool}\n`;

  test('is refused with the right one if the job would change what it nearly names', async () => {
    await createSides({ 'app.yml': [yaml('s', 2), yaml('p', 1)] });
    const mistakes = [
      'password',
      'db.pasword',
      'dbpassword',
      'spring.db.password',
      '*password*',
      '/elsewhere:db.password',
      'db/password',
      'db:password',
      '/app:db.password',
      '/*.yml:db.password',
    ];
    const { code, err } = await run(copy(...OVERWRITE, ...ignore(...mistakes)));
    expect([code, await readTarget()]).toEqual([2, { 'app.yml': yaml('p', 1) }]);
    expect(err.match(/matches nothing; use (?:\/app.yml:)?db.password/g)).toHaveLength(mistakes.length);
  });

  test('is refused if it ends with the path of a secret znode', async () => {
    await createSides({ db: ['', ''], 'db/password': ['TODO', 'PROD'] });
    const { code, err } = await run(copy(...OVERWRITE, ...ignore('spring.db.password')));
    expect([code, err]).toEqual([2, expect.stringContaining('use /db/password:*')]);
  });

  test('only warns if a shared list has longer keys for other settings', async () => {
    const both = (text: string) => [text.replaceAll('X', '2'), text.replaceAll('X', '1')] as const;
    const values = both('server: {port: X}\npassword: pX\nreplica: {db: {password: pX}}\n');
    await createSides({ 'app.yml': values });

    const shared = ignore('management.server.port', 'mail.password', 'primary.db.password');
    expect(await runJson(copy(...OVERWRITE, ...shared))).toMatchObject({ code: 0, warnings: ['unmatchedField'] });
    expect(await readTarget()).toEqual({ 'app.yml': values[0] });
  });

  test('gets advice that leaves none of the settings unprotected', async () => {
    const both = (text: string) => [text.replaceAll('X', 's'), text.replaceAll('X', 'p')] as const;
    await createSides({ 'app.yml': both('db: {password: X, host: X}\nmq: {password: X}\n') });
    const { err } = await run(copy(...OVERWRITE, ...ignore('password', 'db.password,db.host')));
    expect(err).toContain('for each of db.password, mq.password');
    expect(err).toContain('give each key its own --ignore-field');
  });

  test('is refused although an unchanged text without settings has its name', async () => {
    const xml = '<password>x</password>';
    await createSides({ 'a.xml': [xml, xml], 'app.yml': [yaml('s', 2), yaml('p', 1)] });
    const { code, err } = await run(copy(...OVERWRITE, ...ignore('password')));
    expect([code, err]).toEqual([2, expect.stringContaining('use db.password')]);
  });

  test('only warns otherwise, even with --quiet, and an unchanged match counts', async () => {
    await createSides({ 'app.yml': [yaml('p', 2), yaml('p', 1)], 'new.yml': ['db:\n  password2: s\n', null] });
    const others = ['mail.host', '/billing.yml:db.url', 'db2.pool'];
    const { code, err } = await run(copy(...OVERWRITE, '--quiet', ...ignore('db.password', ...others)));
    expect([code, (await readTarget())['app.yml']]).toEqual([0, yaml('p', 2)]);
    expect(err.match(/3 ignored fields match no setting/g)).toHaveLength(1);
    expect(err).toContain(others.join(', '));
  });
});
