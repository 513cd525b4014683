/**
 * Manages one server of a local ensemble: its process and its last reported role. The server is marked `failed` if its
 * process exits although this app did not stop it.
 */

import type { LocalEnsembleStatus, LocalServerStatus } from '../contract.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { parseSrvr } from '#app/ensemble/service/parse-srvr.ts';
import { createFailure, toFailure } from '#app/shared/service/failure.ts';
import type { MonitoringCommandSender } from '#app/shared/service/ports.ts';
import type {
  LocalServerExit,
  LocalServerConfig,
  LocalServerProcess,
  LocalServerManager,
  LocalServerStartOptions,
} from './ports.ts';
import { describeServerExit } from './exit-reason.ts';

const REPLY_TIMEOUT_MS = 1_000;

type ReportedState = Pick<LocalServerStatus, 'role' | 'zxid'>;

const NO_REPORT: ReportedState = { role: null, zxid: null };

export interface LocalEnsembleMemberDeps {
  readonly localServers: LocalServerManager;
  readonly askServer: MonitoringCommandSender;
  readonly dir: string;
  readonly getStartOptions: () => LocalServerStartOptions;
  /**
   * Called after every change of the process state, but not when only the reported role changes.
   *
   * @param previousRole The server's role before the change.
   */
  readonly changed: (member: LocalEnsembleMember, previousRole: LocalServerStatus['role']) => void;
}

export class LocalEnsembleMember {
  readonly id: number;
  readonly observer: boolean;
  readonly #deps: LocalEnsembleMemberDeps;
  #clientPort: number;
  #state: LocalServerStatus['state'] = 'stopped';
  #failure: LocalEnsembleStatus['failure'] = null;
  #process: LocalServerProcess | null = null;
  #starting: Promise<void> | null = null;
  /** Set once the process is being terminated deliberately, so that its exit is not treated as a failure. */
  #ending: 'stopped' | 'killed' | null = null;
  #reported: ReportedState = NO_REPORT;

  constructor(deps: LocalEnsembleMemberDeps, { id, clientPort, observer }: LocalServerConfig) {
    this.#deps = deps;
    this.id = id;
    this.observer = observer;
    this.#clientPort = clientPort;
  }

  get state(): LocalServerStatus['state'] {
    return this.#state;
  }

  get clientPort(): number {
    return this.#clientPort;
  }

  get failure(): LocalEnsembleStatus['failure'] {
    return this.#failure;
  }

  get role(): LocalServerStatus['role'] {
    return this.#reported.role;
  }

  getStatus(): LocalServerStatus {
    return {
      id: this.id,
      observer: this.observer,
      state: this.#state,
      pid: this.#process?.pid ?? null,
      clientPort: this.#clientPort,
      ...this.#reported,
      failure: this.#failure,
    };
  }

  /** Sets the client port to the value from zoo.cfg. Does nothing while the server is running or starting. */
  setClientPort(clientPort: number): void {
    if (this.#process === null && this.#starting === null) this.#clientPort = clientPort;
  }

  /**
   * Starts the server, or resumes it if it is paused. If a start is already in progress, it waits for that one.
   *
   * @throws UsageError (LocalServerFailed) if the server does not start.
   */
  async start(): Promise<void> {
    if (this.#process !== null) return this.resume();
    this.#starting ??= this.#launch().finally(() => {
      this.#starting = null;
    });
    await this.#starting;
  }

  /**
   * Adopts the server's process if an earlier run of the app left it running.
   *
   * @throws UsageError (LocalServerFailed) if the lookup fails.
   */
  async adopt(): Promise<void> {
    const { localServers, dir, getStartOptions } = this.#deps;
    let hasExited = false;
    const found = await localServers.find(dir, this.id, getStartOptions().stays, (exit) => {
      hasExited = true;
      this.#onExit(exit);
    });
    if (found === null || hasExited) return;
    this.#process = found;
    this.#clientPort = found.clientPort;
    this.#setState(found.paused ? 'paused' : 'running', null);
  }

  /** Sets whether the running process keeps running after the app exits. */
  setKeepRunning(keepRunning: boolean): void {
    this.#process?.setStays(keepRunning);
  }

  /** @throws UsageError (LocalServerFailed) if the process cannot be paused. */
  async pause(): Promise<void> {
    if (this.#process === null || this.#state !== 'running') return;
    await this.#process.pause();
    this.#setRunning('paused');
  }

  async resume(): Promise<void> {
    if (this.#process === null || this.#state !== 'paused') return;
    await this.#process.resume();
    this.#setRunning('running');
  }

  /**
   * Terminates the server's process, if there is one.
   *
   * @param how `stopped` for a clean shutdown, or `killed` for SIGKILL.
   */
  async terminate(how: 'stopped' | 'killed'): Promise<void> {
    // If the server is starting, wait until the start has finished. Its process cannot be terminated before that.
    await this.#starting?.catch(() => undefined);
    const process = this.#process;
    if (process !== null) {
      this.#ending = how;
      await (how === 'killed' ? process.kill() : process.stop());
    } else if (how === 'stopped') {
      this.#setState('stopped', null);
    }
  }

  /**
   * Discards the role that the server last reported. The role may be out of date if the ensemble has lost its leader.
   */
  clearRole(): void {
    this.#reported = NO_REPORT;
  }

  /**
   * Polls the server with `srvr`.
   *
   * @returns Whether its role or zxid has changed.
   */
  async pollRole(): Promise<boolean> {
    const process = this.#process;
    if (process === null || this.#state !== 'running') return false;
    const reported = await this.#querySrvr(process.clientPort);
    // Discard the reply if the process exited, was paused or was replaced in the meantime.
    if (this.#process !== process || this.#state !== ('running' as LocalServerStatus['state'])) return false;
    const { role, zxid } = this.#reported;
    this.#reported = reported;
    return reported.role !== role || reported.zxid !== zxid;
  }

  async #querySrvr(port: number): Promise<ReportedState> {
    try {
      const report = parseSrvr(
        await this.#deps.askServer({ host: '127.0.0.1', port }, 'srvr', { timeoutMs: REPLY_TIMEOUT_MS }),
      );
      return report === null ? NO_REPORT : { role: report.role, zxid: report.zxid };
    } catch (error) {
      if (error instanceof ZooError) return NO_REPORT;
      throw error;
    }
  }

  async #launch(): Promise<void> {
    this.#ending = null;
    this.#setState('starting', null);
    let earlyExit: LocalServerExit | null = null;
    const { localServers, dir, getStartOptions } = this.#deps;
    try {
      const process = await localServers.start(dir, this.id, getStartOptions(), (exit) => {
        earlyExit = exit;
        this.#onExit(exit);
      });
      // The server may have started listening and then exited before `start` returned.
      if (earlyExit !== null) throw this.#createStartError(earlyExit);
      this.#process = process;
      this.#clientPort = process.clientPort;
      // Apply the keep-running option again, because the user may have changed it while the server was starting.
      process.setStays(getStartOptions().stays);
      this.#setState('running', null);
    } catch (error) {
      // If the server exited during the start, the exit handler has already recorded a failure. Keep that failure.
      this.#setState('failed', this.#failure ?? toFailure(error));
      throw error;
    }
  }

  #onExit(exit: LocalServerExit): void {
    this.#process = null;
    if (this.#ending === null) {
      const { text, reason } = describeServerExit(this.id, exit, this.#state !== 'starting');
      this.#setState('failed', createFailure('transient', 'LocalServerFailed', text, null, reason));
    } else this.#setState(this.#ending, null);
  }

  #createStartError(exit: LocalServerExit): UsageError {
    const { text, reason } = describeServerExit(this.id, exit, false);
    return new UsageError('LocalServerFailed', text, reason);
  }

  /** Sets the state, unless the process has exited in the meantime. */
  #setRunning(state: 'running' | 'paused'): void {
    if (this.#process !== null) this.#setState(state, null);
  }

  #setState(state: LocalServerStatus['state'], failure: LocalEnsembleStatus['failure']): void {
    const previousRole = this.#reported.role;
    this.#state = state;
    this.#failure = failure;
    this.#reported = NO_REPORT;
    this.#deps.changed(this, previousRole);
  }
}
