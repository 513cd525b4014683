/**
 * Opens the data folder in which 1.0.0-rc.8 has made a change of each kind, and undoes them all, newest first. The
 * servers start from the files that Apache's left. scripts/record-history.mjs has made the recording.
 */
// @module-tag slow

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readSubtree } from '../support/read-subtree.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { listChangesByCommand, runCommand } from './undo/mixed/command.ts';
import { GatedEnsemble } from './undo/mixed/ensemble.ts';
import { BackendWindow, type Outcome } from './undo/mixed/window.ts';

/** The contents are in base64. */
type StoredFiles = Record<string, string>;

interface Recording {
  readonly atMs: number;
  readonly folder: string;
  readonly files: StoredFiles;
  readonly servers: readonly { readonly address: string; readonly files: StoredFiles }[];
  /** Oldest first. `before` has the subtree `root` of each server. */
  readonly steps: readonly { root: string; origin: string; before: string[][]; isPartial?: true }[];
}

const RECORDING_FILE = join(import.meta.dirname, '../vectors/stored/4468afec/history.json.gz');
const recording = JSON.parse(gunzipSync(readFileSync(RECORDING_FILE)).toString()) as Recording;
const RECORDED_ADDRESSES = recording.servers.map(({ address }) => address);
const steps = recording.steps.toReversed();

const decodeFiles = (files: StoredFiles): Map<string, Buffer> =>
  new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text, 'base64')]));

/** A record names its archive by an absolute path. */
function writeFiles(folder: string): void {
  const relocate = (text: string): string =>
    text.replaceAll(`${recording.folder}/`, `${folder.replaceAll('\\', '/')}/`);
  for (const [name, bytes] of decodeFiles(recording.files)) {
    const file = join(folder, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, name.includes('.jsonl') ? bytes : relocate(bytes.toString()));
  }
}

/** An archive names its server under a checksum, so the recorded addresses must lead to this run's servers. */
function redirectConnections(ensembles: readonly GatedEnsemble[]): void {
  const connect = Reflect.get(Socket.prototype, 'connect') as (...args: unknown[]) => Socket;
  vi.spyOn(Socket.prototype, 'connect').mockImplementation(function (this: Socket, ...args: unknown[]) {
    // `net.connect` passes its arguments as one array. A lock's socket has no port.
    const [options] = args.flat() as [{ host?: string; port?: number }];
    if (options.port !== undefined) {
      const ensemble = ensembles[RECORDED_ADDRESSES.indexOf(`${options.host}:${options.port}`)]!;
      options.port = Number(ensemble.address.split(':')[1]);
    }
    return connect.apply(this, args);
  });
}

async function openRecording() {
  // The entries would otherwise expire.
  vi.useFakeTimers({ toFake: ['Date'], now: recording.atMs + 60_000, shouldAdvanceTime: true });
  const ensembles = await Promise.all(recording.servers.map(({ files }) => GatedEnsemble.start(decodeFiles(files))));
  redirectConnections(ensembles);

  const folder = createTemporaryDirectory();
  writeFiles(folder);
  vi.stubEnv('ZOOSCOPE_HOME', join(folder, 'home'));
  const window = await BackendWindow.open(join(folder, 'home'), RECORDED_ADDRESSES);

  onTestFinished(async () => {
    await window.close();
    for (const ensemble of ensembles) ensemble.close();
    removeTemporaryDirectory(folder);
    vi.useRealTimers();
    vi.restoreAllMocks();
  });
  return { window, read: (root: string) => Promise.all(ensembles.map(({ other }) => readSubtree(other, root))) };
}

async function undoByCommand(_window: BackendWindow, id: string): Promise<Outcome> {
  const { code, out, err } = await runCommand(['undo', id]);
  return { succeeded: code === 0, output: out + err };
}

async function undoInWindow(window: BackendWindow, id: string): Promise<Outcome> {
  const parts = (await window.listChanges()).get(id)!;
  return window.undo(parts, 'leave');
}

test.each([
  ['zooscope undo', undoByCommand],
  ['the window', undoInWindow],
])('each change of rc.8 is one entry, which %s undoes', async (_route, undo) => {
  const { window, read } = await openRecording();

  const changes = [...(await window.listChanges())];
  expect(changes.map(([, [{ origin = 'window' }]]) => origin)).toEqual(steps.map(({ origin }) => origin));
  const idsOfCommand = (await listChangesByCommand()).map(({ id }) => id);
  expect(idsOfCommand).toEqual(expect.arrayContaining(changes.map(([id]) => id)));

  for (const [at, { root, before, isPartial }] of steps.entries()) {
    expect.soft(await read(root), `${root} before its undo`).not.toEqual(before);
    const { succeeded, output } = await undo(window, changes[at]![0]);
    expect
      .soft({ succeeded, trees: await read(root) }, `${root}: ${output}`)
      .toEqual({ succeeded: !isPartial, trees: before });
  }
});
