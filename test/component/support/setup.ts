/** Prepares happy-dom for each file of the component suite. */

import { Storage } from 'happy-dom';
import { transferableAbortController } from 'node:util';
import { vi } from 'vitest';

// The backend runs in the same process, and Node's functions reject the signals of happy-dom.
const native = transferableAbortController();
Object.assign(globalThis, { AbortController: native.constructor, AbortSignal: native.signal.constructor });

// Monaco needs a real layout, so only the browser tests cover the editor.
vi.mock('#app/values/view/editor/MonacoEditor.vue', () => ({
  __esModule: true,
  default: { name: 'MonacoEditor', inheritAttrs: false, render: () => null, methods: { flush: () => undefined } },
}));
vi.mock('#app/values/view/editor/MonacoDiff.vue', () => ({
  __esModule: true,
  default: { name: 'MonacoDiff', inheritAttrs: false, render: () => null },
}));

// happy-dom has no Worker.
vi.mock('#app/values/view/merge-in-worker.ts', () => import('../../support/merge-without-worker.ts'));

// Node 25 and later have their own localStorage, which needs a file. Vitest does not replace it with that of happy-dom.
Object.defineProperty(globalThis, 'localStorage', { value: new Storage(), configurable: true });
