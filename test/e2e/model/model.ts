/** The state of one run: what the server holds, what it should hold, and what the user has typed. */

import { Perms } from '#core/model/acl.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { KazooAcl, KazooStat } from '../../support/kazoo.ts';
import type { ConnectionName, WindowSnapshot } from './window-reader.ts';

export interface ServerZnode {
  readonly data: string;
  readonly stat: KazooStat;
  readonly acl: readonly KazooAcl[];
  readonly children: readonly string[];
}

export interface ZnodeRef {
  readonly connection: ConnectionName;
  readonly path: string;
}

export interface EditorModel extends ZnodeRef {
  /** The value that the draft started from. */
  base: { readonly data: string; readonly mzxid: string };
  draft: string | null;
  /** The texts that an undo may bring back. None is older than the last value that came from another client. */
  readonly history: Set<string>;
  /** Whether the undo stack certainly has an entry. */
  canUndo: boolean;
  /** The mzxid of the conflicting write that the user has dismissed. */
  dismissedMzxid?: string;
}

export const toKey = ({ connection, path }: ZnodeRef): string => `${connection}:${path}`;

/** Whether the app, which has no credentials, has one of the permissions. Keeper stores an open ACL as an empty one. */
export const permits = (znode: ServerZnode | undefined, perms: number): boolean =>
  znode !== undefined &&
  (znode.acl.length === 0 || znode.acl.some((entry) => entry.scheme === 'world' && (entry.perms & perms) !== 0));

export class WindowModel {
  /** The znodes as the independent client last read them. */
  readonly server = new Map<string, ServerZnode>();
  /** The result of the requested writes. The versions reveal a write that was repeated. */
  readonly expected = new Map<string, { data: string; version: number; aversion: number }>();
  /** Every value that a path has had, as the path, a space and the data. The cache may hold any of them. */
  readonly pastValues = new Set<string>();
  readonly editors = new Map<string, EditorModel>();
  /** The open tabs and expanded rows by `toKey`, including those that are now out of view. */
  readonly tabs = new Map<string, ZnodeRef>();
  readonly expanded = new Map<string, ZnodeRef>();
  readonly userWatches = new Map<string, ZnodeRef & { readonly watchId: string }>();
  readonly visited: string[] = [];
  fault: 'connection' | 'link' | null = null;
  #serial = 0;

  /** Returns a number that makes a value unique within the run. */
  nextSerial(): number {
    return ++this.#serial;
  }

  canRead(path: string): boolean {
    return permits(this.server.get(path), Perms.READ);
  }

  /** A deletion skips any other znode. Each ACL that withholds ADMIN has a digest entry, which is then hidden. */
  canSaveForUndo(path: string): boolean {
    return this.canRead(path) && permits(this.server.get(path), Perms.ADMIN);
  }

  /** Returns the paths of a subtree, parents first. */
  listSubtree(root: string): string[] {
    return [...this.expected.keys()].filter((path) => isInSubtree(path, root)).sort();
  }

  expectCreate(path: string, data: string): void {
    this.expected.set(path, { data, version: 0, aversion: 0 });
  }

  expectSet(path: string, data: string): void {
    const znode = this.expected.get(path)!;
    this.pastValues.add(`${path} ${data}`);
    this.expected.set(path, { ...znode, data, version: znode.version + 1 });
  }

  expectDelete(root: string): void {
    for (const path of this.listSubtree(root)) this.expected.delete(path);
  }

  draftOf(ref: ZnodeRef): string | null {
    return this.editors.get(toKey(ref))?.draft ?? null;
  }

  /** Returns the editor of a znode that exists or has a draft. Without a draft, it follows the server's value. */
  getEditor({ connection, path }: ZnodeRef): EditorModel {
    const key = toKey({ connection, path });
    let editor = this.editors.get(key);
    if (editor !== undefined && editor.draft !== null) return editor;
    const { data, stat } = this.server.get(path)!;
    const base = { data, mzxid: stat.mzxid };
    if (editor?.base.data === data) editor.base = base;
    else editor = { connection, path, base, draft: null, history: new Set([data]), canUndo: false };
    this.editors.set(key, editor);
    return editor;
  }

  /** Records the tabs and expanded rows of a settled window. */
  recordLayout({ connection, side, rows, tabs }: WindowSnapshot): void {
    const left = side === 'left' ? connection : tabs.find((tab) => tab.side === 'left')?.connection;
    for (const [key, tab] of this.tabs) if (tab.connection === left) this.tabs.delete(key);
    for (const tab of tabs) this.tabs.set(toKey(tab), tab);
    for (const { path, note, isExpanded, hasExpander } of rows) {
      if (path === null || note !== null) continue;
      const ref = { connection, path };
      if (isExpanded) this.expanded.set(toKey(ref), ref);
      else if (hasExpander) this.expanded.delete(toKey(ref));
    }
  }
}
