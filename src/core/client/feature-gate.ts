/**
 * Prevents the client from sending requests that the server does not support. If a request needs an optional server
 * feature, it waits at the head of the queue until the server's features are known. Later requests wait behind it, so
 * the order is preserved.
 */

import { UnsupportedError } from '../model/capabilities.ts';
import { KeeperError, ZooError } from '../model/errors.ts';
import type { ClientCall } from './call.ts';
import {
  CREATE_REQUEST_DEFINITION,
  CREATE_WITHOUT_STAT_REQUEST_DEFINITION,
  GET_DATA_REQUEST_DEFINITION,
  UNCACHED_DATA_REQUEST_DEFINITION,
} from './call-kinds.ts';
import { encodeRequestFrame } from './request-frame.ts';
import type { RequestPipeline } from './request-pipeline.ts';
import type { ServerCapabilityDetector } from './server-identifier.ts';

export class UnsupportedRequestFilter {
  readonly #pipeline: RequestPipeline;
  readonly #identifier: ServerCapabilityDetector;
  readonly #resume: () => void;
  /** The request that is waiting until the server's features are known, or null if there is none. */
  #waiting: ClientCall | null = null;

  /** @param resume A callback that continues sending the queued requests, if the client is still connected. */
  constructor(pipeline: RequestPipeline, identifier: ServerCapabilityDetector, resume: () => void) {
    this.#pipeline = pipeline;
    this.#identifier = identifier;
    this.#resume = resume;
  }

  /**
   * Sends queued requests, and rejects those that the server does not support. It stops at the first request that must
   * wait, for example until the server's features are known.
   */
  flush(nowMs: number): void {
    for (;;) {
      const call = this.#pipeline.flush(nowMs, this.#admit);
      if (call === null) return;
      const undecided = call.features.find((feature) => !this.#identifier.canDecide(feature));
      if (undecided !== undefined) {
        if (this.#waiting !== call) void this.#wait(call, this.#identifier.probeFor(undecided));
        return;
      }
      const missing = this.#findMissing(call);
      if (missing === undefined) continue;
      this.#pipeline.rejectQueued(call, new UnsupportedError(missing, this.#identifier.evidence, call.path));
    }
  }

  readonly #admit = (call: ClientCall): boolean => {
    if (!call.features.every((feature) => this.#identifier.canDecide(feature))) return false;
    if (call.kind === CREATE_REQUEST_DEFINITION && this.#identifier.capabilities.features.create2 !== 'yes') {
      call.replaceKind(CREATE_WITHOUT_STAT_REQUEST_DEFINITION);
    }
    if (call.kind === UNCACHED_DATA_REQUEST_DEFINITION && this.#identifier.capabilities.features.multiRead !== 'yes') {
      const { code, request } = GET_DATA_REQUEST_DEFINITION;
      const frame = encodeRequestFrame(code, request, { path: call.serverPath, watch: false }, Infinity);
      call.replaceKind(GET_DATA_REQUEST_DEFINITION, frame);
      call.features = [];
    }
    return this.#findMissing(call) === undefined;
  };

  /**
   * Returns a feature that the request needs and the server is known to lack. If it is unknown whether the server has a
   * feature, the request is allowed: the caller asked for it, and the server is 3.5 or later.
   */
  #findMissing(call: ClientCall) {
    const { features } = this.#identifier.capabilities;
    const hasFallback = call.kind === CREATE_REQUEST_DEFINITION || call.kind === CREATE_WITHOUT_STAT_REQUEST_DEFINITION;
    return call.features.find((feature) => features[feature] === 'no' && !(hasFallback && feature === 'create2'));
  }

  async #wait(call: ClientCall, probe: Promise<void>): Promise<void> {
    this.#waiting = call;
    try {
      await probe;
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      // The server rejected the request that detects its features, so it refuses every request of this session. For
      // example, it may require authentication. Fail the waiting request with the same error.
      if (error instanceof KeeperError) this.#pipeline.rejectQueued(call, new KeeperError(error.number, call.path));
    }
    if (this.#waiting === call) this.#waiting = null;
    this.#resume();
  }
}
