/**
 * Stores the desktop app's unsaved edits. A web server stores and returns none, because several users may share it. It
 * still removes those that are due, as both hosts can use the same data folder.
 */

import * as v from 'valibot';
import { parseCanonicalBase64 } from '#core/base/base64.ts';
import type { CancelTimerFn } from '#core/base/clock.ts';
import { getErrorMessage } from '#core/base/error-info.ts';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { EnsembleTarget, isSameTarget } from '../../connections/contract/target.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { ProfilesService } from '../../connections/service/profiles/profiles-service.ts';
import { findTargetMismatchInTime } from '../../connections/service/target.ts';
import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { AppLifecycleHooks } from '../../shared/service/hooks.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { openStoredDocument, type StoredDocumentSpec } from '../../shared/service/shell/documents.ts';
import type { UserNotificationService } from '../../shared/service/shell/notices.ts';
import { MAX_DRAFT_AGE_MS, MAX_STORED_DRAFT_BYTES, MAX_STORED_DRAFTS } from '../contract/draft-limits.ts';
import { ZnodeDraft, type draftCommands } from '../contract/drafts.ts';

const StoredDraft = v.object({
  id: v.string(),
  profileId: v.string(),
  target: EnsembleTarget,
  storedAtMs: v.number(),
  /** A `ZnodeDraft` from `encodeDraft`. */
  draft: v.string(),
});
type StoredDraft = v.InferOutput<typeof StoredDraft>;

const DRAFTS_DOCUMENT: StoredDocumentSpec<{ drafts: StoredDraft[] }> = {
  title: storedFileMessages.drafts(),
  version: 1,
  schema: v.object({ drafts: v.array(StoredDraft) }),
  empty: { drafts: [] },
  skipsUnchanged: true,
  expires: true,
};

/** A timer does not advance while the computer sleeps, so one long timer would be late. */
const EXPIRY_CHECK_MS = 60_000;

interface DraftDeps {
  readonly ports: PlatformAdapters;
  readonly notices: UserNotificationService;
  readonly profiles: ProfilesService;
  readonly connections: ConnectionsService;
  readonly hooks: AppLifecycleHooks;
}

function encodeDraft(draft: ZnodeDraft): string {
  // The replacer reads the original value, because JSON.stringify has already called a Buffer's toJSON.
  return JSON.stringify(draft, function replace(this: Record<string, unknown>, key, value: unknown) {
    const original = this[key];
    if (original instanceof Uint8Array) return { base64: original.toBase64() };
    return typeof value === 'bigint' ? { int64: String(value) } : value;
  });
}

/** Returns null if the text is damaged. */
function decodeDraft(text: string): ZnodeDraft | null {
  const revive = (_key: string, value: unknown): unknown => {
    const tagged = (value ?? {}) as { base64?: string; int64?: string };
    if (tagged.base64 !== undefined) return parseCanonicalBase64(tagged.base64) ?? value;
    return tagged.int64 === undefined ? value : BigInt(tagged.int64);
  };
  try {
    return v.parse(ZnodeDraft, JSON.parse(text, revive));
  } catch {
    return null;
  }
}

/** Returns a function that changes the stored drafts. Expired drafts are removed by every change, and by a timer. */
function openDrafts({ ports, notices, profiles, hooks }: DraftDeps) {
  const { clock, logger } = ports;
  const document = openStoredDocument(ports.openStore('drafts'), notices, DRAFTS_DOCUMENT);
  let stopTimer: CancelTimerFn | undefined;
  let isClosed = false;

  async function update(step = (drafts: StoredDraft[]) => drafts): Promise<StoredDraft[]> {
    const { drafts } = await document.update((stored) => {
      const next = step(
        stored.drafts.filter(({ storedAtMs }) => Math.abs(clock.wallMs() - storedAtMs) < MAX_DRAFT_AGE_MS),
      );
      const isSame = next.length === stored.drafts.length && next.every((entry, at) => entry === stored.drafts[at]);
      return isSame ? stored : { drafts: next };
    });
    stopTimer?.();
    if (drafts.length > 0 && !isClosed) stopTimer = clock.after(EXPIRY_CHECK_MS, () => removeInBackground());
    return drafts;
  }

  function removeInBackground(profileId?: string): void {
    update((drafts) => drafts.filter((entry) => entry.profileId !== profileId)).catch((error: unknown) =>
      logger.log('warn', getErrorMessage(error)),
    );
  }

  removeInBackground();
  profiles.changed.on(({ before, now }) => now === null && removeInBackground(before.id));
  hooks.onShutdown('afterConnections', async () => {
    isClosed = true;
    stopTimer?.();
    // This waits for the changes that are still being written.
    await update().catch(() => undefined);
  });
  return update;
}

export function createDraftHandlers(deps: DraftDeps): CommandHandlersFor<keyof typeof draftCommands> {
  const { ports, profiles, connections } = deps;
  const isDesktop = ports.app.host === 'electron';
  const update = openDrafts(deps);

  return {
    'drafts.list': async ({ connectionId }) => {
      const connection = connections.get(connectionId);
      const own = isDesktop ? (await update()).filter(({ profileId }) => profileId === connection.profile.id) : [];
      const checks = new Map<string, Promise<boolean>>();
      // Without evidence either way, the same address is enough, because a save still compares the znode's creation.
      const checkTarget = async (target: EnsembleTarget): Promise<boolean> =>
        isSameTarget(target, connection.target) &&
        (await findTargetMismatchInTime(ports.clock, target, connection))?.code !== 'OtherEnsemble';
      const matches = await Promise.all(
        own.map(({ target }) => {
          const key = JSON.stringify(target);
          const check = checks.get(key) ?? checkTarget(target);
          checks.set(key, check);
          return check;
        }),
      );
      const drafts = own.flatMap(({ id, storedAtMs, draft: text }, at) => {
        const draft = matches[at] === true ? decodeDraft(text) : null;
        return draft === null ? [] : [{ id, storedAtMs, draft }];
      });
      return { drafts, otherTarget: matches.filter((isMatch) => !isMatch).length };
    },
    'drafts.store': async ({ connectionId, id, draft }) => {
      const { profile, target } = connections.get(connectionId);
      if (!isDesktop || !(await profiles.list()).some((saved) => saved.id === profile.id)) return null;
      const storedAtMs = ports.clock.wallMs();
      const entry = { id, profileId: profile.id, target, storedAtMs, draft: encodeDraft(draft) };
      const stored = await update((drafts) => {
        const others = drafts.filter((other) => other.id !== id);
        const bytes = others.reduce((sum, other) => sum + other.draft.length, entry.draft.length);
        // Nothing is evicted, because the user was told that those drafts are kept.
        return others.length < MAX_STORED_DRAFTS && bytes <= MAX_STORED_DRAFT_BYTES ? [entry, ...others] : others;
      });
      return stored.includes(entry) ? storedAtMs : null;
    },
    'drafts.remove': async ({ ids }) => {
      if (isDesktop) await update((drafts) => drafts.filter(({ id }) => !ids.includes(id)));
      return null;
    },
  };
}
