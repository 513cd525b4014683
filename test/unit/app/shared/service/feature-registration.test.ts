import { describe, expect, test } from 'vitest';
import { createCallDispatcher } from '#app/backend/node/dispatcher.ts';
import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import type { SharedBackendServices } from '#app/backend/service/service-graph.ts';
import { ServiceKey, ServiceRegistry } from '#app/shared/service/service-registry.ts';
import { createServices } from '#app/backend/service/services.ts';
import { quotaCommands } from '#features/quotas/contract.ts';
import { createBackend as createQuotasFeature } from '#features/quotas/service/register.ts';
import { flushAsyncWork } from './fake-clock.ts';
import { createServiceHarness, createProfileDraft } from './service-harness.ts';

function startBackend(...features: BackendFeature[]) {
  const services = createServices(createServiceHarness().ports, features);
  return { services, dispatcher: createCallDispatcher(services) };
}

/** Returns a feature that has no calls and only runs `setUp` when it is activated. */
const createSetupFeature = (setUp: (app: SharedBackendServices) => void): BackendFeature => ({
  commands: {},
  activate(app) {
    setUp(app);
    return {};
  },
});

describe('feature registration', () => {
  test('the dispatcher knows a call only if its feature is registered', async () => {
    const callWith = (...features: BackendFeature[]) =>
      startBackend(...features).dispatcher.call('1', 'quotas.write', {});
    expect(await callWith()).toMatchObject({ failure: { code: 'UnknownCommand' } });
    expect(await callWith(createQuotasFeature())).toMatchObject({ failure: { code: 'InvalidParams' } });
  });

  test('every registered call has a handler', () => {
    const { commands, handlers } = createServiceHarness().services;
    expect(Object.keys(handlers).toSorted()).toEqual(Object.keys(commands).toSorted());
  });

  test('a feature that lacks a handler does not compile', () => {
    // @ts-expect-error The handlers of the quota calls are missing.
    expect(defineFeature({ commands: quotaCommands, activate: () => ({}) }).commands).toBe(quotaCommands);
  });

  test('start-up fails if two features register the same call', () => {
    expect(() => startBackend(createQuotasFeature(), createQuotasFeature())).toThrow(/quotas\.\w+ is registered twice/);
  });

  test('the registry returns a provided service, and names a missing or duplicate one', () => {
    const key = new ServiceKey<number>('counter');
    const registry = new ServiceRegistry();
    expect(() => registry.get(key)).toThrow('the service counter is missing');
    registry.provide(key, 7);
    expect(registry.get(key)).toBe(7);
    expect(() => registry.provide(key, 8)).toThrow('provided twice');
  });
});

describe('deferred features', () => {
  /** Starts a backend whose features finish loading only when `release` is called. */
  function startDeferred() {
    const log: string[] = [];
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    const state = { isBroken: false };
    const defer = (name: string, isBackground: boolean, feature: BackendFeature) => ({
      name,
      isBackground,
      async load() {
        await released;
        if (state.isBroken) throw new Error('no such file');
        return [createSetupFeature(() => log.push(name)), feature];
      },
    });
    const monitor = createSetupFeature(({ profiles }) => profiles.changed.on(() => void log.push('profile saved')));
    const services = createServices(
      createServiceHarness().ports,
      [],
      [defer('monitor', true, monitor), defer('quotas', false, createQuotasFeature())],
    );
    return { services, dispatcher: createCallDispatcher(services), log, release, state };
  }

  test("the start page's calls load nothing, and a background feature sees the first change", async () => {
    const { dispatcher, log, release } = startDeferred();
    expect(await dispatcher.call('1', 'profiles.list', {})).toMatchObject({ ok: true });
    release();
    await flushAsyncWork();
    expect(log).toEqual([]);
    await dispatcher.call('2', 'profiles.save', createProfileDraft());
    expect(log).toEqual(['monitor', 'profile saved']);
  });

  test('the first call of a feature is rejected on a read-only connection, and the next is validated', async () => {
    const { services, dispatcher, log, release } = startDeferred();
    release();
    await dispatcher.call('1', 'profiles.save', createProfileDraft({ readOnly: true }));
    const opened = await dispatcher.call('2', 'connections.open', {
      profileId: await services.getProfileIdByName('test'),
    });
    const { connectionId } = (opened as { value: { connectionId: string } }).value;
    expect(log).not.toContain('quotas');
    expect(await dispatcher.call('3', 'quotas.write', { connectionId })).toMatchObject({
      failure: { code: 'ReadOnlyConnection' },
    });
    expect(await dispatcher.call('4', 'quotas.write', {})).toMatchObject({ failure: { code: 'InvalidParams' } });
  });

  test('calls that wait for a load keep their order, can be cancelled, and activate each feature once', async () => {
    const { dispatcher, log, release } = startDeferred();
    const calls = Promise.all([
      dispatcher.call('1', 'quotas.write', {}),
      dispatcher.call('2', 'quotas.write', {}),
      dispatcher.call('3', 'settings.set', { theme: 'dark' }),
      dispatcher.call('4', 'profiles.save', createProfileDraft()),
      dispatcher.call('5', 'settings.get', {}),
    ]);
    dispatcher.cancel('4');
    await flushAsyncWork();
    release();
    expect((await calls).slice(3)).toMatchObject([{ failure: { kind: 'cancelled' } }, { value: { theme: 'dark' } }]);
    expect(log).toEqual(['monitor', 'quotas']);
  });

  test('a call does not run without a background feature that failed to load, and the next call tries again', async () => {
    const { dispatcher, log, release, state } = startDeferred();
    state.isBroken = true;
    release();
    expect(await dispatcher.call('1', 'profiles.save', createProfileDraft())).toMatchObject({
      failure: { message: expect.stringContaining('cannot load the feature monitor') },
    });
    expect(await dispatcher.call('2', 'profiles.list', {})).toMatchObject({ value: [] });
    state.isBroken = false;
    await dispatcher.call('3', 'profiles.save', createProfileDraft());
    expect(log).toEqual(['monitor', 'profile saved']);
  });

  test('a feature that finishes loading after the shutdown is not activated', async () => {
    const { services, dispatcher, log, release } = startDeferred();
    const call = dispatcher.call('1', 'quotas.write', {});
    await flushAsyncWork();
    await services.close();
    release();
    expect(await call).toMatchObject({ ok: false });
    expect(log).toEqual([]);
  });
});

describe('life cycle hooks', () => {
  test('the first run does nothing if no feature has set a hook', async () => {
    expect(await startBackend().services.createFirstRunEnsemble()).toBeNull();
  });

  test('shutdown runs its phases in order, and closes connections between the first and the last', async () => {
    const log: string[] = [];
    const feature = createSetupFeature(({ hooks, connections }) => {
      connections.onClosed(() => void log.push('connection closed'));
      for (const phase of ['afterConnections', 'withConnections', 'beforeConnections'] as const)
        hooks.onShutdown(phase, async () => void log.push(phase));
    });
    const { services, dispatcher } = startBackend(feature);
    await dispatcher.call('1', 'profiles.save', createProfileDraft());
    await dispatcher.call('2', 'connections.open', { profileId: await services.getProfileIdByName('test') });
    await flushAsyncWork();
    await services.close();
    expect(log).toEqual(['beforeConnections', 'withConnections', 'connection closed', 'afterConnections']);
  });
});
