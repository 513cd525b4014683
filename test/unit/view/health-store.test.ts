import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { nextTick, ref, type Ref } from 'vue';
import type { ClusterStatus, ServerStatus } from '../../../src/app/contract/cluster.ts';
import type { ConnectionState } from '../../../src/app/contract/connections.ts';
import type { Alarm, MonitorState } from '../../../src/features/health/contract.ts';
import type { Lab } from '../../../src/features/local-ensemble/contract.ts';
import { findingOf } from '../../../src/features/health/core/rules/breaches.ts';
import { windowShown } from '../../../src/app/view/base/window-shown.ts';
import { useHealthText } from '../../../src/app/view/components/status/use-health-text.ts';
import { useAppStore } from '../../../src/app/view/stores/app.ts';
import { provideBackend } from '../../../src/app/view/stores/backend.ts';
import { useClusterStore } from '../../../src/app/view/stores/cluster.ts';
import { useConnectionsStore } from '../../../src/app/view/stores/connections.ts';
import { useHealthStore } from '../../../src/app/view/stores/status-store.ts';
import { useMonitoringStore } from '../../../src/features/health/view/store.ts';
import { useLocalEnsemblesStore } from '../../../src/features/local-ensemble/view/store.ts';
import { fakeCluster } from '../../support/fake-screens.ts';
import { fakeApi, settle, type FakeApi } from './fake-api.ts';
import './load-features.ts';

vi.mock('../../../src/app/view/base/window-shown.ts', () => ({ windowShown: ref(true) }));
const page = { show: (on: boolean) => void ((windowShown as Ref<boolean>).value = on) };

let api: FakeApi;
const asked = () => api.calls.filter(({ name }) => name === 'cluster.watch').map(({ params }) => params);

beforeEach(async () => {
  page.show(true);
  api = fakeApi();
  api.answer('connections.list', () => []);
  api.answer('cluster.watch', () => null);
  api.answer('localEnsemble.list', () => []);
  api.answer('localEnsemble.watch', () => null);
  provideBackend(api);
  setActivePinia(createPinia());
  useClusterStore();
  useMonitoringStore();
  await Promise.all([useConnectionsStore().start(), useLocalEnsemblesStore().start()]);
  useAppStore().link = api.linkState;
});

async function opened(): Promise<void> {
  api.send('connections.changed', { connectionId: 'c', profileId: 'p', name: 'orders' } as ConnectionState);
  await settle();
}

describe('how often the servers of an open connection are asked', () => {
  it('now and then, often while somebody looks at them, never while nobody sees the window', async () => {
    await opened();
    const wants = (on: boolean, seldom: boolean) => ({ connectionId: 'c', on, seldom });
    expect(asked()).toEqual([wants(true, true)]);
    api.answer('cluster.status', () => fakeCluster('c'));
    useClusterStore().look('c');
    useClusterStore().leave('c');
    expect(asked().slice(1)).toEqual([wants(true, false), wants(true, true)]);
    page.show(false);
    await nextTick();
    page.show(true);
    await nextTick();
    expect(asked().slice(3)).toEqual([wants(false, false), wants(true, true)]);
    api.relink();
    expect(asked().slice(5)).toEqual([wants(true, true)]);
  });

  it('local servers are not asked for their roles either while nobody sees the window', async () => {
    const roles = () =>
      api.calls
        .filter(({ name }) => name === 'localEnsemble.watch')
        .map(({ params }) => (params as { on: boolean }).on);
    useLocalEnsemblesStore().look();
    page.show(false);
    await nextTick();
    page.show(true);
    await nextTick();
    expect(roles()).toEqual([true, false, true]);
  });
});

describe('the health of a connection', () => {
  const status = (reaches: readonly ServerStatus['reach'][]): ClusterStatus => {
    const [leader, follower, down] = fakeCluster('c').servers as [ServerStatus, ServerStatus, ServerStatus];
    return {
      ...fakeCluster('c'),
      servers: reaches.map((reach, index) => ({
        ...(reach === 'down' ? down : index === 0 ? { ...leader, syncedFollowers: null } : follower),
        server: `127.0.0.1:${index + 1}`,
      })),
    };
  };

  it('is not healthy while an alarm is active, but is once the server of a lingering alarm has recovered', async () => {
    await opened();
    const health = useHealthStore();
    const fire = (code: 'errors' | 'down'): string[] => {
      const alarm: Alarm = {
        ...findingOf(code, 'wrong', ['127.0.0.1:3']),
        key: code,
        rule: code,
        sinceMs: 0,
        silentUntilMs: null,
      };
      api.send('health.changed', { connectionId: 'c', alarms: [alarm] } as MonitorState);
      const view = health.of('c')!;
      return [view.tone, useHealthText().judgement(view)];
    };
    api.send('cluster.changed', status(['up', 'up', 'up']));
    expect(fire('errors')).toEqual(['bad', '3 of 3 up; 1 alarm']);
    expect(fire('down')).toEqual(['good', 'Healthy: 3 of 3 servers are up']);
  });

  it('is known after the first round, and not while the page has lost its host', async () => {
    await opened();
    const health = useHealthStore();
    expect(health.of('c')).toBeNull();
    api.send('cluster.changed', status(['up', 'up', 'down']));
    expect(health.ofProfile('p')?.health).toMatchObject({ verdict: 'last', up: 2, all: 3 });
    expect(health.ofProfile('another')).toBeNull();
    useAppStore().link = { kind: 'closed', reason: null, opened: 1, retryAtMs: null };
    expect(health.of('c')).toBeNull();
  });

  it('counts a local server out as soon as it is ended from here', async () => {
    await opened();
    const health = useHealthStore();
    api.send('cluster.changed', status(['up', 'up', 'up']));
    expect(health.of('c')?.health.verdict).toBe('all');
    const server = (id: number, state: string, role: string | null) => ({
      id,
      observer: false,
      state,
      role,
      clientPort: id,
    });
    const lab = {
      labId: 'l',
      profileId: 'p',
      servers: [server(1, 'running', 'leader'), server(2, 'killed', null), server(3, 'paused', null)],
    } as unknown as Lab;
    api.send('localEnsemble.changed', lab);
    const lost = { verdict: 'stopped', up: 1, all: 3 };
    expect(health.of('c')?.health).toMatchObject(lost);
    expect(health.ofLab(lab)?.health).toMatchObject(lost);
    expect(health.ofLab({ ...lab, servers: [] })).toBeNull();
  });
});
