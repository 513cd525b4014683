/**
 * Binds an open connection to one target for its whole life. Everything that holds a connection ID, such as a console,
 * a draft or a preview, is thereby bound to that target too, however the user edits the saved connection.
 */

import type { ZooKeeper } from '#core/client/api.ts';
import { parseConnectString } from '#core/client/connect-string.ts';
import { contradictsFingerprint, readEnsembleFingerprint } from '#core/client/ensemble-fingerprint.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { ZooError } from '#core/model/errors.ts';
import { includesServer } from '#core/model/server-address.ts';
import type { AccessSettings } from '../contract/access.ts';
import type { ConnectionProfile, ConnectionState } from '../contract/connections.ts';
import { isSameTarget, type EnsembleFingerprint, type EnsembleTarget } from '../contract/target.ts';
import type { SessionSettings } from './session-settings.ts';
import { createTarget } from './target.ts';

export class TargetBinding {
  /** The settings that opened the session, plus later edits that apply without a new session. */
  settings: SessionSettings;
  /** The latest saved profile that leads to the target. */
  saved: ConnectionProfile;
  /** Whether the saved connection now leads elsewhere. */
  isRetargeted = false;
  /** Whether a session that the user did not ask for has reached other data at the same address. */
  isReplaced = false;
  /** Resolves when no read of the fingerprint is in flight. */
  identified: Promise<void> = Promise.resolve();
  readonly #listMembers: () => readonly ServerAddress[];
  #fingerprint: EnsembleFingerprint | undefined;
  /** The session that has supplied the fingerprint, or is reading it. */
  #fingerprintSession: ZooKeeper | null = null;
  #hasConnected = false;

  /** @param listMembers Returns the servers that are known to belong to the ensemble. */
  constructor(settings: SessionSettings, listMembers: () => readonly ServerAddress[]) {
    this.settings = settings;
    this.saved = settings.profile;
    this.#listMembers = listMembers;
  }

  get target(): EnsembleTarget {
    const target = this.#createTarget(this.settings.route.access);
    return this.#fingerprint === undefined ? target : { ...target, fingerprint: this.#fingerprint };
  }

  get state(): Pick<ConnectionState, 'target' | 'retargeted' | 'replaced'> {
    return {
      target: this.#createTarget(this.settings.route.access),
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
    const access = { ...settings.route.access, ...(kubernetes && this.#hasConnected && { kubernetes }) };
    this.settings = { ...settings, route: { ...settings.route, access } };
    this.saved = settings.profile;
  }

  /** Accepts whichever ensemble the next session reaches. */
  forgetFingerprint(): void {
    this.#fingerprint = undefined;
    this.isReplaced = false;
  }

  /** Reads the fingerprint once per session, because only a new session can reach another ensemble. */
  onConnected(client: ZooKeeper): void {
    this.#hasConnected = true;
    if (this.#fingerprintSession !== client) this.identified = this.#readFingerprint(client);
  }

  async #readFingerprint(client: ZooKeeper): Promise<void> {
    this.#fingerprintSession = client;
    try {
      this.isReplaced = await contradictsFingerprint(client, this.#fingerprint);
      if (!this.isReplaced) this.#fingerprint = await readEnsembleFingerprint(client);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      this.#fingerprintSession = null;
    }
  }

  #createTarget(access: AccessSettings): EnsembleTarget {
    const { servers, chroot } = parseConnectString(this.settings.profile.connectString);
    return createTarget({ servers: [...servers, ...this.#listMembers()], chroot }, access);
  }
}
