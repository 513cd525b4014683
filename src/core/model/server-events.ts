/**
 * Defines the events that a server emits, and the events that the Lab adds (docs/reference/server-events.md). All events are
 * plain JSON, with zxids and session ids as hex strings. Server events never contain znode values.
 */

export const SERVER_EVENTS_VERSION = 1;

/** A summary of a transaction or a request. */
export interface TxnOrRequestSummary {
  readonly zxid?: string;
  readonly op?: string;
  readonly path?: string;
  readonly session?: string;
  readonly cxid?: number;
}

/** A packet between two servers. `packet` is Apache's name for the packet type. */
export interface QuorumPacketSummary extends TxnOrRequestSummary {
  readonly packet: string;
  /**
   * The id of the proposed leader. This field, `round` and `settled` are set only for a NOTIFICATION packet. `round` is
   * the election round, and `settled` says whether the sender already has a leader.
   */
  readonly leader?: number;
  readonly round?: number;
  readonly settled?: boolean;
}

export type MemberRole = 'leader' | 'follower' | 'observer';

/**
 * The reason why a server votes for a candidate. `own` means that the server votes for itself, because it knows no
 * better candidate. Otherwise the server has changed its vote, because the new candidate has a higher `epoch`, `zxid`
 * or `id`.
 */
export type VoteReason = 'own' | 'epoch' | 'zxid' | 'id';

export interface VoteSummary {
  readonly leader: number;
  readonly zxid: string;
  readonly epoch: number;
}

export type ServerEvent =
  | { readonly kind: 'started'; readonly version: number }
  | { readonly kind: 'dropped'; readonly count: number }
  | ({
      readonly kind: 'vote';
      readonly round: number;
      readonly why: VoteReason;
      readonly over?: VoteSummary;
    } & VoteSummary)
  | { readonly kind: 'elected'; readonly leader: number; readonly supporters: readonly number[] }
  | { readonly kind: 'serving'; readonly role: MemberRole; readonly epoch: number }
  | { readonly kind: 'ended'; readonly reason: string }
  | ({ readonly kind: 'sent'; readonly peer: number; readonly cut?: true } & QuorumPacketSummary)
  | ({ readonly kind: 'received'; readonly peer: number } & QuorumPacketSummary)
  | {
      readonly kind: 'catchUp';
      readonly peer: number;
      readonly how: 'DIFF' | 'TRUNC' | 'SNAP';
      readonly from: string;
      readonly zxid: string;
      readonly count: number;
      readonly changes: readonly TxnOrRequestSummary[];
    }
  | ({ readonly kind: 'proposed'; readonly zxid: string } & TxnOrRequestSummary)
  | { readonly kind: 'logged'; readonly zxid: string }
  | ({
      readonly kind: 'quorum';
      readonly zxid: string;
      readonly acks: readonly number[];
      readonly voters: number;
    } & TxnOrRequestSummary)
  | ({ readonly kind: 'request'; readonly session: string; readonly write: boolean } & TxnOrRequestSummary)
  | ({
      readonly kind: 'reply';
      readonly session: string;
      readonly write: boolean;
      readonly ms: number;
      readonly error?: string;
    } & TxnOrRequestSummary)
  | { readonly kind: 'attached'; readonly session: string }
  | { readonly kind: 'expired'; readonly session: string }
  | { readonly kind: 'watch'; readonly session: string; readonly type: string; readonly path: string };

/** Receives a server's events. If no sink is configured, the server does not create events at all. */
export type ServerEventSink = (event: ServerEvent) => void;

/** An event that the Lab records itself, without help from a server. */
export type EventRecordedByLab =
  /**
   * The user or a script ran an action, such as killing a server. `verb` is the keyword of that action in a Lab script.
   * `parties` lists its targets, with servers given by id.
   */
  | { readonly kind: 'action'; readonly verb: string; readonly parties: readonly string[]; readonly amount?: number }
  | { readonly kind: 'role'; readonly role: MemberRole | 'looking' }
  /**
   * A server process exited unexpectedly. `how` is the signal, or the exit code with the cause from the server's log.
   */
  | { readonly kind: 'crashed'; readonly how: string }
  | { readonly kind: 'said'; readonly client: string; readonly text: string };

/**
 * An event with its metadata. `at` is Unix time in fractional milliseconds. `server` is 0 if the event belongs to no
 * server. `seq` increases in order of arrival.
 */
export type LabEvent = (ServerEvent | EventRecordedByLab) & {
  readonly at: number;
  readonly server: number;
  readonly seq: number;
};

export type LabEventOfKind<K extends LabEvent['kind']> = Extract<LabEvent, { readonly kind: K }>;
