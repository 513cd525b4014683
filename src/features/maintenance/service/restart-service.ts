/** Runs the rolling restarts that the window starts. A run uses its own sessions, never the connection's. */

import { getNetworkKey, type AccessSettings } from '#app/connections/contract/access.ts';
import type { SharedBackendServices } from '#app/backend/service/service-graph.ts';
import type { TaskGroup } from '#app/shared/service/shell/tasks.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError } from '#core/model/errors.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import type { RestartPlan } from '../contract.ts';
import { isRunActive, isRunFinished, type RestartRun, type RestartSettings } from '../contract/restart-run.ts';
import type { EnsembleObservation } from '../core/observation.ts';
import { restartMessages } from '../core/restart-messages.ts';
import {
  getEnsembleIdentity,
  listMembersToRestart,
  listOfflineObserverIds,
  planRestart,
  type RestartPlanOptions,
} from '../core/restart-plan.ts';
import { decideStopVerdict, describeFailedChecks } from '../core/stop-verdict.ts';
import { createConnectionProbe } from './ensemble-probe.ts';
import { areServersLocal, restartLocalServer } from './local-restart.ts';
import type { MaintenanceFolder, MaintenancePorts } from './ports.ts';
import { RestartError } from './restart-step.ts';
import { loadRestartRun, observeMembers, requireKnownStates } from './restart-store.ts';
import {
  applySettings,
  checkCommandScopes,
  createRestartRun,
  discardEarlierCommands,
  lockEnsemble,
  RollingRestart,
} from './rolling-restart.ts';

/** Opens the folder of an ensemble. Ensembles in different Kubernetes clusters often have identical members. */
export function openEnsembleFolder(
  ports: MaintenancePorts,
  observation: EnsembleObservation,
  access: AccessSettings | undefined,
): MaintenanceFolder {
  // Several proxies can lead to one ensemble, and must share its lock.
  const network = access?.kubernetes === undefined ? undefined : getNetworkKey({ ...access, addresses: [] });
  return ports.openFolder(`${network ?? ''} ${getEnsembleIdentity(observation)}`);
}

/**
 * Opens the folder for a rolling restart. An unfinished run may be in a folder that is named after the saved settings,
 * in which the Kubernetes context and namespace can be unset. It stays there, together with its commands.
 */
export async function openRestartFolder(
  ports: MaintenancePorts,
  observation: EnsembleObservation,
  access: AccessSettings | undefined,
  saved: AccessSettings | undefined,
): Promise<MaintenanceFolder> {
  const folder = openEnsembleFolder(ports, observation, access);
  if (saved?.kubernetes?.context !== null && saved?.kubernetes?.namespace !== null) return folder;
  const legacy = openEnsembleFolder(ports, observation, saved);
  // A damaged file counts as unfinished, so that the caller reports it or starts over.
  const isUnfinished = (each: MaintenanceFolder): Promise<boolean> =>
    loadRestartRun(each, observation).then(
      (run) => run !== null && !isRunFinished(run),
      () => true,
    );
  if ((await isUnfinished(folder)) || !(await isUnfinished(legacy))) return folder;
  // The current folder's lock excludes the other operations on this ensemble.
  return {
    ...legacy,
    lock: async () => ((await legacy.isLocked()) ? null : folder.lock()),
    isLocked: async () => (await legacy.isLocked()) || folder.isLocked(),
  };
}

/** A task has the ID of its connection. It ends when the run has released its lock. */
const RESTARTS: TaskGroup<RollingRestart> = {};

export class RestartService {
  readonly #app: SharedBackendServices;
  readonly #ports: MaintenancePorts;
  /** The folder of each connection's ensemble, so that a run can be aborted while no server responds. */
  readonly #folders = new Map<string, MaintenanceFolder>();

  constructor(app: SharedBackendServices, ports: MaintenancePorts) {
    this.#app = app;
    this.#ports = ports;
    app.connections.onClosed((connectionId) => this.#folders.delete(connectionId));
  }

  async plan(
    connectionId: string,
    options: RestartPlanOptions,
    signal: CancelSignal | undefined,
  ): Promise<RestartPlan> {
    const active = this.#findTask(connectionId)?.controller?.run;
    const plan: RestartPlan = { steps: [], problem: null, isLocal: false, run: active ?? null, isBusyElsewhere: false };
    if (active !== undefined) return plan;
    try {
      const { observation, folder, access } = await this.#observe(connectionId, signal);
      const members = listMembersToRestart(observation.members, options);
      plan.steps = planRestart(members);
      plan.offlineObservers = listOfflineObserverIds(observation.members);
      plan.isLocal = await areServersLocal(this.#ports, plan.steps, access);
      plan.isBusyElsewhere = await folder.isLocked();
      const run = await loadRestartRun(folder, observation);
      if (run !== null && isRunActive(run) && !plan.isBusyElsewhere) run.state = 'interrupted';
      if (run !== null && !isRunFinished(run)) plan.run = run;
      requireKnownStates(members);
      const { verdict, checks } = decideStopVerdict(observation, BigInt(plan.steps[0]?.serverId ?? 0));
      if (verdict !== 'safe') plan.problem = describeFailedChecks(checks);
    } catch (error) {
      if (!(error instanceof RestartError || error instanceof UsageError) || typeof error.text === 'string')
        throw error;
      plan.problem = error.text;
    }
    return plan;
  }

  /** @throws UsageError if the run cannot begin. Later failures are part of the run's state. */
  async start(connectionId: string, settings: RestartSettings, resume: boolean): Promise<void> {
    try {
      // A run that has just reported its end may not have released its lock yet.
      const previous = this.#findTask(connectionId);
      if (previous?.controller !== undefined && !isRunActive(previous.controller.run)) await previous.ended;
      const { observation, folder, access } = await this.#observe(connectionId, undefined);
      const lock = await lockEnsemble(folder);
      try {
        const run = resume ? await loadRestartRun(folder, observation) : createRestartRun(observation, settings);
        if (run === null || isRunFinished(run))
          throw new UsageError('MaintenanceRefused', restartMessages.nothingToResume());
        if (settings.method === 'local' && !(await areServersLocal(this.#ports, run.steps, access)))
          throw new UsageError('MaintenanceRefused', restartMessages.notLocal({ id: run.steps[0]?.serverId ?? '' }));
        if (resume) applySettings(run, settings);
        checkCommandScopes(run, { access, servers: this.#app.connections.get(connectionId).servers });
        if (!resume) await discardEarlierCommands(folder);
        this.#execute(connectionId, folder, run, lock);
      } catch (error) {
        await lock.release();
        throw error;
      }
    } catch (error) {
      throw error instanceof RestartError ? new UsageError('MaintenanceRefused', error.text) : error;
    }
  }

  pause(connectionId: string, on: boolean): void {
    this.#findTask(connectionId)?.controller?.setPausing(on);
  }

  async abort(connectionId: string): Promise<void> {
    await this.#findTask(connectionId)?.cancel();
    const folder = this.#folders.get(connectionId);
    if (folder === undefined) throw new UsageError('MaintenanceRefused', restartMessages.nothingToResume());
    const lock = await lockEnsemble(folder);
    try {
      const run = await loadRestartRun(folder, { leaderZxid: null });
      if (run !== null && !isRunFinished(run))
        await this.#createRestart(connectionId, folder, run, createCancelSource().signal).abort();
    } finally {
      await lock.release();
    }
  }

  async #observe(connectionId: string, signal: CancelSignal | undefined) {
    const connection = this.#app.connections.get(connectionId);
    const { access } = connection.routeSettings;
    const observation = await observeMembers(createConnectionProbe(this.#app, connection), signal);
    const folder = await openRestartFolder(this.#ports, observation, access, connection.profile.access);
    this.#folders.set(connectionId, folder);
    return { observation, folder, access };
  }

  #createRestart(connectionId: string, folder: MaintenanceFolder, run: RestartRun, signal: CancelSignal) {
    const probe = createConnectionProbe(this.#app, this.#app.connections.get(connectionId));
    const onChange = (): void => {
      this.#findTask(connectionId)?.setProgress(
        run.steps.filter(({ phase }) => phase === 'done').length / run.steps.length,
      );
      this.#app.emit('maintenance.restartChanged', { connectionId, run });
    };
    const restartLocal = restartLocalServer.bind(null, this.#ports);
    return new RollingRestart({ probe, folder, signal, restartLocal, onChange }, run);
  }

  #execute(connectionId: string, folder: MaintenanceFolder, run: RestartRun, lock: { release(): Promise<void> }): void {
    const { connections, tasks, ports } = this.#app;
    const title = restartMessages.taskTitle({ name: connections.get(connectionId).profile.name });
    const task = tasks.start({ title, group: RESTARTS, id: connectionId, connectionId });
    task.controller = this.#createRestart(connectionId, folder, run, task.signal);
    void task.controller
      .execute()
      .catch((error: unknown) => ports.logger.log('error', 'the rolling restart failed', { reason: String(error) }))
      .then(() => lock.release())
      .finally(task.end);
  }

  #findTask(connectionId: string) {
    return this.#app.tasks.find(RESTARTS, connectionId);
  }
}
