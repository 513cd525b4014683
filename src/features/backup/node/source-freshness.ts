/** Distinguishes an idle server from one that is stopped, frozen or outside the quorum. Their files look the same. */

import { isOutsideQuorum } from '#app/ensemble/core/member-state.ts';
import { deriveSrvrState } from '#app/ensemble/service/server-status.ts';
import { parseSrvr } from '#app/ensemble/service/parse-srvr.ts';
import { getZxidCounter } from '#core/model/zxid.ts';
import { getNewestZxid, type CopyDeps } from '../core/copy/context.ts';
import { HEARTBEAT_INTERVAL_MS, type RunStatus } from '../core/run-status.ts';
import { isConfigFileName } from '../core/source-layout.ts';
import type { FileSource, SourceListing } from '../core/source.ts';

function judgeReply(reply: string | null, archivedZxid: bigint): RunStatus['sourceState'] {
  const report = parseSrvr(reply ?? '');
  if (reply === null || isOutsideQuorum(deriveSrvrState(reply))) return 'down';
  if (report?.zxid == null) return 'unknown';
  // A server that is ahead of the files does not write to them. No transaction has the counter 0.
  return report.zxid <= archivedZxid || getZxidCounter(report.zxid) === 0 ? 'serving' : 'unknown';
}

const hasPeers = ({ acceptedEpoch, isStandalone }: SourceListing): boolean =>
  acceptedEpoch !== null && isStandalone !== true;

export class SourceFreshness {
  state: RunStatus['sourceState'];
  /** Whether the server is down and has peers, which can have newer data. A standalone server's files have it all. */
  mayLackData = false;
  readonly #source: FileSource;
  readonly #deps: CopyDeps;
  #reply: string | null = '';
  #dueMs = -Infinity;

  /** @param state The state that the previous run recorded. */
  constructor(source: FileSource, deps: CopyDeps, state: RunStatus['sourceState']) {
    this.state = state;
    this.#source = source;
    this.#deps = deps;
  }

  /** Runs one pass of the backup, and updates `state`. The server is asked first, so the pass must reach its zxid. */
  async observe(pass: () => Promise<boolean>): Promise<boolean> {
    const { clock, store, signal } = this.#deps;
    const isDue = clock.monotonicMs() >= this.#dueMs;
    if (isDue) this.#reply = this.#source.queryServer === undefined ? '' : await this.#source.queryServer(signal);

    const before = getNewestZxid(store.manifest);
    const isSettled = await pass();
    const newest = getNewestZxid(store.manifest);

    // The port in a zoo.cfg that the user did not name may be out of reach, so its silence counts only after a reply.
    const wasReachable = this.state === 'serving' || (this.state === 'down' && newest === before);
    const isInconclusive = this.#reply === null && !wasReachable && !isConfigFileName(this.#source.label);
    this.state = isInconclusive ? 'unknown' : judgeReply(this.#reply, newest);
    if (isDue) this.mayLackData = this.state === 'down' && hasPeers(await this.#source.list(signal));

    // New transactions show that the server still serves, so a busy server is not asked again.
    if (isDue || (this.state === 'serving' && newest > before))
      this.#dueMs = clock.monotonicMs() + HEARTBEAT_INTERVAL_MS;
    return isSettled;
  }
}
