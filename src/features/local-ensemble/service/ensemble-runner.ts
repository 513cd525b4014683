/**
 * Starts, stops, kills and polls the servers of one local ensemble, and reports their state after every change. Only
 * `start`, `startServer` and `restartServer` launch a process. If a server is already running, its existing process is
 * used.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { LocalEnsembleStatus, LocalServerStatus } from '../contract.ts';
import { createFailureReason } from '#app/shared/contract/reasons.ts';
import { CancelledError, UsageError } from '#core/model/errors.ts';
import { toFailure } from '#app/shared/service/failure.ts';
import type { MonitoringCommandSender } from '#app/shared/service/ports.ts';
import { localEnsembleErrors } from '../core/messages.ts';
import type { LocalServerStartOptions, LocalEnsemblePlatformDeps } from './ports.ts';
import { createCancelSource, throwIfCancelled, type CancelSource } from '#core/tasks/cancel.ts';
import { waitForFirstWrite, formatLocalConnectString, type LocalClientDeps } from './first-write.ts';
import { LocalEnsembleMember } from './local-member.ts';

export interface LocalEnsembleRunnerDeps extends LocalClientDeps {
  readonly ports: LocalClientDeps['ports'] & Pick<LocalEnsemblePlatformDeps, 'localServers'>;
  readonly askServer: MonitoringCommandSender;
  readonly dir: string;
  /** Returns the start options that the user chose. */
  readonly getStartOptions: () => LocalServerStartOptions;
  /**
   * Called when the status of the ensemble changes.
   *
   * @param stateChanged True if a server started, exited or changed its role. False if only its zxid advanced.
   */
  readonly changed: (stateChanged: boolean) => void;
}

/** Writes initial data to an ensemble that has just started serving. It stops when `signal` aborts. */
export type InitialDataWriter = (signal: CancelSignal) => Promise<void>;

/**
 * How long to wait for the first successful write. Apache's Java server takes longer to start than the embedded one.
 */
const FIRST_WRITE_TIMEOUT_MS = { embedded: 20_000, apache: 60_000 };
const SERVING_ROLES: ReadonlySet<LocalServerStatus['role']> = new Set([
  'leader',
  'follower',
  'observer',
  'standalone',
] as const);

export class LocalEnsembleRunner {
  readonly #deps: LocalEnsembleRunnerDeps;
  readonly #members = new Map<number, LocalEnsembleMember>();
  #phase: LocalEnsembleStatus['phase'] = null;
  #failure: LocalEnsembleStatus['failure'] = null;
  #starting: Promise<void> | null = null;
  #cancel: CancelSource | null = null;
  #stopping = false;
  #detaching = false;
  #closed = false;

  constructor(deps: LocalEnsembleRunnerDeps) {
    this.#deps = deps;
  }

  /**
   * Reads the ensemble's files and takes control of any servers that are already running. An error is stored as the
   * ensemble's failure instead of being thrown.
   */
  async load(): Promise<void> {
    try {
      await this.#readMembers();
      await Promise.all([...this.#members.values()].map((member) => member.adopt()));
    } catch (error) {
      this.#failure = toFailure(error);
    }
  }

  /**
   * Rereads the ensemble's configuration files. Call this after a server was added or removed.
   *
   * @throws UsageError (LocalServerFailed) if the files are unreadable.
   */
  async reload(): Promise<void> {
    const configs = await this.#deps.ports.localServers.read(this.#deps.dir);
    for (const known of this.#members.keys()) if (!configs.some(({ id }) => id === known)) this.#members.delete(known);
    await this.#readMembers();
    this.#deps.changed(true);
  }

  getStatus(): Pick<LocalEnsembleStatus, 'state' | 'phase' | 'connectString' | 'servers' | 'failure'> {
    const { state } = this;
    const members = [...this.#members.values()];
    const serverFailure = members.find(({ failure }) => failure !== null)?.failure ?? null;
    return {
      state,
      phase: this.#phase,
      connectString: this.connectString,
      servers: members.map((member) => member.getStatus()),
      failure: this.#failure ?? (state === 'failed' ? serverFailure : null),
    };
  }

  get state(): LocalEnsembleStatus['state'] {
    if (this.#phase !== null) return 'starting';
    if (this.#hasMajority) return 'running';
    if (this.#count('starting') > 0) return 'starting';
    if (this.#count('running') + this.#count('paused') > 0) return 'noQuorum';
    return this.#failure !== null || this.#count('failed') > 0 ? 'failed' : 'stopped';
  }

  /** Whether any server process exists or is being started. */
  get isActive(): boolean {
    return this.#phase !== null || this.#count('running') + this.#count('starting') + this.#count('paused') > 0;
  }

  /** Whether a running server has no role yet, or a quorum of servers is running but has no leader. */
  get isUnsettled(): boolean {
    const running = [...this.#members.values()].filter(({ state }) => state === 'running');
    if (running.some(({ role }) => role === null)) return true;
    return this.#hasMajority && running.every(({ role }) => role !== 'leader' && role !== 'standalone');
  }

  get connectString(): string | null {
    return this.#members.size === 0 ? null : formatLocalConnectString(this.#clientPorts());
  }

  /**
   * Starts all servers that are not running, and waits until a write succeeds. If a start is already in progress, it
   * waits for that one.
   *
   * @param writeInitialData Runs after the first write, before the ensemble counts as started.
   * @throws UsageError (LocalServerFailed), after stopping the servers that this call started. Also CancelledError if
   *   the ensemble was stopped meanwhile, or the error of `writeInitialData`.
   */
  async start(writeInitialData: InitialDataWriter | null = null): Promise<void> {
    if (this.#starting === null && this.#members.size > 0 && this.#count('running') === this.#members.size) return;
    this.#starting ??= this.#startAll(writeInitialData).finally(() => {
      this.#starting = null;
    });
    await this.#starting;
  }

  async stop(): Promise<void> {
    this.#stopping = true;
    this.#cancel?.cancel();
    await Promise.all([...this.#members.values()].map((member) => member.terminate('stopped')));
    // Clear `#stopping` only after a cancelled start has finished. The start reads this flag to distinguish a stop by
    // the user from a failure.
    await this.#starting?.catch(() => undefined);
    this.#stopping = false;
    this.#failure = null;
    this.#deps.changed(true);
  }

  /**
   * Detaches from the servers and leaves them running. A start in progress is cancelled, but its servers also keep
   * running.
   */
  async detach(): Promise<void> {
    this.#detaching = true;
    this.#cancel?.cancel();
    await this.#starting?.catch(() => undefined);
  }

  /** Sets whether the servers keep running after the app exits. It also applies to servers that are already running. */
  setKeepRunning(keepRunning: boolean): void {
    for (const member of this.#members.values()) member.setKeepRunning(keepRunning);
  }

  /** Stops the ensemble and rejects any further start. */
  async close(): Promise<void> {
    this.#closed = true;
    await this.stop();
  }

  /** Reverses `close`, so that the ensemble can be started again. */
  reopen(): void {
    this.#closed = false;
  }

  async startServer(id: number): Promise<void> {
    this.#throwIfClosed();
    const member = this.#member(id);
    await this.#readMembers();
    this.#failure = null;
    await member.start();
  }

  async stopServer(id: number): Promise<void> {
    await this.#member(id).terminate('stopped');
  }

  async killServer(id: number): Promise<void> {
    await this.#member(id).terminate('killed');
  }

  async restartServer(id: number): Promise<void> {
    await this.#member(id).terminate('stopped');
    await this.startServer(id);
  }

  /** @throws UsageError (LocalServerFailed) if the server cannot be paused. */
  async pauseServer(id: number): Promise<void> {
    await this.#member(id).pause();
  }

  async resumeServer(id: number): Promise<void> {
    await this.#member(id).resume();
  }

  /**
   * Polls every running server for its role.
   *
   * @returns The client ports of the servers that are serving.
   */
  async pollRoles(): Promise<readonly number[]> {
    const members = [...this.#members.values()];
    const before = members.map(({ role }) => role).join();
    const changes = await Promise.all(members.map((member) => member.pollRole()));
    if (changes.some(Boolean)) this.#deps.changed(before !== members.map(({ role }) => role).join());
    return members.filter(({ role }) => SERVING_ROLES.has(role)).map(({ clientPort }) => clientPort);
  }

  /** Whether a quorum of the voting servers is running. */
  get #hasMajority(): boolean {
    const voters = [...this.#members.values()].filter(({ observer }) => !observer);
    return voters.filter(({ state }) => state === 'running').length * 2 > voters.length;
  }

  #count(state: LocalServerStatus['state']): number {
    return [...this.#members.values()].filter((member) => member.state === state).length;
  }

  #clientPorts(): readonly number[] {
    return [...this.#members.values()].map(({ clientPort }) => clientPort);
  }

  #member(id: number): LocalEnsembleMember {
    const found = this.#members.get(id);
    if (found === undefined) throw new UsageError('UnknownEnsemble', localEnsembleErrors.serverNotInEnsemble({ id }));
    return found;
  }

  #throwIfClosed(): void {
    if (this.#closed) throw new UsageError('UnknownEnsemble', localEnsembleErrors.beingDeleted());
  }

  async #readMembers(): Promise<void> {
    const {
      ports: { localServers },
      askServer,
      dir,
      getStartOptions,
    } = this.#deps;
    const changed = (member: LocalEnsembleMember, previousRole: LocalServerStatus['role']): void =>
      this.#onMemberChanged(member, previousRole);
    for (const config of await localServers.read(dir)) {
      const known = this.#members.get(config.id);
      if (known === undefined)
        this.#members.set(
          config.id,
          new LocalEnsembleMember({ localServers, askServer, dir, getStartOptions, changed }, config),
        );
      else known.setClientPort(config.clientPort);
    }
  }

  #onMemberChanged({ state }: LocalEnsembleMember, previousRole: LocalServerStatus['role']): void {
    if (state !== 'running' && state !== 'starting') {
      // A server has stopped. If it was the leader, or if the quorum is lost, the other servers start an election.
      // Their last known roles are then out of date.
      const leaderStays = this.#hasMajority && (previousRole === 'follower' || previousRole === 'observer');
      if (!leaderStays) for (const member of this.#members.values()) member.clearRole();
      if (this.#phase === 'write' && !this.#hasMajority) this.#cancel?.cancel();
    }
    this.#deps.changed(true);
  }

  #setPhase(phase: LocalEnsembleStatus['phase']): void {
    this.#phase = phase;
    this.#deps.changed(true);
  }

  async #startAll(writeInitialData: InitialDataWriter | null): Promise<void> {
    this.#throwIfClosed();
    const cancel = createCancelSource();
    this.#cancel = cancel;
    this.#failure = null;
    this.#setPhase('servers');
    const started: LocalEnsembleMember[] = [];
    let isServing = false;
    try {
      await this.#readMembers();
      started.push(...[...this.#members.values()].filter(({ state }) => state !== 'running'));
      await this.#launch(started, cancel);
      this.#setPhase('write');
      await this.#waitForFirstWrite(cancel);
      isServing = true;
      if (writeInitialData !== null) {
        this.#setPhase('sample');
        await writeInitialData(cancel.signal);
      }
      // Poll once more, to get each server's role after the election.
      await this.pollRoles();
      if (this.#stopping) throw createStoppedError();
    } catch (error) {
      if (!isServing) throw await this.#cleanUpFailedStart(started, error);
      throw this.#stopping ? createStoppedError() : error;
    } finally {
      this.#cancel = null;
      this.#setPhase(null);
    }
  }

  /**
   * Starts the given servers concurrently.
   *
   * @throws The error of the first server that failed to start, if there is no quorum. Also CancelledError.
   */
  async #launch(members: readonly LocalEnsembleMember[], { signal }: CancelSource): Promise<void> {
    const outcomes = await Promise.allSettled(members.map((member) => member.start()));
    throwIfCancelled(signal);
    if (this.#hasMajority) return;
    const failed = outcomes.find((outcome) => outcome.status === 'rejected');
    throw failed?.reason ?? new CancelledError();
  }

  /** @throws UsageError (LocalServerFailed) if no write succeeds in time, or CancelledError. */
  async #waitForFirstWrite({ signal }: CancelSource): Promise<void> {
    const timeoutMs = FIRST_WRITE_TIMEOUT_MS[this.#deps.getStartOptions().engine];
    const { written, serving } = await waitForFirstWrite(this.#deps, () => this.pollRoles(), {
      withinMs: timeoutMs,
      signal,
    });
    if (written) return;
    const seconds = timeoutMs / 1_000;
    throw new UsageError(
      'LocalServerFailed',
      `the ensemble did not accept a write within ${seconds} s (servers online: ${serving}). Check the server logs`,
      createFailureReason('noWrite', { seconds, serving }),
    );
  }

  /**
   * Stops the servers that a failed start had launched.
   *
   * @returns The error to throw.
   */
  async #cleanUpFailedStart(started: readonly LocalEnsembleMember[], error: unknown): Promise<unknown> {
    if (this.#detaching) return error;
    const wasStopped = this.#stopping;
    // When a server exits, the wait for startup is cancelled. Report the server's own failure, which says more.
    const serverFailure =
      error instanceof CancelledError ? started.find(({ failure }) => failure !== null)?.failure : undefined;
    await Promise.all(
      started.filter(({ state }) => wasStopped || state === 'running').map((member) => member.terminate('stopped')),
    );
    if (wasStopped) return createStoppedError();
    this.#failure = serverFailure ?? toFailure(error);
    return error instanceof CancelledError
      ? new UsageError(
          'LocalServerFailed',
          this.#failure.messageKeyed ?? this.#failure.message,
          this.#failure.reason ?? null,
        )
      : error;
  }
}

/**
 * Creates the error for a start that the user interrupted by stopping the servers. It is a CancelledError, so that it
 * is not reported as a failure.
 */
function createStoppedError(): CancelledError {
  return new CancelledError(localEnsembleErrors.stoppedDuringStart());
}
