/** Tests filters on a digest hash, which Apache's server hides from a session without ADMIN permission. */

import { createHash } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseAcl } from '#core/model/acl.ts';
import { parseAlertRules } from '#features/health/core/rules/rules-file.ts';
import { checkPathAlertRule } from '#features/health/service/path-rules.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { useCleanupFixture } from '../transfer/cleanup-suite.ts';
import { runCliCommand } from '../transfer/support.ts';
import { startInteropApp, type InteropTestApp } from './app.ts';

const toDigestId = (login: string): string =>
  `digest:${login.replace(/:.*/, '')}:${createHash('sha1').update(login).digest('base64')}`;
const ANN = toDigestId('ann:pw');
const NOTE = 'hides digest hashes without ADMIN permission';

describeWithPrerequisites(['java', 'zookeeper'], 'a filter on a hidden digest hash', () => {
  const fixture = useCleanupFixture(() => startApacheStandalone());
  const run = (command: string, ...args: string[]) => runCliCommand(fixture.options, command, fixture.hosts, ...args);
  let app: InteropTestApp;
  let connectionId = '';

  /** Anyone has ADMIN permission on `open`, so that its hash is shown. */
  async function createTree(root: string): Promise<void> {
    await fixture.client.create(root, null);
    const children = {
      ann: [`${ANN}:cdrwa`, 'world:anyone:r'],
      bob: [`${toDigestId('bob:pw')}:cdrwa`, 'world:anyone:r'],
      open: [`${ANN}:cdrwa`, 'world:anyone:ra'],
    };
    for (const [name, entries] of Object.entries(children))
      await fixture.client.create(`${root}/${name}`, null, { acl: entries.map((entry) => parseAcl(entry)!) });
  }

  beforeAll(async () => {
    await createTree('/t');
    app = startInteropApp();
    connectionId = await app.open(fixture.hosts);
  });
  afterAll(() => app?.close());

  test.each([
    [`acl ${ANN}`, '/t/open\n'],
    [`not acl ${ANN}`, '/t\n/t/bob\n'],
    [`acl ${ANN} name ann`, ''],
  ])('find and the console report the undecided znode of "%s" as skipped', async (filter, out) => {
    for (const result of [await run('find', '/t', filter), await run('sh', 'find', '/t', filter)]) {
      expect(result).toMatchObject({ code: 1, out, err: expect.stringContaining(NOTE) });
      expect(result.err).toMatch(/skipped 1 znode.*\/t\/ann/i);
      expect(result.err).not.toContain('no matches');
    }
  });

  test('find decides with ADMIN permission, without a hash, and if another condition is enough', async () => {
    const decided = { code: 0, out: '/t/ann\n/t/open\n', err: '' };
    const asAnn = (filter: string) =>
      runCliCommand({ ...fixture.options, auth: 'digest:ann:pw' }, 'find', fixture.hosts, '/t', filter);
    expect(await asAnn(`acl ${ANN}`)).toMatchObject(decided);
    expect(await asAnn(`acl ${toDigestId('ann:other')}`)).toMatchObject({
      code: 0,
      err: expect.stringContaining('no matches'),
    });
    expect(await run('find', '/t', 'acl digest:ann')).toMatchObject(decided);
    expect(await run('find', '/t', `acl ${ANN} or name ann`)).toMatchObject(decided);
  });

  test("the window's search counts the znode as skipped, and not as unreadable", async () => {
    const params = { connectionId, scanId: 's', zoneMinutes: 0, nodesPerSecondMax: null };
    expect(await app.call('search.run', { ...params, filter: `below /t not acl ${ANN}` })).toMatchObject({
      found: 2,
      unreadable: 0,
      hashHidden: { count: 1, path: '/t/ann' },
    });
  });

  test('an alert rule does not pass on an undecided znode', async () => {
    const { client } = app.services.graph.connections.get(connectionId);
    const serverQueries = { servers: [], clock: app.ports.clock };
    const target = { name: 'zk', client, serverQueries, juteMaxBuffer: 1_048_575 };
    const check = (user: string) => {
      const [rule] = parseAlertRules(`in /t never acl ${toDigestId(`${user}:old`)}`).rules.paths;
      return checkPathAlertRule(target as never, rule!, null, new AbortController().signal);
    };
    expect(JSON.stringify((await check('ann'))?.unchecked)).toContain('/t/ann');
    expect(await check('carl')).toMatchObject({ found: 0, unchecked: null });
  });

  test.each([
    ['/plain', `acl ${ANN}`, [], ['ann', 'bob']],
    ['/negated', `not acl ${ANN}`, [], ['ann', 'open']],
    ['/whole', `not acl ${ANN}`, ['--subtrees'], ['ann', 'open']],
  ])('delete %s --where "%s" keeps the undecided znode', async (root, filter, flags, remaining) => {
    await createTree(root);
    // With an archive, every znode with a hidden hash would stay.
    const { code, out, err } = await run('delete', root, '--where', filter, ...flags, '--no-archive', '--yes');
    expect([code, out + err]).toEqual([1, expect.stringContaining('1 with a hidden digest hash')]);
    expect((await fixture.client.getChildren(root)).children.toSorted()).toEqual(remaining);
  });
});
