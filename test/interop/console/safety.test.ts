/**
 * Tests the console's writes. They must store the exact bytes, and must handle lost replies. The console must warn
 * before a write that widens access or cannot be undone.
 */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheStandalone } from '../../support/apache.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { openTestConsole, type TestConsole } from './support.ts';
import { createProfileDraft, startInteropApp, pollUntilValueAvailable } from '../services/app.ts';

describeWithPrerequisites(['java', 'zookeeper'], 'safe writes in the console', () => {
  const app = startInteropApp();
  let server: ServerGroupHandle;
  let main: TestConsole;
  beforeAll(async () => {
    server = await startApacheStandalone();
    main = openTestConsole(app, await app.open(server.connectString, { name: 'main' }));
  });
  afterAll(async () => {
    await app.close();
    await server.stopAll();
  });

  test('the console gets the edited login of its connection, and otherwise keeps its session', async () => {
    const logIn = (user: string, secret: string) => [{ id: null, scheme: 'digest', user, secret }];
    const connectionId = await app.open(server.connectString, { name: 'edited', auth: logIn('ann', 'a') });
    const { profileId: id } = (await app.call('connections.list', {})).find((each) => each.name === 'edited')!;
    const reconnectAs = async (user: string, secret: string): Promise<void> => {
      await app.call('profiles.save', createProfileDraft(server.connectString, { id, auth: logIn(user, secret) }));
      await app.call('connections.reopen', { connectionId });
    };
    const { ok, type } = openTestConsole(app, connectionId);
    await ok('create /ann old auth::cdrwa; cd /ann; create -e /of-console');

    await reconnectAs('ann', 'a');
    expect(await type('set . same; get /of-console')).toMatchObject({
      error: null,
      notes: expect.not.stringContaining('login'),
    });

    await reconnectAs('bob', 'b');
    expect(await type('set . bob', 'y')).toMatchObject({
      notes: expect.stringContaining('login has changed'),
      error: expect.stringContaining('NoAuth'),
    });

    await reconnectAs('ann', 'typo');
    expect((await type('get .')).error).toContain('NoAuth');
    await reconnectAs('ann', 'a');
    expect(await ok('get .')).toEqual(['same']);
  });

  test('json_set, json_get and find read the same path', async () => {
    await main.ok('create /k {"config":{"retention.ms":"1"},"all":[{"a":1},{"a":2}]}');
    await main.ok(`json_set /k '$.config["retention.ms"]' 5000 str`);
    expect(await main.ok(`get /k; json_get /k '$.config["retention.ms"]'; json_get /k $.all[*].a`)).toEqual([
      '{"config":{"retention.ms":"5000"},"all":[{"a":1},{"a":2}]}',
      '5000',
      '1',
      '2',
    ]);
    expect(await main.ok(`find /k 'value $.config["retention.ms"] = 5000'`)).toEqual([expect.stringContaining('/k')]);
    // Without outer quotes, the console removes the inner ones. A key in brackets keeps its dots.
    expect(await main.ok('json_get /k $.config["retention.ms"]')).toEqual(['5000']);
    expect((await main.type('json_set /k $.config[1.5] 1')).error).toContain('not a valid JSON path');
    expect((await main.type('json_set /k $..a 1')).error).toContain('several fields');
    expect(await main.ok('stat /k')).toContain('dataVersion = 1');
    expect(await main.ok('json_set /k config.retention.ms 1; json_get /k config')).toEqual(['{"retention.ms":1}']);
  });

  test('an x509 ID that can never match is refused with the right form, and a right one is sent', async () => {
    const readError = async (id: string) => (await main.type(`create /certified "" 'x509:${id}:cdrwa'`, 'y')).error;
    expect(await readError('O = Shop, CN = orders')).toContain('would write that subject as "CN=orders,O=Shop".');
    expect(await readError('title = Dr, CN = orders')).toContain('run "whoami"');
    expect(await readError('CN=orders,O=Shop')).toContain('InvalidACL');
  });

  test('a denied write names the entries that allow it, unless the ACL is unreadable', async () => {
    const owner = 'username_password:owner:pw:cdrwa';
    await main.ok(`create /readable a ${owner},ip:10.0.0.7:w,world:anyone:ra; create /unreadable a ${owner}`);
    expect((await main.type('set /readable b', 'y')).error).toMatch(
      /addauth digest.*grants WRITE only to digest:owner, ip:10\.0\.0\.7\. This session is identified as ip:127\.0\.0\.1\./,
    );
    const { error } = await main.type('set /unreadable b', 'y');
    expect(error).toContain('addauth digest');
    expect(error).not.toContain('grants');
  });

  const gbkName = Buffer.from('b6a9b5a5b7fecef1b5c4c5e4d6c3cec4bcfe', 'hex');
  test.each<[string, (port: number) => Buffer]>([
    ['two byte order marks', (port) => Buffer.from(`\ufeff\ufeff{"a":"\ufffd订单" ,\r\n"port":${port}}\r\n`)],
    ['UTF-16', (port) => Buffer.from(`\ufeff{"a":"订单","port":${port}}`, 'utf16le')],
    ['GBK', (port) => Buffer.concat([Buffer.from('{"a":"'), gbkName, Buffer.from(`","port":${port}}`)])],
  ])('json_set changes only one digit of a value with %s', async (_title, encode) => {
    await main.ok(`set -p -b /bytes ${encode(1).toString('base64')}`);
    await main.ok('json_set /bytes port 2');
    expect(await main.ok('get -b /bytes')).toEqual([encode(2).toString('base64')]);
  });

  test('time and loop pass @FILE on instead of storing its name', async () => {
    await main.ok('create /timed old');
    expect((await main.type('time set /timed @missing-file')).error).toContain('missing-file');
    expect(await main.ok('get /timed')).toEqual(['old']);
  });

  test('set, create and txn ask before they store a secret mask', async () => {
    await main.ok('create /pasted pw=real');
    for (const line of ['set /pasted pw=••••••', 'create /pasted/a pw=••••••', "txn 'set /pasted pw=••••••'"])
      expect((await main.type(line, 'n')).notes).toContain('the mask for a secret');
    expect(await main.ok('get /pasted')).toEqual(['pw=real']);
    expect(await main.ok('stat /pasted')).toContain('numChildren = 0');
  });

  test('cp -f warns before it replaces a stricter ACL', async () => {
    await main.ok('create /open x; create /strict y ip:127.0.0.0/8:cdrwa');
    expect((await main.type('cp -f /open /strict --dry-run')).notes).toContain('more permissive ACL: /strict');
  });

  test('cp names the copy of a znode whose ACL is masked', async () => {
    await main.ok('create /mask; create /mask/a x world:anyone:r,username_password:ann:pw:cdrwa');
    for (const command of ['cp /mask/a /maskcp', 'cp -r /mask /maskcp']) {
      const { notes, error } = await main.type(command);
      expect([notes, error]).toEqual([expect.stringMatching(/hidden.*\/maskcp/), 'Nothing was written.']);
    }
  });

  test.each([
    'setAcl /r username_password:bob:S3cret:xyz',
    'setAcl /r username_password:bob:S3cret',
    'setAcl /r world:anyone:x,digest:bob:S3cret:r',
    'setAcl /r world:anyone:r username_password:bob:S3cret:r',
    'create /r two words username_password:bob:S3cret:r',
    'addauth digest bob digest:bob:S3cret',
  ])('the error for "%s" does not repeat the password', async (command) => {
    const printed = await main.type(command);
    expect(printed.error).toContain(':bob:***');
    expect(JSON.stringify(printed)).not.toContain('S3cret');
  });

  test('deleteall says beforehand what undo cannot restore', async () => {
    await main.ok('create /doomed; create -e /doomed/e');
    await main.ok('create /doomed/masked x world:anyone:r,username_password:ann:pw:cdrwa');
    expect(JSON.stringify(await main.type('deleteall /doomed --yes'))).toMatch(/\/doomed\/masked.*--accept-acl/);

    const unsaved = await main.type('deleteall --no-archive /doomed/masked --yes');
    expect(unsaved.notes).toMatch(/cannot be undone[^]*Deleted 1 znode/);

    const { notes } = await main.type('deleteall /doomed --yes');
    expect(notes).toMatch(/1 ephemeral znode[^]*Deleted 2 znodes/);
  });

  test('a write whose reply is lost is reported as done and not repeated, and a lost read is no possible write', async () => {
    const proxy = await startFaultProxy({ port: Number(server.connectString.split(':').at(-1)) });
    try {
      const connectionId = await app.open(`127.0.0.1:${proxy.port}`, { name: 'lossy', environment: 'production' });
      const lossy = openTestConsole(app, connectionId);
      await main.ok('create /lost {"list":[]}');
      proxy.blackholeRepliesAfter('{"list":[1]}');
      const appending = lossy.type('json_append /lost list 1', 'y');
      await pollUntilValueAvailable('the write', async () => (await main.ok('get /lost'))[0] === '{"list":[1]}');
      proxy.cut();
      await proxy.heal();
      expect((await appending).error).toBeNull();
      expect(await lossy.ok('get /lost')).toEqual(['{"list":[1]}']);

      proxy.blackhole('toClient');
      const reading = lossy.type('get /lost');
      await main.ok('sync /');
      proxy.cut();
      await proxy.heal();
      expect((await reading).error).toMatch(/^connection lost(?!.*write)/);
    } finally {
      await proxy.close();
    }
  });
});
