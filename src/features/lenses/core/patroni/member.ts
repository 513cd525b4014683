/** Interprets the znode that each Patroni member writes about itself (`Ha.touch_member`). */

import { asInteger, asObjectOrEmpty, asStringOrEmpty, type UntypedJsonObject } from '../kit/fields.ts';
import type { LensZnodeWithJson } from '../kit/tree.ts';

/** Matches the Patroni versions that report `replication_state`, which are 3.0.4 and later. */
const REPORTS_REPLICATION_STATE = /^(3\.0\.[4-9]|3\.[1-9]|[4-9]\.|\d\d)/;
/** Matches the member states in which a database is being copied. They can last for hours in a healthy cluster. */
const COPYING_STATES = /^(creating replica|initializing new cluster|running custom bootstrap script|starting after)/;
const FAILED_STATES = /(failed|crashed)$/;

/** The status that the leader last wrote. */
export interface PatroniLeaderStatus {
  /** The leader's WAL position, in bytes. */
  readonly position: number | undefined;
  /**
   * The WAL positions of the leader's replication slots, recorded at the same time as `position`. Patroni 4 includes a
   * slot for each member.
   */
  readonly slots: UntypedJsonObject;
  readonly unchangedMs: number | null;
}

export interface PatroniMember extends LensZnodeWithJson {
  readonly state: string;
  /** A summary of `state`. `changing` covers the temporary states of a restarting member or a new replica. */
  readonly phase: 'running' | 'changing' | 'down';
  readonly isPrimary: boolean;
  /**
   * Whether the member receives WAL, by streaming or from an archive. Undefined for old releases, which do not report
   * it.
   */
  readonly isReplicating: boolean | undefined;
  readonly isNoFailover: boolean;
  readonly timeline: number | undefined;
  /** The member's WAL position, in bytes. */
  readonly position: number | undefined;
  /** The number of bytes by which the member trails the leader's last reported position. */
  readonly lag: number | undefined;
  /**
   * Whether the lag exceeds maximum_lag_on_failover. Undefined if the member only seems to lag because its reported
   * position may be outdated.
   */
  readonly isLagging: boolean | undefined;
}

interface MemberContext {
  readonly status: PatroniLeaderStatus;
  readonly ttlMs: number;
  readonly maxLagBytes: number;
}

/**
 * Returns whether at least `minMs` has elapsed. Returns true if the elapsed time is unknown, because without timestamps
 * there is no evidence that the state is recent.
 */
export const hasLastedAtLeast = (elapsedMs: number | null | undefined, minMs: number): boolean =>
  elapsedMs == null || elapsedMs >= minMs;

export function toPatroniMember(node: LensZnodeWithJson, context: MemberContext): PatroniMember {
  const { status, ttlMs, maxLagBytes } = context;
  const { json, unchangedMs } = node;
  const state = asStringOrEmpty(json['state']);
  const tags = asObjectOrEmpty(json['tags']);

  const replication = asStringOrEmpty(json['replication_state']);
  const isReplicating =
    replication !== '' || (REPORTS_REPLICATION_STATE.test(asStringOrEmpty(json['version'])) ? false : undefined);

  const position = asInteger(json['xlog_location']);
  // Use the position of a replica's slot on the leader only if the replica streams directly from the leader. For a
  // cascading replica, the slot position is only a copy of what that replica reported, so it adds no information.
  const hasOwnSlot = replication === 'streaming' && tags['replicatefrom'] == null;
  const slot = hasOwnSlot ? asInteger(status.slots[toSlotName(node.name)]) : undefined;
  const lag =
    status.position === undefined || position === undefined
      ? undefined
      : Math.max(0, status.position - Math.max(position, slot ?? 0));

  // The leader and the member report their WAL positions at different times. So a difference may only mean that the
  // member's report is old. The difference counts as lag only if the member's report was still up to date when the
  // leader wrote its own report.
  const isLagMeasured =
    slot !== undefined ||
    (unchangedMs !== null && unchangedMs <= (status.unchangedMs ?? 0)) ||
    (hasLastedAtLeast(unchangedMs, ttlMs) && (isReplicating === false || hasLastedAtLeast(status.unchangedMs, ttlMs)));

  return {
    ...node,
    state,
    position,
    lag,
    isReplicating,
    phase: classifyState(state, unchangedMs, ttlMs),
    isPrimary: state === 'running' && /^(master|primary)$/.test(asStringOrEmpty(json['role'])),
    // An explicit nofailover overrules failover_priority (`Tags.nofailover`).
    isNoFailover:
      tags['nofailover'] == null ? (asInteger(tags['failover_priority']) ?? 1) <= 0 : Boolean(tags['nofailover']),
    timeline: asInteger(json['timeline']),
    isLagging: (lag ?? 0) > maxLagBytes && (isLagMeasured || undefined),
  };
}

function classifyState(state: string, unchangedMs: number | null, ttlMs: number): PatroniMember['phase'] {
  if (state === 'running') return 'running';
  if (FAILED_STATES.test(state)) return 'down';
  // After a shutdown, the member's znode says "stopped" until its session expires, which takes one ttl. So report the
  // member as down only if its state has lasted for two ttl periods.
  return COPYING_STATES.test(state) || !hasLastedAtLeast(unchangedMs, 2 * ttlMs) ? 'changing' : 'down';
}

/** Converts a member's name to its slot name, like Patroni's `slot_name_from_member_name`. */
function toSlotName(member: string): string {
  const escape = (character: string): string => `u${String(character.codePointAt(0)).padStart(4, '0')}`;
  return member.toLowerCase().replace(/[-.]/g, '_').replace(/\W/gu, escape).slice(0, 63);
}
