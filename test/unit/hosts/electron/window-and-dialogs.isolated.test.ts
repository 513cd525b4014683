/** Tests when the main window appears, and in which folder a file dialog starts. */

import type { EventEmitter } from 'node:events';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { DocumentStore } from '#app/shared/service/ports.ts';
import { createWindowFocusCallback } from '#hosts/electron/activation.ts';
import { createFileDialogs } from '#hosts/electron/choose-file.ts';
import { getMainProcessTexts } from '#hosts/electron/texts.ts';
import { createMainWindow } from '#hosts/electron/window.ts';

const system = vi.hoisted(() => ({ shows: 0, starts: [] as unknown[], choice: '' }));
vi.mock('electron', async () => {
  const events = await import('node:events');
  class BrowserWindow extends events.EventEmitter {
    static getAllWindows = (): unknown[] => [{}];
    readonly webContents = new events.EventEmitter();
    isDestroyed = (): boolean => false;
    isMinimized = (): boolean => false;
    isVisible = (): boolean => system.shows > 0;
    setBackgroundColor = (): void => undefined;
    focus = (): void => undefined;
    show = (): void => void system.shows++;
  }
  const choose = (_window: unknown, { defaultPath }: { defaultPath?: string }) => {
    system.starts.push(defaultPath);
    return Promise.resolve({ canceled: system.choice === '', filePath: system.choice, filePaths: [system.choice] });
  };
  return {
    app: { getPath: (name: string) => name },
    BrowserWindow,
    dialog: { showOpenDialog: choose, showSaveDialog: choose },
    nativeTheme: {},
    screen: { getAllDisplays: () => [] },
  };
});

describe('the main window', () => {
  const store = { load: () => Promise.resolve({ kind: 'none' }) } as DocumentStore;
  const create = () => createMainWindow({ preload: '', icon: '', store, logger: { log: () => undefined } });

  beforeEach(() => {
    system.shows = 0;
    vi.useFakeTimers();
  });
  afterEach(() => void vi.useRealTimers());

  test.each(['ready-to-show', 'did-finish-load'])('appears once, if the only event is %s', async (event) => {
    const { window, showWhenReady } = await create();
    const source: EventEmitter = event === 'ready-to-show' ? window : window.webContents;
    showWhenReady();
    await vi.advanceTimersByTimeAsync(100);
    expect(system.shows).toBe(0);
    source.emit(event);
    await vi.advanceTimersByTimeAsync(0);
    expect(system.shows).toBe(1);
    await vi.runAllTimersAsync();
    expect(system.shows).toBe(1);
  });

  test('appears after ten seconds without any event, and can then be brought to the front', async () => {
    const { window } = await create();
    await vi.advanceTimersByTimeAsync(10_000);
    expect(system.shows).toBe(1);
    createWindowFocusCallback(window)();
    expect(system.shows).toBe(2);
  });
});

test('a file dialog starts at the given path, or else in the folder that was last used for such files', async () => {
  const dialogs = createFileDialogs(getMainProcessTexts);
  const exports = resolve('/missing/exports');
  const keys = resolve('/missing/keys');
  const chooseKey = (current = '') => dialogs.choosePath({ kind: 'file', title: '', current });
  system.choice = join(exports, 'a.jsonl');
  await dialogs.chooseExportFile('save', null);
  system.choice = join(keys, 'client.key');
  await chooseKey();
  system.choice = '';
  await dialogs.chooseExportFile('folder', 'relative');
  await dialogs.saveFile('events.csv', new Uint8Array());
  await chooseKey();
  await chooseKey('~/a.pem');
  const home = homedir();
  expect(system.starts).toEqual(['downloads', home, exports, join(exports, 'events.csv'), keys, join(home, 'a.pem')]);
});

test('a file dialog for an empty field starts in the usual folder of such files, if that exists', async () => {
  const dialogs = createFileDialogs(getMainProcessTexts);
  const choose = (current: string, usualFolder: string) =>
    dialogs.choosePath({ kind: 'file', title: '', current, usualFolder });
  system.choice = '';

  await choose('', import.meta.dirname);
  await choose('', resolve('/missing/.kube'));
  await choose('~/a.yaml', import.meta.dirname);
  expect(system.starts.slice(-3)).toEqual([import.meta.dirname, homedir(), join(homedir(), 'a.yaml')]);
});
