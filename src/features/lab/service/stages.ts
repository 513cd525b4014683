/**
 * Manages the lab sessions of local ensembles and handles the `lab.*` calls. Operations on one lab session run one at a
 * time, and no server keeps running after its proxy has closed.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { CommandName } from '../../../app/contract/contract.ts';
import { HEAD_FORMS, type Step } from '../core/script/forms.ts';
import { parseScript } from '../core/script/parse.ts';
import { WALKTHROUGH_GUEST } from '../core/walkthroughs/walkthrough.ts';
import { createCancel } from '../../../core/tasks/cancel.ts';
import type { HandlersOf } from '../../../app/service/context.ts';
import type { LocalServerStart } from '../../local-ensemble/service/ports.ts';
import type { EnsembleController } from '../../local-ensemble/service/ensemble-controller.ts';
import { resetStage } from './reset.ts';
import { runScript } from './run-script.ts';
import { Stage, stepFailed, type StageParts } from './stage.ts';

type StageHandlers = HandlersOf<Extract<CommandName, `lab.${string}`>>;

/** The operations that the Lab needs from the service that manages local ensembles. */
export interface StageKeeper {
  partsOf(labId: string): Promise<StageParts>;
  start(labId: string): Promise<unknown>;
  stop(labId: string): Promise<unknown>;
  /** Reports that servers may have been added or removed. */
  changed(labId: string): Promise<void>;
}

/**
 * `name follower` picks an unnamed server. So if a script names servers, release the names from earlier scripts that it
 * does not rely on.
 */
function forgetNames({ names }: Stage, steps: readonly Step[]): void {
  if (!steps.some(({ form }) => form === 'name')) return;
  for (const name of names.keys()) {
    const uses = ({ who, others }: Step): boolean => [...who, ...others].includes(name);
    const first = steps.find((step) => step.name === name || uses(step));
    if (name !== WALKTHROUGH_GUEST && (first === undefined || !uses(first))) names.delete(name);
  }
}

export class Stages implements EnsembleController {
  readonly #keeper: StageKeeper;
  readonly #open = new Map<string, Stage>();
  readonly #steps = new Map<string, { readonly n: number; readonly all: number }>();
  readonly #work = new Map<string, Map<Promise<unknown>, () => void>>();

  readonly handlers: StageHandlers = {
    'lab.open': ({ labId }, { signal }) => this.#inTurn(labId, signal, () => this.#begin(labId)),
    'lab.close': async ({ labId }) => {
      if (await this.close(labId)) await this.#keeper.start(labId);
      return null;
    },
    'lab.read': ({ labId, after }) => {
      const stage = this.#open.get(labId);
      const step = this.#steps.get(labId);
      return stage === undefined
        ? null
        : { state: { ...stage.state, ...(step && { step }) }, events: stage.seen.after(after) };
    },
    'lab.run': ({ labId, script }, { signal }) =>
      this.#inTurn(labId, signal, (within) => this.#run(labId, script, within)),
    'lab.reset': ({ labId, walkthrough }, { signal }) =>
      this.#inTurn(labId, signal, (within) => this.#reset(labId, walkthrough, within)),
  };

  constructor(keeper: StageKeeper) {
    this.#keeper = keeper;
  }

  has(labId: string): boolean {
    return this.#open.has(labId);
  }

  /**
   * Returns the start options for the servers of a lab session. They must not outlive the app, because they depend on
   * its proxy.
   */
  how(labId: string): Partial<LocalServerStart> {
    const stage = this.#open.get(labId);
    return stage === undefined ? {} : { stays: false, staged: (id) => stage.portsFor(id) };
  }

  /**
   * Cancels the running scripts of a lab session and stops its servers.
   *
   * @returns Whether a lab session was open.
   */
  async close(labId: string): Promise<boolean> {
    const work = [...(this.#work.get(labId) ?? [])];
    for (const [, cancel] of work) cancel();
    await Promise.allSettled(work.map(([done]) => done));
    const stage = this.#open.get(labId);
    if (stage === undefined) return false;
    await stage.close().finally(() => this.#open.delete(labId));
    await this.#keeper.changed(labId);
    return true;
  }

  async #begin(labId: string): Promise<void> {
    if (this.has(labId)) return;
    const parts = await this.#keeper.partsOf(labId);
    if (parts.run.shown().servers.length < 2)
      throw stepFailed('a server alone has nobody to talk to: make a local ensemble of three');
    await this.#keeper.stop(labId);
    this.#open.set(labId, new Stage(parts));
    await this.#keeper.start(labId);
  }

  async #run(labId: string, script: string, signal: CancelSignal): Promise<void> {
    const stage = this.#stage(labId);
    try {
      const steps = parseScript(script, [...stage.names.keys(), ...stage.actors.keys()]);
      const all = steps.filter(({ form }) => !HEAD_FORMS.includes(form)).length;
      let n = 1;
      forgetNames(stage, steps);
      this.#steps.set(labId, { n, all });
      for await (const { ok, line, text, note } of runScript(stage, steps, signal)) {
        if (!ok)
          throw stepFailed(steps.length > 1 ? `line ${line}: “${text}”: ${note}` : `the step “${text}”: ${note}`);
        this.#steps.set(labId, { n: Math.min(all, ++n), all });
      }
    } finally {
      this.#steps.delete(labId);
      // The observer that a walkthrough adds is temporary, so do not update the saved connection during a walkthrough.
      if (stage.beforeWalkthrough === null) await this.#keeper.changed(labId);
    }
  }

  #reset(labId: string, walkthrough: boolean, signal: CancelSignal): Promise<void> {
    return resetStage(this.#stage(labId), walkthrough, signal).finally(() => this.#keeper.changed(labId));
  }

  #stage(labId: string): Stage {
    const stage = this.#open.get(labId);
    if (stage === undefined) throw stepFailed('the lab is not open on this ensemble');
    return stage;
  }

  async #inTurn(labId: string, signal: CancelSignal, work: (signal: CancelSignal) => Promise<void>): Promise<null> {
    const waiting = this.#work.get(labId) ?? new Map<Promise<unknown>, () => void>();
    const source = createCancel(signal);
    const done = Promise.allSettled(waiting.keys()).then(() => work(source.signal));
    this.#work.set(
      labId,
      waiting.set(done, () => source.cancel()),
    );
    try {
      await done;
      return null;
    } finally {
      source.release();
      waiting.delete(done);
    }
  }
}
