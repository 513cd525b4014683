/** Holds the local servers and ensembles that this app created, and provides the actions on them. */

import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import type {
  ApacheInstallationSearchReport,
  LocalServerEngineName,
  LocalEnsembleStatus,
  LocalServerConfigAndLog,
  LocalEnsembleOptions,
  LocalServerStatus,
} from '../contract.ts';
import { translateDefaultLocalName } from '#app/shared/view/i18n/default-local-names.ts';
import { getBackend, toUiFailure } from '#app/shared/view/stores/backend.ts';
import { deleteFromMapRef, setInMapRef } from '#app/shared/view/stores/map-ref.ts';
import { useServerRolePolling } from './use-server-role-polling.ts';

/** The default options, used by the buttons that create a local ensemble with one click. */
export const DEFAULT_LOCAL_ENSEMBLE_OPTIONS: LocalEnsembleOptions = {
  name: null,
  servers: 3,
  observers: 0,
  clientPort: null,
  engine: 'embedded',
  zookeeper: null,
  stays: false,
  sampleTree: true,
};

/** ZooKeeper's default client port. The further servers of a local ensemble use the ports that follow it. */
export const STANDARD_CLIENT_PORT = 2181;

/** The codes of the startup errors that the server list already shows. */
const CODES_SHOWN_IN_LIST: ReadonlySet<string> = new Set(['LocalServerFailed', 'PortTaken', 'NoZooKeeper', 'NoJava']);

/** Whether the server list already shows this error, so that no toast is needed. */
export function isErrorShownInServerList(thrown: unknown): boolean {
  return CODES_SHOWN_IN_LIST.has(toUiFailure(thrown).code);
}

export type LocalServerAction =
  'startServer' | 'stopServer' | 'killServer' | 'restartServer' | 'pauseServer' | 'resumeServer';

/** The read-only backend calls. They do not change the store. */
const ensembleQueries = {
  /**
   * Searches for Apache ZooKeeper and Java.
   *
   * @param zookeeper The directory that the user selected, or null to detect it.
   * @throws ApiError
   */
  findApache: (zookeeper: string | null): Promise<ApacheInstallationSearchReport> =>
    getBackend().call('localEnsemble.findApache', { zookeeper }),
  /**
   * Reads a server's log and configuration.
   *
   * @throws ApiError
   */
  readServerFiles: (ensembleId: string, serverId: number): Promise<LocalServerConfigAndLog> =>
    getBackend().call('localEnsemble.files', { ensembleId, serverId }),
};

/** Creates the backend actions for local ensembles. An action that changes an ensemble also stores its new state. */
function createEnsembleActions(
  storeEnsemble: (ensemble: LocalEnsembleStatus) => LocalEnsembleStatus,
  removeEnsemble: (ensembleId: string) => void,
  getStoredName: (ensembleId: string) => string,
) {
  return {
    /**
     * Starts the ensemble.
     *
     * @throws ApiError
     */
    startEnsemble: async (ensembleId: string): Promise<LocalEnsembleStatus> =>
      storeEnsemble(await getBackend().call('localEnsemble.start', { ensembleId })),
    /**
     * Stops the ensemble.
     *
     * @throws ApiError
     */
    stop: async (ensembleId: string): Promise<LocalEnsembleStatus> =>
      storeEnsemble(await getBackend().call('localEnsemble.stop', { ensembleId })),
    /**
     * Starts, stops, kills, restarts, pauses or resumes one server.
     *
     * @throws ApiError
     */
    runServerAction: async (
      action: LocalServerAction,
      ensembleId: string,
      serverId: number,
    ): Promise<LocalEnsembleStatus> =>
      storeEnsemble(await getBackend().call(`localEnsemble.${action}`, { ensembleId, serverId })),
    /**
     * Sets whether the servers keep running after the app exits.
     *
     * @throws ApiError
     */
    setKeepRunning: async (ensembleId: string, stays: boolean): Promise<LocalEnsembleStatus> =>
      storeEnsemble(await getBackend().call('localEnsemble.setKeepRunning', { ensembleId, stays })),
    /**
     * Sets the server implementation.
     *
     * @param zookeeper The Apache ZooKeeper directory, or null to detect it.
     * @throws ApiError
     */
    setEngine: async (
      ensembleId: string,
      engine: LocalServerEngineName,
      zookeeper: string | null,
    ): Promise<LocalEnsembleStatus> =>
      storeEnsemble(await getBackend().call('localEnsemble.setEngine', { ensembleId, engine, zookeeper })),
    /**
     * Deletes the ensemble and its data.
     *
     * @param typedName The name that the user typed as confirmation.
     * @throws ApiError
     */
    async remove(ensembleId: string, typedName: string): Promise<void> {
      // The user types the displayed name, which may be a translation of the stored name.
      const storedName = getStoredName(ensembleId);
      const isMatch = typedName === translateDefaultLocalName(storedName);
      await getBackend().call('localEnsemble.remove', {
        ensembleId,
        typedName: isMatch ? storedName : typedName,
      });
      removeEnsemble(ensembleId);
    },
  };
}

/** Returns the default name in the user's language, with a number appended if that name is taken. */
function findUnusedName(ensembles: readonly LocalEnsembleStatus[], servers: number): string {
  const base = translateDefaultLocalName(servers === 1 ? 'Local server' : 'Local ensemble');
  const taken = new Set(ensembles.map(({ name }) => name));
  for (let number = 1; ; number++) {
    const name = number === 1 ? base : `${base} ${number}`;
    if (!taken.has(name)) return name;
  }
}

interface LocalServerMatch {
  readonly ensemble: LocalEnsembleStatus;
  readonly server: LocalServerStatus;
}

/**
 * Finds a server in the local ensemble of a profile by its client address.
 *
 * @param address The address as `host:port`.
 */
function findServer(
  ensembles: readonly LocalEnsembleStatus[],
  profileId: string,
  address: string,
): LocalServerMatch | null {
  const ensemble = ensembles.find((each) => each.profileId === profileId);
  const server = ensemble?.servers.find(({ clientPort }) => address === `127.0.0.1:${clientPort}`);
  return ensemble === undefined || server === undefined ? null : { ensemble, server };
}

export const useLocalEnsemblesStore = defineStore('localEnsembles', () => {
  const storedById = shallowRef<ReadonlyMap<string, LocalEnsembleStatus>>(new Map());
  /** The ensembles, with default names in the user's language. */
  const byId = computed<ReadonlyMap<string, LocalEnsembleStatus>>(
    () =>
      new Map([...storedById.value].map(([id, each]) => [id, { ...each, name: translateDefaultLocalName(each.name) }])),
  );
  const ensembles = computed(() => [...byId.value.values()]);
  /** The options of the ensemble that is being created, or null. */
  const creating = shallowRef<LocalEnsembleOptions | null>(null);
  const { subscribe, unsubscribe, resubscribeOnReconnect } = useServerRolePolling();

  function storeEnsemble(ensemble: LocalEnsembleStatus): LocalEnsembleStatus {
    setInMapRef(storedById, ensemble.ensembleId, ensemble);
    return ensemble;
  }

  function removeEnsemble(ensembleId: string): void {
    deleteFromMapRef(storedById, ensembleId);
  }

  /**
   * Subscribes to backend events and loads the list of ensembles.
   *
   * @throws ApiError
   */
  async function start(): Promise<void> {
    getBackend().on('localEnsemble.changed', storeEnsemble);
    getBackend().on('localEnsemble.removed', ({ ensembleId }) => removeEnsemble(ensembleId));
    resubscribeOnReconnect();
    for (const ensemble of await getBackend().call('localEnsemble.list', {})) storeEnsemble(ensemble);
  }

  /**
   * Creates an ensemble and waits until its servers accept clients.
   *
   * @param options If the name is null, an unused name is generated.
   * @throws ApiError
   */
  async function create(options: LocalEnsembleOptions): Promise<LocalEnsembleStatus> {
    creating.value = options;
    const name = options.name ?? findUnusedName(ensembles.value, options.servers);
    try {
      return storeEnsemble(await getBackend().call('localEnsemble.create', { ...options, name }));
    } finally {
      creating.value = null;
    }
  }

  const findServerByAddress = (profileId: string, address: string): LocalServerMatch | null =>
    findServer(ensembles.value, profileId, address);

  return {
    ensembles,
    byId,
    creating,
    start,
    subscribe,
    unsubscribe,
    create,
    findServerByAddress,
    ...ensembleQueries,
    ...createEnsembleActions(storeEnsemble, removeEnsemble, (id) => storedById.value.get(id)?.name ?? ''),
  };
});
