/** Tests the desktop's job indicators outside the window, its log file, and the details for a bug report. */

import type { EventEmitter } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from 'electron';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import { TaskManager } from '#app/shared/service/shell/tasks.ts';
import { createHostWindow } from '#hosts/electron/host-window.ts';
import { attachTaskIndicators, createJobNotifier } from '#hosts/electron/job-indicators.ts';
import { createLogFileWriter } from '#hosts/electron/log-file.ts';
import { getMainProcessTexts } from '#hosts/electron/texts.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';
import { createFakeClock } from '../../app/shared/service/fake-clock.ts';

const system = vi.hoisted(() => ({ calls: [] as unknown[], shown: [] as unknown[] }));
vi.mock('electron', async () => {
  const events = await import('node:events');
  class Notification extends events.EventEmitter {
    static isSupported = (): boolean => true;
    readonly options: unknown;
    constructor(options: unknown) {
      super();
      this.options = options;
    }
    show(): void {
      system.calls.push(this.options);
      system.shown.push(this);
    }
  }
  return {
    Notification,
    powerSaveBlocker: { start: () => system.calls.push('awake'), stop: () => system.calls.push('may sleep') },
  };
});

beforeEach(() => {
  system.calls.length = system.shown.length = 0;
});

const createWindow = (isFocused: boolean) =>
  ({
    isDestroyed: () => false,
    isFocused: () => isFocused,
    flashFrame: () => system.calls.push('flash'),
    setProgressBar: (fraction: number) => system.calls.push(fraction),
  }) as unknown as BrowserWindow;

describe('the task indicators', () => {
  function attach() {
    const tasks = new TaskManager();
    const clock = createFakeClock();
    attachTaskIndicators(createWindow(false), tasks, clock);
    return { tasks, takeEffects: () => clock.advance(500).then(() => system.calls.splice(0)) };
  }

  test('show the mean progress, and block sleep unless all tasks are paused', async () => {
    const { tasks, takeEffects } = attach();
    const first = tasks.start({ title: 'export' });
    expect(await takeEffects()).toEqual(['awake', 2]);
    first.setProgress(0.5);
    first.setPaused(true);
    expect(await takeEffects()).toEqual(['may sleep', 0.5]);
    const second = tasks.start({ title: null });
    second.setProgress(0);
    expect(await takeEffects()).toEqual(['awake', 0.25]);
    first.end();
    second.end();
    expect(await takeEffects()).toEqual(['may sleep', -1]);
  });

  test('ignore a short task, and let the machine sleep during a continuous one', async () => {
    const { tasks, takeEffects } = attach();
    await tasks.run({ title: 'search' }, () => Promise.resolve());
    expect(await takeEffects()).toEqual([]);
    tasks.start({ title: 'backup', isContinuous: true });
    expect(await takeEffects()).toEqual([]);
  });
});

describe('the notification of a job', () => {
  function notify(isFocused: boolean, changes: Partial<TransferJob>, onClick = vi.fn()): unknown[] {
    const job = { jobId: 'j', state: 'done', elapsedMs: 60_000, work: { kind: 'export', path: '/orders' }, ...changes };
    createJobNotifier(createWindow(isFocused), () => getMainProcessTexts(), onClick)(job as TransferJob);
    return system.calls;
  }

  test('appears at the end if the window is unfocused, and a click shows the job', () => {
    const onClick = vi.fn();
    expect(notify(false, {}, onClick)).toStrictEqual([{ title: 'Job completed', body: '/orders' }]);
    (system.shown[0] as EventEmitter).emit('click');
    expect(onClick.mock.calls).toEqual([['j']]);
  });

  test('is replaced by a flash of the window if the system refuses it', () => {
    const calls = notify(false, {});
    (system.shown[0] as EventEmitter).emit('failed');
    expect(calls.slice(1)).toEqual(['flash']);
  });

  test.each<[string, boolean, Partial<TransferJob>]>([
    ['the window has the focus', true, {}],
    ['the job was short', false, { elapsedMs: 900 }],
    ['the job is running', false, { state: 'running' }],
    ['the user cancelled the job', false, { state: 'cancelled' }],
    ['the job is a dry run', false, { dryRun: true }],
  ])('does not appear if %s', (_why, isFocused, changes) => {
    expect(notify(isFocused, changes)).toStrictEqual([]);
  });
});

describe('diagnostics', () => {
  let folder: string;
  beforeEach(() => {
    folder = createTemporaryDirectory();
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    removeTemporaryDirectory(folder);
  });

  test('the log file has timestamps and rotates to one old file', () => {
    const file = join(folder, 'logs', 'zooscope.log');
    const write = createLogFileWriter(file, () => new Date(0), 40);
    for (const line of ['one\n', 'two\n', 'three\n']) write(line);
    expect(readFileSync(`${file}.old`, 'utf8')).toBe('1970-01-01T00:00:00.000Z one\n1970-01-01T00:00:00.000Z two\n');
    expect(readFileSync(file, 'utf8')).toBe('1970-01-01T00:00:00.000Z three\n');
  });

  test('a log file that cannot be written causes no error', () => {
    expect(() => createLogFileWriter(folder, () => new Date(0))('lost\n')).not.toThrow();
  });

  test('the details list the versions and the system, but no environment values', () => {
    vi.stubEnv('ZOOSCOPE_PASSPHRASE', 'hush-hush');
    vi.stubEnv('APPIMAGE', '/home/ann/Zooscope.AppImage');
    const text = createHostWindow({
      getWindow: () => undefined,
      shell: { showItemInFolder: () => undefined },
      logFile: '/home/ann/zooscope.log',
      version: '1.2.3',
      language: 'en-US',
      dialogs: { choosePath: vi.fn(), saveFile: vi.fn() },
      checkForUpdates: vi.fn(),
    }).details();
    expect(text).toMatch(/^Zooscope 1\.2\.3 \(AppImage\)\nElectron .+, Chromium .+, Node \d.*\n\w+ .+, \w+, en-US$/);
    expect(text).not.toMatch(/hush|ann/);
  });
});
