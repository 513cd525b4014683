/**
 * The stream of events of a server, and what the lab adds to it (docs/server-events.md). All of it is plain JSON:
 * zxids and session ids are hex text. No value of a node is in a server's events.
 */

export const EVENTS_VERSION = 1;

/** A transaction or a request in short. */
export interface Change {
  readonly zxid?: string;
  readonly op?: string;
  readonly path?: string;
  readonly session?: string;
  readonly cxid?: number;
}

/** What goes from server to server, by Apache's name. */
export interface Packet extends Change {
  readonly packet: string;
  /** Of a NOTIFICATION: whom it names, in which round, and whether its sender has a leader already. */
  readonly leader?: number;
  readonly round?: number;
  readonly settled?: boolean;
}

export type MemberRole = 'leader' | 'follower' | 'observer';

/** own: it knows no better one; else what decided against `over`. */
export type VoteReason = 'own' | 'epoch' | 'zxid' | 'id';

export interface VotedFor {
  readonly leader: number;
  readonly zxid: string;
  readonly epoch: number;
}

export type ServerEvent =
  | { readonly kind: 'started'; readonly version: number }
  | { readonly kind: 'dropped'; readonly count: number }
  | ({ readonly kind: 'vote'; readonly round: number; readonly why: VoteReason; readonly over?: VotedFor } & VotedFor)
  | { readonly kind: 'elected'; readonly leader: number; readonly supporters: readonly number[] }
  | { readonly kind: 'serving'; readonly role: MemberRole; readonly epoch: number }
  | { readonly kind: 'ended'; readonly reason: string }
  | ({ readonly kind: 'sent'; readonly peer: number; readonly cut?: true } & Packet)
  | ({ readonly kind: 'received'; readonly peer: number } & Packet)
  | {
      readonly kind: 'catchUp';
      readonly peer: number;
      readonly how: 'DIFF' | 'TRUNC' | 'SNAP';
      readonly from: string;
      readonly zxid: string;
      readonly count: number;
      readonly changes: readonly Change[];
    }
  | ({ readonly kind: 'proposed'; readonly zxid: string } & Change)
  | { readonly kind: 'logged'; readonly zxid: string }
  | ({
      readonly kind: 'quorum';
      readonly zxid: string;
      readonly acks: readonly number[];
      readonly voters: number;
    } & Change)
  | ({ readonly kind: 'request'; readonly session: string; readonly write: boolean } & Change)
  | ({
      readonly kind: 'reply';
      readonly session: string;
      readonly write: boolean;
      readonly ms: number;
      readonly error?: string;
    } & Change)
  | { readonly kind: 'attached'; readonly session: string }
  | { readonly kind: 'expired'; readonly session: string }
  | { readonly kind: 'watch'; readonly session: string; readonly type: string; readonly path: string };

/** Takes a server's events. Where nobody asked there is none, and no event is even made. */
export type EventSink = (event: ServerEvent) => void;

/** What the lab sees from outside. */
export type OutsideEvent =
  /** A switch was thrown: the verb of the script, with servers by their numbers. */
  | { readonly kind: 'action'; readonly verb: string; readonly parties: readonly string[]; readonly amount?: number }
  | { readonly kind: 'role'; readonly role: MemberRole | 'looking' }
  /** Its process ended, and no switch was thrown. `how`: the signal, or the exit code with the cause in its log. */
  | { readonly kind: 'crashed'; readonly how: string }
  | { readonly kind: 'said'; readonly client: string; readonly text: string };

/** `at`: ms since 1970, with fractions. `server`: 0 for what no server did. `seq` counts up in the order of arrival. */
export type LabEvent = (ServerEvent | OutsideEvent) & {
  readonly at: number;
  readonly server: number;
  readonly seq: number;
};

export type LabEventOf<K extends LabEvent['kind']> = Extract<LabEvent, { readonly kind: K }>;
