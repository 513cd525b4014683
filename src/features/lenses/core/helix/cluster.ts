/** Reads a Helix cluster. The paths follow Helix's PropertyPathBuilder. */

import { asInteger } from '../kit/fields.ts';
import type { ZnodeLookupResult } from '../kit/reader.ts';
import type { LensTree } from '../kit/tree.ts';
import { readHelixRecord, type HelixRecord } from './records.ts';

/**
 * The maximum number of Helix messages that are read for each instance. Message names are random, so the first few
 * messages are a representative sample of a long queue.
 */
const MAX_MESSAGES_PER_INSTANCE = 20;

export interface HelixInstance {
  readonly name: string;
  readonly path: string;
  /** The instance's znode in LIVEINSTANCES. */
  readonly live: ZnodeLookupResult<HelixRecord>;
  readonly isDisabled: boolean;
  /**
   * How long the instance has been offline. Null if it is live, or if the controller has not yet recorded it as
   * offline.
   */
  readonly offlineMs: number | null;
  readonly messageCount: number | undefined;
  /** A sample of the state transitions that the instance's current session has not completed. */
  readonly transitions: readonly HelixRecord[];
}

export interface HelixStateModel {
  /**
   * The Helix states in which a replica is active, in order of priority. The highest state, such as MASTER, comes
   * first.
   */
  readonly activeStates: readonly string[];
  /** The maximum number of replicas that can be in the `activeStates`. */
  readonly maxReplicas: number;
}

export interface HelixResource {
  readonly name: string;
  readonly ideal: HelixRecord;
  readonly view: ZnodeLookupResult<HelixRecord>;
  readonly model: HelixStateModel | undefined;
}

export interface HelixClusterState {
  readonly name: string;
  readonly leader: ZnodeLookupResult<HelixRecord>;
  readonly pause: ZnodeLookupResult<HelixRecord>;
  readonly maintenance: ZnodeLookupResult<HelixRecord>;
  /** The names of the live instances, or undefined if they could not be listed. */
  readonly liveNames: ReadonlySet<string> | undefined;
  readonly instances: readonly HelixInstance[];
  readonly resources: readonly HelixResource[];
}

/** The usual number of requests for an instance or a resource. */
const REQUESTS_PER_RECORD = 4;

export async function readHelixCluster(tree: LensTree): Promise<HelixClusterState> {
  const readLeader = async () =>
    tree.live && (await tree.readLeader('CONTROLLER/LEADER', (path) => readHelixRecord(tree.decisive, path)));
  const [leader, pause, maintenance, [name = 'CLUSTER'] = [], live, configured] = await Promise.all([
    readLeader(),
    readHelixRecord(tree, 'CONTROLLER/PAUSE'),
    readHelixRecord(tree, 'CONTROLLER/MAINTENANCE'),
    tree.listChildren('CONFIGS/CLUSTER'),
    tree.live?.listChildren('LIVEINSTANCES'),
    tree.listChildren('CONFIGS/PARTICIPANT'),
    // The reader keeps this list for `readResources`.
    tree.listChildren('IDEALSTATES'),
  ]);
  const liveNames = live && new Set(live);
  const instances = await tree.mapConcurrently(
    configured,
    (each) => readInstance(tree, each, liveNames),
    REQUESTS_PER_RECORD,
  );
  const resources = await readResources(tree);
  // If the cluster had no leading controller at the first read, read again. A standby controller takes over very
  // quickly.
  return { name, leader: leader ?? (await readLeader()), pause, maintenance, liveNames, instances, resources };
}

async function readInstance(
  tree: LensTree,
  name: string,
  liveNames: HelixClusterState['liveNames'],
): Promise<HelixInstance> {
  const path = tree.path(`CONFIGS/PARTICIPANT/${name}`);
  const [config, live, messages] = await Promise.all([
    readHelixRecord(tree, path),
    liveNames && (liveNames.has(name) ? readHelixRecord(tree, `LIVEINSTANCES/${name}`) : null),
    tree.listChildren(`INSTANCES/${name}/MESSAGES`),
  ]);
  const history = live === null ? await readHelixRecord(tree, `INSTANCES/${name}/HISTORY`) : null;
  const isMarkedOffline = (asInteger(history?.simple.get('LAST_OFFLINE_TIME')) ?? -1) > 0;
  const records = await tree.mapConcurrently(live == null ? [] : messages?.slice(0, MAX_MESSAGES_PER_INSTANCE), (id) =>
    readHelixRecord(tree, `INSTANCES/${name}/MESSAGES/${id}`),
  );
  const transitions = records.filter(
    ({ simple }) =>
      simple.get('MSG_TYPE') === 'STATE_TRANSITION' && simple.get('TGT_SESSION_ID') === live?.simple.get('SESSION_ID'),
  );
  return {
    name,
    path,
    live,
    isDisabled: config?.simple.get('HELIX_ENABLED') === 'false',
    // Compute the offline time from the znode's mtime. The LAST_OFFLINE_TIME field is less reliable, because it depends
    // on the controller's clock.
    offlineMs: isMarkedOffline ? (history?.unchangedMs ?? null) : null,
    messageCount: messages?.length,
    transitions,
  };
}

async function readResources(tree: LensTree): Promise<HelixResource[]> {
  const models = new Map<string, Promise<HelixStateModel | undefined>>();
  const readResource = async (name: string): Promise<HelixResource | null> => {
    const ideal = await readHelixRecord(tree, `IDEALSTATES/${name}`);
    const modelName = ideal?.simple.get('STATE_MODEL_DEF_REF') ?? '';
    // Resources of the task framework are jobs, which have no replicas to check.
    if (ideal == null || modelName === 'Task') return null;
    const hasView = ideal.simple.get('EXTERNAL_VIEW_DISABLED') !== 'true';
    if (modelName !== '' && !models.has(modelName)) models.set(modelName, readStateModel(tree, modelName));
    const [view, model] = await Promise.all([
      hasView ? readHelixRecord(tree, `EXTERNALVIEW/${name}`) : undefined,
      models.get(modelName),
    ]);
    return { name, ideal, view, model };
  };
  return tree.mapConcurrently(await tree.listChildren('IDEALSTATES'), readResource, REQUESTS_PER_RECORD);
}

async function readStateModel(tree: LensTree, name: string): Promise<HelixStateModel | undefined> {
  const record = await readHelixRecord(tree, `STATEMODELDEFS/${name}`);
  if (record == null) return undefined;
  const idle = [record.simple.get('INITIAL_STATE'), 'OFFLINE', 'DROPPED', 'ERROR'];
  const activeStates = (record.lists.get('STATE_PRIORITY_LIST') ?? []).filter((state) => !idle.includes(state));
  // Each state's `count` limits the replicas in that state. It is a number, -1 for an intermediate state, "R" for the
  // resource's replica count, or "N" for the number of instances.
  const counts = activeStates.map((state) => asInteger(record.maps.get(`${state}.meta`)?.get('count')) ?? Infinity);
  const maxReplicas = counts.reduce((sum, count) => sum + Math.max(0, count), 0);
  return activeStates.length === 0 ? undefined : { activeStates, maxReplicas };
}
