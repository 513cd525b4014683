/**
 * Binds an open connection to one target for its whole life. Everything that holds a connection ID, such as a console,
 * a draft or a preview, is thereby bound to that target too, however the user edits the saved connection.
 *
 * The same address can still lead to another ensemble. A session that replaces another therefore sends no write until
 * it has been compared with the fingerprint (`ensemble-fingerprint.ts`), and the dispatcher makes write calls wait for
 * that. A job checks each of its own sessions.
 */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { parseConnectString } from '#core/client/connect-string.ts';
import {
  compareWithFingerprint,
  listFingerprintZnodes,
  readEnsembleFingerprint,
} from '#core/client/ensemble-fingerprint.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { KeeperError, UsageError } from '#core/model/errors.ts';
import { includesServer } from '#core/model/server-address.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { ignoreZooErrorUnlessCancelled, withTimeout } from '#core/tasks/cancel.ts';
import type { AccessSettings } from '../contract/access.ts';
import type { ConnectionProfile, ConnectionState } from '../contract/connections.ts';
import { isSameTarget, type EnsembleFingerprint, type EnsembleTarget } from '../contract/target.ts';
import type { SessionSettings } from './session-settings.ts';
import { createTarget } from './target.ts';

const CHECK_WAIT_MS = 35_000;

interface TargetBindingDeps {
  readonly connectionId: string;
  readonly clock: Clock;
  /** Returns the servers that are known to belong to the ensemble. */
  readonly listMembers: () => readonly ServerAddress[];
  /** Called if a new session has no evidence that it is on the ensemble of the previous one. */
  readonly onUnproven: () => void;
}

const isConnected = ({ state }: ZooKeeper): boolean => state === 'connected' || state === 'connectedReadOnly';

export class TargetBinding {
  /** The settings that opened the session, plus later edits that apply without a new session. */
  settings: SessionSettings;
  /** The latest saved profile that leads to the target. */
  saved: ConnectionProfile;
  /** Whether the saved connection now leads elsewhere. */
  isRetargeted = false;
  /** Whether a new session has reached other data at the same address, which the user has not accepted. */
  isReplaced = false;
  /** Whether the user accepts a server in read-only mode for the current outage, whatever the saved settings say. */
  isReadOnlyServerAllowed = false;
  readonly #deps: TargetBindingDeps;
  #fingerprint: EnsembleFingerprint | undefined;
  /** The last session that has connected. */
  #session: ZooKeeper | null = null;
  /** The reads of the fingerprint, which run one after another. Null if there is none. */
  #reading: Promise<boolean> | null = null;
  /** Set from the end of a session until its successor has been compared with the fingerprint. */
  #check: (PromiseWithResolvers<void> & { readonly acceptsOther: boolean }) | null = null;
  #unprovenSessions = 0;

  constructor(settings: SessionSettings, deps: TargetBindingDeps) {
    this.settings = settings;
    this.saved = settings.profile;
    this.#deps = deps;
  }

  get target(): EnsembleTarget {
    return {
      ...this.#createTarget(this.settings.route.access),
      ...(this.#fingerprint && { fingerprint: this.#fingerprint }),
      lineage: `${this.#deps.connectionId}.${this.#unprovenSessions}`,
    };
  }

  /** Null unless a new session is unchecked. The promise resolves when the check or the session ends. */
  get pendingCheck(): Promise<void> | null {
    return this.#check?.promise ?? null;
  }

  /** Like `pendingCheck`, for a limited time. */
  waitForCheck(signal: CancelSignal): Promise<void> | null {
    const { pendingCheck } = this;
    return pendingCheck && withTimeout(this.#deps.clock, CHECK_WAIT_MS, signal, () => pendingCheck, undefined);
  }

  /** The profile with which further sessions are opened. */
  get profile(): ConnectionProfile {
    return this.isReadOnlyServerAllowed ? { ...this.settings.profile, canBeReadOnly: true } : this.settings.profile;
  }

  get state(): Pick<ConnectionState, 'target' | 'acceptsReadOnlyServer' | 'retargeted' | 'replaced'> {
    return {
      target: this.#createTarget(this.settings.route.access),
      ...(this.profile.canBeReadOnly && { acceptsReadOnlyServer: true }),
      ...(this.isRetargeted && { retargeted: true }),
      ...(this.isReplaced && { replaced: true }),
    };
  }

  /** Whether every server of a profile is known to belong to the target. */
  matches({ connectString, access }: ConnectionProfile): boolean {
    const own = this.#createTarget(this.settings.profile.access);
    const other = createTarget(parseConnectString(connectString), access);
    return isSameTarget(own, other) && other.servers.every((server) => includesServer(own.servers, server));
  }

  /**
   * Applies the edits that work without a new session. A profile that leads elsewhere describes another ensemble, so it
   * can make this connection read-only, and changes nothing else.
   *
   * @param listsCurrentServers Whether the profile's connect string describes the running session.
   */
  applyProfileChange(saved: ConnectionProfile, listsCurrentServers: boolean): void {
    const { profile } = this.settings;
    const { name, colour, environment, readOnly, connectString } = saved;
    this.isRetargeted = !this.matches(saved);
    if (!this.isRetargeted) this.saved = saved;
    const edits = this.isRetargeted
      ? { readOnly: readOnly || profile.readOnly }
      : { name, colour, environment, readOnly, ...(listsCurrentServers && { connectString }) };
    this.settings = { ...this.settings, profile: { ...profile, ...edits } };
  }

  /** Adopts the settings for a new session. They must match the target. */
  renew(settings: SessionSettings): void {
    const { kubernetes } = this.settings.route.access;
    const access = { ...settings.route.access, ...(kubernetes && this.#session !== null && { kubernetes }) };
    this.settings = { ...settings, route: { ...settings.route, access } };
    this.saved = settings.profile;
  }

  /**
   * Call this before a new session opens, because only a new session can reach another ensemble.
   *
   * @param isAccepted Whether the user accepts whichever ensemble it reaches.
   */
  expectSession(isAccepted: boolean): void {
    const acceptsOther = isAccepted || this.#check?.acceptsOther === true;
    const replaced = this.#check;
    if (this.#session !== null) this.#check = { ...Promise.withResolvers<void>(), acceptsOther };
    void this.#check?.promise.then(() => replaced?.resolve());
    if (isAccepted) this.isReplaced = false;
  }

  onSessionEnded(): void {
    this.#check?.resolve();
  }

  /** A check that a disconnection has interrupted starts again here. */
  onConnected(client: ZooKeeper): void {
    this.#session = client;
    this.isReadOnlyServerAllowed = client.state === 'connectedReadOnly';
    if (this.#check !== null || this.#fingerprint === undefined) void this.refresh();
  }

  /** Looks for a znode to record, as long as the fingerprint has none. */
  onPathUsed(path: string): void {
    const isUseful = path !== '/' && !isInSubtree(path, '/zookeeper') && this.#reading === null;
    if (isUseful && listFingerprintZnodes(this.#fingerprint).length === 0) void this.refresh(path);
  }

  /** Replaces the recorded znodes that the app itself may have deleted. */
  onOwnWrite(root: string): void {
    if (listFingerprintZnodes(this.#fingerprint).some(({ path }) => isInSubtree(path, root))) void this.refresh(root);
    else this.onPathUsed(root);
  }

  /** Brings the fingerprint up to date, and returns whether the session has responded and is on the bound ensemble. */
  refresh(usedPath?: string): Promise<boolean> {
    const read = async (): Promise<boolean> => {
      const isRead = await this.#read(usedPath).catch(ignoreZooErrorUnlessCancelled);
      if (this.#reading === reading) this.#reading = null;
      return isRead === true;
    };
    const reading = this.#reading?.then(read) ?? read();
    return (this.#reading = reading);
  }

  async #read(usedPath = this.#fingerprint?.nested?.at(-1)?.path): Promise<boolean> {
    const client = this.#session;
    const check = this.#check;
    if (client === null || !isConnected(client)) return false;
    // If a server refuses the reads, there is no evidence. A lost connection throws, so that the check is repeated. So
    // does a client that is closing, although its state is still connected.
    const ignoreRefusal = (error: unknown): undefined => {
      const isRefusal = error instanceof KeeperError || (error instanceof UsageError && error.code !== 'Closed');
      if (!isRefusal || !isConnected(client)) throw error;
    };
    if (check !== null) {
      const match = await compareWithFingerprint(client, this.#fingerprint).catch(ignoreRefusal);
      if (check !== this.#check) return false;
      this.isReplaced = !check.acceptsOther && (match === 'other' || match === 'doubtful');
      if (match !== 'same') {
        this.#unprovenSessions++;
        this.#deps.onUnproven();
      }
    }
    if (!this.isReplaced) {
      const known = check === null ? this.#fingerprint : undefined;
      this.#fingerprint = await readEnsembleFingerprint(client, usedPath, known).catch(ignoreRefusal);
    }
    if (check === this.#check) this.#check = null;
    check?.resolve();
    return !this.isReplaced;
  }

  #createTarget(access: AccessSettings): EnsembleTarget {
    const { servers, chroot } = parseConnectString(this.settings.profile.connectString);
    return createTarget({ servers: [...servers, ...this.#deps.listMembers()], chroot }, access);
  }
}
