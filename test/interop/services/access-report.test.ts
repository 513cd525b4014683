/** Compares the access report with what kazoo clients can and cannot do on an Apache server. */

import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { AccessReport } from '#app/acl/contract/access-report.ts';
import { filterReportByUser } from '#app/acl/core/access-rights.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { startInteropApp, type InteropTestApp } from './app.ts';

const SEEDS = Array.from({ length: 12 }, (_, at) => at + 1);

/** Creates a tree with random ACLs, all of which let `root` in, and returns its paths, parents first. */
const CREATE_RANDOM_TREE = `
import random
from kazoo.security import ACL, Id, make_digest_acl_credential as digest
rng = random.Random(args['seed'])
def random_acl():
    acl = [ACL(31, Id('digest', digest('root', 'pw')))]
    everyone = rng.choice([Id('world', 'anyone')] * 4 + [Id('ip', '0.0.0.0/0')])
    if rng.random() < 0.75:
        acl.append(ACL(rng.choice([31, 1, 8, 9, rng.randint(1, 15), rng.randint(1, 31)]), everyone))
    for other in [Id('digest', digest('ann', 'pw')), Id('digest', digest('bob', 'pw')), Id('ip', '10.0.0.0/8')]:
        if rng.random() < 0.3:
            acl.append(ACL(rng.randint(1, 31), other))
    return acl
paths = [args['top'], args['top'] + '/app']
for n in range(18):
    paths.append('%s/n%d' % (rng.choice(paths[1:]), n))
for path in paths:
    zk.create(path, b'', acl=random_acl())
result = paths
`;

/** Tries each operation as a client that first grants itself everything if it can. It never looks at an ACL. */
const TRY_OPERATIONS = `
from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError, NotEmptyError
from kazoo.security import OPEN_ACL_UNSAFE
def connect(auth):
    client = KazooClient(args['hosts'], auth_data=auth)
    client.start()
    return client
def succeeds(operation, *arguments):
    try:
        operation(*arguments)
        return True
    except (NoAuthError, NotEmptyError):
        return False
def try_all(client, path):
    acl = zk.get_acls(path)[0]
    admin = succeeds(client.set_acls, path, OPEN_ACL_UNSAFE)
    zk.create(path + '/old')
    can = [succeeds(client.create, path + '/new'), succeeds(client.delete, path + '/old'),
           succeeds(client.get, path), succeeds(client.set, path, b''), admin]
    for child in ['/old', '/new']:
        if zk.exists(path + child): zk.delete(path + child)
    zk.set_acls(path, acl)
    return ''.join(letter for letter, allowed in zip('cdrwa', can) if allowed)
anyone, ann = connect([]), connect([('digest', 'ann:pw')])
paths = args['paths']
result = {name: {path: try_all(client, path) for path in paths} for name, client in [('anyone', anyone), ('ann', ann)]}
for path in paths:
    succeeds(anyone.set_acls, path, OPEN_ACL_UNSAFE)
result['deleted'] = [path for path in reversed(paths[1:]) if succeeds(anyone.delete, path)]
for client in [anyone, ann]:
    client.stop()
    client.close()
`;

const CREATE_SHOP = `
from kazoo.security import make_acl, make_digest_acl
root = make_digest_acl('root', 'pw', all=True)
readable = [root, make_acl('world', 'anyone', read=True)]
for path in ['/shop', '/shop/safe', '/shop/safe/a']:
    zk.create(path, acl=readable)
zk.create('/shop/private', acl=[root])
zk.create('/shop/private/password', b'hunter2')
zk.create('/plain/password', b'hunter2', makepath=True)
`;

interface Attempts {
  readonly anyone: Record<string, string>;
  readonly ann: Record<string, string>;
  readonly deleted: string[];
}

const getParent = (path: string): string => path.slice(0, path.lastIndexOf('/'));

/** Finds a znode's group as a reader does: by the nearest of the topmost paths. */
function readUserPerms(report: AccessReport, user: string, path: string): string {
  const at = report.groups.findIndex(({ topmost }) => topmost.paths.includes(path));
  if (at < 0) return readUserPerms(report, user, getParent(path));
  return filterReportByUser({ ...report, groups: report.groups.slice(at, at + 1) }, user).groups[0]?.userPerms ?? '';
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'the access report', () => {
  let servers: ServerGroupHandle;
  let kazoo: KazooClient;
  let app: InteropTestApp;
  let connectionId: string;
  let home: string;
  let dataDir: string;

  beforeAll(async () => {
    home = createTemporaryDirectory('access');
    dataDir = createTemporaryDirectory('access-data');
    servers = await startApacheStandalone({ dataDir });
    kazoo = await startKazoo(servers.connectString, { auth: [['digest', 'root:pw']] });
    await kazoo.run(CREATE_SHOP);
    app = startInteropApp();
    const auth = [{ id: null, scheme: 'digest', user: 'root', secret: 'pw' }];
    connectionId = await app.open(servers.connectString, { auth, readOnly: true });
  });
  afterAll(async () => {
    await kazoo?.close();
    await app?.close();
    await servers?.stopAll();
    for (const folder of [home, dataDir]) removeTemporaryDirectory(folder);
  });

  const report = (path: string, id = connectionId) => app.call('acl.report', { connectionId: id, path, jobId: path });
  const LOGIN = ['--auth', 'digest:root:pw'];
  async function runCli(...argv: string[]) {
    const run = spawnCli(home, argv);
    return { code: await run.ended, out: run.out() };
  }

  const reportByCli = async (...argv: string[]) =>
    JSON.parse((await runCli('acl', ...argv, '--json')).out) as AccessReport;

  test('the command masks a password in a URL-encoded name', async () => {
    const path = `/dubbo/${encodeURIComponent('dubbo://app:s3cret@host:20880/shop?token=s3cret')}`;
    await kazoo.run(
      `from kazoo.security import make_digest_acl
zk.create('/dubbo')
zk.create(args, acl=[make_digest_acl('bob', 'pw', all=True)])`,
      path,
    );

    for (const options of [[], ['--json']]) {
      const { out } = await runCli('acl', servers.connectString, '/dubbo', ...options);
      expect(out).toContain('app%3A••••••%40host');
      expect(out).not.toContain('s3cret');
    }
  });

  test('it agrees with real clients on random trees of ACLs', async () => {
    const totals = { exposed: 0, deletable: 0, kept: 0 };
    for (const seed of SEEDS) {
      const all = (await kazoo.run(CREATE_RANDOM_TREE, { seed, top: `/seed${seed}` })) as string[];
      const paths = all.slice(1);
      const actual = await report(`/seed${seed}/app`);
      const tried = (await kazoo.run(TRY_OPERATIONS, { hosts: servers.connectString, paths: all })) as Attempts;

      const can = (path: string, letter: string): boolean => tried.anyone[path]?.includes(letter) === true;
      const exposed = paths.filter((path) =>
        [...'cdrw'].some((each) => can(path, each) && !can(getParent(path), each)),
      );
      const guarded = paths.filter((path) => !can(path, 'r') || !can(path, 'w'));
      const deletable = guarded.filter((path) => tried.deleted.includes(path));
      const message = `seed ${seed}`;
      expect(actual, message).toMatchObject({ scanned: paths.length, incomplete: [] });
      expect(actual.findings.exposed.paths.toSorted(), message).toEqual(exposed.toSorted());
      expect(actual.findings.deletable.paths.toSorted(), message).toEqual(deletable.toSorted());
      for (const path of paths)
        for (const user of ['anyone', 'ann'] as const)
          expect(readUserPerms(actual, user, path), `${user} on ${path}`).toBe(tried[user][path]);

      totals.exposed += exposed.length;
      totals.deletable += deletable.length;
      totals.kept += guarded.length - deletable.length;
    }
    expect(Math.min(...Object.values(totals))).toBeGreaterThan(20);
  });

  test('the command prints the same as the window gets, without hashes, and only --check fails', async () => {
    const expected = await report('/shop');
    expect(expected.findings.exposed.paths).toEqual(['/shop/private/password']);
    const json = await runCli('acl', servers.connectString, '/shop', '--json', ...LOGIN);
    expect({ code: json.code, report: JSON.parse(json.out) as unknown }).toEqual({ code: 0, report: expected });
    expect(json.out).not.toMatch(/root:|=/);

    expect(await runCli('acl', servers.connectString, '/shop', '--check', ...LOGIN)).toMatchObject({
      code: 1,
      out: expect.stringMatching(/Finding: everyone can read.*\n {2}\/shop\/private\/password\n/),
    });
    expect(await runCli('acl', servers.connectString, '/shop/safe', '--check')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/hashes hidden[^]*No findings/),
    });
    expect(await runCli('acl', servers.connectString, '/plain', '--check')).toEqual({
      code: 0,
      out: 'No ACL protects /plain (2 znodes): everyone can read, change and delete everything.\n',
    });
  });

  test('an unreadable znode fails the check, and an unreadable parent is known to deny READ', async () => {
    const { code, out } = await runCli('acl', servers.connectString, '/shop', '--check');
    expect(code).toBe(1);
    expect(out).toContain('Incomplete result: no permission to read /shop/private');
    expect(out).not.toContain('No findings');
    expect((await runCli('acl', servers.connectString, '/shop/private/password')).out).toContain('Finding: everyone');
  });

  test('it skips /zookeeper, and has no findings there', async () => {
    expect(JSON.stringify(await report('/'))).not.toContain('/zookeeper');
    expect((await report('/zookeeper')).findings.deletable.count).toBe(0);
    expect(await app.callExpectingFailure('acl.report', { connectionId, path: '/no/where', jobId: '' })).toMatchObject({
      code: 'NoNode',
    });
  });

  test('the parent of a chroot is unknown', async () => {
    const chrooted = await app.open(`${servers.connectString}/shop/private/password`);
    expect((await report('/', chrooted)).incomplete).toEqual([{ kind: 'missing', part: 'parent' }]);
  });

  test('a data directory gives the same report as its server', async () => {
    expect(await reportByCli(dataDir, '/shop')).toEqual(await report('/shop'));
  });

  test('an export is reported, and what it lacks is unknown', async () => {
    const reportExport = async (name: string, path: string, ...options: string[]) => {
      await runCli('export', servers.connectString, '/shop', '-o', join(home, name), ...options);
      return reportByCli('--file', join(home, name), path);
    };
    expect(await reportExport('whole.jsonl', '/private', ...LOGIN)).toMatchObject({
      findings: { exposed: { paths: ['/private/password'] } },
      incomplete: [],
    });
    expect((await reportExport('partial.jsonl', '/')).incomplete).toContainEqual({ kind: 'missing', part: 'znodes' });
    expect(await reportExport('bare.jsonl', '/', '--no-acl', ...LOGIN)).toMatchObject({
      groups: [],
      incomplete: [{ kind: 'missing', part: 'acls' }],
    });
  });

  test('find --json has the ACL only if the filter asks about it', async () => {
    const find = async (filter: string): Promise<unknown> =>
      JSON.parse((await runCli('find', servers.connectString, '/shop/safe/a', filter, '--json', ...LOGIN)).out);
    expect(await find('acl root')).toMatchObject({ acl: ['digest:root:x:cdrwa', 'world:anyone:r'] });
    expect(await find('name a')).not.toHaveProperty('acl');
  });
});
