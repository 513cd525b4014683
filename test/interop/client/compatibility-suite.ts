/** Defines tests of the app, the console and the library that run unchanged against each supported server. */

import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import type { TransferJob, TransferJobSpec } from '#app/jobs/contract/jobs.ts';
import * as library from '#hosts/library/client.ts';
import { formatAcl, parseAcl } from '#core/model/acl.ts';
import { SERVER_FEATURES, type Feature } from '#core/model/capabilities.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { toUtf8Bytes } from '../../unit/app/shared/service/service-harness.ts';
import { createInMemoryLogFolder } from '../../unit/app/shared/service/memory-logs.ts';
import { openTestConsole } from '../console/support.ts';
import { startInteropApp, pollUntilValueAvailable, type InteropTestApp } from '../services/app.ts';
import { runCliExpectingSuccess } from '../transfer/support.ts';

export interface ServerUnderTest {
  readonly connectString: string;
  /** Returns one entry, such as a log line, for each unsupported operation that the server has received. */
  listUnknownOperations(): readonly string[];
  stopAll(): Promise<void>;
}

export interface CompatibilityTarget {
  readonly version: string;
  readonly systemPath: string;
  readonly roles: readonly string[];
  /**
   * The features that the server lacks. They are listed by hand, because the tests check the client's own table of
   * server features against this list.
   */
  readonly lacks: readonly Feature[];
  start(): Promise<ServerUnderTest>;
}

/** An open connection of the app, with shorthands for the steps that several tests share. */
class AppUser {
  readonly app: InteropTestApp;
  readonly connectionId: string;

  constructor(app: InteropTestApp, connectionId: string) {
    this.app = app;
    this.connectionId = connectionId;
  }

  at(path: string) {
    return { connectionId: this.connectionId, path };
  }

  create(path: string, value: string | null, kind: 'persistent' | 'ephemeralSequential' = 'persistent') {
    const data = value === null ? null : toUtf8Bytes(value);
    return this.app.call('node.create', { ...this.at(path), kind, data, acl: null, ttlMs: null, parents: true });
  }

  async read(path: string): Promise<string> {
    const { data } = await this.app.call('node.read', { ...this.at(path) });
    return new TextDecoder().decode(data ?? undefined);
  }

  async readAcl(path: string): Promise<string[]> {
    return (await this.app.call('acl.read', this.at(path))).acl.map(formatAcl);
  }

  async waitFor({ jobId }: TransferJob): Promise<TransferJob> {
    const isEnded = (job: TransferJob): boolean => job.jobId === jobId && job.endedAtMs !== null;
    const job = await pollUntilValueAvailable('the job ends', async () =>
      (await this.app.call('jobs.list', {})).find(isEnded),
    );
    expect(job).toMatchObject({ state: 'done', failure: null, sessionsLost: 0, counts: { fail: 0 } });
    return job;
  }

  async runJob(work: TransferJobSpec): Promise<TransferJob> {
    const { app, connectionId } = this;
    const isRead = work.kind === 'export' || work.kind === 'compare';
    const started = isRead
      ? app.call('jobs.read', { work, dryRun: false })
      : app.call('jobs.write', { connectionId, work, previewId: null, nodesPerSecondMax: null });
    return this.waitFor(await started);
  }

  async undoLast(path: string): Promise<TransferJob> {
    const { app, connectionId } = this;
    const { operations } = await app.call('history.list', { profileId: null, path, below: true, from: 0, count: 1 });
    const { operationId } = operations[0]!;
    return this.waitFor(
      await app.call('history.undo', { connectionId, operationId, indexes: null, conflicts: 'leave' }),
    );
  }
}

interface SuiteContext {
  readonly target: CompatibilityTarget;
  server: ServerUnderTest;
  user: AppUser;
}

const TRANSFER_OPTIONS = { ephemerals: false, acl: true };

export function defineCompatibilityTests(target: CompatibilityTarget): void {
  const context = { target } as SuiteContext;

  beforeAll(async () => {
    context.server = await target.start();
    const messenger = { post: vi.fn(), hmacSha256: vi.fn(), run: vi.fn() };
    const app = startInteropApp(undefined, undefined, undefined, undefined, {
      folder: createInMemoryLogFolder(),
      messenger,
    });
    context.user = new AppUser(app, await app.open(context.server.connectString, { sessionTimeoutMs: 60_000 }));
  });
  afterAll(async () => {
    await context.user?.app.close();
    await context.server?.stopAll();
  });
  afterEach(async () => {
    const { app, connectionId } = context.user;
    expect(context.server.listUnknownOperations()).toEqual([]);
    const feed = await app.call('feed.history', { connectionId, afterSeq: 0 });
    expect(feed.filter(({ kind }) => kind === 'gap')).toEqual([]);
  });

  describe('the UI', () => {
    defineEditingTests(context);
    defineReadingTests(context);
    defineTransferTests(context);
  });
  describe('scripts', () => defineScriptingTests(context));
}

function defineEditingTests(context: SuiteContext): void {
  test('creates znodes with parents, and undoes an edit and a create', async () => {
    const { user } = context;
    const created = await user.create('/edit/a/b', 'one');
    expect(created.createdParents).toEqual(['/edit', '/edit/a']);
    expect(created.stat).toEqual((await user.app.call('node.stat', user.at('/edit/a/b')))?.stat);
    await user.app.call('node.write', {
      ...user.at('/edit/a/b'),
      data: toUtf8Bytes('two'),
      version: 0,
      shown: created.stat,
    });
    expect(await user.read('/edit/a/b')).toBe('two');
    await user.undoLast('/edit');
    expect(await user.read('/edit/a/b')).toBe('one');
    await user.create('/undone', null);
    await user.undoLast('/undone');
    expect(await user.app.call('node.stat', user.at('/undone'))).toBeNull();
  });

  test('edits an ACL, deletes a subtree and restores it with its ACL', async () => {
    const { user } = context;
    const { app, connectionId } = user;
    await user.create('/gone/secret', 'value');
    expect(await user.readAcl('/gone/secret')).toEqual(['world:anyone:cdrwa']);
    await app.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'alice', secret: 'secret' });
    const entry = `digest:${(await app.call('acl.digest', { user: 'alice', password: 'secret' })).id}:cdrwa`;
    await app.call('acl.write', { ...user.at('/gone/secret'), acl: [parseAcl(entry)!], aversion: 0 });
    const { token } = await app.call('node.deletePreview', { ...user.at('/gone'), limit: 100, jobId: 'j' });
    expect(await app.call('node.delete', { ...user.at('/gone'), token, jobId: 'j' })).toMatchObject({ deleted: 2 });
    expect((await user.undoLast('/gone')).counts.create).toBe(2);
    expect([await user.read('/gone/secret'), await user.readAcl('/gone/secret')]).toEqual(['value', [entry]]);
  });

  test('renames a subtree in one transaction', async () => {
    const { user } = context;
    await user.create('/rename/old/child', 'value');
    await user.app.call('node.rename', { ...user.at('/rename/old'), to: '/rename/new' });
    expect(await user.read('/rename/new/child')).toBe('value');
  });

  test('creates a container and a quota, or says that the server cannot', async () => {
    const { user, target } = context;
    const container = { ...user.at('/box'), kind: 'container', data: null, acl: null, ttlMs: null, parents: false };
    await user.create('/limited', null);
    const limits = { count: 100, bytes: null, countHardLimit: null, byteHardLimit: null };
    const attempts = {
      containers: await user.app.dispatcher.call('container', 'node.create', container),
      quotas: await user.app.dispatcher.call('quota', 'quotas.write', { ...user.at('/limited'), limits, shown: null }),
    };
    for (const [feature, outcome] of Object.entries(attempts)) {
      const failure = { code: 'Unimplemented', reason: { key: `reason.unsupported.${feature}` } };
      expect(outcome).toMatchObject(target.lacks.includes(feature as Feature) ? { failure } : { ok: true });
    }
  });
}

function defineReadingTests(context: SuiteContext): void {
  test('browses, searches and measures the tree', async () => {
    const { user, target } = context;
    const { app, connectionId } = user;
    await user.create('/find/a/b', 'needle');
    const { path } = await user.create('/find/member-', 'hay', 'ephemeralSequential');
    expect(
      await app.call('tree.children', {
        ...user.at('/find'),
        wideAbove: 10,
        subscription: { id: 'children', readsAll: false },
      }),
    ).toMatchObject({
      count: 2,
    });
    expect(await app.call('tree.stats', { connectionId, paths: [path] })).toMatchObject([
      { locked: false, error: null },
    ]);
    expect((await app.call('connections.closeImpact', { connectionId })).ephemerals.first).toEqual([path]);
    const nodes = target.lacks.includes('getAllChildrenNumber') ? null : 4;
    expect(await app.call('tree.countNodes', user.at('/find'))).toEqual({ nodes });
    const walk = { connectionId, scanId: 'walk', nodesPerSecondMax: null };
    await app.call('search.run', { ...walk, filter: 'value needle', zoneMinutes: 0 });
    expect(app.getEvents('search.progress').flatMap(({ hits }) => hits.map((hit) => hit.path))).toEqual(['/find/a/b']);
    expect((await app.call('search.measure', { ...walk, path: '/find', sample: false })).total.nodes).toBe(4);
    const { settings } = await app.call('configuration.read', { ...user.at('/'), nodesMax: 1_000 });
    expect(settings.filter((setting) => setting.path.startsWith(target.systemPath))).toEqual([]);
  });

  test('watches a znode, and removes a watch', async () => {
    const { user, target } = context;
    const { app, connectionId } = user;
    await user.create('/watched/a', 'one');
    const children = await app.call('watches.add', { ...user.at('/watched/a'), kind: 'children' });
    await app.call('watches.remove', { connectionId, watchId: children.watchId });
    await app.call('watches.add', { ...user.at('/watched/a'), kind: 'data' });
    const recursive = await app.call('watches.add', { ...user.at('/watched'), kind: 'recursive' });
    expect(recursive.emulated).toBe(target.lacks.includes('persistentWatches') || target.systemPath === '/keeper');
    const listWatches = () => app.call('watches.list', { connectionId });
    await pollUntilValueAvailable(
      'the baseline',
      async () => (await listWatches()).at(-1)?.baseline?.state === 'complete',
    );
    await app.call('node.write', { ...user.at('/watched/a'), data: toUtf8Bytes('two'), version: 0 });
    await user.create('/watched/a/b', null);
    const events = await pollUntilValueAvailable('both events', async () => {
      const feed = await app.call('feed.history', { connectionId, afterSeq: 0 });
      const found = feed.filter(({ watchId }) => watchId === recursive.watchId);
      return found.length === 2 ? found : undefined;
    });
    expect(events).toMatchObject([
      { type: 'NodeDataChanged', path: '/watched/a', before: toUtf8Bytes('one'), after: toUtf8Bytes('two') },
      { type: 'NodeCreated', path: '/watched/a/b' },
    ]);
    const watches = await listWatches();
    expect(Object.fromEntries(watches.map(({ kind, events: count }) => [kind, count]))).toEqual({
      data: 1,
      recursive: 2,
    });
    for (const { watchId } of watches) await app.call('watches.remove', { connectionId, watchId });
  });

  test('shows every server in Cluster, and finds no error in Health', async () => {
    const { user, target } = context;
    const { servers, takesWrites } = await user.app.call('cluster.status', { connectionId: user.connectionId });
    const version = expect.stringContaining(target.version);
    expect(servers).toMatchObject(target.roles.map((role) => ({ reach: 'up', role, version, failure: null })));
    expect(takesWrites).toBe(true);
    const { points } = await user.app.call('health.check', { connectionId: user.connectionId });
    expect(points.filter(({ state }) => state === 'error')).toEqual([]);
    expect(points.filter(({ state }) => state === 'ok').length).toBeGreaterThan(3);
    expect((await user.app.call('health.state', { connectionId: user.connectionId })).alerts).toEqual([]);
  });
}

function defineTransferTests(context: SuiteContext): void {
  const exportWork = (user: AppUser, path: string, file: string): TransferJobSpec => ({
    ...{ kind: 'export', ...user.at(path), ...TRANSFER_OPTIONS },
    ...{ file, compression: 'none', overwriteFile: false },
  });

  test('exports, imports, compares and moves a subtree', async () => {
    const { user } = context;
    await Promise.all(
      Array.from({ length: 12 }, (_, index) => user.create(`/source/${index % 3}/${index}`, `v${index}`)),
    );
    const file = { kind: 'file', file: '/exports/source.jsonl', below: '' } as const;
    expect(await user.runJob(exportWork(user, '/source', file.file))).toMatchObject({ nodes: 16, changed: 0 });
    const writeOptions = { ...TRANSFER_OPTIONS, policy: 'stop' } as const;
    const imported = await user.runJob({
      kind: 'write',
      from: file,
      ...user.at('/copy'),
      ...writeOptions,
      removeExtra: false,
      only: null,
    });
    expect(imported.counts.create).toBe(16);
    await user.runJob({
      kind: 'move',
      from: { kind: 'live', ...user.at('/copy') },
      ...user.at('/moved'),
      ...writeOptions,
    });
    const compared = await user.runJob({
      kind: 'compare',
      a: file,
      b: { kind: 'live', ...user.at('/moved') },
      ...TRANSFER_OPTIONS,
    });
    expect(compared.counts).toMatchObject({ same: 16, change: 0, create: 0, remove: 0 });
  });

  test('leaves the system subtree out of an export, and refuses to delete it', async () => {
    const { user, target } = context;
    const { jobId, leftOut } = await user.runJob(exportWork(user, '/', '/exports/all.jsonl'));
    const { items } = await user.app.call('jobs.items', { jobId, actions: null, from: 0, count: 100 });
    expect(leftOut['system']).toBe(1);
    expect(items.filter(({ reason }) => reason === 'system').map(({ path }) => `/${path}`)).toEqual([
      target.systemPath,
    ]);
    const preview = { ...user.at(target.systemPath), limit: 100, jobId: 'j' };
    expect((await user.app.callExpectingFailure('node.deletePreview', preview)).code).toBe('BadPath');
  });
}

function defineScriptingTests(context: SuiteContext): void {
  test('the console writes and undoes, and names what the server lacks', async () => {
    const { user, target } = context;
    const shell = openTestConsole(user.app, user.connectionId);
    await shell.ok('create /shell one');
    await shell.ok('txn "create /shell/a x" "set /shell two"');
    await shell.ok('cp /shell /shell-copy true');
    await shell.ok('deleteall /shell');
    await shell.ok('undo');
    expect([await shell.ok('get /shell'), await shell.ok('ls /shell-copy')]).toEqual([['two'], ['[a]']]);
    expect(await shell.ok('chkzk')).toEqual(['passed']);
    const hardQuota = target.lacks.includes('hardQuotas')
      ? expect.stringContaining('does not support hard quotas')
      : null;
    expect((await shell.type('setquota -N 100 /shell', 'y')).error).toEqual(hardQuota);
    const commands = {
      whoAmI: 'whoami',
      getEphemerals: 'getEphemerals',
      getAllChildrenNumber: 'getAllChildrenNumber /shell',
    };
    for (const [feature, command] of Object.entries(commands)) {
      const expected = target.lacks.includes(feature as Feature)
        ? expect.stringContaining(`does not support ${feature}`)
        : null;
      expect((await shell.type(command)).error).toEqual(expected);
    }
  });

  test('the library identifies the server and runs its recipes under a chroot', async () => {
    const { server, target } = context;
    const client = await library.connect(`${server.connectString}/library`, { sessionTimeoutMs: 60_000 });
    const changes: string[] = [];
    client.stateChanges.on(({ state }) => changes.push(state));
    try {
      const lock = await library.acquireLock(client, '/locks/nightly');
      expect(lock.fencingToken).toBe((await client.exists(lock.path)).stat?.czxid);
      const second = library.acquireLock(client, '/locks/nightly');
      await lock.release();
      await (await second).release();
      const queue = library.openQueue(client, '/queue');
      await queue.put(toUtf8Bytes('job'));
      await (await queue.take()).done();
      expect([
        await library.addToCounter(client, '/runs', 2n),
        await library.addToCounter(client, '/runs', 3n),
      ]).toEqual([2n, 5n]);
      await library.registerService(client, '/services', 'api', { address: '127.0.0.1', port: 80 });
      expect((await client.getChildren('/services/api')).children).toHaveLength(1);
      const { features, version } = await client.identifyServer();
      expect(version).toBe(target.version);
      expect(SERVER_FEATURES.filter((feature) => features[feature] !== 'yes').sort()).toEqual([...target.lacks].sort());
      expect(changes).toEqual([]);
    } finally {
      await client.close();
    }
  });

  test('the command line exports, imports, lists locks and checks health', async () => {
    const { user, server } = context;
    const options = { home: createTemporaryDirectory(), auth: null };
    const file = `${options.home}/tree.jsonl`;
    await user.create('/cli/a', 'value');
    await runCliExpectingSuccess(options, 'export', server.connectString, '/cli', '-o', file);
    await runCliExpectingSuccess(options, 'import', file, server.connectString, '/cli-copy');
    expect(await user.read('/cli-copy/a')).toBe('value');
    await runCliExpectingSuccess(options, 'locks', server.connectString, '/cli');
    await runCliExpectingSuccess(options, 'check', server.connectString, '--fail-on', 'error');
  });
}
