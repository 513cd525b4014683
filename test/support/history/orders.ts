/**
 * Uses zxids and versions to check the ordering guarantees across all znodes: writes have one total order that agrees
 * with real time, a read after `sync` never misses an acknowledged write, and no client sees an older state than it has
 * seen before.
 */

export interface CompletedRequest {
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
export function findOrderViolations(requests: readonly CompletedRequest[]): string[] {
  return [
    ...findRealTimeViolations(requests),
    ...findDuplicateWrites(requests),
    ...findMonotonicityViolations(requests),
  ];
}

/** Checks that a write or synced read is ordered after every write that was acknowledged before it was sent. */
function findRealTimeViolations(requests: readonly CompletedRequest[]): string[] {
  const violations: string[] = [];
  const acknowledged = requests.filter(({ kind }) => kind === 'write').sort((a, b) => a.answeredMs - b.answeredMs);
  let next = 0;
  let newest: CompletedRequest | null = null;
  for (const request of [...requests].sort((a, b) => a.calledMs - b.calledMs)) {
    for (
      let write = acknowledged[next];
      write !== undefined && write.answeredMs < request.calledMs;
      write = acknowledged[++next]
    ) {
      if (newest === null || write.zxid > newest.zxid) newest = write;
    }
    if (newest === null || request.kind === 'read') continue;
    const behind = request.kind === 'write' ? request.zxid <= newest.zxid : request.zxid < newest.zxid;
    if (behind) violations.push(`${formatRequest(request)}, called after ${formatRequest(newest)} was acknowledged`);
  }
  return violations;
}

/** Checks that no two writes have the same zxid, or created the same version of a znode. */
function findDuplicateWrites(requests: readonly CompletedRequest[]): string[] {
  const violations: string[] = [];
  const seen = new Map<string, CompletedRequest>();
  for (const request of requests) {
    if (request.kind !== 'write') continue;
    for (const key of [`zxid ${request.zxid}`, `${request.path} ${request.version}`]) {
      const other = seen.get(key);
      if (other !== undefined) violations.push(`${formatRequest(request)} and ${formatRequest(other)} are the same`);
      seen.set(key, request);
    }
  }
  return violations;
}

/**
 * Checks that no client sees an older state than it has already seen. Each client's requests must be listed in the
 * order in which it sent them.
 */
function findMonotonicityViolations(requests: readonly CompletedRequest[]): string[] {
  const violations: string[] = [];
  const last = new Map<string, CompletedRequest>();
  const versions = new Map<string, CompletedRequest>();
  for (const request of requests) {
    const before = last.get(request.client);
    if (before !== undefined && request.zxid < before.zxid)
      violations.push(`${formatRequest(request)} after ${formatRequest(before)}: an older state`);
    last.set(request.client, request);
    const key = `${request.client} ${request.path}`;
    const seen = versions.get(key);
    if (seen !== undefined && request.version < seen.version)
      violations.push(`${formatRequest(request)} after ${formatRequest(seen)}: an older version`);
    versions.set(key, request);
  }
  return violations;
}

const formatRequest = ({ client, kind, path, version, zxid }: CompletedRequest): string =>
  `${client} ${kind} ${path} version ${version} zxid 0x${zxid.toString(16)}`;
