/**
 * Uses zxids and versions to check the ordering guarantees across all znodes: writes have one total order that agrees
 * with real time, a read after `sync` never misses an acknowledged write, and no client sees an older state than it has
 * seen before.
 */

export interface Answered {
  readonly client: string;
  /** The time of the call in milliseconds, on a clock that all clients share. */
  readonly calledMs: number;
  readonly answeredMs: number;
  /** For a write, the zxid of its transaction. For a read, the last zxid of the server that replied. */
  readonly zxid: bigint;
  /** A `syncedRead` is a read that follows a sync on the same connection. */
  readonly kind: 'write' | 'syncedRead' | 'read';
  readonly path: string;
  /** The data version that the write created or the read returned. */
  readonly version: number;
}

/** Returns a message for each violation of the ordering guarantees, or an empty list if there is none. */
export function complainOfOrder(answers: readonly Answered[]): string[] {
  return [...complainOfTime(answers), ...complainOfDoubles(answers), ...complainOfClients(answers)];
}

/** Checks that a write or synced read is ordered after every write that was acknowledged before it was sent. */
function complainOfTime(answers: readonly Answered[]): string[] {
  const complaints: string[] = [];
  const acknowledged = answers.filter(({ kind }) => kind === 'write').sort((a, b) => a.answeredMs - b.answeredMs);
  let next = 0;
  let newest: Answered | null = null;
  for (const one of [...answers].sort((a, b) => a.calledMs - b.calledMs)) {
    for (
      let write = acknowledged[next];
      write !== undefined && write.answeredMs < one.calledMs;
      write = acknowledged[++next]
    ) {
      if (newest === null || write.zxid > newest.zxid) newest = write;
    }
    if (newest === null || one.kind === 'read') continue;
    const behind = one.kind === 'write' ? one.zxid <= newest.zxid : one.zxid < newest.zxid;
    if (behind) complaints.push(`${describe(one)}, called after ${describe(newest)} was acknowledged`);
  }
  return complaints;
}

/** Checks that no two writes have the same zxid, or created the same version of a znode. */
function complainOfDoubles(answers: readonly Answered[]): string[] {
  const complaints: string[] = [];
  const seen = new Map<string, Answered>();
  for (const one of answers) {
    if (one.kind !== 'write') continue;
    for (const key of [`zxid ${one.zxid}`, `${one.path} ${one.version}`]) {
      const other = seen.get(key);
      if (other !== undefined) complaints.push(`${describe(one)} and ${describe(other)} are the same`);
      seen.set(key, one);
    }
  }
  return complaints;
}

/**
 * Checks that no client sees an older state than it has already seen. Each client's requests must be listed in the
 * order in which it sent them.
 */
function complainOfClients(answers: readonly Answered[]): string[] {
  const complaints: string[] = [];
  const last = new Map<string, Answered>();
  const versions = new Map<string, Answered>();
  for (const one of answers) {
    const before = last.get(one.client);
    if (before !== undefined && one.zxid < before.zxid)
      complaints.push(`${describe(one)} after ${describe(before)}: an older state`);
    last.set(one.client, one);
    const key = `${one.client} ${one.path}`;
    const seen = versions.get(key);
    if (seen !== undefined && one.version < seen.version)
      complaints.push(`${describe(one)} after ${describe(seen)}: an older version`);
    versions.set(key, one);
  }
  return complaints;
}

const describe = ({ client, kind, path, version, zxid }: Answered): string =>
  `${client} ${kind} ${path} version ${version} zxid 0x${zxid.toString(16)}`;
