/** Tests the lifecycle of long-running tasks, and that the features run their work as tasks. */

import { expect, test, vi } from 'vitest';
import { createCallDispatcher } from '#app/backend/node/dispatcher.ts';
import { createServices } from '#app/backend/service/services.ts';
import { TaskManager, type Task, type TaskGroup } from '#app/shared/service/shell/tasks.ts';
import { toEnglish } from '#core/base/keyed-message.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { CancelledError } from '#core/model/errors.ts';
import { createCancelSource, waitForAbort } from '#core/tasks/cancel.ts';
import { createBackupFeature } from '#features/backup/service/register.ts';
import type { BackupPlatform, BackupWorkerOptions } from '#features/backup/service/ports.ts';
import type { LogAnalysisPlatform, LogTaskOptions } from '#features/log-analysis/service/ports.ts';
import { createLogAnalysisFeature } from '#features/log-analysis/service/register.ts';
import type { TrafficPlatform } from '#features/traffic/service/ports.ts';
import { createTrafficFeature } from '#features/traffic/service/register.ts';
import { TrafficService } from '#features/traffic/service/traffic-service.ts';
import { createServiceHarness } from './service-harness.ts';

test('progress is reported once per percent, and an unknown total is not reported', () => {
  const reported: number[] = [];
  const task = new TaskManager().start({ title: null, onProgress: (fraction) => reported.push(fraction) });
  for (const fraction of [0 / 0, 0.29, 0.291, 1 / 0, 0.5, 1.2]) task.setProgress(fraction);
  task.end();
  task.setProgress(0.7);
  expect(reported).toEqual([0.29, 0.5, 1]);
});

test('closing waits for the end of a cancelled task, and refuses new tasks', async () => {
  const tasks = new TaskManager();
  const task = tasks.start({ title: 'export' });
  const closed = vi.fn();
  const closing = tasks.close().then(closed);
  await expect(tasks.run({ title: null }, vi.fn())).rejects.toMatchObject({ code: 'Closed' });
  expect([task.signal.aborted, closed.mock.calls]).toEqual([true, []]);
  task.end();
  await closing;
});

test.each([1, 2, 3, 4, 5])('random starts, cancellations and ends match a model (seed %i)', (seed) => {
  const random = createSeededRandom(seed);
  const pick = (count: number): number => randomIntBelow(random, count);
  const tasks = new TaskManager();
  const group: TaskGroup = { limit: { max: 2, createError: () => new Error('too many') } };
  let model: { task: Task; title: string; connectionId: string; isCancelled: boolean; abort: () => void }[] = [];
  for (let step = 0; step < 300; step++) {
    const action = pick(6);
    const connectionId = `c${pick(3)}`;
    const entry = model[pick(model.length || 1)];
    if (action < 2) {
      const caller = createCancelSource();
      const title = `task ${step}`;
      const start = (): Task => tasks.start({ title, group, connectionId, signal: caller.signal });
      if (model.filter(({ isCancelled }) => !isCancelled).length === 2) expect(start).toThrow('too many');
      else model.push({ task: start(), title, connectionId, isCancelled: false, abort: () => caller.cancel() });
    } else if (action === 2) {
      tasks.cancelByConnection(connectionId);
      for (const each of model) each.isCancelled ||= each.connectionId === connectionId;
    } else if (action === 3 && entry !== undefined) {
      entry.abort();
      entry.isCancelled = true;
    } else {
      entry?.task.end();
      model = model.filter((each) => each !== entry);
    }
    expect(tasks.list().map(({ signal }) => signal.aborted)).toEqual(model.map(({ isCancelled }) => isCancelled));
    expect(tasks.listTitles()).toEqual(model.filter(({ isCancelled }) => !isCancelled).map(({ title }) => title));
  }
});

const ARCHIVE = { archive: '/a', identityFile: '' };

test.each([
  ['logAnalysis.analyse', { taskId: 't', sources: [{ kind: 'path', path: '/zk.log' }] }, 'log analysis'],
  ['traffic.readCapture', { runId: 'r', file: '/zk.pcap', isUpload: false }, 'traffic analysis'],
  ['backup.verify', ARCHIVE, 'backup verification: /a'],
])('%s shows its progress, is listed before quitting, and stops when the app quits', async (name, params, title) => {
  let hasStopped = false;
  const work = async (signal: CancelSignal, reportProgress: () => void): Promise<never> => {
    reportProgress();
    await waitForAbort(signal);
    hasStopped = true;
    throw new CancelledError();
  };
  const normalizePath = (path: string): string => path;
  const logs = { analyse: (_: unknown, { signal, onProgress }: LogTaskOptions) => work(signal, () => onProgress(0.5)) };
  const traffic: Partial<TrafficPlatform> = {
    normalizePath,
    readCapture: (_file, _reader, { signal, onProgress }) => work(signal, () => onProgress(1, 2)),
  };
  const runWorker = (_name: unknown, _request: unknown, { signal, onUpdate }: BackupWorkerOptions) =>
    work(signal, () => onUpdate({ progress: 0.5 }));
  const services = createServices(createServiceHarness().ports, [
    createLogAnalysisFeature(logs as unknown as LogAnalysisPlatform),
    createTrafficFeature((app) => new TrafficService(app, traffic as TrafficPlatform)),
    createBackupFeature({ normalizePath, runWorker } as unknown as BackupPlatform),
  ]);
  const { tasks } = services.window;
  const outcome = createCallDispatcher(services).call('1', name, params);
  await vi.waitFor(() => expect(tasks.list().map(({ progress }) => progress)).toEqual([0.5]));
  expect(tasks.listTitles().map(toEnglish)).toEqual([title]);
  await services.close();
  expect([hasStopped, tasks.list()]).toEqual([true, []]);
  await outcome;
});

test('a search is a task that pauses, and ends when its connection closes', async () => {
  const app = createServiceHarness();
  const connectionId = await app.open();
  const { tasks } = app.services.window;
  const scan = { scanId: 's', nodesPerSecondMax: 1 };
  const failure = app.fail('search.run', { ...scan, connectionId, filter: 'orders', zoneMinutes: 0 });
  await app.call('search.control', { ...scan, paused: true });
  expect(tasks.list()).toMatchObject([{ isPaused: true }]);
  expect(await app.call('window.tasks', {})).toMatchObject([{ text: 'search: orders' }]);
  await app.call('connections.close', { connectionId });
  expect([(await failure).kind, tasks.list()]).toEqual(['cancelled', []]);
});
