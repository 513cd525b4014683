import { describe, expect, test } from 'vitest';
import { encodeUtf8 } from '../../src/core/base/utf8.ts';
import type { CommandName, EventName } from '../../src/app/shared/contract/contract.ts';
import { PLAYGROUND_CLIENT_IDS } from '../../src/features/playground/contract.ts';
import { createCallDispatcher } from '../../src/app/backend/node/dispatcher.ts';
import type { CommandHandlers } from '../../src/app/shared/service/context.ts';
import { InvariantError } from '../../src/core/base/invariant.ts';
import { silentLogger } from '../../src/core/base/logger.ts';
import type { AppServices } from '../../src/app/backend/service/services.ts';
import * as v from 'valibot';
import { createLocalEnsembleOptions } from '../support/local-ensemble-options.ts';
import { flushAsyncWork } from '../unit/app/shared/service/fake-clock.ts';
import { createServiceHarness, createProfileDraft, toUtf8Bytes } from '../unit/app/shared/service/service-harness.ts';

const { commands: COMMANDS, eventSchemas: EVENTS } = createServiceHarness().services;

const failureOf = (outcome: unknown): unknown => (outcome as { failure: unknown }).failure;

/** Returns valid params for each write command, on the given connection. */
const createWriteParams = (connectionId: string): Partial<Record<CommandName, unknown>> => ({
  'node.write': { connectionId, path: '/a', data: toUtf8Bytes('x'), version: 0 },
  'node.create': { connectionId, path: '/b', kind: 'persistent', data: null, acl: null, ttlMs: null, parents: false },
  'node.delete': { connectionId, path: '/a', token: 't', jobId: 'j' },
  'acl.write': { connectionId, path: '/a', acl: [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }], aversion: 0 },
  'jobs.write': {
    connectionId,
    previewId: null,
    nodesPerSecondMax: null,
    work: { kind: 'delete', connectionId, path: '/a', ephemerals: false, acl: true },
  },
  'history.undo': { connectionId, operationId: 'o', indexes: null, conflicts: 'leave' },
  'connections.createChroot': { connectionId },
  'node.rename': { connectionId, path: '/a', to: '/b' },
  'node.transfer': {
    connectionId,
    sourceConnectionId: connectionId,
    kind: 'copy',
    mappings: [{ from: '/a', to: '/b' }],
    isDragged: false,
  },
  'bulkEdit.writeAcl': {
    connectionId,
    acl: [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }],
    nodes: [{ path: '/a', aversion: 0, czxid: 1n }],
  },
  'quotas.write': {
    connectionId,
    path: '/a',
    limits: { count: 1, bytes: null, countHardLimit: null, byteHardLimit: null },
    shown: null,
  },
  'node.writeValues': {
    connectionId,
    changes: [{ path: '/a', data: null, version: 0, shown: { czxid: 1n, ctime: 1n } }],
  },
  'maintenance.startRestart': {
    connectionId,
    settings: { method: 'manual', command: '', stepTimeoutMs: 60_000, settleMs: 0, confirmLeader: false },
    resume: false,
  },
  'maintenance.reconfigure': { connectionId, change: { kind: 'remove', id: 3n }, configuration: '' },
  'sessions.expire': { connectionId, session: 1n },
  'sessions.disconnect': { connectionId, session: 1n },
  'comparisons.locks': { connectionId, raceId: 'r', holderFault: 'dies' },
  'playground.begin': { connectionId, who: PLAYGROUND_CLIENT_IDS[0], recipe: 'lock', path: '/a', name: 'n' },
  'playground.end': { connectionId, who: PLAYGROUND_CLIENT_IDS[0], recipe: 'lock' },
  'playground.crash': { connectionId, who: PLAYGROUND_CLIENT_IDS[0], recipe: 'lock' },
  'playground.put': { connectionId, who: PLAYGROUND_CLIENT_IDS[0], path: '/a', text: 't' },
  'playground.count': { connectionId, who: PLAYGROUND_CLIENT_IDS[0], path: '/a' },
});
const writeNames = (Object.keys(COMMANDS) as CommandName[]).filter((name) => COMMANDS[name].access === 'write');

describe('access checks and validation', () => {
  test('the test params cover every write command of the contract', () => {
    expect(Object.keys(createWriteParams('c')).sort()).toEqual([...writeNames].sort());
  });

  test.each(writeNames)('rejects %s on a read-only connection before sending any request', async (name) => {
    const harness = createServiceHarness();
    const connectionId = await harness.open({ readOnly: true });
    harness.ensemble.put('/a', 'one');
    const outcome = await harness.dispatcher.call('1', name, createWriteParams(connectionId)[name]);
    expect(failureOf(outcome)).toMatchObject({
      kind: 'denied',
      code: 'ReadOnlyConnection',
      layer: 'permission',
      hint: 'hint.readOnlyConnection',
      retrySafe: true,
    });
    expect(harness.client.counts.size).toBe(0);
  });

  test.each(writeNames)('rejects %s with incomplete or invalid params without sending any request', async (name) => {
    const harness = createServiceHarness();
    const connectionId = await harness.open({ readOnly: true });
    expect(failureOf(await harness.dispatcher.call('1', name, { connectionId }))).toMatchObject({
      code: 'ReadOnlyConnection',
    });
    expect(failureOf(await harness.dispatcher.call('2', name, { connectionId: 'other' }))).toMatchObject({
      code: 'UnknownConnection',
    });
    for (const params of [
      null,
      undefined,
      7,
      'x',
      [],
      {},
      { connectionId: 7 },
      Object.create({ connectionId }) as object,
    ]) {
      expect(failureOf(await harness.dispatcher.call('3', name, params))).toMatchObject({
        kind: 'usage',
        code: 'InvalidParams',
      });
    }
    expect(harness.client.counts.size).toBe(0);
  });

  test("allows reads on a read-only connection, and applies changes to the profile's read-only flag", async () => {
    const harness = createServiceHarness();
    const connectionId = await harness.open({ readOnly: true });
    harness.ensemble.put('/a', 'one');
    expect((await harness.call('node.read', { connectionId, path: '/a' })).data).toEqual(toUtf8Bytes('one'));
    const [profile] = await harness.call('profiles.list', {});
    await harness.call('profiles.save', createProfileDraft({ id: profile?.id ?? null, readOnly: false }));
    const write = { connectionId, path: '/a', data: toUtf8Bytes('two'), version: 0 };
    expect(await harness.call('node.write', write)).toMatchObject({ kind: 'written' });
    await harness.call('profiles.save', createProfileDraft({ id: profile?.id ?? null, readOnly: true }));
    expect(await harness.fail('node.write', write)).toMatchObject({ code: 'ReadOnlyConnection', path: '/a' });
  });

  test.each(['nothing.such', 'constructor', 'toString', '__proto__', ''])(
    'rejects the unknown command %j',
    async (name) => {
      const harness = createServiceHarness();
      expect(failureOf(await harness.dispatcher.call('1', name, {}))).toMatchObject({
        kind: 'usage',
        code: 'UnknownCommand',
      });
    },
  );

  test.each([
    ['node.read', { connectionId: 'c', path: 'a' }, 'path: invalid znode path'],
    ['node.read', { connectionId: 'c' }, 'path: '],
    ['tree.stats', { connectionId: 'c', paths: ['/a', '/b/'] }, 'paths.1: invalid znode path'],
    ['profiles.save', { ...createProfileDraft(), colour: 'mauve' }, 'colour: '],
    ['node.read', 'text', 'params: '],
  ] as const)('names the invalid field in the params of %s', async (name, params, message) => {
    const harness = createServiceHarness();
    const failure = failureOf(await harness.dispatcher.call('1', name, params)) as { code: string; message: string };
    expect(failure.code).toBe('InvalidParams');
    expect(failure.message.startsWith(message)).toBe(true);
  });
});

/** Creates services in which `node.stat` runs the given handler. */
function createServicesWithStatHandler(handler: CommandHandlers['node.stat']): AppServices {
  const harness = createServiceHarness();
  return {
    ...harness.services,
    logger: silentLogger,
    handlers: { ...harness.services.handlers, 'node.stat': handler },
  };
}
const statParams = { connectionId: 'c', path: '/a' };

describe('calls', () => {
  test("reports a handler's exception as a bug with its full message, and serves the next call", async () => {
    const dispatcher = createCallDispatcher(
      createServicesWithStatHandler(() => {
        throw new InvariantError('3 is not 4');
      }),
    );
    expect(failureOf(await dispatcher.call('1', 'node.stat', statParams))).toMatchObject({
      kind: 'bug',
      code: 'Bug',
      message: 'InvariantError: 3 is not 4',
      path: '/a',
    });
    expect(await dispatcher.call('2', 'app.info', {})).toMatchObject({ ok: true });
  });

  test('cancels only the running call with the given id, and all calls on close', async () => {
    const aborted: string[] = [];
    const dispatcher = createCallDispatcher(
      createServicesWithStatHandler(
        ({ path }, { signal }) =>
          new Promise((resolve) => {
            signal.addEventListener('abort', () => {
              aborted.push(path);
              resolve(null);
            });
          }),
      ),
    );
    const firstCall = dispatcher.call('1', 'node.stat', { connectionId: 'c', path: '/1' });
    void dispatcher.call('2', 'node.stat', { connectionId: 'c', path: '/2' });
    dispatcher.cancel('1');
    dispatcher.cancel('1');
    dispatcher.cancel('nobody');
    await firstCall;
    dispatcher.cancel('1');
    expect(aborted).toEqual(['/1']);
    dispatcher.close();
    expect(aborted).toEqual(['/1', '/2']);
    expect(failureOf(await dispatcher.call('3', 'app.info', {}))).toMatchObject({ kind: 'cancelled' });
  });

  test('rejects a duplicate call id and calls above the concurrency limit', async () => {
    const release: (() => void)[] = [];
    const services = createServicesWithStatHandler(() => new Promise((resolve) => release.push(() => resolve(null))));
    const dispatcher = createCallDispatcher(services, { maxConcurrentCalls: 2 });
    const firstCall = dispatcher.call('1', 'node.stat', statParams);
    void dispatcher.call('2', 'node.stat', statParams);
    expect(failureOf(await dispatcher.call('1', 'node.stat', statParams))).toMatchObject({ code: 'DuplicateCall' });
    expect(failureOf(await dispatcher.call('3', 'node.stat', statParams))).toMatchObject({
      kind: 'denied',
      code: 'TooManyCalls',
      retrySafe: true,
    });
    release[0]?.();
    await firstCall;
    expect(await dispatcher.call('3', 'app.info', {})).toMatchObject({ ok: true });
  });
});

describe('events', () => {
  test('match their contract schemas and reach a listener until it unsubscribes', async () => {
    const harness = createServiceHarness({ host: 'electron' });
    const seen: string[] = [];
    const unsubscribe = harness.dispatcher.onEvent((name) => seen.push(name));
    const connectionId = await harness.open();
    await harness.call('requests.history', { connectionId, afterSeq: 0 });
    harness.ensemble.put('/a', 'one');
    await harness.call('watches.add', { connectionId, path: '/a', kind: 'persistent' });
    await harness.call('node.read', { connectionId, path: '/a', subscription: { id: 'data', readsAll: false } });
    harness.ensemble.put('/a', 'two');
    await harness.call('settings.set', { theme: 'dark' });
    await harness.call('secrets.changeStorage', { kind: 'memory' });
    const format = { id: null, profileId: null, name: 'xz', decoder: 'unxz', encoder: null, paths: [] };
    await harness.call('customFormats.save', format);
    await harness.call('profiles.test', { testId: 't', draft: createProfileDraft() });
    const { ensembleId, name: typedName } = await harness.call('localEnsemble.create', createLocalEnsembleOptions());
    await harness.call('localEnsemble.remove', { ensembleId, typedName });
    harness.commandReplies.set('zk1:2181 srvr', 'nothing');
    await harness.call('cluster.status', { connectionId });
    const { token } = await harness.call('node.deletePreview', { connectionId, path: '/a', limit: 10, jobId: 'j' });
    await harness.call('node.delete', { connectionId, path: '/a', token, jobId: 'j' });
    const work = {
      kind: 'export',
      connectionId,
      path: '/',
      ephemerals: false,
      acl: true,
      file: '/exports/a',
      compression: 'none',
      overwriteFile: false,
    } as const;
    const { jobId } = await harness.call('jobs.read', { work, dryRun: false });
    await harness.clock.advance(2_000);
    await harness.call('jobs.control', { jobId, action: 'cancel' });
    for (let i = 0; i < 50 && harness.emitted('jobs.changed').every(({ endedAtMs }) => endedAtMs === null); i++)
      await harness.clock.advance(2_000);
    await harness.call('jobs.control', { jobId, action: 'forget' });
    await harness.call('history.forget', { operationIds: null });
    harness.transfer.files.contents.set('/exports/b', encodeUtf8('#App Config\n/app=port=5432\n'));
    await harness.call('connections.openFile', { file: '/exports/b' });
    await harness.call('connections.close', { connectionId });
    for (const { name, payload } of harness.events) {
      const result = v.safeParse(EVENTS[name] as Parameters<typeof v.safeParse>[0], payload);
      expect(result.success, `${name}: ${JSON.stringify(result.issues?.[0]?.message)}`).toBe(true);
    }
    const names = new Set(harness.events.map(({ name }) => name));
    const missing = (Object.keys(EVENTS) as EventName[]).filter((name) => !names.has(name));
    // This test cannot trigger the events listed below. They occur only with damaged files, health monitoring, scans,
    // backups, snapshots, captures, rolling restarts, the console, the playground, SSH prompts, polls or a desktop
    // window, or when a real client sends a save.
    expect(missing.toSorted()).toEqual([
      'app.notice',
      'backup.restoreProgress',
      'backup.setupChanged',
      'backup.tasksChanged',
      'comparisons.race',
      'console.output',
      'coordination.progress',
      'dataDir.progress',
      'health.alertChanged',
      'health.changed',
      'history.searchProgress',
      'lenses.progress',
      'logAnalysis.progress',
      'maintenance.restartChanged',
      'node.saveSent',
      'playground.changed',
      'questions.changed',
      'search.progress',
      'sessions.progress',
      'sharing.changed',
      'sharing.readPausesChanged',
      'snapshots.changed',
      'subscriptions.polling',
      'subscriptions.values',
      'traffic.progress',
      'window.closing',
      'window.menuCommand',
      'window.openRequested',
    ]);
    unsubscribe();
    const count = seen.length;
    await harness.call('settings.set', { theme: 'light' });
    await flushAsyncWork();
    expect(seen.length).toBe(count);
  });
});
