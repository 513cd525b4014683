/** Stores what the user last saw of each favourite: only zxids and versions, with the ensemble that they belong to. */

import * as v from 'valibot';
import { getErrorMessage } from '#core/base/error-info.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { listFingerprintZnodes } from '#core/client/ensemble-fingerprint.ts';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { ignoreZooErrorUnlessCancelled } from '#core/tasks/cancel.ts';
import { EnsembleTarget } from '../../connections/contract/target.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import type { ProfilesService } from '../../connections/service/profiles/profiles-service.ts';
import { findTargetMismatch } from '../../connections/service/target.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { openStoredDocument, type StoredDocument } from '../../shared/service/shell/documents.ts';
import type { UserNotificationService } from '../../shared/service/shell/notices.ts';
import type { SeenZnode } from '../contract/unread.ts';

const ZxidSchema = v.pipe(v.string(), v.regex(/^-?\d{1,19}$/));
const StoredZnode = v.object({
  path: v.string(),
  seen: v.nullable(v.object({ czxid: ZxidSchema, mzxid: ZxidSchema, version: v.number(), aversion: v.number() })),
});
type StoredZnode = v.InferOutput<typeof StoredZnode>;

const DocumentSchema = v.object({
  connections: v.array(v.object({ profileId: v.string(), target: EnsembleTarget, znodes: v.array(StoredZnode) })),
});

function toStoredZnode({ path, stamp }: SeenZnode): StoredZnode {
  // An ephemeral znode is stored as missing, so that neither its end nor its successor is a change.
  if (stamp === null || stamp.isEphemeral) return { path, seen: null };
  const { czxid, mzxid, version, aversion } = stamp;
  return { path, seen: { czxid: String(czxid), mzxid: String(mzxid), version, aversion } };
}

const toSeenZnode = ({ path, seen }: StoredZnode): SeenZnode => ({
  path,
  stamp: seen && { ...seen, czxid: BigInt(seen.czxid), mzxid: BigInt(seen.mzxid), isEphemeral: false },
});

export interface SeenFavouritesDeps {
  readonly ports: Pick<PlatformAdapters, 'openStore' | 'logger'>;
  readonly notices: UserNotificationService;
  readonly profiles: Pick<ProfilesService, 'changed'>;
}

export class SeenFavourites {
  readonly #document: StoredDocument<v.InferOutput<typeof DocumentSchema>>;
  /** For each saved connection, the lineage that its stored znodes are known to belong to. */
  readonly #lineages = new Map<string, string | undefined>();

  constructor({ ports, notices, profiles }: SeenFavouritesDeps) {
    this.#document = openStoredDocument(ports.openStore('seen-favourites'), notices, {
      title: storedFileMessages.seenFavourites(),
      version: 1,
      schema: DocumentSchema,
      empty: { connections: [] },
      skipsUnchanged: true,
    });
    profiles.changed.on(({ before, now }) => {
      if (now === null) this.#remove(before.id).catch((error) => ports.logger.log('warn', getErrorMessage(error)));
    });
  }

  /** Returns nothing unless there is evidence that the connection is on the ensemble of the stored znodes. */
  async load(connection: ActiveEnsembleConnection, signal: CancelSignal): Promise<SeenZnode[]> {
    const { profile, target } = connection;
    const stored = await this.#document.get().catch(ignoreZooErrorUnlessCancelled);
    const entry = stored?.connections.find(({ profileId }) => profileId === profile.id);
    if (entry === undefined) return [];

    const isKnown = this.#lineages.get(profile.id) === target.lineage;
    if (!isKnown && (await findTargetMismatch(entry.target, connection, { signal })) !== null) return [];
    this.#lineages.set(profile.id, target.lineage);
    return entry.znodes.map(toSeenZnode);
  }

  /** Replaces the znodes of any other ensemble that the saved connection has led to. */
  async save(
    connection: ActiveEnsembleConnection,
    change: { readonly lineage: string; readonly seen: readonly SeenZnode[]; readonly forgotten: readonly string[] },
  ): Promise<void> {
    const { binding, profile } = connection;
    if (listFingerprintZnodes(connection.target.fingerprint).length === 0) await binding.refresh();
    const { lineage, ...target } = connection.target;
    if (lineage !== change.lineage || binding.isReplaced) return;

    const replacedPaths = new Set([...change.forgotten, ...change.seen.map(({ path }) => path)]);
    await this.#document.update(({ connections }) => {
      const before = connections.find(({ profileId }) => profileId === profile.id);
      const known = this.#lineages.get(profile.id) === lineage ? (before?.znodes ?? []) : [];
      this.#lineages.set(profile.id, lineage);

      const znodes = [...known.filter(({ path }) => !replacedPaths.has(path)), ...change.seen.map(toStoredZnode)];
      const others = connections.filter((entry) => entry !== before);
      return { connections: znodes.length === 0 ? others : [...others, { profileId: profile.id, target, znodes }] };
    });
  }

  async #remove(removedId: string): Promise<void> {
    this.#lineages.delete(removedId);
    await this.#document.update((stored) => {
      const connections = stored.connections.filter(({ profileId }) => profileId !== removedId);
      return connections.length === stored.connections.length ? stored : { connections };
    });
  }
}
