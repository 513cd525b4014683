/** Tests `--field` and the filter term `field` through the commands, the console and the backend, on Apache's server. */

import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseAlertRules } from '#features/health/core/rules/rules-file.ts';
import { checkPathAlertRule } from '#features/health/service/path-rules.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { startInteropApp, type InteropTestApp } from '../services/app.ts';
import { useCleanupFixture } from '../transfer/cleanup-suite.ts';
import { runCliCommand } from '../transfer/support.ts';
import { openTestConsole, type TestConsole } from './support.ts';

const YAML = '# shop\r\ndb:\r\n  host: "db-7"  # primary\r\n  pool: 5\r\n';

describeWithPrerequisites(['java', 'zookeeper'], 'the fields of a value', () => {
  const fixture = useCleanupFixture(() => startApacheStandalone());
  const run = (command: string, ...args: string[]) => runCliCommand(fixture.options, command, fixture.hosts, ...args);
  const create = (path: string, data: string | Buffer) => fixture.client.create(path, Buffer.from(data));
  const read = async (path: string) => Buffer.from((await fixture.client.getData(path)).data!);
  let app: InteropTestApp;
  let connectionId = '';
  let shell: TestConsole;

  async function createTree(root: string): Promise<void> {
    const values = {
      broken: 'db:\n  host: [db-7\n',
      json: '{"db":{"host":"db-7"}}',
      other: 'db.host=db-2',
      properties: 'db.host=db-7',
      text: 'localhost:2181',
      yaml: gzipSync(YAML),
    };
    await create(root, '');
    for (const [name, data] of Object.entries(values)) await create(`${root}/${name}`, data);
  }

  beforeAll(async () => {
    await createTree('/t');
    app = startInteropApp();
    connectionId = await app.open(fixture.hosts);
    shell = openTestConsole(app, connectionId);
  });
  afterAll(() => app?.close());

  test('find and the console match every syntax, and report a broken value as skipped', async () => {
    const filter = 'field $.db.host = db-7';
    for (const result of [await run('find', '/t', filter), await run('sh', 'find', '/t', filter)]) {
      expect(result).toMatchObject({ code: 1, out: '/t/json\n/t/properties\n/t/yaml\n' });
      expect(result.err).toMatch(/skipped 1 znode.*\/t\/broken/i);
    }
  });

  test('find suggests "field" if "value" with a path finds nothing', async () => {
    const hint = expect.stringContaining('use "field"');
    expect(await run('find', '/t', 'value $.db.pool')).toMatchObject({ code: 0, out: '', err: hint });
  });

  test('the console shows the matching line, and still takes "field" alone for a path', async () => {
    expect(await shell.ok('cd /t; find field $.db.pool = 5')).toEqual(['/t/yaml:   pool: 5']);
    await shell.ok('cd /; create -p /field/a');
    expect(await shell.ok('find field a')).toEqual(['/field/a']);
  });

  test("the window's search and an alert rule report the broken value", async () => {
    const params = { connectionId, scanId: 's', zoneMinutes: 0, nodesPerSecondMax: null };
    expect(await app.call('search.run', { ...params, filter: 'below /t field $.db.host' })).toMatchObject({
      found: 4,
      unreadable: 0,
      unparsed: { count: 1, path: '/t/broken' },
    });

    const { client } = app.services.graph.connections.get(connectionId);
    const serverQueries = { servers: [], clock: app.ports.clock };
    const target = { name: 'zk', client, serverQueries, juteMaxBuffer: 1_048_575 };
    const [rule] = parseAlertRules('in /t never field $.db.host = db-2').rules.paths;
    const result = await checkPathAlertRule(target as never, rule!, null, new AbortController().signal);
    expect([result?.found, JSON.stringify(result?.unchecked)]).toEqual([1, expect.stringContaining('/t/broken')]);
  });

  test('an alert rule matches the unescaped text of properties', async () => {
    await create('/escaped', '');
    await create('/escaped/a', String.raw`url=db-7\:3306`);

    const { client } = app.services.graph.connections.get(connectionId);
    const serverQueries = { servers: [], clock: app.ports.clock };
    const target = { name: 'zk', client, serverQueries, juteMaxBuffer: 1_048_575 };
    const [rule] = parseAlertRules('in /escaped never value db-7:3306').rules.paths;
    expect((await checkPathAlertRule(target as never, rule!, null, new AbortController().signal))?.found).toBe(1);
  });

  test.each([
    ['/plain', 'field $.db.host = db-7', ['broken', 'other', 'text']],
    ['/negated', 'not field $.db.host = db-7', ['broken', 'json', 'properties', 'yaml']],
  ])('delete %s --where "%s" keeps the broken value', async (root, filter, remaining) => {
    await createTree(root);
    const { code, out, err } = await run('delete', root, '--where', filter, '--yes');
    expect([code, out + err]).toEqual([1, expect.stringContaining('1 with data that could not be parsed')]);
    expect((await fixture.client.getChildren(root)).children.toSorted()).toEqual(remaining);
  });

  test('set --field keeps the compression and every other byte, and can be undone', async () => {
    await create('/zipped', gzipSync(YAML));
    const { out } = await run('set', '/zipped', '--field', 'db.host', 'db-8', '--json');
    expect(gunzipSync(await read('/zipped')).toString()).toBe(YAML.replace('db-7', 'db-8'));
    expect(await run('get', '/zipped', '--field', 'db.host')).toMatchObject({ code: 0, out: 'db-8' });

    const { undoId } = JSON.parse(out) as { undoId: string };
    expect(await runCliCommand(fixture.options, 'undo', undoId, '--yes')).toMatchObject({ code: 0 });
    expect(gunzipSync(await read('/zipped')).toString()).toBe(YAML);
  });

  test('set --field keeps the encoding, and warns about a changed type', async () => {
    const encode = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');
    await create('/wide', encode(YAML));
    expect((await shell.type('set --field db.pool /wide 很多')).notes).toContain('from number to string');
    expect(await read('/wide')).toEqual(encode(YAML.replace('5', '很多')));
    expect(await shell.ok('get --field db.pool /wide')).toEqual(['很多']);
  });

  test('set --field decodes and encodes a custom format', async () => {
    const rotate = 'tr a-z n-za-m';
    await runCliCommand(fixture.options, 'formats', 'add', 'rot', '--decoder', rotate, '--encoder', rotate);
    await create('/rotated', 'ubfg: n\n');
    expect(await run('set', '/rotated', '--format', 'rot', '--field', 'host', 'b')).toMatchObject({ code: 0 });
    expect((await read('/rotated')).toString()).toBe('ubfg: o\n');
    expect((await run('get', '/rotated', '--format', 'rot', '--field', 'host')).out).toBe('b');
  });

  test('set --field with an equal value succeeds without a write', async () => {
    await create('/equal', YAML);
    const { code, out } = await run('set', '/equal', '--field', 'db.pool', '5', '--json');
    expect([code, JSON.parse(out)]).toMatchObject([0, { unchanged: true, stat: { version: 0 } }]);
  });

  test("set --field does not overwrite another client's change during its prompt", async () => {
    await create('/raced', YAML);
    const { error } = await shell.type('set --field db.host /raced ••••••', async () => {
      await fixture.client.setData('/raced', Buffer.from('theirs: 1'), 0);
      return 'y';
    });
    expect([error, (await read('/raced')).toString()]).toEqual([expect.stringMatching(/version/i), 'theirs: 1']);
  });

  test.each([
    ['set --field db.user /t/json a', 'has no field db.user'],
    ['set --field db.host /t/broken a', 'Line 2 of /t/broken is not valid YAML: a bracket or a quote is not closed'],
    ['get --field db.host /t/text', 'not recognised as JSON, YAML or properties'],
    ['set --field $..host /t/json a', 'not the path of one field'],
    ['set -v 7 --field db.host /t/json a', 'version'],
    ['set -p --field db.host /t/json a', 'cannot be combined with -p'],
    ['txn "set --field db.host /t/json a"', 'without --field'],
    ['get --field db /t/json', 'a map or a list'],
  ])('%s is refused', async (line, reason) => {
    expect((await shell.type(line)).error).toContain(reason);
    expect((await fixture.client.getData('/t/json')).stat.version).toBe(0);
  });
});
