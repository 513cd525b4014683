/**
 * Tracks the active and the last seen ensemble configuration as the leader proposes and commits changes
 * (QuorumPeer.setQuorumVerifier, setLastSeenQuorumVerifier, processReconfig).
 */

import type { Logger } from '../../core/base/logger.ts';
import { ErrorCode } from '../../core/model/error-code.ts';
import { KeeperError } from '../../core/model/errors.ts';
import { decodeUtf8, encodeUtf8 } from '../../core/base/utf8.ts';
import { ConfigError } from '../config/config-error.ts';
import type { ReconfigHandler } from '../processors/prepare/prepare-context.ts';
import type { ActiveAndPendingConfigs } from '../replication/election/memberships.ts';
import { parseMembershipLeniently } from '../replication/quorum/lenient-membership.ts';
import { formatMembership, isSameMembership, type EnsembleMembership } from '../replication/quorum/membership.ts';
import { applyMembershipChange } from '../replication/quorum/reconfigure.ts';
import { formatServerSpec, omitClientAddresses, type MemberRole } from '../replication/quorum/server-spec.ts';

export interface QuorumConfigTrackerOptions {
  readonly reconfigEnabled: boolean;
  readonly standaloneEnabled: boolean;
  /** Receives a warning if a configuration cannot be fully parsed. Tests may omit it. */
  readonly logger?: Logger;
}

/** Stores dynamic configuration files next to zoo.cfg, as Apache's server does. */
export interface DynamicConfigFiles {
  /** Saves a proposed configuration as `.dynamic.next`. */
  saveNext(text: string): void;
  /** Returns the last proposed configuration that is not active yet, or null if there is none. */
  next(): string | null;
  /** Deletes a proposed configuration that was never committed. */
  deleteNext(): void;
  /** Saves the active configuration as `.dynamic.<version>` and points zoo.cfg to that file. */
  saveCurrent(membership: EnsembleMembership): void;
}

/** The effect that activating a configuration has on this server. */
export interface ConfigActivationResult {
  /**
   * Whether this server must end its current role. If so, the server then follows the designated leader or starts an
   * election.
   */
  readonly major: boolean;
  readonly previous: EnsembleMembership;
}

/**
 * Determines the last seen configuration at startup, from the log and the `.dynamic.next` file
 * (QuorumPeerConfig.parse). The log alone is not enough. A joining member can acknowledge a configuration without
 * logging it, and an Apache leader can then activate that configuration.
 *
 * @param logged The last configuration in the log, whether committed or not.
 * @param next The contents of the `.dynamic.next` file.
 * @param lastZxid The last logged zxid. If a configuration's version is at most this zxid and the configuration is not
 *   in the log, it was never committed.
 */
export function findLastSeenConfig(
  logged: string | null,
  next: string | null,
  lastZxid: bigint,
): EnsembleMembership | null {
  const [fromLog = null, fromFile = null] = [logged, next].map((text) => {
    const parsed = text === null ? '' : parseMembershipLeniently(text);
    return typeof parsed === 'string' ? null : parsed;
  });
  return fromFile !== null && fromFile.version > lastZxid && fromFile.version > (fromLog?.version ?? 0n)
    ? fromFile
    : fromLog;
}

export class QuorumConfigTracker {
  readonly #options: QuorumConfigTrackerOptions;
  readonly #files: DynamicConfigFiles | null;
  readonly #onChange: (memberships: ActiveAndPendingConfigs) => void;
  #current: EnsembleMembership;
  #lastSeen: EnsembleMembership;
  /** The last configuration that was reported as not fully parsed, so that the warning is not repeated. */
  #lastWarned: EnsembleMembership | null = null;

  /** @param lastSeen The last seen configuration from the tree or the disk, or null to use the active one. */
  constructor(
    current: EnsembleMembership,
    lastSeen: EnsembleMembership | null,
    options: QuorumConfigTrackerOptions,
    files: DynamicConfigFiles | null,
    onChange: (memberships: ActiveAndPendingConfigs) => void,
  ) {
    this.#current = current;
    this.#lastSeen = lastSeen !== null && lastSeen.version > current.version ? lastSeen : current;
    this.#options = options;
    this.#files = files;
    this.#onChange = onChange;
    this.#warnIfUnparsed();
  }

  #notifyChange(): void {
    this.#warnIfUnparsed();
    this.#onChange(this.memberships);
  }

  /** Warns about a configuration that cannot be fully parsed, so the operator knows why this server never leads. */
  #warnIfUnparsed(): void {
    const unparsed = [this.#lastSeen, this.#current].find(({ unread }) => unread !== null) ?? null;
    if (unparsed === null || unparsed === this.#lastWarned) return;
    this.#lastWarned = unparsed;
    this.#options.logger?.log(
      'warn',
      'this server cannot parse part of the committed configuration, which may come from a newer version. The server can follow, but cannot become the leader',
      { problem: unparsed.unread?.problem, version: unparsed.version },
    );
  }

  get current(): EnsembleMembership {
    return this.#current;
  }

  get lastSeen(): EnsembleMembership {
    return this.#lastSeen;
  }

  get memberships(): ActiveAndPendingConfigs {
    return { current: this.#current, lastSeen: this.#lastSeen };
  }

  /** Whether a reconfiguration has been proposed and is not active yet. */
  get pending(): boolean {
    return this.#lastSeen.version > this.#current.version;
  }

  /**
   * Records a configuration that was proposed or received from the leader (QuorumPeer.setLastSeenQuorumVerifier). Older
   * versions are ignored.
   *
   * Nothing is recorded if reconfigEnabled is off. In that mode, a restarted leader forgets the configuration version
   * that it sent to its followers. If the followers had recorded that version, the leader would reject them.
   */
  setLastSeen(membership: EnsembleMembership): void {
    if (!this.#options.reconfigEnabled || membership.version <= this.#lastSeen.version) return;
    this.#lastSeen = membership;
    this.#files?.saveNext(formatMembership(membership));
    this.#notifyChange();
  }

  /**
   * Recomputes the last seen configuration after the log was truncated or replaced. If a proposed configuration is no
   * longer in the log, it was never committed. No leader will activate that configuration, so its quorum is no longer
   * required.
   *
   * @param logged The current data of the config znode, or null if there is none.
   */
  resetLastSeen(logged: Uint8Array | null): void {
    if (!this.#options.reconfigEnabled) return;
    const parsed = logged === null ? null : this.parse(decodeUtf8(logged));
    const seen = parsed !== null && parsed.version > this.#current.version ? parsed : this.#current;
    if (seen.version === this.#lastSeen.version) return;
    this.#lastSeen = seen;
    this.#files?.deleteNext();
    this.#notifyChange();
  }

  /** Parses a configuration from the leader. Returns null if the text is invalid. */
  parse(text: string): EnsembleMembership | null {
    const parsed = parseMembershipLeniently(text);
    return typeof parsed === 'string' ? null : parsed;
  }

  /**
   * Makes a configuration the active one.
   *
   * @param leader The id of the current leader.
   * @param designated The id of the next leader, or null if an election decides.
   */
  activate(next: EnsembleMembership, sid: bigint, leader: bigint, designated: bigint | null): ConfigActivationResult {
    const previous = this.#current;
    if (!this.#options.reconfigEnabled || next.version <= previous.version) return { major: false, previous };
    this.setLastSeen(next);
    this.#current = next;
    if (this.#lastSeen.version <= next.version) this.#lastSeen = next;
    this.#files?.saveCurrent(next);
    this.#notifyChange();
    if (isSameMembership({ ...previous, version: next.version - 1n }, next)) return { major: false, previous };
    const roleChanged = roleIn(previous, sid) !== roleIn(next, sid);
    const leaderChanged = designated === null ? !keepsLeader(previous, next, leader) : designated !== leader;
    return { major: roleChanged || leaderChanged, previous };
  }

  /**
   * Creates the function with which a leader validates a reconfig request and builds the new configuration.
   *
   * @param synced Returns the synchronized servers, which count toward the new configuration's quorum.
   */
  createReconfigHandler(synced: () => ReadonlySet<bigint>): ReconfigHandler {
    return (request, zxid) => {
      if (this.pending) throw new KeeperError(ErrorCode.ReconfigInProgress);
      if (request.curConfigId !== -1n && request.curConfigId !== this.#lastSeen.version)
        throw new KeeperError(ErrorCode.BadVersion);
      const next = this.#next(request, zxid);
      if (!next.verifier.hasQuorum(synced())) throw new KeeperError(ErrorCode.NewConfigNoQuorum);
      return encodeUtf8(formatMembership(next));
    };
  }

  #next(request: Parameters<ReconfigHandler>[0], zxid: bigint): EnsembleMembership {
    try {
      return applyMembershipChange(this.#lastSeen, request, zxid, this.#options);
    } catch (error) {
      if (error instanceof ConfigError) throw new KeeperError(ErrorCode.BadArguments);
      throw error;
    }
  }
}

/**
 * Chooses the leader for a new configuration (Leader.getDesignatedLeader). The current leader stays if it remains a
 * voter at the same address. Otherwise the voter with the highest acknowledged zxid is chosen.
 */
export function chooseDesignatedLeader(
  next: EnsembleMembership,
  previous: EnsembleMembership,
  sid: bigint,
  acked: ReadonlyMap<bigint, bigint>,
): bigint {
  if (next.verifier.isVoter(sid) && keepsLeader(previous, next, sid)) return sid;
  let best = sid;
  let bestZxid = -1n;
  for (const voter of next.verifier.voters) {
    const zxid = acked.get(voter) ?? -1n;
    if (voter === sid || zxid <= bestZxid) continue;
    best = voter;
    bestZxid = zxid;
  }
  return best;
}

/**
 * Returns a server's role in a configuration. A server that is not listed counts as a participant
 * (QuorumPeer.updateLearnerType). So a participant that joins or leaves the ensemble keeps its role, and can stay in
 * the current epoch.
 */
function roleIn({ members }: EnsembleMembership, sid: bigint): MemberRole {
  return members.get(sid)?.role ?? 'participant';
}

/** Returns whether the leader is a voter in both configurations and has the same quorum address in both. */
function keepsLeader(previous: EnsembleMembership, next: EnsembleMembership, leader: bigint): boolean {
  const [before, after] = [previous, next].map(({ members, verifier }) =>
    verifier.isVoter(leader) ? members.get(leader) : undefined,
  );
  if (before === undefined || after === undefined) return false;
  const quorumAddress = (spec: typeof before): string =>
    formatServerSpec({
      ...omitClientAddresses(spec),
      addresses: spec.addresses.map((one) => ({ ...one, electionPort: 0 })),
    });
  return quorumAddress(before) === quorumAddress(after);
}
