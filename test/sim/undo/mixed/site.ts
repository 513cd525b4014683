/**
 * One data folder with its window and two ensembles. It runs an action by any route, and can cancel it, kill it, or let
 * something else happen before one of its writes.
 *
 * A kill captures the data folder at that write, and keeps the later writes from the server. The action then ends in an
 * orderly way, and the captured files are put back. This costs a fraction of a new process.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';
import { READ_ACL } from '#core/model/acl.ts';
import { isInWindowProcess, isResumable, runAction, type Action } from './actions.ts';
import { GatedEnsemble, type Tree, type WriteGate } from './ensemble.ts';
import { captureFolder, restoreFolder, type FolderState } from './folder-state.ts';
import { BackendWindow, type Outcome } from './window.ts';

export const ROOT = '/t';
/** The last one is on the second ensemble. */
export const SUBTREES = ['/t/a', '/t/b', '/t/c'] as const;

export interface Disturbance {
  /** The number of the write, from 1. */
  readonly at: number;
  /** Runs while the write is on its way. */
  readonly meanwhile?: () => Promise<void>;
  /** The server denies every write of this znode, whatever its number. */
  readonly denies?: string;
  /** With `killAfter`, the server still gets the write. */
  readonly end?: 'cancel' | 'killBefore' | 'killAfter';
}

export interface RunOutcome extends Outcome {
  readonly wasKilled: boolean;
}

/** The frame of a request that the server rejects: its length, an xid, the opcode of delete, the path `/` and any version. */
const ROOT_DELETION = ['00000011', '00000000', '00000002', '000000012f', 'ffffffff'].join('');

function toRejectedWrite(frame: Buffer, replacement = ROOT_DELETION): Buffer {
  const rejected = Buffer.from(replacement, 'hex');
  rejected.writeInt32BE(frame.readInt32BE(4), 4);
  return rejected;
}

/** It grants nothing but READ. */
const LOCKED = '/l';
/** Like `ROOT_DELETION`, for the child `/l/x`, which the server answers with NoAuth. */
const DENIED_DELETION = ['00000014', '00000000', '00000002', '000000042f6c2f78', 'ffffffff'].join('');

function denyWriteOf(path: string, frame: Buffer): Buffer {
  const encodedPath = Buffer.from(`....${path}`);
  encodedPath.writeInt32BE(path.length);
  return frame.includes(encodedPath) ? toRejectedWrite(frame, DENIED_DELETION) : frame;
}

export class Site {
  /** Holds the data folder and the files to import. */
  readonly folder: string;
  readonly home: string;
  window!: BackendWindow;
  #ensembles: readonly GatedEnsemble[] = [];
  #gate: WriteGate = (frame) => Promise.resolve(frame);
  readonly #jobIds = new Map<Action, string>();

  constructor(parentFolder: string) {
    this.folder = mkdtempSync(join(parentFolder, 'site-'));
    this.home = join(this.folder, 'home');
  }

  async start(): Promise<void> {
    vi.stubEnv('ZOOSCOPE_HOME', this.home);
    this.#ensembles = [await GatedEnsemble.start(), await GatedEnsemble.start()];
    for (const ensemble of this.#ensembles) {
      ensemble.gate = (frame) => this.#gate(frame);
      await ensemble.other.create(ROOT, null);
      await ensemble.other.create(LOCKED, null, { acl: READ_ACL });
    }
    await this.#openWindow();
  }

  async close(): Promise<void> {
    await this.window?.close();
    for (const ensemble of this.#ensembles) ensemble.close();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  getEnsemble(path: string): GatedEnsemble {
    return this.#ensembles[path.startsWith(SUBTREES[2]) ? 1 : 0]!;
  }

  readonly getAddress = (path: string): string => this.getEnsemble(path).address;

  readTree(): Tree {
    return new Map(this.#ensembles.flatMap((ensemble) => [...ensemble.readTree(ROOT)]));
  }

  async run(action: Action, resumes: boolean, disturbance?: Disturbance): Promise<RunOutcome> {
    const abort = new AbortController();
    let killedState = null as FolderState | null;
    let writes = 0;

    const outerGate = this.#gate;
    this.#gate = async (frame) => {
      if (killedState !== null) return toRejectedWrite(frame);
      if (disturbance?.denies !== undefined) return denyWriteOf(disturbance.denies, frame);
      if (++writes !== disturbance?.at) return this.alterWrite(frame);

      const { meanwhile, end } = disturbance;
      await meanwhile?.();
      if (end === 'killBefore' || end === 'killAfter') killedState = this.captureAtKill();
      if (end !== undefined) abort.abort();
      return end === 'killBefore' ? toRejectedWrite(frame) : this.alterWrite(frame);
    };

    const { window, getAddress } = this;
    const outcome = await runAction(action, {
      window,
      getAddress,
      jobIds: this.#jobIds,
      resumes,
      signal: abort.signal,
    });
    if (killedState !== null) await this.#recoverFromKill(action, killedState);
    this.#gate = outerGate;

    const canResume = isResumable(action) && (killedState !== null || outcome.canResume === true);
    if (killedState === null) return { ...outcome, canResume, wasKilled: false };
    return { succeeded: false, output: 'killed', canResume, wasKilled: true };
  }

  /** A planted fault overrides this. */
  protected alterWrite(frame: Buffer): Buffer {
    return frame;
  }

  /** A planted fault overrides this. */
  protected captureAtKill(): FolderState {
    return captureFolder(this.home);
  }

  async #recoverFromKill({ route }: Action, state: FolderState): Promise<void> {
    if (isInWindowProcess(route)) await this.window.close();
    restoreFolder(this.home, state);
    if (isInWindowProcess(route)) await this.#openWindow();
  }

  async #openWindow(): Promise<void> {
    const addresses = this.#ensembles.map(({ address }) => address);
    this.window = await BackendWindow.open(this.home, addresses);
  }
}
