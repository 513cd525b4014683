/** Prepares happy-dom for each file of the component suite. */

import { Storage } from 'happy-dom';
import { readFileSync } from 'node:fs';
import { transferableAbortController } from 'node:util';
import { afterAll, expect, vi } from 'vitest';

// The backend runs in the same process, and Node's functions reject the signals of happy-dom.
const native = transferableAbortController();
Object.assign(globalThis, { AbortController: native.constructor, AbortSignal: native.signal.constructor });

// The files share their modules, and a module keeps the mocks with which it was loaded.
if (readFileSync(expect.getState().testPath!, 'utf8').includes('vi.mock(')) {
  vi.resetModules();
  afterAll(() => void vi.resetModules());
}

// Monaco needs a real layout, so only the browser tests cover the editor.
vi.mock('#app/values/view/editor/MonacoEditor.vue', () => ({
  __esModule: true,
  default: { inheritAttrs: false, render: () => null, methods: { flush: () => undefined } },
}));
vi.mock('#app/values/view/editor/MonacoDiff.vue', () => ({
  __esModule: true,
  default: { inheritAttrs: false, render: () => null },
}));

// Node 25 and later have their own localStorage, which needs a file. Vitest does not replace it with that of happy-dom.
Object.defineProperty(globalThis, 'localStorage', { value: new Storage(), configurable: true });
