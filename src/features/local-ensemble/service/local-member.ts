/**
 * One server of a local ensemble: its process, which was started here or adopted, and its last reported role. The
 * server is marked `failed` if its process exits without being stopped from here.
 */

import type { Lab, LabServer } from '../contract.ts';
import { UsageError, ZooError } from '../../../core/model/errors.ts';
import { parseSrvr } from '../../../app/service/cluster/parse-srvr.ts';
import { makeFailure, toFailure } from '../../../app/service/failure.ts';
import type { AskServer } from '../../../app/service/ports.ts';
import type { LocalServerExit, LocalServerPlace, LocalServerProcess, LocalServers, LocalServerStart } from './ports.ts';
import { endReason } from './end-reason.ts';

const ASK_WITHIN_MS = 1_000;

type Said = Pick<LabServer, 'role' | 'zxid'>;

const NOTHING: Said = { role: null, zxid: null };

export interface MemberParts {
  readonly localServers: LocalServers;
  readonly askServer: AskServer;
  readonly dir: string;
  readonly how: () => LocalServerStart;
  /**
   * Called after every change of the process state, but not when only the reported role changes.
   *
   * @param previousRole The server's role before the change.
   */
  readonly changed: (member: LocalMember, was: LabServer['role']) => void;
}

export class LocalMember {
  readonly id: number;
  readonly observer: boolean;
  readonly #parts: MemberParts;
  #clientPort: number;
  #state: LabServer['state'] = 'stopped';
  #failure: Lab['failure'] = null;
  #process: LocalServerProcess | null = null;
  #starting: Promise<void> | null = null;
  /** Set once the process is being terminated deliberately, so that its exit is not treated as a failure. */
  #ending: 'stopped' | 'killed' | null = null;
  #said: Said = NOTHING;

  constructor(parts: MemberParts, { id, clientPort, observer }: LocalServerPlace) {
    this.#parts = parts;
    this.id = id;
    this.observer = observer;
    this.#clientPort = clientPort;
  }

  get state(): LabServer['state'] {
    return this.#state;
  }

  get clientPort(): number {
    return this.#clientPort;
  }

  get failure(): Lab['failure'] {
    return this.#failure;
  }

  get role(): LabServer['role'] {
    return this.#said.role;
  }

  shown(): LabServer {
    return {
      id: this.id,
      observer: this.observer,
      state: this.#state,
      pid: this.#process?.pid ?? null,
      clientPort: this.#clientPort,
      ...this.#said,
      failure: this.#failure,
    };
  }

  /** Takes the port from zoo.cfg, unless the server is running or starting. */
  placeAt(clientPort: number): void {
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
    const { localServers, dir, how } = this.#parts;
    let over = false;
    const found = await localServers.find(dir, this.id, how().stays, (exit) => {
      over = true;
      this.#ended(exit);
    });
    if (found === null || over) return;
    this.#process = found;
    this.#clientPort = found.clientPort;
    this.#set(found.paused ? 'paused' : 'running', null);
  }

  /** Sets whether the running process keeps running after the app exits. */
  setStays(stays: boolean): void {
    this.#process?.setStays(stays);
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
  async end(how: 'stopped' | 'killed'): Promise<void> {
    // Wait for a start in progress, because its process cannot be terminated yet.
    await this.#starting?.catch(() => undefined);
    const process = this.#process;
    if (process !== null) {
      this.#ending = how;
      await (how === 'killed' ? process.kill() : process.stop());
    } else if (how === 'stopped') {
      this.#set('stopped', null);
    }
  }

  /** Discards the last reported role, because the leader may be gone. */
  forget(): void {
    this.#said = NOTHING;
  }

  /**
   * Polls the server with `srvr`.
   *
   * @returns Whether its role or zxid has changed.
   */
  async ask(): Promise<boolean> {
    const process = this.#process;
    if (process === null || this.#state !== 'running') return false;
    const said = await this.#answer(process.clientPort);
    // Discard the reply if the process exited, was paused or was replaced in the meantime.
    if (this.#process !== process || this.#state !== ('running' as LabServer['state'])) return false;
    const { role, zxid } = this.#said;
    this.#said = said;
    return said.role !== role || said.zxid !== zxid;
  }

  async #answer(port: number): Promise<Said> {
    try {
      const report = parseSrvr(
        await this.#parts.askServer({ host: '127.0.0.1', port }, 'srvr', { timeoutMs: ASK_WITHIN_MS }),
      );
      return report === null ? NOTHING : { role: report.role, zxid: report.zxid };
    } catch (error) {
      if (error instanceof ZooError) return NOTHING;
      throw error;
    }
  }

  async #launch(): Promise<void> {
    this.#ending = null;
    this.#set('starting', null);
    let end: LocalServerExit | null = null;
    const { localServers, dir, how } = this.#parts;
    try {
      const process = await localServers.start(dir, this.id, how(), (exit) => {
        end = exit;
        this.#ended(exit);
      });
      // The process may have exited after it started listening.
      if (end !== null) throw this.#failedWith(end);
      this.#process = process;
      this.#clientPort = process.clientPort;
      // Apply the option again, because the user may have changed it during the start.
      process.setStays(how().stays);
      this.#set('running', null);
    } catch (error) {
      // If the server exited during the start, keep the failure that its exit has already recorded.
      this.#set('failed', this.#failure ?? toFailure(error));
      throw error;
    }
  }

  #ended(exit: LocalServerExit): void {
    this.#process = null;
    if (this.#ending === null) {
      const { text, reason } = endReason(this.id, exit, this.#state !== 'starting');
      this.#set('failed', makeFailure('weather', 'LocalServerFailed', text, null, reason));
    } else this.#set(this.#ending, null);
  }

  #failedWith(exit: LocalServerExit): UsageError {
    const { text, reason } = endReason(this.id, exit, false);
    return new UsageError('LocalServerFailed', text, reason);
  }

  /** Sets the state, unless the process has exited in the meantime. */
  #setRunning(state: 'running' | 'paused'): void {
    if (this.#process !== null) this.#set(state, null);
  }

  #set(state: LabServer['state'], failure: Lab['failure']): void {
    const was = this.#said.role;
    this.#state = state;
    this.#failure = failure;
    this.#said = NOTHING;
    this.#parts.changed(this, was);
  }
}
