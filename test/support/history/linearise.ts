/**
 * Checks whether the history of one znode's data is linearizable: each operation must take effect at one instant
 * between its call and its reply. A write with an unknown outcome may have taken effect at any time after its call, or
 * never.
 *
 * In general, this check must search through possible orders (Wing and Gong; Lowe). No search is needed here: every
 * successful write and read returns a version, and the versions determine the order.
 *
 * The checker builds the order one operation at a time. An operation that changes nothing is placed as early as
 * possible. A write with an unknown outcome is placed only if no other write can have created the next version.
 */

export interface VersionedRegisterValue {
  readonly version: number;
  readonly value: string;
}

export type RegisterReadOrWrite =
  /**
   * A write. `value` must differ from that of every other write. `expects` is the expected version, or null for any
   * version.
   */
  | {
      readonly kind: 'write';
      readonly value: string;
      readonly expects: number | null;
      readonly outcome: RegisterWriteOutcome;
    }
  /** A completed read. Reads without a reply are omitted, because they give no information. */
  | { readonly kind: 'read'; readonly saw: VersionedRegisterValue };

export type RegisterWriteOutcome =
  | { readonly kind: 'written'; readonly version: number }
  | { readonly kind: 'badVersion' }
  | { readonly kind: 'unknown' };

export interface RegisterOperation {
  readonly client: string;
  /** The time of the call in milliseconds, on a clock that all clients share. */
  readonly calledMs: number;
  /** The time of the reply, or Infinity if no reply arrived. */
  readonly answeredMs: number;
  readonly action: RegisterReadOrWrite;
}

/**
 * Searches for a linear order of the operations.
 *
 * @returns Null if an order exists. Otherwise, a message that names the operations that cannot be placed.
 */
export function findLinearizabilityViolation(
  initial: VersionedRegisterValue,
  operations: readonly RegisterOperation[],
): string | null {
  return new Linearizer(initial, operations).findViolation();
}

type WriteAction = Extract<RegisterReadOrWrite, { kind: 'write' }>;

interface UnknownWrite {
  readonly calledMs: number;
  readonly action: WriteAction;
}

class Linearizer {
  /** The completed operations that are not in the linear order yet, sorted by call time. */
  #remaining: RegisterOperation[] = [];
  /** The writes with an unknown outcome that are not in the linear order yet, sorted by call time. */
  readonly #unknownWrites: UnknownWrite[] = [];
  /** The versions that successful writes created. */
  readonly #writtenVersions = new Set<number>();
  /** Maps each znode version that was read to the value that the read returned. */
  readonly #readValuesByVersion = new Map<number, string>();
  readonly #seenValues = new Set<string>();
  #state: VersionedRegisterValue;
  #count = 0;

  constructor(initial: VersionedRegisterValue, operations: readonly RegisterOperation[]) {
    this.#state = initial;
    for (const operation of [...operations].sort((a, b) => a.calledMs - b.calledMs)) {
      const { action, calledMs } = operation;
      if (action.kind === 'read') {
        this.#readValuesByVersion.set(action.saw.version, action.saw.value);
        this.#seenValues.add(action.saw.value);
      } else if (action.outcome.kind === 'unknown') {
        this.#unknownWrites.push({ calledMs, action });
        continue;
      } else if (action.outcome.kind === 'written') {
        this.#writtenVersions.add(action.outcome.version);
      }
      this.#remaining.push(operation);
    }
  }

  findViolation(): string | null {
    while (this.#remaining.length > 0) {
      const { due: candidates, deadlineMs } = this.#findCandidates();
      if (this.#placeCompleted(candidates) || this.#placeUnknownWrite(deadlineMs)) continue;
      const { version, value } = this.#state;
      return `with version ${version} "${value}" after ${this.#count} operations, none of these can be next: ${candidates.map(describeOperation).join('; ')}`;
    }
    return null;
  }

  /**
   * Returns the operations that can come next in the linear order. An operation qualifies if it was called before every
   * other remaining operation completed.
   */
  #findCandidates(): { due: RegisterOperation[]; deadlineMs: number } {
    let deadlineMs = Infinity;
    const candidates: RegisterOperation[] = [];
    for (const operation of this.#remaining) {
      if (operation.calledMs > deadlineMs) break;
      candidates.push(operation);
      deadlineMs = Math.min(deadlineMs, operation.answeredMs);
    }
    return { due: candidates.filter(({ calledMs }) => calledMs <= deadlineMs), deadlineMs };
  }

  /**
   * Appends the first possible candidate to the linear order, and returns false if there is none. Reads and failed
   * writes are tried first, because a successful write could make their results impossible.
   */
  #placeCompleted(candidates: readonly RegisterOperation[]): boolean {
    const isWrite = ({ action }: RegisterOperation): boolean =>
      action.kind === 'write' && action.outcome.kind === 'written';
    for (const operation of [...candidates.filter((each) => !isWrite(each)), ...candidates.filter(isWrite)]) {
      const next = apply(this.#state, operation.action);
      if (next === null) continue;
      this.#state = next;
      this.#count++;
      this.#remaining.splice(this.#remaining.indexOf(operation), 1);
      return true;
    }
    return false;
  }

  /**
   * Chooses a write with an unknown outcome to create the next version, and appends it to the linear order.
   *
   * If a client read that version, the write with the value that it read is chosen. Otherwise a conditional write is
   * preferred, because it can succeed only at this version. If there is none, the earliest write is chosen.
   */
  #placeUnknownWrite(deadlineMs: number): boolean {
    const version = this.#state.version + 1;
    if (this.#writtenVersions.has(version)) return false;
    const value = this.#readValuesByVersion.get(version);
    const fits = this.#unknownWrites.filter(({ calledMs, action }) => {
      const isRight = value === undefined ? !this.#seenValues.has(action.value) : action.value === value;
      return calledMs <= deadlineMs && isRight && apply(this.#state, action) !== null;
    });
    const taken = fits.find(({ action }) => action.expects !== null) ?? fits[0];
    if (taken === undefined) return false;
    this.#unknownWrites.splice(this.#unknownWrites.indexOf(taken), 1);
    this.#state = { version, value: taken.action.value };
    return true;
  }
}

/** Returns the state after the action, or null if the action's result is impossible in this state. */
function apply(state: VersionedRegisterValue, action: RegisterReadOrWrite): VersionedRegisterValue | null {
  if (action.kind === 'read')
    return action.saw.version === state.version && action.saw.value === state.value ? state : null;
  const { expects, outcome, value } = action;
  const fits = expects === null || expects === state.version;
  if (outcome.kind === 'badVersion') return fits ? null : state;
  if (!fits) return null;
  const version = state.version + 1;
  return outcome.kind === 'unknown' || outcome.version === version ? { version, value } : null;
}

function describeOperation({ client, calledMs, answeredMs, action }: RegisterOperation): string {
  const when = `${client} ${calledMs.toFixed(1)}-${answeredMs.toFixed(1)} ms`;
  if (action.kind === 'read') return `${when} read version ${action.saw.version} "${action.saw.value}"`;
  const { outcome, expects, value } = action;
  const ended = outcome.kind === 'written' ? `became version ${outcome.version}` : outcome.kind;
  return `${when} set "${value}"${expects === null ? '' : ` over version ${expects}`}: ${ended}`;
}
