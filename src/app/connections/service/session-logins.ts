/**
 * Knows with which logins a connection's session writes. They can differ from the saved ones: the user can add
 * credentials, and an edited login applies only to the next session.
 */

import type { ZooKeeper } from '#core/client/api.ts';
import { ZooError } from '#core/model/errors.ts';
import type { AccessSettings } from '../contract/access.ts';
import type { ConnectionProfile } from '../contract/connections.ts';
import { isSameAuthUser, type AuthCredentials } from './profiles/credentials.ts';
import type { SessionSettings } from './session-settings.ts';

type AuthUser = Pick<AuthCredentials, 'scheme' | 'user'>;

const includesUser = (users: readonly AuthUser[], user: AuthUser): boolean =>
  users.some((other) => isSameAuthUser(other, user));

const formatUser = ({ scheme, user }: AuthUser): string => (user === '' ? scheme : `${scheme}:${user}`);

const describeAccessLogin = ({ sasl, kerberos, tls }: AccessSettings): string =>
  JSON.stringify([sasl, kerberos?.principal, kerberos?.keytab, kerberos !== undefined, tls?.certificateFile]);

/** The server derives these names, so the settings show at most what it has been offered. */
function listDerivedLogins({ kerberos, tls }: AccessSettings): AuthUser[] {
  return [
    ...(kerberos === undefined ? [] : [{ scheme: 'sasl', user: kerberos.principal ?? '' }]),
    ...(tls?.certificateFile == null ? [] : [{ scheme: 'x509', user: '' }]),
  ];
}

export class SessionLogins {
  /** The credentials that were added at runtime. They carry over to a new session with the same login. */
  added: readonly AuthCredentials[] = [];
  /** Everything that was added to the running session. A later password of the same user does not end a login. */
  addedToSession: readonly AuthCredentials[] = [];
  /** Increases whenever the login changes, so that other sessions of the connection know that theirs is outdated. */
  revision = 0;
  readonly #getSettings: () => SessionSettings;
  /** The added users that the saved connection has had since. Removing one of them there changes the login. */
  #savedUsers: readonly AuthUser[] = [];
  #derived: readonly AuthUser[] | null = null;

  /** @param getSettings Returns the settings of the running session. */
  constructor(getSettings: () => SessionSettings) {
    this.#getSettings = getSettings;
  }

  /** The users that the session has from the saved connection, or that were saved in it later. */
  get profileUsers(): readonly AuthUser[] {
    return [...this.#getSettings().profile.auth, ...this.#savedUsers];
  }

  /** Returns each identity of the session as `scheme:user`, or only as its scheme if the user is unknown. */
  list(): string[] {
    const { credentials, profile } = this.#getSettings();
    const { sasl } = profile.access;
    const users = [
      ...(sasl === null ? [] : [{ scheme: 'sasl', user: sasl.user }]),
      ...(this.#derived ?? listDerivedLogins(profile.access)),
      ...credentials,
      ...this.addedToSession,
    ];
    return [...new Set(users.map(formatUser))];
  }

  add(credentials: AuthCredentials): void {
    this.added = [...this.added.filter((entry) => !isSameAuthUser(entry, credentials)), credentials];
    this.addedToSession = [...this.addedToSession, credentials];
  }

  onProfileSaved({ auth }: ConnectionProfile): void {
    const saved = auth.filter((user) => includesUser(this.added, user) && !includesUser(this.profileUsers, user));
    this.#savedUsers = [...this.#savedUsers, ...saved];
  }

  /** Asks the server for the names of a Kerberos login and a client certificate. Other sessions send no request. */
  async readDerivedNames(client: ZooKeeper, onRead: () => void): Promise<void> {
    const schemes = listDerivedLogins(this.#getSettings().profile.access).map(({ scheme }) => scheme);
    if (schemes.length === 0) return;

    const { revision } = this;
    const read = async () => ((await client.identifyServer()).features.whoAmI === 'yes' ? client.whoAmI() : undefined);
    const reported = await read().catch((error: unknown) => {
      if (!(error instanceof ZooError)) throw error;
    });
    if (reported === undefined || revision !== this.revision) return;
    this.#derived = reported
      .filter(({ authScheme }) => schemes.includes(authScheme))
      .map(({ authScheme, user }) => ({ scheme: authScheme, user }));
    onRead();
  }

  /**
   * Call this before the connection adopts the settings of its next session.
   *
   * @param next Undefined if the settings stay.
   * @returns Whether the login has changed, in which case the added credentials are dropped.
   */
  prepareNextSession(next: SessionSettings | undefined): boolean {
    const { credentials } = next ?? this.#getSettings();
    const hasChanged = next !== undefined && this.#differsFrom(next);
    if (hasChanged) this.revision++;

    this.added = hasChanged ? [] : this.added.filter((entry) => !includesUser(credentials, entry));
    this.addedToSession = this.added;
    if (next !== undefined) this.#savedUsers = [];
    this.#derived = null;
    return hasChanged;
  }

  /** Saving credentials that the session already has is no change, and neither is a password that it lacked. */
  #differsFrom(next: SessionSettings): boolean {
    const { credentials, profile } = this.#getSettings();
    const users = this.profileUsers;
    const nextUsers = next.profile.auth;
    const hasSameUsers =
      users.every((user) => includesUser(nextUsers, user)) && nextUsers.every((user) => includesUser(users, user));

    const known = [...credentials, ...this.addedToSession];
    const isNewPassword = (entry: AuthCredentials): boolean =>
      includesUser(known, entry) && !known.some((each) => isSameAuthUser(each, entry) && each.secret === entry.secret);
    return (
      !hasSameUsers ||
      next.credentials.some(isNewPassword) ||
      describeAccessLogin(profile.access) !== describeAccessLogin(next.profile.access)
    );
  }
}
