/** Holds the local servers and ensembles that this app created, and provides the actions on them. */

import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { ApacheFound, EngineName, Lab, LabFiles, LabOptions, LabServer } from '../contract.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { windowShown } from '../../../app/view/base/window-shown.ts';
import { backend, failureOf } from '../../../app/view/stores/backend.ts';
import { DEFAULT_LAYOUT, loadLayout, saveLayout } from '../../../app/view/stores/layout.ts';
import { deleteEntry, setEntry } from '../../../app/view/stores/map-ref.ts';

/** The options that the one-click buttons use. */
export const DEFAULT_OPTIONS: LabOptions = {
  name: null,
  servers: 3,
  observers: 0,
  clientPort: null,
  engine: 'embedded',
  zookeeper: null,
  stays: false,
  sampleTree: true,
};

/** The codes of the startup errors that the server list already shows. */
const IN_LIST: ReadonlySet<string> = new Set(['LocalServerFailed', 'PortTaken', 'NoZooKeeper', 'NoJava']);

/** Whether the server list already shows this error, so that no toast is needed. */
export function isSaidInList(thrown: unknown): boolean {
  return IN_LIST.has(failureOf(thrown).code);
}

export type ServerAction =
  'startServer' | 'stopServer' | 'killServer' | 'restartServer' | 'pauseServer' | 'resumeServer';

/** Creates the backend actions for local ensembles. An action that changes an ensemble also stores its new state. */
function labCalls(take: (lab: Lab) => Lab, drop: (labId: string) => void) {
  return {
    /**
     * Starts the ensemble.
     *
     * @throws ApiError
     */
    run: async (labId: string): Promise<Lab> => take(await backend().call('localEnsemble.start', { labId })),
    /**
     * Stops the ensemble.
     *
     * @throws ApiError
     */
    stop: async (labId: string): Promise<Lab> => take(await backend().call('localEnsemble.stop', { labId })),
    /**
     * Starts, stops, kills, restarts, pauses or resumes one server.
     *
     * @throws ApiError
     */
    serverDo: async (action: ServerAction, labId: string, serverId: number): Promise<Lab> =>
      take(await backend().call(`localEnsemble.${action}`, { labId, serverId })),
    /**
     * Sets whether the servers keep running after the app exits.
     *
     * @throws ApiError
     */
    setStays: async (labId: string, stays: boolean): Promise<Lab> =>
      take(await backend().call('localEnsemble.setStays', { labId, stays })),
    /**
     * Sets the server implementation.
     *
     * @param zookeeper The Apache ZooKeeper directory, or null to detect it.
     * @throws ApiError
     */
    setEngine: async (labId: string, engine: EngineName, zookeeper: string | null): Promise<Lab> =>
      take(await backend().call('localEnsemble.setEngine', { labId, engine, zookeeper })),
    /**
     * Searches for Apache ZooKeeper and Java.
     *
     * @param zookeeper The directory that the user selected, or null to detect it.
     * @throws ApiError
     */
    findApache: (zookeeper: string | null): Promise<ApacheFound> =>
      backend().call('localEnsemble.findApache', { zookeeper }),
    /**
     * Reads a server's log and configuration.
     *
     * @throws ApiError
     */
    files: (labId: string, serverId: number): Promise<LabFiles> =>
      backend().call('localEnsemble.files', { labId, serverId }),
    /**
     * Deletes the ensemble and its data.
     *
     * @param typedName The name that the user typed as confirmation.
     * @throws ApiError
     */
    async remove(labId: string, typedName: string): Promise<void> {
      await backend().call('localEnsemble.remove', { labId, typedName });
      drop(labId);
    },
  };
}

/**
 * For an ensemble with demo clients, adds a `/readme` tab next to the Overview, unless the user already has a saved
 * layout.
 */
function layOutReadme({ clients, profileId }: Lab): void {
  if (clients !== true || profileId === '' || loadLayout(profileId) !== DEFAULT_LAYOUT) return;
  saveLayout(profileId, { ...DEFAULT_LAYOUT, tabs: ['overview', '/readme'], active: 'overview', recent: ['/readme'] });
}

/**
 * Returns `base`, with a number appended if that name is taken.
 *
 * @param base The default name in the user's language.
 */
function freeName(labs: readonly Lab[], base: string): string {
  const taken = new Set(labs.map(({ name }) => name));
  for (let number = 1; ; number++) {
    const name = number === 1 ? base : `${base} ${number}`;
    if (!taken.has(name)) return name;
  }
}

export const useLocalEnsemblesStore = defineStore('lab', () => {
  const { t } = useText();
  const byId = shallowRef<ReadonlyMap<string, Lab>>(new Map());
  const labs = computed(() => [...byId.value.values()]);
  /** The options of the ensemble that is being created, or null. */
  const creating = shallowRef<LabOptions | null>(null);
  let viewers = 0;

  function take(lab: Lab): Lab {
    if (!byId.value.has(lab.labId)) layOutReadme(lab);
    setEntry(byId, lab.labId, lab);
    return lab;
  }

  function drop(labId: string): void {
    deleteEntry(byId, labId);
  }

  /**
   * Subscribes to backend events and loads the list of ensembles.
   *
   * @throws ApiError
   */
  async function start(): Promise<void> {
    backend().on('localEnsemble.changed', take);
    backend().on('localEnsemble.removed', ({ labId }) => drop(labId));
    // The backend forgets the subscription when the link is lost, so subscribe again after a reconnect.
    backend().onLinkState((link) => {
      if (link.kind === 'open' && viewers > 0 && windowShown.value) askRoles(true);
    });
    for (const lab of await backend().call('localEnsemble.list', {})) take(lab);
  }

  function askRoles(on: boolean): void {
    // Errors are ignored, because the only effect is that the displayed roles are less current.
    void backend()
      .call('localEnsemble.watch', { on })
      .catch(() => undefined);
  }

  /** Makes the backend poll the server roles until `unsubscribe` is called. */
  function look(): void {
    if (++viewers === 1 && windowShown.value) askRoles(true);
  }

  function leave(): void {
    if (--viewers === 0) askRoles(false);
  }
  watch(windowShown, (shown) => {
    if (viewers > 0) askRoles(shown);
  });

  /**
   * Creates an ensemble and waits until its servers accept clients.
   *
   * @param options If the name is null, an unused name is generated.
   * @throws ApiError
   */
  async function create(options: LabOptions): Promise<Lab> {
    creating.value = options;
    const name =
      options.name ??
      freeName(labs.value, t(options.servers === 1 ? 'localEnsemble.serverName' : 'localEnsemble.ensembleName'));
    try {
      return take(await backend().call('localEnsemble.create', { ...options, name }));
    } finally {
      creating.value = null;
    }
  }

  /**
   * Finds a server in the local ensemble of a profile by its client address.
   *
   * @param address The address as `host:port`.
   */
  function serverAt(profileId: string, address: string): { readonly lab: Lab; readonly server: LabServer } | null {
    const lab = labs.value.find((each) => each.profileId === profileId);
    const server = lab?.servers.find(({ clientPort }) => address === `127.0.0.1:${clientPort}`);
    return lab === undefined || server === undefined ? null : { lab, server };
  }

  return { labs, byId, creating, start, look, leave, create, serverAt, ...labCalls(take, drop) };
});
