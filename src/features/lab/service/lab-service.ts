/**
 * Manages the lab sessions of local ensembles, and handles the `lab.*` calls. Operations on one lab session run one at
 * a time. The servers of a lab session depend on the Lab's proxy, so they never keep running after that proxy has
 * closed.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { CommandName } from '#app/shared/contract/contract.ts';
import { labErrors } from '../core/messages.ts';
import { ENSEMBLE_SETUP_STEP_KINDS, type LabScriptStep } from '../core/script/grammar.ts';
import { parseLabScript } from '../core/script/parse.ts';
import { WALKTHROUGH_OBSERVER_NAME } from '../core/walkthroughs/walkthrough.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import type { CommandHandlersFor } from '#app/shared/service/context.ts';
import type { LocalServerStartOptions } from '../../local-ensemble/service/ports.ts';
import type { LocalEnsembleController } from '../../local-ensemble/service/ensemble-controller.ts';
import { resetLabSession } from './reset.ts';
import { runLabScript } from './run-script.ts';
import { LabSession, createLabStepError, type LabSessionDeps } from './lab-session.ts';

type LabHandlers = CommandHandlersFor<Extract<CommandName, `lab.${string}`>>;

/** The operations that the Lab needs from the service that manages local ensembles. */
export interface LabEnsembleProvider {
  getSessionDeps(ensembleId: string): Promise<LabSessionDeps>;
  start(ensembleId: string): Promise<unknown>;
  stop(ensembleId: string): Promise<unknown>;
  /** Reports that servers may have been added or removed. */
  changed(ensembleId: string): Promise<void>;
}

/**
 * Forgets the server names that earlier scripts defined and that this script does not use. This happens only if the
 * script has a `name` step, which gives a name to a server. A step such as `name follower` prefers a server without a
 * name, so leftover names would change its choice.
 */
function releaseUnusedNames({ names }: LabSession, steps: readonly LabScriptStep[]): void {
  if (!steps.some(({ form }) => form === 'name')) return;
  for (const name of names.keys()) {
    const uses = ({ who, others }: LabScriptStep): boolean => [...who, ...others].includes(name);
    const first = steps.find((step) => step.name === name || uses(step));
    if (name !== WALKTHROUGH_OBSERVER_NAME && (first === undefined || !uses(first))) names.delete(name);
  }
}

export class LabService implements LocalEnsembleController {
  readonly #provider: LabEnsembleProvider;
  readonly #open = new Map<string, LabSession>();
  readonly #steps = new Map<string, { readonly n: number; readonly all: number }>();
  readonly #work = new Map<string, Map<Promise<unknown>, () => void>>();

  readonly handlers: LabHandlers = {
    'lab.open': ({ ensembleId }, { signal }) =>
      this.#runExclusive(ensembleId, signal, () => this.#openSession(ensembleId)),
    'lab.close': async ({ ensembleId }) => {
      if (await this.close(ensembleId)) await this.#provider.start(ensembleId);
      return null;
    },
    'lab.read': ({ ensembleId, after }) => {
      const lab = this.#open.get(ensembleId);
      const step = this.#steps.get(ensembleId);
      return lab === undefined
        ? null
        : { state: { ...lab.state, ...(step && { step }) }, events: lab.observer.getEventsAfter(after) };
    },
    'lab.run': ({ ensembleId, script }, { signal }) =>
      this.#runExclusive(ensembleId, signal, (workSignal) => this.#run(ensembleId, script, workSignal)),
    'lab.reset': ({ ensembleId, walkthrough }, { signal }) =>
      this.#runExclusive(ensembleId, signal, (workSignal) => this.#reset(ensembleId, walkthrough, workSignal)),
  };

  constructor(provider: LabEnsembleProvider) {
    this.#provider = provider;
  }

  has(ensembleId: string): boolean {
    return this.#open.has(ensembleId);
  }

  /**
   * Returns the start options for the servers of a lab session. The servers must stop when the app exits, because they
   * depend on the app's proxy.
   */
  getStartOptions(ensembleId: string): Partial<LocalServerStartOptions> {
    const lab = this.#open.get(ensembleId);
    return lab === undefined ? {} : { stays: false, staged: (id) => lab.openServerPorts(id) };
  }

  /**
   * Cancels the running scripts of a lab session and stops its servers.
   *
   * @returns Whether a lab session was open.
   */
  async close(ensembleId: string): Promise<boolean> {
    const work = [...(this.#work.get(ensembleId) ?? [])];
    for (const [, cancel] of work) cancel();
    await Promise.allSettled(work.map(([done]) => done));
    const lab = this.#open.get(ensembleId);
    if (lab === undefined) return false;
    await lab.close().finally(() => this.#open.delete(ensembleId));
    await this.#provider.changed(ensembleId);
    return true;
  }

  async #openSession(ensembleId: string): Promise<void> {
    if (this.has(ensembleId)) return;
    const deps = await this.#provider.getSessionDeps(ensembleId);
    if (deps.run.getStatus().servers.length < 2) throw createLabStepError(labErrors.standalone());
    await this.#provider.stop(ensembleId);
    this.#open.set(ensembleId, new LabSession(deps));
    await this.#provider.start(ensembleId);
  }

  async #run(ensembleId: string, script: string, signal: CancelSignal): Promise<void> {
    const lab = this.#getSession(ensembleId);
    try {
      const steps = parseLabScript(script, [...lab.names.keys(), ...lab.actors.keys()]);
      const all = steps.filter(({ form }) => !ENSEMBLE_SETUP_STEP_KINDS.includes(form)).length;
      let n = 1;
      releaseUnusedNames(lab, steps);
      this.#steps.set(ensembleId, { n, all });
      for await (const { ok, line, text, note, noteKeyed } of runLabScript(lab, steps, signal)) {
        const cause = noteKeyed ?? note;
        if (!ok)
          throw createLabStepError(
            steps.length > 1 ? labErrors.atLine({ line, text, cause }) : labErrors.atStep({ text, cause }),
          );
        this.#steps.set(ensembleId, { n: Math.min(all, ++n), all });
      }
    } finally {
      this.#steps.delete(ensembleId);
      // Report possible membership changes, so that the saved connection is updated. Skip this during a walkthrough,
      // because the observer that a walkthrough adds is only temporary.
      if (lab.beforeWalkthrough === null) await this.#provider.changed(ensembleId);
    }
  }

  #reset(ensembleId: string, walkthrough: boolean, signal: CancelSignal): Promise<void> {
    return resetLabSession(this.#getSession(ensembleId), walkthrough, signal).finally(() =>
      this.#provider.changed(ensembleId),
    );
  }

  #getSession(ensembleId: string): LabSession {
    const lab = this.#open.get(ensembleId);
    if (lab === undefined) throw createLabStepError(labErrors.notOpen());
    return lab;
  }

  async #runExclusive(
    ensembleId: string,
    signal: CancelSignal,
    work: (signal: CancelSignal) => Promise<void>,
  ): Promise<null> {
    const waiting = this.#work.get(ensembleId) ?? new Map<Promise<unknown>, () => void>();
    const source = createCancelSource(signal);
    const done = Promise.allSettled(waiting.keys()).then(() => work(source.signal));
    this.#work.set(
      ensembleId,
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
