/**
 * Detects the version and features of the connected server. Probes run only when a request needs the result, and use
 * only requests that every server supports. A missing reply is not kept as a result.
 */

import type { Clock } from '../base/clock.ts';
import type { CancelSignal } from '../base/signal.ts';
import {
  compareVersions,
  deriveCapabilities,
  FEATURE_SUPPORT_RULES,
  CLICKHOUSE_KEEPER_FLAGS_PATH,
  parseSrvrProbeInfo,
  type Feature,
  type ServerCapabilities,
  type ProbedServerProperties,
  type ServerProduct,
} from '../model/capabilities.ts';
import { isKeeperError, ZooError } from '../model/errors.ts';
import { CONFIG_NODE_PATH } from '../model/znode-path.ts';
import { formatServer } from './connect-string.ts';
import { sendFourLetterCommand } from './four-letter.ts';
import type { ServerAddress, Transport } from './transport.ts';

const SRVR_TIMEOUT_MS = 2_000;
const SECOND_SRVR_TIMEOUT_MS = 5_000;
/** After two failures, `identify` repeats `srvr` no more often than this, unless it expects a feature. */
const MIN_SRVR_INTERVAL_MS = 5_000;
/**
 * The timeout for `srvr` on the other ensemble members. It is short because a write is waiting for the result, and a
 * member may be down.
 */
const PEER_TIMEOUT_MS = 1_000;
const MAX_PEERS = 16;
/**
 * How long the client remembers that a server runs an old version, or did not report one. After that it asks again,
 * because the server may have been upgraded or have recovered.
 */
const PROBE_TTL_MS = 60_000;

type Probe = 'srvr' | 'configZnode' | 'keeperFlags' | 'peers';

const LIKELY_RESULTS: Readonly<Record<Probe, Partial<ProbedServerProperties>>> = {
  srvr: { version: '999' },
  configZnode: { configZnode: 'present' },
  keeperFlags: { keeperFlags: new Uint8Array() },
  peers: { oldestPeerVersion: null },
};

/** Returns the next probe that must run before support for the feature is known, or null if no probe is needed. */
export function chooseCapabilityProbe(feature: Feature, evidence: ProbedServerProperties): Probe | null {
  const { since, keeperFlag, keeperSince, replicated = false } = FEATURE_SUPPORT_RULES[feature];
  const { product, version, standalone, configZnode, keeperFlags, oldestPeerVersion } = evidence;
  if (product === 'keeper') {
    if (keeperFlag !== undefined && keeperFlags === undefined) return 'keeperFlags';
    return keeperSince !== undefined && version === undefined ? 'srvr' : null;
  }
  if (since === undefined || standalone === true) return null;
  // Try the config znode first. Reading it is cheaper than opening a connection for `srvr`, and it is enough to
  // identify a standalone server.
  if (since === '3.5' && configZnode === undefined) return 'configZnode';
  if (since === '3.5' && configZnode === 'empty') return null;
  if (version === undefined) return 'srvr';
  if (version === null && configZnode === undefined) return 'configZnode';
  // Persistent watches must be supported by every ensemble member, because the session may reconnect to any of them and
  // takes its watches along.
  const involvesPeers = (replicated || feature === 'persistentWatches') && configZnode !== 'empty';
  if (!involvesPeers || oldestPeerVersion !== undefined) return null;
  return deriveCapabilities(evidence).features[feature] === 'no' ? null : 'peers';
}

export interface ServerCapabilityDetectorDeps {
  readonly transport: Transport;
  readonly earlyProbeTransport?: Transport | undefined;
  readonly clock: Clock;
  readonly listServers: () => readonly ServerAddress[];
  /** Reads a znode by its server path, bypassing the request queue. */
  readonly readZnode: (path: string) => Promise<Uint8Array | null>;
  /**
   * Facts about the server, such as its product, if the caller already knows them. When this is set, the server is
   * never probed.
   */
  readonly knownServer?: ProbedServerProperties | undefined;
}

interface PeerProbeResult {
  readonly oldestPeerVersion: string | null;
  /** Whether a member did not report its version. */
  readonly isPartial: boolean;
  readonly atMs: number;
}

/**
 * The probe results for one connection. Each connection has its own object, so a late result cannot affect the next
 * connection.
 */
class ConnectionProbeState {
  readonly server: ServerAddress | null;
  readonly running = new Map<Probe, Promise<void>>();
  readonly cancellers = new Set<() => void>();
  evidence: ProbedServerProperties;
  capabilities: ServerCapabilities;
  /** The number of consecutive `srvr` commands that no serving server has answered. */
  srvrFailures = 0;
  srvrEndedAtMs = 0;
  /** The server's znodes according to the `srvr` command that ended then. */
  znodeCount: number | null = null;
  ended: boolean;

  constructor(server: ServerAddress | null, evidence: ProbedServerProperties) {
    this.server = server;
    this.ended = server === null;
    this.evidence = evidence;
    this.capabilities = deriveCapabilities(evidence);
  }

  /**
   * Without multiRead, bulk reads fill the server's response cache. A server that is short of memory is also the most
   * likely to pause, so one missing reply must not decide that.
   */
  get needsSecondSrvr(): boolean {
    return this.srvrFailures === 1 && this.evidence.product === 'zookeeper';
  }

  add(evidence: Partial<ProbedServerProperties>): void {
    this.evidence = { ...this.evidence, ...evidence };
    this.capabilities = deriveCapabilities(this.evidence);
  }
}

export class ServerCapabilityDetector {
  readonly #deps: ServerCapabilityDetectorDeps;
  #current: ConnectionProbeState;
  /**
   * The oldest ZooKeeper version that another ensemble member runs. The result is kept when the client reconnects, so
   * the members of an up-to-date ensemble are queried only once.
   */
  #peers: PeerProbeResult | null = null;
  /** The state of a probe that was started before the handshake, until that handshake. */
  #early: ConnectionProbeState | null = null;

  constructor(deps: ServerCapabilityDetectorDeps) {
    this.#deps = deps;
    this.#current = new ConnectionProbeState(null, deps.knownServer ?? { product: 'zookeeper' });
  }

  /** The capabilities of the connected server or, while disconnected, of the most recent server. */
  get capabilities(): ServerCapabilities {
    return this.#current.capabilities;
  }

  get evidence(): ProbedServerProperties {
    return this.#current.evidence;
  }

  /** Whether any server in the ensemble is known to run a release without persistent watches. */
  get hasOldPeer(): boolean {
    const oldest = this.#peers?.oldestPeerVersion ?? null;
    return oldest !== null && compareVersions(oldest, FEATURE_SUPPORT_RULES.persistentWatches.since as string) < 0;
  }

  /** Starts `srvr` beside the first handshake, if the caller has asked for that. It saves a round trip. */
  probeEarly(server: ServerAddress): void {
    const { earlyProbeTransport, knownServer } = this.#deps;
    if (earlyProbeTransport === undefined || knownServer !== undefined || this.#current.server !== null) return;
    this.#current = this.#early = new ConnectionProbeState(server, { product: 'zookeeper' });
    this.#run(this.#early, 'srvr').catch(ignoreZooError);
  }

  /** Discards the previous probe results, because a new connection may lead to a different or upgraded server. */
  begin(server: ServerAddress, product: ServerProduct): void {
    const early = this.#early;
    this.#early = null;
    if (early?.ended === false && product === 'zookeeper') return;
    if (early !== null) this.stop();
    const peers = this.#peers === null || this.hasOldPeer ? {} : { oldestPeerVersion: this.#peers.oldestPeerVersion };
    this.#current = new ConnectionProbeState(server, this.#deps.knownServer ?? { product, ...peers });
  }

  /** Cancels the running probes when the connection ends. */
  stop(): void {
    this.#current.ended = true;
    for (const cancel of [...this.#current.cancellers]) cancel();
  }

  /** Returns whether there is enough evidence to decide if the server supports the feature. */
  canDecide(feature: Feature): boolean {
    if (this.#deps.knownServer !== undefined) return true;
    this.#expireResults();
    return this.#chooseProbe(feature) === null;
  }

  #chooseProbe(feature: Feature): Probe | null {
    const { needsSecondSrvr, evidence } = this.#current;
    return feature === 'multiRead' && needsSecondSrvr ? 'srvr' : chooseCapabilityProbe(feature, evidence);
  }

  #expireResults(): void {
    const current = this.#current;
    // No request waits for this attempt, because a proxy may drop every `srvr`.
    if (current.srvrFailures > 0 && !current.needsSecondSrvr && this.#hasExpired(current.srvrEndedAtMs))
      this.#run(current, 'srvr').catch(ignoreZooError);
    const peers = this.#peers;
    if (peers === null || current.evidence.oldestPeerVersion === undefined) return;
    if ((this.hasOldPeer || peers.isPartial) && this.#hasExpired(peers.atMs)) {
      const { oldestPeerVersion: _, ...rest } = current.evidence;
      current.evidence = rest;
      current.add({});
    }
  }

  #hasExpired(atMs: number, ttlMs = PROBE_TTL_MS): boolean {
    return this.#deps.clock.monotonicMs() - atMs > ttlMs;
  }

  /**
   * Runs the next probe for the feature.
   *
   * @throws ZooError if the session cannot read any znode.
   */
  probeFor(feature: Feature): Promise<void> {
    const probe = this.#chooseProbe(feature);
    if (probe === 'srvr') this.#startLikelyProbes(feature);
    return probe === null ? Promise.resolve() : this.#run(this.#current, probe);
  }

  /** Starts all the probes that the feature needs on a recent ensemble, so that none waits for another's result. */
  #startLikelyProbes(feature: Feature): void {
    let { evidence } = this;
    for (let probe; (probe = chooseCapabilityProbe(feature, evidence)) !== null;) {
      this.#run(this.#current, probe).catch(ignoreZooError);
      evidence = { ...evidence, ...LIKELY_RESULTS[probe] };
    }
  }

  /**
   * Runs all probes for the connected server. This method does not wait for a connection and never rejects.
   *
   * @param expected A feature whose further probes start now and finish in the background.
   */
  async identify(expected?: Feature): Promise<ServerCapabilities> {
    const current = this.#current;
    const run = (probe: Probe): Promise<void> => this.#run(current, probe).catch(ignoreZooError);
    if (this.#deps.knownServer !== undefined) return current.capabilities;
    if (expected !== undefined) this.#startLikelyProbes(expected);
    const mayRetry = expected !== undefined || this.#hasExpired(current.srvrEndedAtMs, MIN_SRVR_INTERVAL_MS);
    if (current.evidence.version === undefined || (current.srvrFailures > 0 && mayRetry)) await run('srvr');
    if (current.needsSecondSrvr) await run('srvr');
    const { product, version, configZnode, keeperFlags } = current.evidence;
    if (product === 'keeper' && keeperFlags === undefined) await run('keeperFlags');
    if (product === 'zookeeper' && version === null && configZnode === undefined) await run('configZnode');
    return this.capabilities;
  }

  /** A failure of this `srvr` command leaves the capabilities as they are. */
  async readZnodeCount(): Promise<number | null> {
    const current = this.#current;
    if (current.ended || this.#deps.knownServer !== undefined) return null;
    if (current.znodeCount !== null && !this.#hasExpired(current.srvrEndedAtMs)) return current.znodeCount;

    const reply = await this.#querySrvr(current, current.server as ServerAddress, SRVR_TIMEOUT_MS);
    return parseZnodeCount(reply ?? '');
  }

  #run(target: ConnectionProbeState, probe: Probe): Promise<void> {
    if (target.ended) return Promise.resolve();
    const running =
      target.running.get(probe) ??
      this.#collect(target, probe)
        .then((evidence) => target.add(evidence))
        .finally(() => target.running.delete(probe));
    target.running.set(probe, running);
    return running;
  }

  async #collect(target: ConnectionProbeState, probe: Probe): Promise<Partial<ProbedServerProperties>> {
    if (probe === 'peers') return this.#queryPeers(target);
    if (probe === 'srvr') return this.#queryVersion(target);
    try {
      const data = await this.#deps.readZnode(
        probe === 'keeperFlags' ? CLICKHOUSE_KEEPER_FLAGS_PATH : CONFIG_NODE_PATH,
      );
      if (probe === 'keeperFlags') return { keeperFlags: data ?? new Uint8Array() };
      return { configZnode: (data?.length ?? 0) === 0 ? 'empty' : 'present' };
    } catch (error) {
      if (!isKeeperError(error, 'NoNode', 'NoAuth')) throw error;
      if (probe === 'keeperFlags') return { keeperFlags: new Uint8Array() };
      return { configZnode: error.code === 'NoNode' ? 'missing' : 'present' };
    }
  }

  async #queryVersion(target: ConnectionProbeState): Promise<Partial<ProbedServerProperties>> {
    const isSecond = target.needsSecondSrvr;
    // A reply in the session shows that a pause has ended.
    if (isSecond) await this.#run(target, 'configZnode');
    const timeoutMs = isSecond ? SECOND_SRVR_TIMEOUT_MS : SRVR_TIMEOUT_MS;
    const reply = (await this.#querySrvr(target, target.server as ServerAddress, timeoutMs)) ?? '';
    // A server at its connection limit sends nothing, and a load balancer can pick a member that is still syncing.
    target.srvrFailures = reply === '' || reply.includes('not currently serving') ? target.srvrFailures + 1 : 0;
    target.srvrEndedAtMs = this.#deps.clock.monotonicMs();
    target.znodeCount = parseZnodeCount(reply);
    return parseSrvrProbeInfo(reply) ?? { version: null };
  }

  async #queryPeers(target: ConnectionProbeState): Promise<Partial<ProbedServerProperties>> {
    const own = formatServer(target.server as ServerAddress);
    const peers = this.#deps.listServers().filter((server) => formatServer(server) !== own);
    const replies = await Promise.all(
      peers.slice(0, MAX_PEERS).map((server) => this.#querySrvr(target, server, PEER_TIMEOUT_MS)),
    );
    const versions = replies.flatMap((reply) => parseSrvrProbeInfo(reply ?? '')?.version ?? []);
    const oldestPeerVersion = versions.sort(compareVersions)[0] ?? null;
    const isPartial = versions.length < replies.length;
    if (!target.ended) this.#peers = { oldestPeerVersion, isPartial, atMs: this.#deps.clock.monotonicMs() };
    return { oldestPeerVersion };
  }

  /**
   * Returns the `srvr` output, or null if it did not arrive in time. The timeout includes any time spent waiting for a
   * tunnel.
   */
  async #querySrvr(target: ConnectionProbeState, server: ServerAddress, timeoutMs: number): Promise<string | null> {
    const { clock, earlyProbeTransport } = this.#deps;
    const transport = (target === this.#early ? earlyProbeTransport : undefined) ?? this.#deps.transport;
    let cancel = (): void => undefined;
    const signal: CancelSignal = {
      aborted: false,
      addEventListener: (_type, listener) => (cancel = listener),
      removeEventListener: () => undefined,
    };
    const reply = sendFourLetterCommand(transport, clock, server, 'srvr', { timeoutMs, signal });
    const stopTimer = clock.after(timeoutMs, cancel);
    target.cancellers.add(cancel);
    try {
      return await reply;
    } catch (error) {
      ignoreZooError(error);
      return null;
    } finally {
      stopTimer();
      target.cancellers.delete(cancel);
    }
  }
}

function parseZnodeCount(srvrReply: string): number | null {
  const [, count] = /^Node count: (\d+)/m.exec(srvrReply) ?? [];
  return count === undefined ? null : Number(count);
}

function ignoreZooError(error: unknown): void {
  if (!(error instanceof ZooError)) throw error;
}
