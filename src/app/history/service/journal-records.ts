/** Reads a znode's part of the undo journal: the user's writes, and the states that they replaced. */

import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError } from '#core/model/errors.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { isOtherTarget } from '../../connections/contract/target.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { asArrayBufferBytesOrNull } from '../../shared/service/util/plain-bytes.ts';
import type { OwnWrite } from '../contract/evidence.ts';
import { operationAffectsPath, type HistoryOperation } from '../contract/history.ts';
import {
  MAX_TIMELINE_PAGE_BYTES,
  type TimelineNote,
  type TimelinePage,
  type TimelineRecord,
} from '../contract/timeline.ts';
import { isOnConnection } from '../core/changes.ts';
import { identifyWrittenZnode } from '../core/written-znode.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { UndoJournal } from './journal.ts';
import { isPlaceholderBeforeImage } from './read-before-image.ts';
import { isFromSameEnsemble, type TimelineQuery } from './history-source.ts';

const MAX_RECORDS = 1_000;
/** Each archive is read whole, and a frequent script leaves thousands for one subtree. */
const MAX_SEARCHED_ARCHIVES = 50;
/** The most journal entries that are searched while the user waits for a paste. */
const MAX_SEARCHED_ENTRIES = 2_000;
const origin = { kind: 'journal' } as const;

/** A deletion also saves the ancestors that it keeps. */
export const isWrite = ({ action, isAncestor }: JournalEntry): boolean => action !== 'delete' || isAncestor !== true;

/** @param root The subtree to which the path of the result is relative. */
export function toOwnWrite({ atMs, state }: HistoryOperation, entry: JournalEntry, root: string): OwnWrite {
  const { path, action, stat } = entry;
  const znode = identifyWrittenZnode(entry);
  return {
    path: toRelativePath(root, path),
    change: action,
    ...znode,
    replacedVersion: action === 'setAcl' ? stat.aversion : stat.version,
    replacedMs: Number(stat.mtime),
    atMs,
    isUnconfirmed: state === 'kept' || znode.lastCzxid === null,
  };
}

function toRecords({ operationId, atMs }: HistoryOperation, entry: JournalEntry): TimelineRecord[] {
  const { action, stat, data, acl, after, createdIn } = entry;
  const isPlaceholder = createdIn === undefined && isPlaceholderBeforeImage(entry);
  const znode = identifyWrittenZnode(entry);
  // Without a czxid, the entry cannot be assigned to a znode. Only the root and the system znodes really have 0.
  if (stat.czxid === 0n && createdIn === undefined && (isPlaceholder || action === 'create')) return [];
  const write: TimelineRecord = {
    kind: 'write',
    change: action,
    ...znode,
    replacedVersion: action === 'setAcl' ? stat.aversion : stat.version,
    afterZxid: createdIn?.firstZxid ?? stat.mzxid,
    // The server replaces an `auth` entry, so such an ACL has no hash.
    hash: isPlaceholder || after?.startsWith('auth:') === true ? null : after,
    atMs,
    operationId,
  };
  if (action === 'create') return [write];
  // An ACL change does not always read the data, and then records null.
  const hasData = !isPlaceholder && (data === null ? action !== 'setAcl' && stat.dataLength === 0 : true);
  const content = { ...(hasData && { data: asArrayBufferBytesOrNull(data) }), ...(acl && { acl: [...acl] }) };
  return [write, { kind: 'state', origin, stat, ...content }];
}

export async function readJournalRecords(journal: UndoJournal, query: TimelineQuery): Promise<TimelinePage> {
  const { connection, path } = query;
  const { profile, target } = connection;
  const page: TimelinePage = { records: [], notes: [] };
  let bytes = 0;
  let archives = 0;

  for (const listed of await journal.listAll()) {
    if (!isOnConnection(listed, { profileId: profile.id, target }) || isOtherTarget(listed.target, target)) continue;
    if (!operationAffectsPath(listed, path, false) || (listed.nodes === 0 && listed.archive === undefined)) continue;
    if (listed.archive !== undefined) archives++;
    if (page.records.length >= MAX_RECORDS || bytes >= MAX_TIMELINE_PAGE_BYTES) return withNote(page, 'truncated');
    if (archives > MAX_SEARCHED_ARCHIVES && listed.archive !== undefined) continue;

    try {
      // Only the archive of a command's job has the fingerprint of its ensemble.
      const operation = (listed.archive && (await journal.find(listed.operationId))) ?? listed;
      for await (const entry of findEntries(journal, operation, query)) {
        if (isFromSameEnsemble(query, operation.target, entry.stat)) page.records.push(...toRecords(operation, entry));
        else withNote(page, 'unproven');
        bytes += entry.data?.length ?? 0;
      }
    } catch (error) {
      // One damaged archive must not hide the other changes.
      if (!(error instanceof UsageError) || listed.archive === undefined) throw error;
      withNote(page, 'failed', error.message);
    }
  }
  return archives > MAX_SEARCHED_ARCHIVES ? withNote(page, 'truncated') : page;
}

function withNote(page: TimelinePage, kind: TimelineNote['kind'], detail?: string): TimelinePage {
  if (!page.notes.some((note) => note.kind === kind)) page.notes.push({ kind, origin, ...(detail && { detail }) });
  return page;
}

async function* findEntries(
  journal: UndoJournal,
  { operationId, archive }: HistoryOperation,
  { path, signal }: TimelineQuery,
): AsyncGenerator<JournalEntry> {
  if (archive !== undefined) {
    for await (const batch of journal.readEntries(operationId)) {
      throwIfCancelled(signal);
      for (const { image } of batch) if (image?.path === path && isWrite(image)) yield image;
    }
    return;
  }

  // Parsing costs much more than this search.
  const quotedPath = JSON.stringify(path);
  for await (const line of journal.lines(operationId)) {
    throwIfCancelled(signal);
    const entry = line.includes(quotedPath) ? journal.parse(line, operationId) : null;
    if (entry?.path === path) yield entry;
  }
}

/** Whether the user has recently created one of the znodes as a container or with a TTL, which no server reveals. */
export async function includesContainerOrTtlZnode(
  journal: UndoJournal,
  { profile, target }: ActiveEnsembleConnection,
  znodes: ReadonlyMap<string, ZnodeBeforeImage>,
  signal: CancelSignal,
): Promise<boolean> {
  const paths = [...znodes.keys()];
  let budget = MAX_SEARCHED_ENTRIES;
  for (const operation of await journal.operations()) {
    const { operationId, nodes } = operation;
    if (operation.profileId !== profile.id || isOtherTarget(operation.target, target) || nodes > budget) continue;
    if (!paths.some((path) => operationAffectsPath(operation, path, false))) continue;
    budget -= nodes;
    for await (const line of journal.lines(operationId)) {
      throwIfCancelled(signal);
      const entry = /"kind":"(?:container|ttl)"/.test(line) ? journal.parse(line, operationId) : null;
      if (entry !== null && entry.stat.czxid === znodes.get(entry.path)?.stat.czxid) return true;
    }
  }
  return false;
}
