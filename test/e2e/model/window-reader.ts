/**
 * Reads what the window shows from its DOM. The functions in this file run in the page, so they can use only each other.
 * Paths are converted to model paths, which are relative to the window's own subtree on both connections.
 */

export type ConnectionName = 'plain' | 'chroot';
export type WindowSnapshot = ReturnType<typeof readWindow>;
export type ShownRow = WindowSnapshot['rows'][number];
export type ShownTab = WindowSnapshot['tabs'][number];
export type ShownZnode = WindowSnapshot['znodes'][number];

export interface ClickTarget {
  readonly selector: string;
  /** The start of the element's text. */
  readonly text?: string;
}

export interface PageProbe {
  /** Returns the snapshot as JSON. It waits up to `waitMs` for one that differs from the previous snapshot. */
  read(waitMs: number): Promise<string>;
  locate: typeof locate;
  scrollToRow: typeof scrollToRow;
  setLinkDown(isDown: boolean): void;
}

function findAll(within: ParentNode | null, selector: string): HTMLElement[] {
  return [...(within?.querySelectorAll<HTMLElement>(selector) ?? [])];
}

function findShown(within: ParentNode | null, selector: string): HTMLElement[] {
  return findAll(within, selector).filter((element) => element.checkVisibility());
}

function readText(element: Element | null | undefined): string {
  return (element?.textContent ?? '').replaceAll(/\s+/g, ' ').trim();
}

function readPairs(rows: HTMLElement[], key: string, value: string): [string, string][] {
  return rows.map((row) => [readText(row.querySelector(key)), readText(row.querySelector(value))]);
}

function toModelPath(root: string, connection: string, path: string): string | null {
  if (connection === 'chroot') return path;
  return `${path}/`.startsWith(`${root}/`) ? path.slice(root.length) || '/' : null;
}

function readRows(root: string, connection: ConnectionName) {
  const tree = document.querySelector('[role=tree]');
  const viewport = tree?.getBoundingClientRect() ?? new DOMRect();
  const end = tree?.lastElementChild?.getBoundingClientRect().bottom ?? 0;
  return findAll(tree, '[role=treeitem]')
    .map((row) => ({ row, key: row.dataset['key'] ?? '', box: row.getBoundingClientRect() }))
    .filter(({ box }) => box.bottom > viewport.top + 1 && box.top < viewport.bottom - 1)
    .sort((a, b) => a.box.top - b.box.top)
    .map(({ row, key, box }) => ({
      path: toModelPath(root, connection, key.replace(/\/\/note$/, '') || '/'),
      note: key.endsWith('//note') ? readText(row) : null,
      siblings: Number(row.ariaSetSize),
      count: Number(readText(row.querySelector('.count'))),
      isExpanded: row.ariaExpanded === 'true',
      isLast: box.bottom >= end - 1,
      hasExpander: row.querySelector('.chevron') !== null,
      isLocked: row.querySelector('.locked') !== null,
      isGone: row.querySelector('.gone') !== null,
      isLoading: row.ariaBusy === 'true',
      isProvisional: row.querySelector('.unknown') !== null,
    }));
}

/** A narrow group folds the inspector, whose content must be right all the same. */
function findInInspector(view: HTMLElement, selector: string): HTMLElement[] {
  return findAll(findShown(view, '.inspector')[0] ?? null, selector);
}

function readAcl(view: HTMLElement): string[] {
  const inInspector = readPairs(findInInspector(view, 'dl.mono > div'), 'dt', 'dd');
  const inTable = findShown(view, '.acl-table tbody tr').map((row) => {
    const id = row.querySelector<HTMLInputElement>('.id input')?.value ?? readText(row.querySelector('.id'));
    const letters = findAll(view, '.acl-table th.perm').map((head) => readText(head).charAt(0).toLowerCase());
    const granted = findAll(row, '.perm [role=checkbox]').map((box, at) => box.ariaChecked === 'true' && letters[at]);
    const perms = ['c', 'd', 'r', 'w', 'a'].filter((letter) => granted.includes(letter)).join('');
    return [`${readText(row.querySelector('.scheme :is([role=combobox], .mono)'))}:${id.split(':')[0]}`, perms];
  });
  return [...inInspector, ...inTable].map((entry) => entry.join(':'));
}

function readZnode(view: HTMLElement, root: string, focused: ConnectionName) {
  const [, path = '', connection = focused] = /^Znode (\S+)(?: \((.*)\))?$/.exec(view.ariaLabel ?? '') ?? [];
  const lines = findShown(view, '.data-tab .view-line').sort((a, b) => a.offsetTop - b.offsetTop);
  const subTab = readText(view.querySelector('[role=tab][aria-selected=true] span'));
  const notes = [
    ...findShown(view, '.note-bar > p, .empty > .title, .waiting'),
    ...findInInspector(view, 'section > p'),
  ].map(readText);
  return {
    connection: connection as ConnectionName,
    path: toModelPath(root, connection, path) ?? path,
    side: view.closest<HTMLElement>('[data-side]')?.dataset['side'] ?? '',
    subTab: subTab !== 'Children' ? subTab : findShown(view, '.key-values').length > 0 ? 'Key/value' : 'List',
    summary: readText(view.querySelector('.status-line .summary')),
    isEdited: view.querySelector('.status-line .edited') !== null,
    isProvisional: view.querySelector('[data-provisional]') !== null,
    isStale: view.querySelector('.status-line [data-stale]') !== null,
    childCount: readText(view.querySelector('[role=tab] .note')),
    text: lines.length === 0 ? null : lines.map(readText).join(''),
    stat: readPairs(findInInspector(view, '.stat tr'), 'th', '.selectable'),
    acl: readAcl(view),
    children: readPairs(findShown(view, '.children [role=option]'), '.node-name', '.value-cell'),
    values: readPairs(findShown(view, '.key-values .item'), '.table-cell', '.table-cell:nth-child(2)'),
    notes,
    errors: findShown(view, '.error-note').map((note) => note.getAttribute('data-code') ?? ''),
    isLoading: notes.includes('Loading…') || findShown(view, '.spinner, [aria-busy=true]').length > 0,
  };
}

function readTabs(root: string, focused: ConnectionName) {
  return ['left', 'right'].flatMap((side) =>
    findAll(document, `[data-side=${side}] .tab-bar [role=tab]`).flatMap((tab, at) => {
      const connection = (readText(tab.querySelector('.connection-badge')) || focused) as ConnectionName;
      const path = toModelPath(root, connection, tab.title.split('\n')[0] ?? '');
      if (!path?.startsWith('/')) return [];
      const selector = `[data-side=${side}] .tab-bar [role=tab]:nth-child(${at + 1})`;
      return [{ connection, path, side, selector, isDirty: tab.matches('.dirty'), isPreview: tab.matches('.preview') }];
    }),
  );
}

function readWindow(root: string) {
  const connection = readText(document.querySelector('.top [role=tab][aria-selected=true] .name')) as ConnectionName;
  return {
    connection,
    side: document.querySelector('[data-side=right] .tab-bar.focused') === null ? 'left' : 'right',
    connectedCount: findAll(document, '.top [role=tab] .name.fine').length,
    banners: findAll(document, '.banner[role=alert]').map(readText),
    staleMarks: findShown(document, '[data-stale], [role=tree] .stale').map(readText),
    errorToasts: findAll(document, '.toast .error-note').map(readText),
    dialog: readText(document.querySelector(':is([role=dialog], [role=alertdialog]) h2')),
    rows: readRows(root, connection),
    tabs: readTabs(root, connection),
    znodes: findShown(document, '.node-view').map((view) => readZnode(view, root, connection)),
  };
}

/** Returns a point at which a click reaches the element, or null if it is missing, disabled or covered. */
function locate({ selector, text = '' }: ClickTarget): { x: number; y: number } | null {
  const element = findShown(document, selector).find((each) => readText(each).startsWith(text));
  if (element === undefined || element.matches(':disabled')) return null;
  const box = element.getBoundingClientRect();
  const point = { x: box.left + box.width / 2, y: box.top + box.height / 2 };
  const hit = document.elementFromPoint(point.x, point.y);
  if (element.contains(hit)) return point;
  element.scrollIntoView({ block: hit?.closest('.sticky-rows') ? 'center' : 'nearest', inline: 'nearest' });
  return null;
}

/** Scrolls through the virtualised tree until the row is in view. Returns false if the tree has no such row. */
async function scrollToRow(selector: string): Promise<boolean> {
  const tree = document.querySelector('[role=tree]');
  if (tree === null) return false;
  for (let top = 0; tree.querySelector(selector) === null && top < tree.scrollHeight; top += tree.clientHeight) {
    tree.scrollTop = top;
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  }
  const row = tree.querySelector(selector);
  row?.scrollIntoView({ block: 'center' });
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return row !== null;
}

/** Resolves after the frame that shows the next change, so that reading the window forces no additional layout. */
function waitForMutation(timeoutMs: number): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      observer.disconnect();
      clearTimeout(timer);
      requestAnimationFrame(() => setTimeout(resolve, 10));
    };
    const observer = new MutationObserver(finish);
    const timer = setTimeout(finish, timeoutMs);
    observer.observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
  });
}

function installProbe(root: string): void {
  const sockets: WebSocket[] = [];
  let isLinkDown = false;
  let previous = '';
  window.WebSocket = class extends WebSocket {
    constructor(url: string | URL, protocols?: string | string[]) {
      if (isLinkDown) throw new Error('The network is down.');
      super(url, protocols);
      sockets.push(this);
    }
  };
  // All pages of a browser share its clipboard, so a copy in one window would cancel a paste in another.
  let clipboardText = '';
  Object.assign(navigator.clipboard, {
    readText: () => Promise.resolve(clipboardText),
    writeText: (text: string) => Promise.resolve(void (clipboardText = text)),
  });
  const probe: PageProbe = {
    locate,
    scrollToRow,
    async read(waitMs) {
      const deadline = performance.now() + waitMs;
      for (;;) {
        const json = JSON.stringify(readWindow(root));
        if (json !== previous || performance.now() >= deadline) return (previous = json);
        await waitForMutation(deadline - performance.now());
      }
    },
    setLinkDown(isDown) {
      isLinkDown = isDown;
      if (isDown) for (const socket of sockets.splice(0)) socket.close();
    },
  };
  Object.assign(window, { probe });
}

/** Returns a script that defines `window.probe` for a window that works on the subtree at `root`. */
export function buildProbeScript(root: string): string {
  const helpers = [findAll, findShown, readText, readPairs, toModelPath, locate, scrollToRow, waitForMutation];
  const readers = [readRows, findInInspector, readAcl, readZnode, readTabs, readWindow];
  return `{${[...helpers, ...readers].map(String).join('\n')}\n(${String(installProbe)})(${JSON.stringify(root)})}`;
}
