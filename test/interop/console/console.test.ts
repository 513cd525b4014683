/**
 * Tests the console on an Apache server: the command forms that tutorials use, zk_shell's commands, and its safety
 * checks.
 */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import { WORLD_ANYONE_ID, OPEN_ACL } from '#core/model/acl.ts';
import { Trash } from '#platform/files/trash.ts';
import { createNodeExportFiles } from '#platform/transfer/export-files.ts';
import { ALL_CONSOLE_COMMANDS } from '#features/console/service/commands/registry.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { prepareReconfigurableEnsemble } from '../../support/reconfigurable.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { createInMemoryTransferStorage } from '../../unit/app/shared/service/memory-logs.ts';
import { openTestConsole, type TestConsole } from './support.ts';
import { createProfileDraft, startInteropApp, pollUntilValueAvailable } from '../services/app.ts';

describeWithPrerequisites(['java', 'zookeeper'], 'the console', () => {
  const folder = mkdtempSync(join(tmpdir(), 'zooscope-console-'));
  const app = startInteropApp(undefined, {
    ...createInMemoryTransferStorage(),
    files: createNodeExportFiles(folder, new Trash(folder)),
  });
  let group: ServerGroupHandle;
  let other: TestConsole;
  let opened = 0;
  const open = async (draft: Partial<ProfileDraft> = {}): Promise<TestConsole> =>
    openTestConsole(app, await app.open(group.connectString, { name: `zk-${++opened}`, ...draft }));
  beforeAll(async () => {
    group = await startApacheStandalone({
      config: { '4lw.commands.whitelist': 'srvr,mntr,cons,dump,ruok,stat,srst', maxClientCnxns: '0' },
    });
    other = await open();
  });
  afterAll(async () => {
    await app.close();
    await group.stopAll();
    rmSync(folder, { recursive: true });
  });

  test('runs the commands of a 3.4 tutorial unchanged', async () => {
    const { ok, type, events } = await open();
    expect(await ok('[zk: localhost:2181(CONNECTED) 0] create /zk_test my_data world:anyone:cdrwa')).toEqual([
      'Created /zk_test',
    ]);
    expect(await ok('create -s -e /zk_test/n {"name": "张三", "tags":["a"]}  # a sequential one')).toEqual([
      'Created /zk_test/n0000000000',
    ]);
    expect(await ok('get /zk_test/n0000000000')).toEqual(['{"name": "张三", "tags":["a"]}']);
    expect(await ok('ls2 /zk_test')).toEqual(expect.arrayContaining(['[n0000000000]', 'numChildren = 1']));
    await ok('get /zk_test watch\nls /zk_test true\nset /zk_test junk 0\nstat /zk_test watch');
    expect((await type('set /zk_test again 0')).error).toContain('version No is not valid');
    await ok(
      'delete /zk_test/n0000000000 0; addauth digest tom:123; setAcl /zk_test auth:tom:123:cdrwa; rmr /zk_test; sync /',
    );
    expect(events.map((event) => event.split('type:')[1])).toEqual([
      'NodeDataChanged path:/zk_test',
      'NodeChildrenChanged path:/zk_test',
      'NodeDeleted path:/zk_test',
    ]);
  });

  test('names a missing chroot, and only for a missing parent suggests -p', async () => {
    const west = openTestConsole(app, await app.open(`${group.connectString}/west`, { name: 'west' }));
    for (const command of [
      'create /app',
      'create -p /app/db',
      'set -p /app/db x',
      'ls /',
      'get /a',
      'tree',
      'cd /a',
      'cp /a /b',
    ])
      expect((await west.type(command)).error).toContain('The chroot /west does not exist');

    await other.ok('create /west');
    expect((await west.type('create /app/db')).error).toContain('create -p');
    expect((await west.type('ls /app')).error).toBe('Node does not exist: /app');
    await west.ok('create -p /app/db');
  });

  test('grep marks where it cuts a long line, and find suggests like for alternatives', async () => {
    const { ok, type } = await open();
    const padding = 'x'.repeat(150);
    await ok(`create -p /cut/long '${padding}${padding}needle${padding}"port":1234567890'`);
    await ok(`create /cut/short $'${padding}${padding}\\nneedle "port":1234567890\\n${padding}${padding}'`);

    expect((await ok('grep /cut needle')).sort()).toEqual([
      `/cut/long: …${'x'.repeat(160)}needle${padding}"port":123…`,
      '/cut/short: needle "port":1234567890',
    ]);

    expect((await type('find /cut path /cut/{long,short}')).notes).toContain('path like "/cut/{long,short}"');
    expect(await ok('find /cut path like /cut/{long,short}')).toHaveLength(2);
  });

  test('uses a custom format only with --format, and writes only what it can read back', async () => {
    const formats = [
      { name: 'gz', decoder: 'gzip -d', encoder: 'gzip' },
      { name: 'upper', decoder: 'gzip -d', encoder: 'tr a-z A-Z | gzip' },
      { name: 'line', decoder: 'gzip -d; echo', encoder: 'gzip' },
      { name: 'broken', decoder: 'gzip -d', encoder: 'cat' },
      { name: 'plain', decoder: 'grep new', encoder: 'cat; echo' },
      { name: 'foreign', decoder: 'cat', encoder: 'cat', profileId: 'another' },
    ].map((format) => ({ id: format.name, profileId: null, paths: ['/fmt/*'], ...format }));
    await app.ports.openStore('custom-formats').save({ schema: 1, formats });
    const { ok, type, ids } = await open();
    await ok(
      'create /fmt; create /fmt/null; set /fmt ""; set --format gz --strict /fmt first; set --format gz --strict /fmt old',
    );
    expect(await ok('get --format gz /fmt; get --format gz /fmt/null')).toEqual(['old', 'null']);
    expect((await type('get /fmt')).notes).toContain('gzip');
    const refusals = {
      'set --format broken /fmt new': /nothing was written.*not in gzip format/s,
      'set --format plain --strict --yes /fmt new': /nothing was written. The key or the format may be wrong/,
      'set --strict /fmt new': /--strict requires --format/,
      'set --format missing /fmt new': /no custom format missing/,
      'set --format foreign /fmt new': /another saved connection/,
      'set --format gz --encode /fmt new': /either --format or --encode/,
      "txn 'set --format gz /fmt new'": /txn/,
    };
    for (const [line, error] of Object.entries(refusals)) expect((await type(line)).error, line).toMatch(error);
    expect((await type('set --format upper /fmt new', 'no')).notes).toContain('- new\n+ NEW');
    expect((await type('set --format line /fmt new', 'no')).notes).toContain('additional final newline');
    expect((await type('set --format plain /fmt new', 'yes', 'no')).notes).toContain('cannot decode the current data');
    expect((await type('set --format gz /fmt a••••••', 'no')).notes).toContain('••••••');
    expect((await type('set --format gz --dry-run /fmt new')).notes).toContain('- old\n+ new');
    expect(await ok('get --format gz /fmt; set --format upper /fmt new; get --format gz /fmt')).toEqual(['old', 'NEW']);
    for (const line of ['set /fmt/null x', 'create /fmt/new x', 'set -p /fmt/new x', "txn 'set /fmt/null x'"])
      expect((await type(line, 'no')).notes, line).toContain('uses the custom format gz, but');
    expect((await type('set -p --format gz /fmt/new a••••••', 'no')).notes).toContain('••••••');
    expect(await ok('get /fmt/null; ls /fmt')).toEqual(['null', '[null]']);
    for (const name of ['null', 'new'])
      expect((await type(`set -p --format gz /fmt/${name} x`)).notes).not.toContain('uses');
    await type('create --format gz /fmt/other mistyped');
    const stored = await openTestConsole(app, ids.connectionId).ok('history');
    expect(stored.join('\n')).toMatch(/get --format gz/);
    expect(stored.join('\n')).not.toMatch(/set --format|mistyped/);
    await app.ports.openStore('custom-formats').save({ schema: 99 });
    expect((await type('set /fmt/null y', 'no')).notes).toContain('unknown whether /fmt/null uses one');
    expect(await ok('set /fmt/null y; get /fmt/null')).toEqual(['y']);
    await app.ports.openStore('custom-formats').save({ schema: 1, formats: [] });
  });

  test('deletes children by pattern only with --name', async () => {
    const { ok, type } = await open();
    await ok('create -p /wild/test-1/a; create /wild/test-2; create /wild/keep; create /wild/*; deleteall /wild/*');
    expect(await type('deleteall /wild/*')).toMatchObject({
      error: 'Node does not exist: /wild/*',
      notes: expect.stringContaining('--name'),
    });
    expect((await type('rm -r /wild')).notes).toContain('"deleteall"');
    expect((await type('deleteall --name "{test,}*" /wild')).error).toContain('matches every znode');
    expect((await type('deleteall --name test-* --name * /wild')).error).toContain('only once');
    expect((await type('deleteall --dry-run --name test-* /wild')).notes).toContain('To keep, for example: /wild/keep');
    expect(await ok('deleteall --name none* /wild; deleteall --name test-* /wild; ls /wild; undo; ls /wild')).toEqual([
      '[keep]',
      '[keep, test-1, test-2]',
    ]);
  });

  test.each([
    ['setAcl / auth:crdwa', 'auth::cdrwa'],
    ['create /hint x ip:10.0.0.*:r', '10.0.0.0/24'],
    ['create /hint x x509:CN=a:r', 'authProvider'],
    ['set /hint -f file', '@FILE'],
  ])('rejects %s and suggests a form that works', async (command, hint) => {
    const { error, notes } = await other.type(command);
    expect(`${error} ${notes}`).toContain(hint);
  });

  test('a denied write under a read-only parent gives the reason, and leaves no partial copy or History entry', async () => {
    const { ok, type } = await open();
    await ok('create -p /guarded/z; setAcl /guarded world:anyone:r,username_password:foo:foo:cdrwa');
    expect(await type('cp /guarded /half true true', 'n')).toMatchObject({
      notes: expect.stringContaining('/half/z (NoAuth'),
      error: expect.stringContaining('Nothing was written'),
    });
    expect((await type('cp --yes --accept-acl /guarded /half true true')).error).toContain('--keep-going');
    expect((await type('stat /half')).error).toContain('does not exist');
    for (const command of ['create /guarded/y', 'delete /guarded/z'])
      expect((await type(command)).notes).toContain('ACL of its parent');
    expect((await type('deleteall /guarded/z', 'y')).notes).toContain('Deleted 0 znodes');
    expect(await ok('undo --list /guarded')).toEqual([
      expect.stringContaining('setAcl'),
      expect.stringContaining('create'),
    ]);
  });

  test('warns when a copy without counters makes the next sequential name collide, and when an export contains secrets', async () => {
    const { ok, type } = await open();
    await ok('create -p -s /line/n-; create -s /line/n- password=x');
    expect((await type('cp -r /line /line2', 'y')).notes).not.toContain('Sequence');
    expect((await type('delete /line/n-0000000000; cp -r --no-keep-counters /line /line3', 'y')).notes).toContain(
      'Under parents such as /line3',
    );
    expect((await type('create -s /line3/n-')).error).toContain('already exists');
    expect((await type(`cp -r /line json://${folder}/line.jsonl`)).notes).toContain('secrets in /line/n-0000000001.');
  });

  test("supports zk_shell's navigation, search, count and scripting commands", async () => {
    const { ok } = await open();
    await ok(
      'create /z/a/b Hello false false true; cd /z; create e "" ephemeral=true; create a/member_ x false true; cd a; cd -',
    );
    for (const [command, printed] of Object.entries({
      pwd: ['/z'],
      'ls . false ,': ['a,e'],
      'ls -1 a/': ['b', 'member_0000000001'],
      'get a/../a/b': ['Hello'],
      'get -b a/b': ['SGVsbG8='],
      'get -x a/b': [`00000000  ${'48 65 6c 6c 6f'.padEnd(48)} Hello`],
      tree: ['/z', '├── a', '│   ├── b', '│   └── member_0000000001', '└── e'],
      'tree 1': ['/z', '├── a', '└── e'],
      'child-count': ['/z/a: 2', '/z/e: 0'],
      'find /z b$': ['/z/a/b'],
      'ifind /z MEMBER': ['/z/a/member_0000000001'],
      'find kind ephemeral': ['/z/e'],
      'find . size > 3': ['/z/a/b'],
      "find --value ell --size '<1k'": ['/z/a/b: Hello'],
      'find --limit 1': ['/z'],
      'grep /z l+o false': ['/z/a/b'],
      'igrep hello': ['/z/a/b: Hello'],
      'child_matches /z member_': ['/z/a'],
      'get_acls /z 1': ['/z: world:anyone:cdrwa', '/z/a: world:anyone:cdrwa'],
      'echo "it is %s" "get a/b"': ['it is Hello'],
      'loop 2 0 "get a/b" pwd': ['Hello', '/z', 'Hello', '/z'],
      'time ls /z': ['[a, e]'],
      'history tree': ['7 - tree', '8 - tree 1', '23 - history tree'],
      'redo 1': ['/z'],
      ruok: ['imok'],
      'flwc stat --match Mode': ['Mode: standalone'],
      chkzk: ['passed'],
      'session_info state': ['state=connected'],
      'du a/b': ['5'],
      'fill a/b X 3; get a/b; zero a/b; get a/b': ['XXX', 'null'],
      'reconnect; getEphemerals': ['[/z/e]'],
    }))
      expect.soft(await ok(command), command).toEqual(printed);
    expect((await ok('summary /z'))[2]).toMatch(/^\d{4}-.* 0x\w+ +0 +0 {2}e$/);
    expect(await ok(`ephemeral_endpoint /z ${group.connectString} true`)).toEqual([
      expect.stringMatching(/^\/z\/e: 0x\w+ 127.0.0.1:\d+ 127.0.0.1:\d+$/),
    ]);
  });

  test("changes only the given JSON field, and keeps the value's encoding layers", async () => {
    const { ok, type } = await open();
    await ok(
      `create -p -b /j/a ${gzipSync('{"id": 9007199254740993, "v": ["a", "b"]}\n').toString('base64')}; create /j/b {"db":{"port":5}}; create /j/c no`,
    );
    await ok(
      'json_set /j/a db.port 5 int; json_append /j/a v c str; json_remove /j/a v a str; json_set_many /j/b on true bool name 7 str',
    );
    expect(gunzipSync(Buffer.from((await ok('get -b /j/a'))[0]!, 'base64')).toString()).toBe(
      '{"id": 9007199254740993, "v": ["b", "c"], "db": {"port": 5}}\n',
    );
    expect(
      await ok(
        'get /j/b; json_get /j/a "#{id}:#{v.0}"; json_valid /j true; json_count_values /j db.port; json_dupes_for_keys /j db.port',
      ),
    ).toEqual([
      '{"db":{"port":5},"on":true,"name":"7"}',
      '9007199254740993:b',
      '/j/a: yes.',
      '/j/b: yes.',
      '/j/c: no.',
      '5 = 2',
      '/j/b',
    ]);
    expect(await ok('grep /j 9007199 false; set /j/c -- @-; get /j/c')).toEqual(['/j/a', '@-']);
    expect((await ok('undo --list /j/c'))[0]).toMatch(/setData .* \/j\/c$/);
    expect(
      (await type(`create -b /j/huge ${gzipSync(Buffer.alloc(5_000_000, 'a')).toString('base64')}; grep /j aaa`)).notes,
    ).toContain('too large), starting with /j/huge');
    expect(await ok('json_cat /j/a')).toContain('  "id": 9007199254740993,');
    expect(await type('set /j/a plain')).toMatchObject({
      notes: expect.stringContaining('The data of /j/a is encoded as gzip'),
      error: 'Nothing was written.',
    });
    expect(await type('set --encode /j/a plain; get /j/a')).toMatchObject({
      data: ['plain'],
      notes: expect.stringContaining('Decoded from gzip'),
    });
  });

  test.each(['set /flag false', 'txn "set /flag false"'])(
    '%s asks before it replaces a Java object',
    async (command) => {
      const { ok, type } = await open();
      await ok('set -p -b /flag rO0ABXQABHRydWU=');
      expect(await type(command)).toMatchObject({
        notes: expect.stringContaining('/flag is encoded as Java'),
        error: 'Nothing was written.',
      });
      expect(await ok(`${command}; get /flag`)).toEqual(['false']);
    },
  );

  test('reads and writes the JSON inside a Java string', async () => {
    const { ok } = await open();
    await ok('set -p -b /java rO0ABXQABHRydWU=');
    await ok(`set --encode /java '{"host":"a"}'; json_set /java host b`);
    expect(await ok('json_get /java host; get -b /java')).toEqual(['b', btoa('\xac\xed\0\x05t\0\x0c{"host":"b"}')]);
    expect(await ok(`set --encode /java '"on"'; get --decode /java; get /java`)).toEqual(['"on"', 'on']);
  });

  test('undoes every kind of write, newest first', async () => {
    const { ok, type } = await open();
    await other.ok('create -p /u/a/b 1; create /u/c 2');
    const state = (): Promise<string[]> => other.ok('getAcl -R /u; grep /u .+; ls -R /zookeeper/quota');
    const states: string[][] = [];
    for (const command of [
      'create -p /u/n/m x',
      'set /u/n/m y',
      'delete /u/n/m',
      'setAcl /u/c world:anyone:rwa',
      'setAcl -R /u/a world:anyone:cdrwa,ip:10.0.0.1:r',
      'cp /u/a /u/copy true',
      'mv /u/copy /u/moved',
      'txn "create /u/t a" "check /u/t 0" "set /u/t b" "set /u/c 3" "rm /u/a/b 0"',
      'mirror /u/a /u/moved',
      'mirror /u/a /u/fresh',
      'setquota -n 50 /u',
      'delquota /u',
      'rmr /u/a /u/c',
    ]) {
      states.push(await state());
      await ok(command);
      expect(await state(), command).not.toEqual(states.at(-1));
    }
    for (const before of states.reverse()) {
      const { notes, error } = await type('undo', 'y');
      expect({ error, state: await state() }, notes).toEqual({ error: null, state: before });
    }
    expect((await type('undo')).error).toContain('no changes to undo');
  });

  async function openProduction() {
    const opened = await open({ environment: 'production' });
    const { ids } = opened;
    // Remove the production label after the test. Otherwise all other connections to this server would count as
    // production too.
    onTestFinished(async () => {
      const connections = await app.call('connections.list', {});
      const { profileId } = connections.find(({ connectionId }) => connectionId === ids.connectionId)!;
      await app.call(
        'profiles.save',
        createProfileDraft(group.connectString, { id: profileId, name: 'former production' }),
      );
    });
    return opened;
  }

  test('on production, a subtree command needs the name only if it deletes, changes an ACL or is large', async () => {
    const { type } = await openProduction();
    await other.ok('create -p /typed/a/x; create /typed/large');
    await other.ok(Array.from({ length: 50 }, (_, at) => `create /typed/large/n${at}`).join('; '));
    const expectName = async (line: string, name: string): Promise<void> => {
      expect((await type(line, 'y')).error, line).toBe('Nothing was written.');
      expect((await type(line, name)).error, line).toBeNull();
    };

    expect((await type('cp -r /typed/a /typed/b', 'y')).error).toBeNull();
    await other.ok('create /typed/b/extra');
    await expectName('mirror /typed/a /typed/b', 'b');
    await other.ok('setAcl /typed/a/x world:anyone:rwa');
    await expectName('cp -r -f /typed/a /typed/b', 'b');
    await expectName('mv /typed/b /typed/c', 'c');
    await expectName('cp -r /typed/large /typed/d', 'd');
  });

  test("does not overwrite another client's change made after a read, a prompt, a preview or a write", async () => {
    const { ok, type } = await openProduction();
    await ok('create -p /v/a old; create /v/b; get /v/a');
    await other.ok('set /v/a theirs');
    expect((await type('set /v/a mine')).notes).toMatch(
      /version changed from 0 to 1.\n- theirs\n\+ mine\n.*\n.* is a production ensemble/,
    );
    expect((await type('set --yes /v/a mine')).error).toContain('Nothing was written');
    const overwriteThenAnswer = (answer: string) => () => other.ok('set /v/a later').then(() => answer);
    expect((await type('set /v/a mine', overwriteThenAnswer('y'))).error).toContain('version No is not valid');
    expect((await type('deleteall /v', 'y')).error).toBe('Nothing was written.');
    expect((await type('deleteall /v', overwriteThenAnswer('v'))).error).toContain('2 znodes');
    expect(await ok('ls /v; get /v/a; set /v/a mine')).toEqual(['[a]', 'later']);
    await other.ok('set /v/a last');
    const { error } = await type('undo', 'y');
    expect(await ok(`get /v/a; ${/"(undo --overwrite \w+)"/.exec(error ?? '')![1]}; get /v/a`)).toEqual([
      'last',
      'later',
    ]);
  });

  test('sends no write for any command on a read-only connection or in a dry run', async () => {
    await other.ok('create -p /r/a {"v":[1]}; setquota -n 9 /r');
    const readOnly = await open();
    const dry = await open();
    for (const each of [readOnly, dry]) await each.ok('create -s /r/own-');
    const { profileId } = (await app.call('connections.list', {})).find(
      ({ connectionId }) => connectionId === readOnly.ids.connectionId,
    )!;
    await app.call(
      'profiles.save',
      createProfileDraft(group.connectString, { id: profileId, name: 'looking', readOnly: true }),
    );
    const zxid = await other.ok('srvr --match Zxid');
    const writes = [
      'create /r/n',
      'set /r/a x',
      'zero /r/a',
      'fill /r/a x 1',
      'delete /r/a',
      'rm /r/a',
      'txn "rm /r/a"',
      'undo',
      'deleteall /r',
      'cp /r/a /r/n',
      'mirror /r/a /r/n',
      'mv /r/a /r/n',
      'json_set /r/a k 1',
      'json_set_many /r/a k 1 int',
      'json_append /r/a v 2',
      'json_remove /r/a v 1',
      'setAcl /r ip:1.1.1.1:a',
      'setAcl -R /r ip:1.1.1.1:a',
      'setquota -n 5 /r',
      'delquota /r',
      'reconfig -remove 2',
      'srst',
      'loop 1 0 "set /r/a x"',
      'echo %s "rm /r/a"',
    ];
    for (const write of writes) {
      expect.soft((await readOnly.type(`${write} --yes`)).error, write).toMatch(/read-only.*Allow writes/);
      expect
        .soft(await dry.type(`${write} --yes --dry-run`), write)
        .toMatchObject({ error: null, notes: expect.stringContaining('Dry run') });
    }
    expect(await other.ok('srvr --match Zxid')).toEqual(zxid);
    expect(
      ALL_CONSOLE_COMMANDS.filter(
        ({ name, command }) => command.needs === 'write' && !writes.some((write) => write.startsWith(`${name} `)),
      ).map(({ name }) => name),
    ).toEqual(['edit']);
  });

  test.each([
    ['deleteall /zookeeper/', 'Invalid path'],
    ['deleteall ""', 'Invalid path'],
    ['cd /none; create /never', 'Node does not exist: /none'],
    ['set /a two words', 'Put quotes around'],
    ["create /a it's", "unclosed '"],
    ['create /a x world:anyone:xyz', 'Invalid ACL'],
    ['ls / | wc', 'does not support "|"'],
    ['gte /a', 'Similar commands: get'],
    ['create -t 5 /a', 'extendedTypesEnabled'],
    ['setquota -n 1 /zookeeper', 'system znode'],
    ['create /a @none', 'none'],
    ['connect 127.0.0.1:1', 'can connect only to'],
    ['wchs', 'The command failed on 1 server'],
    ['fill /a x 99999999999', 'jute.maxbuffer'],
  ])('rejects %s', async (text, message) => {
    expect((await other.type(text)).error).toContain(message);
    expect((await other.ok('ls -1 /')).filter((name) => ['a', 'never'].includes(name))).toEqual([]);
  });

  test('accepts durations and sizes with units', async () => {
    const { ok, type } = await open();
    await ok('sleep 1ms; sleep .001; loop 2 1ms pwd; create /units; setquota -b 1.5kB -B 2KiB /units');
    expect((await ok('listquota /units')).join()).toMatch(/bytes=1500.*byteHardLimit=2048/);
    expect((await type('create -t 1h /units/ttl')).error).toContain('extendedTypesEnabled');
    for (const [text, example] of [
      ['sleep 1M', '500ms'],
      ['sleep 2w', '500ms'],
      ['create -t 1.5 /units/a', '30s'],
      ['create -t 0s /units/a', '30s'],
      ['setquota -b 5s /units', '10MB'],
    ] as const)
      expect((await type(text)).error, text).toMatch(new RegExp(`^Invalid .* such as ${example}`));
  });

  test('copies values and subtrees to files and back', async () => {
    const { ok, type } = await open();
    const value = join(folder, 'value');
    const tree = join(folder, 'tree.jsonl');
    await ok(
      `create -p -b /f/a/b AP8K; cp /f/a/b file://${value}; cp -r /f/a json://${tree}; cp json://${tree.replaceAll('/', '!')}/ zk://${group.connectString}/f/back true`,
    );
    expect([...readFileSync(value)]).toEqual([0, 255, 10]);
    expect(await ok(`diff /f/a /f/back; set -p /f/back/c @${value}; get -b /f/back/c`)).toEqual([
      'Created /f/back/c',
      'AP8K',
    ]);
    expect(await type('set /f/a x; diff /f/a /f/back')).toMatchObject({
      data: ['+- .', '++ c'],
      error: 'The subtrees differ in 2 znodes.',
    });
  });

  test('keeps long-running watches, and stops a cancelled command', async () => {
    const { ok, events, ids } = await open();
    await ok('create /w; create /w2; watch start /w; child_watch /w2 true; create /w/a; set /w/a 1; create /w2/x');
    expect(await ok('watch stats /w; watch stop /w')).toEqual(['/w/a: 2']);
    await pollUntilValueAvailable('the children', () => events.includes('/w2: 1 [x]'));
    const tail = app.dispatcher.call('tail', 'console.run', {
      ...ids,
      text: 'tail /w; create /w/never',
      language: 'en',
    });
    await pollUntilValueAvailable('a change', () =>
      other.ok('set /w/a 2').then(() => events.some((event) => event.endsWith('NodeDataChanged  /w/a'))),
    );
    app.dispatcher.cancel('tail');
    await tail;
    expect(await ok('ls /w; session_info watches')).toEqual(['[a]', 'watches=1']);
  });

  test('sets a watch without waiting for the check of its permission', async () => {
    await using proxy = await startFaultProxy({ port: group.server(1).clientPort });
    const { ok, ids } = await open({ connectString: proxy.connectString });
    await ok('create /early');
    const countWatches = async () =>
      Number(/zk_watch_count\t(\d+)/.exec(await group.server(1).fourLetterWord('mntr'))?.[1]);
    const before = await countWatches();

    proxy.blackhole('toClient');
    const adding = ok('addWatch /early');
    // ZooKeeper 3.8 counts a recursive watch twice.
    await expect.poll(countWatches).toBeGreaterThan(before);
    await proxy.heal();
    await adding;

    // With the watch last, a connection that breaks after its reply cannot fail the command.
    const requests = await app.call('requests.history', { connectionId: ids.connectionId, afterSeq: 0 });
    const sent = requests.filter(({ path }) => path === '/early').map(({ operation }) => operation);
    expect(sent.slice(-2)).toEqual(['exists', 'addWatch']);
  });

  test('completes commands, options and paths, with valid quoting', async () => {
    const { ok, complete } = await open();
    await ok('create -p /c/deep/er; create "/c/it\'s here" found; cd /c');
    expect([
      await complete('getA'),
      await complete('get --d'),
      await complete('ls /c/deep'),
      await complete('ls /; ls deep/'),
      await complete('set deep '),
    ]).toEqual([['getAcl', 'getAllChildrenNumber'], ['--decode', '--dry-run'], ['/c/deep/'], ['deep/er'], []]);
    for (const prefix of ['i', '"/c/i', "'i"])
      expect(await ok(`get ${(await complete(`get ${prefix}`))[0]}`)).toEqual(['found']);
  });

  test("uses the connection's credentials in a separate session, which ends with the connection", async () => {
    await other.ok('create /own; create /locked secret username_password:ann:pw:cdrwa');
    const {
      ok,
      type,
      ids: { connectionId },
    } = await open();
    expect((await type('get /locked')).error).toContain('Insufficient permission');
    await app.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'ann', secret: 'pw' });
    expect(await ok('get /locked')).toEqual(['secret']);
    await type('addauth nonsense x');
    expect((await type('ls /')).error).toContain('Run "connect" to open a new session');
    expect((await app.call('node.stat', { connectionId, path: '/own' }))?.stat.numChildren).toBe(0);
    await ok('connect; create -e /own/e');
    await app.call('connections.close', { connectionId });
    await pollUntilValueAvailable('the ephemeral to go', async () => (await other.ok('ls /own'))[0] === '[]');
  });

  test('loses added credentials that the user has saved in the connection and then removed', async () => {
    await other.ok('create /anns secret username_password:ann:pw:cdrwa');
    const { ok, type, ids } = await open();
    const { connectionId } = ids;
    const login = { scheme: 'digest', user: 'ann', secret: 'pw' };
    await app.call('connections.addAuth', { connectionId, ...login });
    expect(await ok('get /anns')).toEqual(['secret']);

    const state = (await app.call('connections.list', {})).find((each) => each.connectionId === connectionId);
    const profile = (await app.call('profiles.list', {})).find(({ id }) => id === state?.profileId)!;
    for (const auth of [[{ id: null, ...login }], []]) await app.call('profiles.save', { ...profile, auth });
    await app.call('connections.reopen', { connectionId });
    expect((await type('get /anns')).error).toContain('Insufficient permission');
  });

  test('reproduces UI actions from the commands in the activity feed', async () => {
    const {
      ok,
      ids: { connectionId },
    } = await open();
    const create = (path: string, data: Uint8Array<ArrayBuffer> | null) =>
      app.call('node.create', {
        connectionId,
        path,
        data,
        kind: 'persistent',
        ttlMs: null,
        parents: true,
        acl: [{ perms: 19, id: WORLD_ANYONE_ID }],
      });
    await create("/m/it's; here", encodeUtf8('@a "b"\r\n-c\\').slice());
    await create('/m/bytes', null);
    await app.call('node.write', { connectionId, path: '/m/bytes', data: Uint8Array.of(0xfb, 0), version: 0 });
    await app.call('acl.write', { connectionId, path: '/m/bytes', acl: [...OPEN_ACL], aversion: 0 });
    await app.call('node.rename', { connectionId, path: '/m/bytes', to: '/m/renamed' });
    const commands = (): string[] =>
      app
        .getEvents('feed.entries')
        .flat()
        .flatMap((entry) => (entry.connectionId === connectionId ? (entry.command ?? []) : []));
    await pollUntilValueAvailable('the feed', () => commands().length === 5);
    await ok(`mv /m /by-mouse\n${commands().join('\n')}`);
    expect(await ok('diff /m /by-mouse; ls /m')).toEqual(["[it's; here, renamed]"]);
    // The feed also lists the console's own writes.
    await ok('set /m/renamed typed');
    await pollUntilValueAvailable('the console in the feed', () => commands().includes('set /m/renamed typed'));
  });

  test('removes and adds a member with the reconfig syntax of zk_shell and of zkCli', async () => {
    await using ensemble = await prepareReconfigurableEnsemble({ kinds: ['apache', 'apache', 'apache'], members: 3 });
    await Promise.all(ensemble.servers.map((server) => server.start()));
    const { ok, type } = openTestConsole(
      app,
      await app.open(ensemble.servers.map(({ connectString }) => connectString).join(), { name: 'three' }),
    );
    const roles = await pollUntilValueAvailable('all to serve', async () =>
      type('chkzk verbose=true').then(({ data, error }) => (error === null ? data : null)),
    );
    const [leader, follower] = ['leader', 'follower'].map(
      (role) => ensemble.servers[roles.findIndex((each) => each.includes(role))],
    );
    await ok(`connect ${leader!.connectString}`);
    const line = (await ok('config')).find((each) => each.startsWith(`server.${follower!.id}=`))!;
    expect((await type(`reconfig -v 7 -remove ${follower!.id}`, 'y')).error).toContain('version No is not valid');
    const { notes, data } = await type(`reconfig remove ${follower!.id}`, 'y');
    expect([notes.split('\n')[0], data.filter((each) => each.startsWith('server.')).length]).toEqual([`- ${line}`, 2]);
    expect(await ok(`reconfig -add ${line}`)).toContain(line);
  });
});
