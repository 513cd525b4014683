import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { nextTick, ref, type Ref } from 'vue';
import { SEVERITIES } from '#core/model/severity.ts';
import type { ClusterStatus, ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import type { HealthAlert, HealthMonitorState } from '#features/health/contract.ts';
import type { LocalEnsembleStatus } from '#features/local-ensemble/contract.ts';
import { createHealthFinding } from '#features/health/core/rules/create-finding.ts';
import { recordUserActivity } from '#app/shared/view/base/user-activity.ts';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { useDisplayedServers } from '#app/ensemble/view/use-displayed-servers.ts';
import { useHealthTextFormatter } from '#app/ensemble/view/status/use-health-text-formatter.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { provideBackend } from '#app/shared/view/stores/backend.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useEnsembleStatusStore } from '#app/ensemble/view/stores/status-store.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useHealthStore } from '#features/health/view/store.ts';
import { useStopChecksStore } from '#features/maintenance/view/stop-checks-store.ts';
import { useOverviewFindings } from '#features/overview/view/use-overview-findings.ts';
import { useOverviewStore } from '#features/overview/view/store.ts';
import { useLocalEnsemblesStore } from '#features/local-ensemble/view/store.ts';
import { createFakeClusterStatus } from '#test/support/fake-cluster.ts';
import { createFakeApi, flushMicrotasks, type FakeApi } from './fake-api.ts';
import './load-features.ts';

vi.mock('#app/shared/view/base/window-visibility.ts', () => ({ isWindowVisible: ref(true) }));
vi.mock('#features/health/view/elections.ts', () => ({ useLeaderElections: () => ref([]) }));
const page = { show: (on: boolean) => void ((isWindowVisible as Ref<boolean>).value = on) };

let api: FakeApi;
const listWatchCalls = () => api.calls.filter(({ name }) => name === 'cluster.watch').map(({ params }) => params);

beforeEach(async () => {
  page.show(true);
  api = createFakeApi();
  api.stub('connections.list', () => []);
  api.stub('cluster.watch', () => null);
  api.stub('localEnsemble.list', () => []);
  api.stub('localEnsemble.watch', () => null);
  provideBackend(api);
  setActivePinia(createPinia());
  useClusterStore();
  useHealthStore();
  await Promise.all([useConnectionsStore().start(), useLocalEnsemblesStore().start()]);
  useAppStore().link = api.linkState;
});

async function openConnection(): Promise<void> {
  api.emit('connections.changed', { connectionId: 'c', profileId: 'p', name: 'orders' } as ConnectionState);
  await flushMicrotasks();
}

describe('polling the servers of an open connection', () => {
  it('is slow by default, fast while a view shows them, and off while the window is hidden', async () => {
    await openConnection();
    const watchParams = (on: boolean, slow: boolean) => ({ connectionId: 'c', on, slow });
    expect(listWatchCalls()).toEqual([watchParams(true, true)]);
    api.stub('cluster.status', () => createFakeClusterStatus('c'));
    useClusterStore().subscribe('c');
    useClusterStore().unsubscribe('c');
    expect(listWatchCalls().slice(1)).toEqual([watchParams(true, false), watchParams(true, true)]);
    page.show(false);
    await nextTick();
    page.show(true);
    await nextTick();
    expect(listWatchCalls().slice(3)).toEqual([watchParams(false, false), watchParams(true, true)]);
    api.simulateReconnect();
    expect(listWatchCalls().slice(5)).toEqual([watchParams(true, true)]);
  });

  it('slows down for the Overview while the user is idle, and refreshes when the window is restored', async () => {
    const state = { connectionId: 'c', profileId: 'p', name: 'orders', state: 'connected', environment: 'local' };
    api.emit('connections.changed', state as ConnectionState);
    api.stub('cluster.status', () => createFakeClusterStatus('c'));
    api.stub('overview.detectUsages', () => ({ usages: [], children: 0, unreadable: [], incomplete: [] }));
    const countUsageReads = () => api.calls.filter(({ name }) => name === 'overview.detectUsages').length;
    vi.useFakeTimers();
    onTestFinished(() => {
      useOverviewStore().unsubscribe('c');
      recordUserActivity();
      vi.useRealTimers();
    });
    recordUserActivity();
    useClusterStore().subscribe('c', 'summary');
    useOverviewStore().subscribe('c');
    await vi.advanceTimersByTimeAsync(11_000);
    expect(listWatchCalls().at(-1)).toEqual({ connectionId: 'c', on: true, slow: false, idle: true });
    const readsBefore = countUsageReads();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(countUsageReads() - readsBefore).toBe(5);

    useClusterStore().subscribe('c');
    expect(listWatchCalls().at(-1)).toEqual({ connectionId: 'c', on: true, slow: false });

    page.show(false);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(countUsageReads() - readsBefore).toBe(5);
    page.show(true);
    await nextTick();
    expect(countUsageReads() - readsBefore).toBe(6);
  });

  it('also pauses for the roles of local servers while the window is hidden', async () => {
    const listWatchStates = () =>
      api.calls
        .filter(({ name }) => name === 'localEnsemble.watch')
        .map(({ params }) => (params as { on: boolean }).on);
    useLocalEnsemblesStore().subscribe();
    page.show(false);
    await nextTick();
    page.show(true);
    await nextTick();
    expect(listWatchStates()).toEqual([true, false, true]);
  });
});

describe('the health of a connection', () => {
  const status = (reaches: readonly ServerStatus['reach'][]): ClusterStatus => {
    const [leader, follower, down] = createFakeClusterStatus('c').servers as [ServerStatus, ServerStatus, ServerStatus];
    return {
      ...createFakeClusterStatus('c'),
      servers: reaches.map((reach, index) => ({
        ...(reach === 'down' ? down : index === 0 ? { ...leader, syncedFollowers: null } : follower),
        server: `127.0.0.1:${index + 1}`,
      })),
    };
  };

  it("is not healthy while an alert is active, unless the alert's server has already recovered", async () => {
    await openConnection();
    const health = useEnsembleStatusStore();
    const fire = (code: 'errors' | 'down'): string[] => {
      const alert: HealthAlert = {
        ...createHealthFinding(code, 'error', ['127.0.0.1:3']),
        key: code,
        rule: code,
        sinceMs: 0,
        silentUntilMs: null,
      };
      api.emit('health.changed', { connectionId: 'c', alerts: [alert] } as HealthMonitorState);
      const view = health.of('c')!;
      return [view.severity, useHealthTextFormatter().formatSentence(view)];
    };
    api.emit('cluster.changed', status(['up', 'up', 'up']));
    expect(fire('errors')).toEqual(['error', '3 of 3 servers online. 1 alert.']);
    expect(fire('down')).toEqual(['ok', '3 of 3 servers online.']);
  });

  const createAlert = (code: 'errors' | 'down', severity: HealthAlert['severity'] = 'error'): HealthAlert => ({
    ...createHealthFinding(code, severity, ['127.0.0.1:3']),
    key: code,
    rule: code,
    sinceMs: 0,
    silentUntilMs: null,
  });

  it('calls no server down if none is reachable, whether or not all members were found', async () => {
    await openConnection();
    const describeOutage = (...reaches: ServerStatus['reach'][]): string => {
      const polled = status(reaches);
      const members = [1n, 2n, 3n].map((id, index) => ({
        id,
        votes: true,
        group: null,
        weight: 1n,
        server: polled.servers[index]?.server ?? null,
      }));
      api.emit('cluster.changed', { ...polled, members, takesWrites: false });
      return useHealthTextFormatter().formatSentence(useEnsembleStatusStore().of('c')!);
    };
    expect(describeOutage('down')).toBe('No server is reachable from here.');
    expect(describeOutage('down', 'down', 'down')).toBe('No server is reachable from here.');
  });

  it('counts the same alerts as the bell, unless the verdict covers all of them', async () => {
    await openConnection();
    api.emit('cluster.changed', status(['up', 'up', 'down']));
    const formatStatus = (...alerts: HealthAlert[]): string => {
      api.emit('health.changed', { connectionId: 'c', alerts } as HealthMonitorState);
      return useHealthTextFormatter().formatSentence(useEnsembleStatusStore().of('c')!);
    };
    expect(formatStatus(createAlert('down'))).not.toContain('alert');
    expect(formatStatus(createAlert('down'), createAlert('errors'))).toContain('2 alerts');
  });

  it.each(SEVERITIES)('shows a new alert with the severity %s in a toast with that severity', (severity) => {
    api.emit('connections.changed', { connectionId: 'c', name: 'orders', servers: [] } as unknown as ConnectionState);
    const transition = { state: 'firing', atMs: 0, alert: createAlert('down', severity) } as const;
    api.emit('health.alertChanged', { connectionId: 'c', desktop: false, transition });
    expect(useToastsStore().toasts).toMatchObject([{ severity }]);
  });

  it('shows a new alert in a toast as well as in a desktop notification', () => {
    const notify = Object.assign(vi.fn(), { permission: 'granted' });
    vi.stubGlobal('Notification', notify);
    vi.stubGlobal('document', { hasFocus: () => false });
    onTestFinished(() => void vi.unstubAllGlobals());
    api.emit('connections.changed', { connectionId: 'c', name: 'orders', servers: [] } as unknown as ConnectionState);
    const transition = { state: 'firing', atMs: 0, alert: createAlert('down') } as const;
    api.emit('health.alertChanged', { connectionId: 'c', desktop: true, transition });
    expect(notify).toHaveBeenCalledOnce();
    expect(useToastsStore().toasts).toHaveLength(1);
  });

  it('is known after the first poll, and unknown while the backend is disconnected', async () => {
    await openConnection();
    const health = useEnsembleStatusStore();
    expect(health.of('c')).toBeNull();
    api.emit('cluster.changed', status(['up', 'up', 'down']));
    expect(health.ofProfile('p')?.health).toMatchObject({ verdict: 'last', up: 2, all: 3 });
    expect(health.ofProfile('another')).toBeNull();
    useAppStore().link = { kind: 'closed', reason: null, opened: 1, retryAtMs: null };
    expect(health.of('c')).toBeNull();
  });

  it('is "Stopped", and not a failure, for a local ensemble that the user stopped', async () => {
    await openConnection();
    api.emit('cluster.changed', status(['down', 'down', 'down']));
    const ensemble = { ensembleId: 'l', name: 'orders', profileId: 'p', state: 'stopped', servers: [] };
    api.emit('localEnsemble.changed', ensemble as unknown as LocalEnsembleStatus);
    const view = useEnsembleStatusStore().of('c')!;
    const { formatSentence, formatBrief } = useHealthTextFormatter();
    expect([formatSentence(view), formatBrief(view), view.severity]).toEqual(['Stopped', 'Stopped', 'unknown']);
  });

  it('counts a local server as down as soon as the app kills or pauses it', async () => {
    await openConnection();
    const health = useEnsembleStatusStore();
    api.emit('cluster.changed', status(['up', 'up', 'up']));
    expect(health.of('c')?.health.verdict).toBe('all');
    const server = (id: number, state: string, role: string | null) => ({
      id,
      observer: false,
      state,
      role,
      clientPort: id,
    });
    const ensemble = {
      ensembleId: 'l',
      name: 'orders',
      profileId: 'p',
      servers: [server(1, 'running', 'leader'), server(2, 'killed', null), server(3, 'paused', null)],
    } as unknown as LocalEnsembleStatus;
    api.emit('localEnsemble.changed', ensemble);
    const lost = { verdict: 'stopped', up: 1, all: 3 };
    expect(health.of('c')?.health).toMatchObject(lost);
    expect(health.ofLocalEnsemble(ensemble)?.health).toMatchObject(lost);
    expect(health.ofLocalEnsemble({ ...ensemble, servers: [] })).toBeNull();

    // The outage is red only if a server has crashed.
    expect([health.of('c')?.severity, health.ofLocalEnsemble(ensemble)?.severity]).toEqual(['warning', 'warning']);
    const servers = ensemble.servers.map((each) => (each.id === 2 ? { ...each, state: 'failed' as const } : each));
    api.emit('localEnsemble.changed', { ...ensemble, servers });
    expect(health.of('c')).toMatchObject({ severity: 'error', isDeliberate: false });
  });
});

describe('a voter that begins to lag', () => {
  function createStatus(lag: number, observes = false): ClusterStatus {
    const status = createFakeClusterStatus('c');
    const [leader, follower] = status.servers as [ServerStatus, ServerStatus];
    const third = { ...follower, server: 'zk3.orders.internal:2181', lag, observes };
    return { ...status, servers: [leader, { ...follower, lag: 0 }, third] };
  }

  const createLocalEnsemble = (state: 'running' | 'killed') =>
    ({
      ensembleId: 'e',
      profileId: 'p',
      name: 'local',
      state: 'running',
      servers: [{ id: 1, clientPort: 2181, observer: false, role: null, state }],
    }) as unknown as LocalEnsembleStatus;

  async function openStopChecks() {
    await openConnection();
    const verdict = { serverId: 1n, verdict: 'safe' as const, isLeader: false, checks: [] };
    api.stub('maintenance.stopChecks', () => ({ atMs: 0, members: [{ addresses: ['a'], verdict }], fallback: null }));
    const store = useStopChecksStore();
    return {
      store,
      getVerdict: () => store.findVerdict('c', 'a')?.verdict,
      countChecks: () => api.calls.filter(({ name }) => name === 'maintenance.stopChecks').length,
    };
  }

  it.each([
    ['begins', [0], 3],
    ['returns after it has ended', [300, 0], 205],
    ['returns as a small lag', [3, 0], 3],
    ['becomes large', [3, 5], 205],
  ])('withdraws the stop verdicts until the next request when its lag %s', async (_title, earlierLags, lag) => {
    const { store, getVerdict, countChecks } = await openStopChecks();
    for (const earlierLag of earlierLags) await store.update(createStatus(earlierLag), false);
    expect(getVerdict()).toBe('safe');
    for (const laterLag of [lag, 0]) {
      await store.update(createStatus(laterLag), false);
      expect([getVerdict(), countChecks()]).toEqual([undefined, 1]);
    }
    const update = store.update(createStatus(lag), true);
    expect(getVerdict()).toBeUndefined();
    await update;
    expect(getVerdict()).toBe('safe');
  });

  it.each([
    [
      'the session is lost',
      undefined,
      'connections.changed',
      { connectionId: 'c', profileId: 'p', state: 'connecting' },
    ],
    ['a local server exits', undefined, 'localEnsemble.changed', createLocalEnsemble('killed')],
    ['nothing has changed', 'safe', 'localEnsemble.changed', createLocalEnsemble('running')],
  ] as const)(
    'is not needed for a verdict before the next poll: if %s, it is %s',
    async (_title, verdict, event, value) => {
      const { store, getVerdict } = await openStopChecks();
      const status = createStatus(0);
      const servers = status.servers.map((each, at) => ({ ...each, server: `127.0.0.1:${2181 + at}` }));
      api.emit('localEnsemble.changed', createLocalEnsemble('running'));
      api.emit('cluster.changed', { ...status, servers, members: null });
      store.subscribe('c');
      onTestFinished(() => store.unsubscribe('c'));
      await flushMicrotasks();
      expect(getVerdict()).toBe('safe');

      let checks = 0;
      api.stub('maintenance.stopChecks', () => new Promise<never>(() => checks++));
      api.emit(event, value as never);
      await flushMicrotasks();
      expect([getVerdict(), checks]).toEqual([verdict, 0]);

      // Each check opens a session on every server, so only a poll starts one.
      api.emit('cluster.changed', { ...status, servers, members: null });
      await flushMicrotasks();
      expect(checks).toBe(verdict === undefined ? 1 : 0);
    },
  );

  it('differs from an observer, whose lag leaves the stop verdicts valid', async () => {
    const { store, getVerdict } = await openStopChecks();
    for (const lag of [0, 150]) await store.update(createStatus(lag, true), false);
    expect(getVerdict()).toBe('safe');
  });

  it('withdraws the stop verdicts of a request that was in flight when the lag began', async () => {
    const { store, getVerdict } = await openStopChecks();
    await Promise.all([store.update(createStatus(0), false), store.update(createStatus(205), false)]);
    expect([getVerdict(), store.isOutdated('c')]).toEqual([undefined, true]);
  });

  it('is not needed to withdraw a verdict, which expires without a new check', async () => {
    const { store, getVerdict, countChecks } = await openStopChecks();
    await store.update(createStatus(0), false);
    const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 46_000);
    onTestFinished(() => now.mockRestore());
    useAppStore().nowMs = Date.now();
    await store.update(createStatus(0), false);
    expect([getVerdict(), countChecks()]).toEqual([undefined, 1]);
  });

  it('is named instead of the number of tolerated failures', async () => {
    await openConnection();
    const formatDetails = (lag: number): string[] => {
      api.emit('cluster.changed', createStatus(lag));
      return useHealthTextFormatter().formatDetails(useEnsembleStatusStore().of('c')!);
    };
    expect(formatDetails(2)).toEqual(['Tolerates 1 failure']);
    expect(formatDetails(150)).toEqual(['zk3 is lagging']);
  });

  it('is a finding of the Overview, which its alert replaces', async () => {
    await openConnection();
    api.emit('cluster.changed', createStatus(1500));
    const servers = useDisplayedServers(() => 'c');
    const findings = useOverviewFindings('c', () => servers.value);
    expect(findings.value).toMatchObject([{ severity: 'warning', title: 'zk3 is 1,500 transactions behind' }]);
    const finding = createHealthFinding('lag', 'warning', ['zk3.orders.internal:2181']);
    const alert: HealthAlert = { ...finding, key: 'lag', rule: 'lag', sinceMs: 0, silentUntilMs: null };
    api.emit('health.changed', { connectionId: 'c', alerts: [alert] } as HealthMonitorState);
    expect(findings.value.map(({ key }) => key)).toEqual(['alert lag']);
  });

  it('turns the status into a warning until it catches up, unless it is an observer', async () => {
    await openConnection();
    const summarize = (status: ClusterStatus): [string, string] => {
      api.emit('cluster.changed', status);
      const summary = useEnsembleStatusStore().of('c')!;
      return [summary.severity, useHealthTextFormatter().formatLine(summary)];
    };
    expect(summarize(createStatus(150))).toEqual(['warning', '3 of 3 servers online. zk3 is lagging']);
    expect(summarize(createStatus(2))).toEqual(['ok', '3 of 3 servers online']);
    expect(summarize(createStatus(150, true))[1]).not.toContain('lagging');
  });
});

it('warns about writes if the server that does not respond is the leader', async () => {
  await openConnection();
  const status = createFakeClusterStatus('c');
  const [leader, follower, down] = status.servers as [ServerStatus, ServerStatus, ServerStatus];
  const formatDetails = (role: ServerStatus['role']): string[] => {
    api.emit('cluster.changed', { ...status, servers: [{ ...leader, role, syncedFollowers: null }, follower, down] });
    return useHealthTextFormatter().formatDetails(useEnsembleStatusStore().of('c')!);
  };
  expect(formatDetails('leader')).toEqual(['No fault tolerance left']);
  expect(formatDetails('follower')).toEqual(['No leader responds, so writes may fail']);
});
