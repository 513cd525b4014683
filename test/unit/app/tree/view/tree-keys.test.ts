import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { ref } from 'vue';
import { EMPTY_ROW_SELECTION } from '#app/shared/view/base/row-selection.ts';
import { useTreeSelection } from '#app/tree/view/use-tree-selection.ts';
import { createTreeKeyHandler } from '#app/tree/view/tree-keys.ts';
import { ZnodeTreeController } from '#app/tree/view/stores/tree-session.ts';
import { connectStores, mount } from '../../shared/view/connected-stores.ts';
import { createFakeApi } from '../../shared/view/fake-api.ts';

let tree: ZnodeTreeController;
let press: (key: string, timeStamp?: number) => void;

beforeEach(() => {
  vi.useFakeTimers();
  connectStores(createFakeApi(), 'c1');
  tree = mount(() => new ZnodeTreeController({ connectionId: 'c1', saveState: () => undefined }));
  const root = tree.model.locate('/');
  if (root === null) expect.unreachable('no root');
  tree.model.setChildren(root, ['items', 'keyboard', 'keys', 'kite', 'other'], null);
  tree.model.expand(root);
  const handle = createTreeKeyHandler(tree, {
    getPageRowCount: () => 2,
    open: () => undefined,
    runStatusRowAction: () => undefined,
  });
  press = (key, timeStamp = performance.now()) => void handle(new KeyPress(key, timeStamp) as unknown as KeyboardEvent);
  tree.ensureCursor();
});
afterEach(() => {
  vi.useRealTimers();
});

class KeyPress {
  readonly key: string;
  readonly ctrlKey = false;
  readonly metaKey = false;
  readonly altKey = false;
  readonly timeStamp: number;
  constructor(key: string, timeStamp: number) {
    this.timeStamp = timeStamp;
    this.key = key;
  }
}

const type = (text: string): void => [...text].forEach((letter) => press(letter));

describe('type-ahead in the tree', () => {
  test('moves to the name that starts with the typed letters', () => {
    type('keys');
    expect(tree.cursor.value).toBe('/keys');
  });

  test('starts over after a pause', () => {
    type('keys');
    vi.advanceTimersByTime(701);
    type('o');
    expect(tree.cursor.value).toBe('/other');
  });

  test('continues if the window was too busy to handle the next key in time', () => {
    press('k', 0);
    vi.advanceTimersByTime(2_000);
    press('i', 100);
    expect(tree.cursor.value).toBe('/kite');
  });

  test('starts over immediately after a navigation key', () => {
    type('keys');
    press('Home');
    expect(tree.cursor.value).toBe('/');
    type('items');
    expect(tree.cursor.value).toBe('/items');
  });

  test('starts over immediately after the user clicks another row', () => {
    type('keys');
    tree.moveCursor('/kite');
    type('item');
    expect(tree.cursor.value).toBe('/items');
  });

  test('continues when Shift is pressed for an uppercase letter', () => {
    press('k');
    press('Shift');
    press('E');
    press('y');
    press('s');
    expect(tree.cursor.value).toBe('/keys');
  });

  test('leaves the cursor in place if nothing matches', () => {
    type('kz');
    expect(tree.cursor.value).toBe('/keyboard');
  });
});

describe('the keys after another client has deleted the znode at the cursor', () => {
  function list(path: string, names: string[]): void {
    const node = tree.model.locate(path)!;
    tree.model.setChildren(node, names, names.length === 0 ? { kind: 'empty' } : null);
    tree.model.expand(node);
  }

  test.each([
    ['/keys/b', 'ArrowDown', '/keys/c'],
    ['/keys/b', 'ArrowUp', '/keys/a/deep'],
    ['/keys/b', 'ArrowLeft', '/keys'],
    ['/keys/b', 'PageDown', '/kite'],
    ['/keys/b', 'o', '/other'],
    ['/keys/b', 'Enter', '/keys/b'],
    ['/keys/b/gone/too', 'ArrowDown', '/keys/c'],
    ['/keys/b//note', 'ArrowUp', '/keys/a/deep'],
    ['/keys//note', 'ArrowDown', '/keys/a'],
    ['/keys/0', 'ArrowUp', '/keys'],
    ['/keys/d', 'ArrowDown', '/kite'],
    ['/zzz', 'ArrowDown', '/other'],
  ])('from %s, %s leads to %s', (deleted, key, expected) => {
    list('/keys', ['a', 'c']);
    list('/keys/a', ['deep']);
    tree.moveCursor(deleted);
    tree.ensureCursor();
    press(key);
    expect(tree.cursor.value).toBe(expected);
  });

  test('Down reaches the head of a queue, however far it has been consumed', () => {
    tree.moveCursor('/keys/item-8');
    for (const head of [9, 10, 25]) list('/keys', [`item-${head}`, `item-${head + 1}`]);
    press('ArrowDown');
    expect(tree.cursor.value).toBe('/keys/item-25');
    list('/keys', []);
    press('ArrowDown');
    expect(tree.cursor.value).toBe('/kite');
  });

  test('the position respects the sort order and the filter', () => {
    tree.model.setOrder({ ...tree.model.order, descending: true });
    tree.setQuery('key');
    tree.moveCursor('/keyring');
    press('ArrowDown');
    expect(tree.cursor.value).toBe('/keyboard');
  });

  test.each([
    ['ArrowDown', ['/kite', '/other']],
    ['ArrowUp', ['/keyboard', '/keys']],
  ])('Shift+%s selects from its neighbour', (key, expected) => {
    const selection = ref(EMPTY_ROW_SELECTION);
    const { handleKey } = useTreeSelection(tree, selection);
    tree.moveCursor('/kind');
    for (let times = 0; times < 2; times++) handleKey({ key, shiftKey: true } as KeyboardEvent);
    expect([...selection.value.names]).toEqual(expected);
  });
});

test('the cursor stays on a new znode when the tree gets the focus before its parent has been listed', () => {
  void tree.expandTo('/other/copy');
  tree.moveCursor('/other/copy');
  tree.ensureCursor();
  expect(tree.cursor.value).toBe('/other/copy');
});
