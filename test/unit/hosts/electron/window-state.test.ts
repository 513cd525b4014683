import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { loadWindowPlacement, saveWindowPlacement } from '#hosts/electron/window-state.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../../support/process-guard.ts';

let folder: string;
beforeEach(() => void (folder = createTemporaryDirectory()));
afterEach(() => removeTemporaryDirectory(folder));

describe('the window placement', () => {
  const screens = [{ x: 0, y: 0, width: 1920, height: 1080 }];
  const bounds = { x: 100, y: 100, width: 900, height: 700 };
  const store = () => createJsonFileStore(join(folder, 'window.json'));

  test('is saved and restored', async () => {
    await saveWindowPlacement(store(), bounds, true);
    expect(await loadWindowPlacement(store(), screens)).toStrictEqual({ bounds, maximized: true });
  });

  test('is maximized at the first start if the default size does not fit the screen', async () => {
    const laptop = [{ x: 0, y: 0, width: 1366, height: 768 }];
    expect(await loadWindowPlacement(store(), laptop)).toStrictEqual({ bounds: null, maximized: true });
  });

  test('is discarded when it is outside every screen', async () => {
    await saveWindowPlacement(store(), { ...bounds, x: 5_000 }, false);
    expect(await loadWindowPlacement(store(), screens)).toStrictEqual({ bounds: null, maximized: false });
  });

  test.each(['{"schema":1,"bounds":{"x":"1"}}', 'null', 'no json'])(
    'falls back to the default when the file is invalid: %s',
    async (text) => {
      writeFileSync(join(folder, 'window.json'), text);
      expect(await loadWindowPlacement(store(), screens)).toStrictEqual({ bounds: null, maximized: false });
    },
  );
});
