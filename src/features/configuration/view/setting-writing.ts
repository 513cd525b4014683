/** Records edits of settings, checks them for conflicts, and writes them together. */

import type { Setting } from '../contract.ts';
import type { ValuesOutcome } from '../../bulk-edit/contract.ts';
import { settleEdits } from '../../../app/view/base/pending-edits.ts';
import { backend, failureOf } from '../../../app/view/stores/backend.ts';
import type { Configurations } from './configuration-state.ts';
import {
  nowOf,
  reconciled,
  withEdit,
  withMine,
  withoutEdits,
  type SettingData,
  type SettingEdit,
  type SettingNow,
} from './setting-edits.ts';

const READS_AT_ONCE = 8;

export interface SettingWriting {
  readonly edit: (connectionId: string, path: string, data: SettingData) => void;
  readonly giveUp: (connectionId: string, paths: Iterable<string>) => void;
  /** Resolves a conflict so that the edit overwrites the other client's version, but not a newer one. */
  readonly keepMine: (connectionId: string, path: string) => void;
  /**
   * Reads the edited znodes again, so that the user reviews the values that will really be overwritten.
   *
   * @throws ApiError
   */
  readonly check: (connectionId: string) => Promise<void>;
  /**
   * Writes all pending edits together.
   *
   * @returns Which edits were written, and which conflicted or were rejected.
   * @throws ApiError if the call fails. Some edits may have been written even then.
   */
  readonly write: (connectionId: string) => Promise<ValuesOutcome>;
  readonly isWriting: (connectionId: string) => boolean;
}

export function createSettingWriting(state: Configurations): SettingWriting {
  const { of, put } = state;
  const writing = new Set<string>();

  async function check(connectionId: string): Promise<void> {
    settleEdits();
    const paths = [...of(connectionId).edits.keys()];
    const found = new Map<string, SettingNow | null>();
    for (let at = 0; at < paths.length; at += READS_AT_ONCE) {
      await Promise.all(
        paths.slice(at, at + READS_AT_ONCE).map(async (path) => found.set(path, await valueNow(connectionId, path))),
      );
    }
    take(state, connectionId, found);
  }

  return {
    check,
    isWriting: (connectionId) => writing.has(connectionId),
    giveUp: (connectionId, paths) => put(connectionId, { edits: withoutEdits(of(connectionId).edits, paths) }),
    keepMine: (connectionId, path) => put(connectionId, { edits: withMine(of(connectionId).edits, path) }),
    edit(connectionId, path, data) {
      const { edits, here } = of(connectionId);
      const setting = here?.report?.settings.find((each) => each.path === path);
      const now = edits.get(path)?.before ?? (setting === undefined ? null : nowOf(setting));
      if (now !== null) put(connectionId, { edits: withEdit(edits, path, now, data) });
    },
    async write(connectionId) {
      const edits = [...of(connectionId).edits.values()];
      writing.add(connectionId);
      try {
        const outcome = await send(connectionId, edits).catch(async (thrown: unknown) => {
          await check(connectionId).catch(() => undefined);
          throw thrown;
        });
        await check(connectionId).catch(() => undefined);
        return settle(state, connectionId, edits, outcome);
      } finally {
        writing.delete(connectionId);
      }
    },
  };
}

function send(connectionId: string, edits: readonly SettingEdit[]): Promise<ValuesOutcome> {
  const changes = edits.map(
    ({
      path,
      data,
      before: {
        stat: { version, czxid, ctime },
      },
    }) => ({ path, data, version, shown: { czxid, ctime } }),
  );
  return backend().call('bulkEdit.writeValues', { connectionId, changes });
}

/**
 * Removes the written edits, even if the znodes could not be read again. An edit whose bytes were found on the server
 * counts as written: after a lost reply, a retry conflicts with this client's own write.
 */
function settle(
  { of, put }: Configurations,
  connectionId: string,
  sent: readonly SettingEdit[],
  outcome: ValuesOutcome,
): ValuesOutcome {
  const edits = withoutEdits(
    of(connectionId).edits,
    sent.slice(0, outcome.written).map(({ path }) => path),
  );
  put(connectionId, { edits });
  const written = sent.filter(({ path }) => !edits.has(path)).length;
  if (written === sent.length) return { written, path: outcome.path, changed: [] };
  return { ...outcome, written, changed: outcome.changed.filter(({ path }) => edits.has(path)) };
}

/** Stores freshly read znodes in the table, and checks the pending edits against them. */
function take({ of, put }: Configurations, connectionId: string, found: ReadonlyMap<string, SettingNow | null>): void {
  const { here, edits } = of(connectionId);
  const settings = here?.report?.settings.flatMap((setting): Setting[] => {
    const now = found.get(setting.path);
    return now === undefined
      ? [setting]
      : now === null
        ? []
        : [{ path: setting.path, stat: now.stat, value: { kind: 'read', data: now.data } }];
  });
  const table =
    here?.report == null || settings === undefined ? {} : { here: { ...here, report: { ...here.report, settings } } };
  put(connectionId, { ...table, edits: reconciled(edits, found) });
}

/** Reads a znode. Returns null if it no longer exists. */
async function valueNow(connectionId: string, path: string): Promise<SettingNow | null> {
  try {
    return await backend().call('node.read', { connectionId, path, watch: false });
  } catch (thrown) {
    if (failureOf(thrown).code === 'NoNode') return null;
    throw thrown;
  }
}
