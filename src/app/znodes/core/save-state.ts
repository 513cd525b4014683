/**
 * The state machine of one connection's saves. The editors hold the drafts, and this state says what has become of the
 * user's requests to save them. A save outlives its tab, and a problem stays until it is dealt with.
 *
 *   edited ─► waiting ─► sent ─► saved, failed, conflict or unknown
 *                └─► withdrawn
 */

import type { Failure } from '../../shared/contract/shapes.ts';

/** Identifies an edit. `tabPath` differs from `path` for a value that is edited in an ancestor's Children tab. */
export interface EditRef {
  readonly kind: 'data' | 'acl' | 'children';
  readonly connectionId: string;
  readonly tabPath: string;
  readonly path: string;
}

export interface SaveProblem {
  readonly status: 'failed' | 'conflict' | 'unknown';
  readonly failure?: Failure;
  /** The edits that have this problem. By default, all edits of the save have it. */
  readonly keys?: readonly string[];
  /** Whether some edits of the save were written. */
  readonly isPartial?: boolean;
}

/** `withdrawn` includes a save that had nothing left to write. */
export type SaveResult = SaveProblem | { readonly status: 'saved' | 'withdrawn' };

export interface Save {
  readonly id: string;
  readonly keys: ReadonlySet<string>;
  readonly status: 'waiting' | 'sent';
  /** Why the user no longer wants this save. */
  readonly unwanted?: 'superseded' | 'discarded';
}

export interface SaveState {
  /** The unfinished saves, oldest first. */
  readonly saves: readonly Save[];
  readonly problems: ReadonlyMap<string, SaveProblem>;
}

export type SaveEvent =
  | { readonly type: 'requested'; readonly id: string; readonly keys: readonly string[] }
  | { readonly type: 'sent'; readonly id: string }
  | { readonly type: 'ended'; readonly id: string; readonly result: SaveResult }
  | { readonly type: 'discarded' | 'dismissed'; readonly keys: readonly string[] };

export type EditStatus = 'edited' | Save['status'] | SaveProblem['status'];

export const NO_SAVES: SaveState = { saves: [], problems: new Map() };

export const toEditRef = (kind: 'data' | 'acl', connectionId: string, path: string): EditRef => ({
  kind,
  connectionId,
  tabPath: path,
  path,
});

export const toEditKey = ({ kind, tabPath, path }: EditRef): string => `${kind}\n${tabPath}\n${path}`;

export const isProblemStatus = (status: string): status is SaveProblem['status'] =>
  status === 'failed' || status === 'conflict' || status === 'unknown';

export const isSaveProblem = (result: SaveResult): result is SaveProblem => isProblemStatus(result.status);

export const listSaves = ({ saves }: SaveState, key: string): Save[] => saves.filter(({ keys }) => keys.has(key));

/** Whether a save must be cancelled. One that was sent is awaited, so that its outcome is known. */
export const isWithdrawn = ({ status, unwanted }: Save): boolean => status === 'waiting' && unwanted !== undefined;

export function getEditStatus(state: SaveState, key: string): EditStatus {
  const save = listSaves(state, key).find((each) => !isWithdrawn(each));
  return save?.status ?? state.problems.get(key)?.status ?? 'edited';
}

export function toFailedResult(save: Save, failure: Failure): SaveResult {
  // The user has cancelled the save while a write guard held it back.
  if (failure.kind === 'cancelled' && failure.code === 'NotSent') return { status: 'withdrawn' };
  // A cancelled read that precedes the write is not `retrySafe`, although it has changed nothing.
  if (failure.kind === 'cancelled' && save.unwanted && (failure.retrySafe || save.status === 'waiting'))
    return { status: 'withdrawn' };
  return { status: failure.retrySafe ? 'failed' : 'unknown', failure };
}

export function reduceSaveState({ saves, problems: before }: SaveState, event: SaveEvent): SaveState {
  const problems = new Map(before);
  const patch = (matches: (save: Save) => boolean, fields: Partial<Save>): Save[] =>
    saves.map((save) => (matches(save) ? { ...save, ...fields } : save));
  switch (event.type) {
    case 'requested': {
      const keys = new Set(event.keys);
      // Another attempt does not show whether the earlier one was applied.
      for (const key of keys) if (problems.get(key)?.status !== 'unknown') problems.delete(key);
      const isReplaced = (save: Save): boolean => !save.unwanted && [...save.keys].every((key) => keys.has(key));
      const earlier = patch(isReplaced, { unwanted: 'superseded' });
      return { saves: [...earlier, { id: event.id, keys, status: 'waiting' }], problems };
    }
    case 'sent':
      return { saves: patch(({ id }) => id === event.id, { status: 'sent' }), problems };
    case 'discarded':
      return {
        saves: patch(({ keys }) => event.keys.some((key) => keys.has(key)), { unwanted: 'discarded' }),
        problems,
      };
    case 'dismissed':
      for (const key of event.keys) problems.delete(key);
      return { saves, problems };
    case 'ended': {
      const { result } = event;
      for (const key of saves.find(({ id }) => id === event.id)?.keys ?? []) {
        const staysUnknown = result.status === 'failed' && problems.get(key)?.status === 'unknown';
        if (result.status === 'saved') problems.delete(key);
        else if (isSaveProblem(result) && !staysUnknown && result.keys?.includes(key) !== false)
          problems.set(key, result);
      }
      return { saves: saves.filter(({ id }) => id !== event.id), problems };
    }
  }
}
