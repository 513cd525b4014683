/** The built preload of the desktop app, under the rules for what may cross to the page. */

import { EventEmitter } from 'node:events';
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { zooscope } from './hosts-support.ts';
import { pass, World } from './support/desktop/context-bridge.ts';

const PRELOAD = new URL('../../out/preload/preload.cjs', import.meta.url);
const FRAME = `{ id: 0x7fffffffffffffffn, bytes: new Uint8Array([1, 2, 3]), none: null, gone: undefined, list: ['a', { b: -1n }] }`;

let home: string;
let page: World;
let ipc: EventEmitter;
let sent: (readonly [string, ...unknown[]])[];

beforeAll(async () => {
  home = temporaryDirectory();
  // Builds what is missing or older than its sources.
  await zooscope(home, ['--version']).ended;
});
afterAll(() => removeTemporaryDirectory(home));
beforeEach(() => {
  page = new World();
  ipc = new EventEmitter();
  sent = [];
  const preload = new World();
  const electron = {
    ipcRenderer: {
      send: (channel: string, ...args: unknown[]) => void sent.push([channel, ...(structuredClone(args) as unknown[])]),
      on: (channel: string, listener: () => void) => ipc.on(channel, listener),
      off: (channel: string, listener: () => void) => ipc.off(channel, listener),
    },
    contextBridge: {
      exposeInMainWorld: (name: string, api: object) =>
        page.expose(
          name,
          page.makeFrozen(Object.entries(api).map(([key, member]) => [key, pass(member, preload, page)])),
        ),
    },
    webUtils: { getPathForFile: (file: { readonly name: string }) => `/home/ann/${file.name}` },
  };
  const require = (name: string): unknown => {
    // A sandboxed preload has no modules of Node that reach the system.
    if (name !== 'electron') throw new TypeError(`module not found: ${name}`);
    return electron;
  };
  preload.load(readFileSync(PRELOAD, 'utf8'), { require, process: {}, exports: {}, module: { exports: {} } });
});

test('shows the page five functions, and no way into its own world', () => {
  expect(page.run('Object.keys(zooscope).sort().join()')).toBe('onClose,onFrame,open,pathOf,send');
  expect(page.run('Object.isFrozen(zooscope)')).toBe(true);
  expect(page.run('Object.values(zooscope).every((member) => member.constructor === Function)')).toBe(true);
  expect(page.run("zooscope.pathOf({ name: 'a.jsonl' })")).toBe('/home/ann/a.jsonl');
});

test('takes 64-bit integers and bytes across, both ways, and no event', () => {
  page.run(`zooscope.send(${FRAME})`);
  const frame = {
    id: 0x7fffffffffffffffn,
    bytes: new Uint8Array([1, 2, 3]),
    none: null,
    gone: undefined,
    list: ['a', { b: -1n }],
  };
  expect(sent).toStrictEqual([['zooscope:frame', frame]]);
  page.run('globalThis.got = []; globalThis.stop = zooscope.onFrame((...args) => got.push(args))');
  ipc.emit('zooscope:frame', { sender: 'never seen' }, frame);
  expect(page.run('got.length === 1 && got[0].length === 1')).toBe(true);
  expect(
    page.run(
      'const [[f]] = got; f.id === 0x7fffffffffffffffn && f.bytes instanceof Uint8Array && f.bytes[2] === 3 && f.list[1].b === -1n',
    ),
  ).toBe(true);
  page.run('stop()');
  ipc.emit('zooscope:frame', {}, frame);
  expect(page.run('got.length')).toBe(1);
});

test('refuses what no process could be sent, such as a reactive object of Vue', () => {
  expect(() => page.run('zooscope.send({ a: new Proxy({}, {}) })')).toThrow(/could not be cloned/);
  expect(sent).toEqual([]);
});
