/**
 * Drags znodes with the pointer. The browser's own drag and drop is tied to the source element, which leaves the page
 * when the tree scrolls or another connection is shown.
 */

import { shallowRef } from 'vue';
import type { ZnodeCommandTarget } from '../../shared/view/base/commands.ts';
import type { PasteSource } from '#app/shared/view/base/znode-clipboard.ts';
import { getSourceCapabilities, useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { describePasteProblem, usePasteStore } from './stores/paste.ts';
import { getZnodePathFromRowKey, useTreeStore } from './stores/tree.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';

const MIN_DISTANCE_PX = 6;
const HOVER_DELAY_MS = 600;
const SCROLL_EDGE_PX = 20;
const SCROLL_STEP_PX = 14;
const TICK_MS = 40;

interface TreeDragState {
  readonly source: PasteSource;
  /** The znode below the pointer, if it accepts the drop. */
  readonly target: ZnodeCommandTarget | null;
  readonly problem: string | null;
  readonly x: number;
  readonly y: number;
}

export const treeDragState = shallowRef<TreeDragState | null>(null);

const readAttribute = (element: Element | null, name: string): string | null =>
  element?.closest(`[${name}]`)?.getAttribute(name) ?? null;

export function findRowPath(element: Element | null): string | null {
  const key = readAttribute(element, 'data-key') ?? readAttribute(element, 'data-ancestor');
  return key === null ? null : getZnodePathFromRowKey(key);
}

function findZnode(element: Element | null): ZnodeCommandTarget | null {
  const connectionId = readAttribute(element, 'data-connection-tree');
  const path = findRowPath(element);
  return connectionId === null || path === null ? null : { connectionId, path };
}

function expand({ connectionId, path }: ZnodeCommandTarget): void {
  const tree = useTreeStore().of(connectionId);
  const node = tree.model.locate(path);
  if (node !== null && !tree.model.isExpanded(node) && tree.getNodeInfo(path).count !== 0) void tree.expand(node);
}

/** Follows the pointer from a press on a row until its release. */
export class TreeDrag {
  readonly #source: Omit<PasteSource, 'kind'>;
  readonly #start: { readonly x: number; readonly y: number; readonly path: string | null };
  readonly #listeners = new AbortController();
  #phase: 'pressed' | 'dragging' | 'cancelled' = 'pressed';
  #pointer: PointerEvent;
  #modifiers: PointerEvent | KeyboardEvent;
  #hover = { key: '', dueMs: Infinity };
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(connectionId: string, paths: ReadonlySet<string>, press: PointerEvent) {
    this.#source = { connectionId, paths };
    this.#start = { x: press.x, y: press.y, path: findRowPath(press.target as Element) };
    this.#pointer = this.#modifiers = press;
  }

  listen(): void {
    const { signal } = this.#listeners;
    const options = { signal, capture: true };
    window.addEventListener('pointermove', (event) => this.#onMove(event), options);
    window.addEventListener('pointerup', () => this.#onRelease(), options);
    for (const type of ['keydown', 'keyup'] as const)
      window.addEventListener(type, (event) => this.#onKey(event), options);
    for (const type of ['pointercancel', 'contextmenu', 'blur'])
      window.addEventListener(type, () => this.#end(), { signal });
  }

  #onMove(event: PointerEvent): void {
    if (event.buttons === 0) return this.#end();
    this.#pointer = this.#modifiers = event;
    const { x, y, path } = this.#start;
    // An unsteady click stays a click.
    const hasLeftRow = Math.hypot(event.x - x, event.y - y) >= MIN_DISTANCE_PX && findRowPath(this.#hitTest()) !== path;
    if (this.#phase === 'pressed' && hasLeftRow) {
      this.#phase = 'dragging';
      this.#timer = setInterval(() => this.#tick(), TICK_MS);
    }
    if (this.#phase === 'dragging') this.#update();
  }

  #onKey(event: KeyboardEvent): void {
    if (this.#phase !== 'dragging') return;
    event.preventDefault();
    event.stopPropagation();
    this.#modifiers = event;
    if (event.key === 'Escape') this.#cancel();
    else this.#update();
  }

  #onRelease(): void {
    const state = treeDragState.value;
    if (this.#phase !== 'pressed') {
      // A release on the row where the drag began would also click it.
      const ignore = (event: Event): void => event.stopPropagation();
      window.addEventListener('click', ignore, { capture: true, once: true });
      setTimeout(() => window.removeEventListener('click', ignore, true));
    }
    this.#end();
    if (state?.target == null) return;
    // The dialog returns the focus to this tree, even if the drag began in another one.
    this.#hitTest()?.closest<HTMLElement>('[data-connection-tree]')?.focus();
    void usePasteStore().drop(state.source, state.target);
  }

  #hitTest(): Element | null {
    return document.elementFromPoint(this.#pointer.x, this.#pointer.y);
  }

  /** As in a file manager, a drag moves within one connection and copies between two, unless a key is held. */
  #chooseKind(targetId: string | null): PasteSource['kind'] {
    const { ctrlKey, altKey, shiftKey } = this.#modifiers;
    const { connectionId } = this.#source;
    if (ctrlKey || altKey) return 'copy';
    const isWritable = getSourceCapabilities(useConnectionsStore().byId.get(connectionId)).write;
    return shiftKey || (isWritable && targetId === connectionId) ? 'move' : 'copy';
  }

  #update(): void {
    const znode = findZnode(this.#hitTest());
    const source = { ...this.#source, kind: this.#chooseKind(znode?.connectionId ?? useWorkbenchStore().shownId) };
    const problem = znode && describePasteProblem(source, znode);
    const { x, y } = this.#pointer;
    treeDragState.value = { source, target: problem === null ? znode : null, problem, x, y };
  }

  /** Scrolls at the tree's edges, and opens the row or the connection tab on which the pointer rests. */
  #tick(): void {
    const element = this.#hitTest();
    const tree = element?.closest('[data-connection-tree]');
    if (tree != null) {
      const { top, bottom } = tree.getBoundingClientRect();
      if (this.#pointer.y < top + SCROLL_EDGE_PX) tree.scrollBy(0, -SCROLL_STEP_PX);
      else if (this.#pointer.y > bottom - SCROLL_EDGE_PX) tree.scrollBy(0, SCROLL_STEP_PX);
    }
    const tabId = readAttribute(element, 'data-connection-tab');
    const znode = findZnode(element);
    const key = tabId ?? znode?.path ?? '';
    if (key !== this.#hover.key) this.#hover = { key, dueMs: performance.now() + HOVER_DELAY_MS };
    else if (performance.now() >= this.#hover.dueMs) {
      this.#hover.dueMs = Infinity;
      if (tabId !== null) useWorkbenchStore().showOnLeft(tabId);
      else if (znode !== null) expand(znode);
    }
    this.#update();
  }

  #cancel(): void {
    this.#phase = 'cancelled';
    clearInterval(this.#timer);
    treeDragState.value = null;
  }

  #end(): void {
    this.#cancel();
    this.#listeners.abort();
  }
}
