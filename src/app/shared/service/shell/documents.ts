/**
 * Stores a versioned JSON document in a DocumentStore. A damaged file is renamed, to protect it from being overwritten.
 * The file of a newer release stays as it is: the document is then empty and cannot be changed. The user is notified.
 */

import * as v from 'valibot';
import { getErrorText, joinMessages, type MessageText } from '#core/base/keyed-message.ts';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import type { BackendApiSchema } from '../../contract/define.ts';
import { UsageError } from '#core/model/errors.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import type { DocumentStore, DocumentLoadResult } from '../ports.ts';
import type { UserNotificationService } from './notices.ts';

export interface StoredDocumentSpec<T> {
  /** The name used in messages to the user, such as "connections" or "settings". */
  readonly title: MessageText;
  /** The format version, saved in the field `schema`. A document with a higher version is not loaded. */
  readonly version: number;
  readonly schema: BackendApiSchema<T>;
  readonly empty: T;
  /** Whether an update that returns the current document leaves the file alone. */
  readonly skipsUnchanged?: boolean;
  /**
   * Whether the content expires, so that no renamed copy may stay behind. A damaged file is then emptied, and
   * an unreadable file fails to load.
   */
  readonly expires?: boolean;
}

export interface StoredDocument<T> {
  /**
   * Returns the document, which is loaded once and then cached.
   *
   * @throws UsageError StoreFailed if the store cannot be read.
   */
  get(): Promise<T>;
  /**
   * Applies a change and saves the document. Updates run one at a time.
   *
   * @throws UsageError StoreFailed if saving fails, or the file is from a newer release. The document is then unchanged.
   */
  update(change: (current: T) => T): Promise<T>;
  /** Throws the error with which `update` would refuse any change. Call it before work that a change completes. */
  checkWritable(): Promise<void>;
}

/** Opens a document. It is loaded lazily, on first use. */
export function openStoredDocument<T>(
  store: DocumentStore,
  notices: UserNotificationService,
  spec: StoredDocumentSpec<T>,
): StoredDocument<T> {
  let loaded: Promise<T> | null = null;
  let lastUpdate: Promise<unknown> = Promise.resolve();
  let newerFile: MessageText | null = null;
  const title = describeDocument(spec, store);

  const load = async (): Promise<T> => {
    try {
      const stored = await store.load();
      newerFile = describeNewerFile(store.name ?? spec.title, versionOf(stored), spec.version);
      if (newerFile === null) return await parseOrSetAside(stored, store, notices, spec);
      const notice = storedFileMessages.unavailable({ title: spec.title, cause: newerFile });
      notices.add('error', 'StoredDocumentNewer', notice);
      return spec.empty;
    } catch (error) {
      // The next call retries the load. Nothing is saved until a load succeeds, so existing data cannot be overwritten.
      loaded = null;
      throw new UsageError('StoreFailed', storedFileMessages.readFailed({ title, cause: getErrorText(error) }));
    }
  };
  const get = (): Promise<T> => (loaded ??= load());
  const getForChange = async (): Promise<T> => {
    const current = await get();
    if (newerFile !== null) throw new UsageError('StoreFailed', newerFile);
    return current;
  };
  const update = async (change: (current: T) => T): Promise<T> => {
    const current = await getForChange();
    const next = change(current);
    if (next === current && spec.skipsUnchanged === true) return next;
    try {
      await store.save({ schema: spec.version, ...(next as object) });
    } catch (error) {
      throw new UsageError('StoreFailed', storedFileMessages.saveFailed({ title, cause: getErrorText(error) }));
    }
    loaded = Promise.resolve(next);
    return next;
  };
  return {
    get,
    checkWritable: async () => void (await getForChange()),
    update(change) {
      const result = lastUpdate.then(() => update(change));
      lastUpdate = result.catch(() => undefined);
      return result;
    },
  };
}

/**
 * Reads a document without changing anything on disk. Unlike `openStoredDocument`, it does not rename a damaged file,
 * because only the running app may do that.
 *
 * @throws UsageError StoreFailed if the document is damaged or was written by a newer release.
 */
export async function readStoredDocument<T>(
  store: Pick<DocumentStore, 'load' | 'name'>,
  spec: StoredDocumentSpec<T>,
): Promise<T> {
  const stored = await store.load();
  const newerFile = describeNewerFile(store.name ?? spec.title, versionOf(stored), spec.version);
  if (newerFile !== null) throw new UsageError('StoreFailed', newerFile);
  const parsed = parseDocument(stored, spec);
  if (parsed.ok) return parsed.value;
  const problem = storedFileMessages.readFailed({ title: describeDocument(spec, store), cause: parsed.reason });
  throw new UsageError('StoreFailed', joinMessages('sentence', [problem, storedFileMessages.repairAdvice()]));
}

function describeDocument<T>({ title }: StoredDocumentSpec<T>, { name }: Pick<DocumentStore, 'name'>): MessageText {
  return name === undefined ? title : storedFileMessages.titleInFile({ title, file: name });
}

type ParseResult<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly reason: MessageText };

function parseDocument<T>(stored: DocumentLoadResult, spec: StoredDocumentSpec<T>): ParseResult<T> {
  if (stored.kind === 'none') return { ok: true, value: spec.empty };
  if (stored.kind === 'damaged') return { ok: false, reason: stored.reason };
  const result = v.safeParse(spec.schema, stored.value);
  if (result.success) return { ok: true, value: result.output };
  const field = v.getDotPath(result.issues[0]);
  const reason = field === null ? storedFileMessages.notAnObject() : storedFileMessages.invalidField({ name: field });
  return { ok: false, reason };
}

async function parseOrSetAside<T>(
  stored: DocumentLoadResult,
  store: DocumentStore,
  notices: UserNotificationService,
  spec: StoredDocumentSpec<T>,
): Promise<T> {
  const parsed = parseDocument(stored, spec);
  if (parsed.ok) return parsed.value;
  if (spec.expires === true) {
    if ('isUnread' in stored) throw new UsageError('StoreFailed', parsed.reason);
    await store.save({ schema: spec.version, ...(spec.empty as object) });
    notices.add(
      'error',
      'StoredDocumentDamaged',
      storedFileMessages.emptied({ title: spec.title, cause: parsed.reason }),
    );
    return spec.empty;
  }
  const params = { title: spec.title, cause: parsed.reason, copy: await store.setAside() };
  const notice = storedFileMessages.setAsideForRepair({
    ...params,
    file: store.name ?? storedFileMessages.originalName(),
  });
  notices.add('error', 'StoredDocumentDamaged', notice);
  return spec.empty;
}

function versionOf(stored: DocumentLoadResult): number | null {
  const value = stored.kind === 'document' ? stored.value : null;
  const version = typeof value === 'object' && value !== null && 'schema' in value ? value.schema : null;
  return typeof version === 'number' ? version : null;
}
