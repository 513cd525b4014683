/** Restarts the servers of local ensembles, which the app or `zooscope ensemble` runs on this machine. */

import { usesTunnelOrProxy, type AccessSettings } from '#app/connections/contract/access.ts';
import { UsageError } from '#core/model/errors.ts';
import { isLoopback } from '#core/model/server-address.ts';
import type { LocalEnsembleStatus } from '../../local-ensemble/contract.ts';
import type { LocalEnsembleService } from '../../local-ensemble/service/local-ensemble-service.ts';
import type { RestartStep } from '../contract/restart-run.ts';
import { restartMessages } from '../core/restart-messages.ts';
import type { MaintenancePorts } from './ports.ts';

/** Whether Zooscope runs every one of these servers. Through a tunnel, a loopback address means another machine. */
export async function areServersLocal(
  { localServers }: MaintenancePorts,
  steps: readonly RestartStep[],
  access: AccessSettings | undefined,
): Promise<boolean> {
  if (steps.length === 0 || (access !== undefined && usesTunnelOrProxy(access))) return false;
  for (const { host, port } of steps)
    if (!isLoopback(host) || port === null || !(await localServers.hasOwner(port))) return false;
  return true;
}

export async function restartLocalServer({ localServers }: MaintenancePorts, step: RestartStep): Promise<void> {
  if (step.port === null || !isLoopback(step.host) || !(await localServers.requestRestart(step.port)))
    throw new UsageError('MaintenanceRefused', restartMessages.notLocal({ id: step.serverId }));
}

/** Accepts restart requests for the servers of the app's local ensembles while those ensembles are running. */
export class LocalRestartListeners {
  readonly #ports: MaintenancePorts;
  readonly #ensembles: LocalEnsembleService;
  readonly #listeners = new Map<number, { readonly ensembleId: string; readonly close: () => Promise<void> }>();
  #isClosed = false;

  constructor(ports: MaintenancePorts, ensembles: LocalEnsembleService) {
    this.#ports = ports;
    this.#ensembles = ensembles;
  }

  update({ ensembleId, state, servers }: Pick<LocalEnsembleStatus, 'ensembleId' | 'state' | 'servers'>): void {
    const wanted = state === 'stopped' || this.#isClosed ? [] : servers;
    for (const [port, listener] of this.#listeners) {
      if (listener.ensembleId !== ensembleId || wanted.some(({ clientPort }) => clientPort === port)) continue;
      this.#listeners.delete(port);
      void listener.close();
    }
    for (const { id, clientPort } of wanted.filter((server) => !this.#listeners.has(server.clientPort))) {
      const restart = (): Promise<unknown> => this.#ensembles.runServerAction('restartServer', ensembleId, id);
      this.#listeners.set(clientPort, {
        ensembleId,
        close: this.#ports.localServers.acceptRequests(clientPort, restart),
      });
    }
  }

  /** Includes ensembles that kept running while the app was closed, and have reported no change since. */
  async refresh(): Promise<void> {
    for (const ensemble of await this.#ensembles.list()) this.update(ensemble);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#listeners.values()].map((listener) => listener.close()));
    this.#listeners.clear();
  }
}
