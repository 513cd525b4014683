/** Compares a snapshot of the window with the model. Each problem starts with the name of its check and a colon. */

import { posix } from 'node:path';
import { formatPerms, Perms } from '#core/model/acl.ts';
import { permits, toKey, type ServerZnode, type WindowModel } from './model.ts';
import type { ShownRow, ShownZnode, WindowSnapshot } from './window-reader.ts';

type Problems = Generator<string, void>;

function* compare(subject: string, actual: unknown, expected: unknown): Problems {
  const is = JSON.stringify(actual);
  const shouldBe = JSON.stringify(expected);
  if (is !== shouldBe) yield `${subject} is ${is}, expected ${shouldBe}`;
}

const hasNote = (view: ShownZnode, pattern: RegExp): boolean => view.notes.some((note) => pattern.test(note));
const formatPairs = (pairs: readonly string[][]): string[] => pairs.map((pair) => pair.join(' = ')).sort();

/** Checks that the server holds exactly the requested writes. */
export function* checkWrites({ server, expected }: WindowModel): Problems {
  for (const path of new Set([...server.keys(), ...expected.keys()])) {
    const znode = server.get(path);
    const actual = znode && { data: znode.data, version: znode.stat.version, aversion: znode.stat.aversion };
    yield* compare(`writes: ${path} on the server`, actual, expected.get(path));
  }
}

function* checkRow(model: WindowModel, path: string, row: ShownRow, next: ShownRow | undefined): Problems {
  const znode = model.server.get(path);
  if (znode === undefined) return yield `rows: ${path} is listed, but does not exist`;
  const count = znode.children.length;
  const canRead = model.canRead(path);
  if (row.note !== null) {
    const isTrue = row.note.startsWith('No permission') ? !canRead : row.note === 'No children' && count === 0;
    if (!isTrue) yield `rows: ${path} says "${row.note}"`;
    return;
  }
  if (row.isLoading) yield `loading: the row of ${path} is loading`;
  if (row.isProvisional && canRead) yield `provisional: the row of ${path} is not confirmed`;
  if (row.isGone) yield `rows: ${path} is marked as deleted`;
  if (row.isLocked && canRead) yield `denied: the row of ${path} is marked as unreadable`;
  const parent = posix.dirname(path);
  if (path !== '/')
    yield* compare(`rows: the number of rows below ${parent}`, row.siblings, model.server.get(parent)?.children.length);
  if (row.isExpanded && count > 0 && (next !== undefined || row.isLast)) {
    const owner = next?.note === null ? posix.dirname(next.path ?? '') : next?.path;
    if (owner !== path) yield `rows: ${path} is expanded, but lists no children`;
  }
  // Recent servers deny the stat of an unreadable znode, so its count may be unknown.
  if (!canRead && row.isLocked && row.count === 0) return;
  yield* compare(`counts: the count in the row of ${path}`, row.count, count);
  yield* compare(`counts: the expander of ${path}`, row.hasExpander, count > 0);
}

function* checkStat(view: ShownZnode, { stat }: ServerZnode): Problems {
  const toHex = (zxid: string): string => `0x${BigInt(zxid).toString(16)}`;
  const { version: dataVersion, aversion: aclVersion, cversion, dataLength, numChildren } = stat;
  const zxids = { cZxid: toHex(stat.czxid), mZxid: toHex(stat.mzxid), pZxid: toHex(stat.pzxid) };
  const shown = new Map(view.stat);
  for (const [name, value] of Object.entries({ ...zxids, dataVersion, aclVersion, cversion, dataLength, numChildren }))
    yield* compare(`stat: ${name} of ${toKey(view)}`, shown.get(name)?.replaceAll(',', ''), String(value));
}

function* checkAcl(view: ShownZnode, znode: ServerZnode): Problems {
  const saysDenied = view.acl.length === 0 && hasNote(view, /^No permission|neither READ nor ADMIN/);
  if (saysDenied && !permits(znode, Perms.READ | Perms.ADMIN)) return;
  const entries = znode.acl.map(({ scheme, id, perms }) => `${scheme}:${id.split(':')[0]}:${formatPerms(perms)}`);
  yield* compare(`acl: the ACL of ${toKey(view)}`, view.acl, entries.length > 0 ? entries : ['world:anyone:cdrwa']);
}

function* checkData(model: WindowModel, view: ShownZnode, znode: ServerZnode): Problems {
  const editor = model.draftOf(view) === null ? null : model.getEditor(view);
  const hasConflict = editor !== null && editor.base.mzxid !== znode.stat.mzxid;
  if (editor === null) yield* compare(`data: the text of ${toKey(view)}`, view.text, znode.data);
  // During a conflict, the inspector describes the version that the draft started from.
  if (!hasConflict) yield* checkStat(view, znode);
  if (editor?.dismissedMzxid === znode.stat.mzxid) return;
  const saysChanged = hasNote(view, new RegExp(`Changed on the server: version ${znode.stat.version},`));
  yield* compare(`data: the conflict notice of ${toKey(view)}`, saysChanged, hasConflict);
}

function* checkChildren(model: WindowModel, view: ShownZnode, znode: ServerZnode): Problems {
  const expected = znode.children.map((name) => {
    const path = posix.join(view.path, name);
    const { data, children } = model.server.get(path)!;
    const count = children.length === 0 ? '' : `${children.length} ${children.length === 1 ? 'child' : 'children'}`;
    // The stat alone shows that a znode is empty, and older servers return it without the READ permission.
    const isKnownEmpty = data === '' && new Map(view.children).get(name) === count;
    return [name, model.canRead(path) || isKnownEmpty ? data || count : 'no READ permission'];
  });
  yield* compare(`children: the list of ${toKey(view)}`, formatPairs(view.children), formatPairs(expected));
}

function* checkValues(model: WindowModel, view: ShownZnode): Problems {
  const listValues = (path: string): string[][] => {
    const { data, children } = model.server.get(path)!;
    const name = posix.relative(view.path, path) || '(this znode)';
    const hasRow = data !== '' || children.length === 0;
    if (!model.canRead(path)) return hasRow || new Map(view.values).has(name) ? [[name, 'not readable']] : [];
    const below = children.flatMap((child) => listValues(posix.join(path, child)));
    return hasRow ? [[name, data || 'empty'], ...below] : below;
  };
  yield* compare(`values: the table of ${toKey(view)}`, formatPairs(view.values), formatPairs(listValues(view.path)));
}

function* checkZnode(model: WindowModel, view: ShownZnode): Problems {
  const key = toKey(view);
  const znode = model.server.get(view.path);
  if (view.isLoading) yield `loading: ${view.subTab} of ${key} is loading`;
  if (view.isProvisional) yield `provisional: ${key} is not confirmed`;
  const saysMissing = /^(No longer exists|Does not exist)/.test(view.summary);
  if (saysMissing !== (znode === undefined))
    return yield `existence: ${key} ${znode ? 'exists' : 'does not exist'}, but says "${view.summary}"`;
  if (znode === undefined) return;
  if (view.subTab === 'ACL' || view.subTab === 'Data') yield* checkAcl(view, znode);
  if (!model.canRead(view.path)) {
    const hasError = view.errors.includes('NoAuth') || view.summary === 'No READ permission';
    const saysDenied = hasNote(view, /^No permission/) || (model.draftOf(view) !== null && hasError);
    const hasDeniedRow = view.values.length === 1 && view.values[0]?.[1] === 'not readable';
    if (!saysDenied && !hasDeniedRow && view.subTab !== 'ACL')
      yield `denied: ${view.subTab} of ${key} does not say that it is unreadable`;
    return;
  }
  if (view.errors.length > 0) yield `errors: ${view.subTab} of ${key} shows ${view.errors.join(', ')}`;
  yield* compare(`counts: the count in the Children tab of ${key}`, view.childCount, String(znode.children.length));
  if (view.subTab === 'Data') yield* checkData(model, view, znode);
  if (view.subTab === 'List') yield* checkChildren(model, view, znode);
  if (view.subTab === 'Key/value') yield* checkValues(model, view);
}

/** Checks a znode that was opened after the server's last reply. It may show one of its own values, but only marked. */
export function* checkUnconfirmed(model: WindowModel, view: ShownZnode): Problems {
  const key = toKey(view);
  // Only the Data tab has a text, and the editor may still be drawing it.
  if (view.subTab === 'Data' && view.isProvisional && view.text === null) yield `provisional: ${key} shows no text`;
  if (view.text === null) return;
  if (!view.isProvisional && !view.isStale) yield `provisional: ${key} shows "${view.text}" as confirmed`;
  if (!model.pastValues.has(`${view.path} ${view.text}`))
    yield `provisional: ${key} never had the value "${view.text}"`;
}

function* checkDrafts(model: WindowModel, shown: WindowSnapshot): Problems {
  for (const tab of shown.tabs)
    yield* compare(`drafts: the unsaved mark on the tab of ${toKey(tab)}`, tab.isDirty, model.draftOf(tab) !== null);
  for (const view of shown.znodes) {
    const draft = model.draftOf(view);
    yield* compare(`drafts: the unsaved mark of ${toKey(view)}`, view.isEdited, draft !== null);
    if (draft !== null && view.subTab === 'Data')
      yield* compare(`drafts: the text of ${toKey(view)}`, view.text, draft);
  }
  for (const [key, { connection, draft }] of model.editors) {
    const mustHaveTab = draft !== null && shown.side === 'left' && connection === shown.connection;
    if (mustHaveTab && !shown.tabs.some((tab) => toKey(tab) === key)) yield `drafts: the tab of ${key} is gone`;
  }
}

/** Checks that the window equals the server. During a fault, it must say instead that it is outdated. */
export function* checkWindow(model: WindowModel, shown: WindowSnapshot): Problems {
  yield* checkDrafts(model, shown);
  const marks = [...shown.staleMarks, ...shown.banners];
  if (model.fault !== null) {
    if (marks.length === 0) yield 'stale: nothing says that the window is outdated';
    return;
  }
  yield* compare('stale: the list of warnings', marks, []);
  yield* compare('errors: the list of error notifications', shown.errorToasts, []);
  yield* compare('errors: the open dialog', shown.dialog, '');
  if (shown.rows.length === 0) yield 'rows: the tree is empty';
  for (const side of new Set(shown.tabs.map((tab) => tab.side)))
    if (!shown.znodes.some((view) => view.side === side)) yield `loading: the ${side} group shows no znode`;
  for (const [at, row] of shown.rows.entries())
    if (row.path !== null) yield* checkRow(model, row.path, row, shown.rows[at + 1]);
  for (const view of shown.znodes) yield* checkZnode(model, view);
}
