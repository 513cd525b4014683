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

export async function readHelixCluster(tree: LensTree): Promise<HelixClusterState> {
  const readLeader = async () =>
    tree.live && (await tree.readLeader('CONTROLLER/LEADER', (path) => readHelixRecord(tree.decisive, path)));
  const leader = await readLeader();
  const pause = await readHelixRecord(tree, 'CONTROLLER/PAUSE');
  const maintenance = await readHelixRecord(tree, 'CONTROLLER/MAINTENANCE');
  const [name = 'CLUSTER'] = (await tree.listChildren('CONFIGS/CLUSTER')) ?? [];
  const live = await tree.live?.listChildren('LIVEINSTANCES');
  const liveNames = live && new Set(live);
  const configured = await tree.listChildren('CONFIGS/PARTICIPANT');
  const instances = await tree.mapConcurrently(configured, (each) => readInstance(tree, each, liveNames));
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
  const config = await readHelixRecord(tree, path);
  const live = liveNames && (liveNames.has(name) ? await readHelixRecord(tree, `LIVEINSTANCES/${name}`) : null);
  const history = live === null ? await readHelixRecord(tree, `INSTANCES/${name}/HISTORY`) : null;
  const isMarkedOffline = (asInteger(history?.simple.get('LAST_OFFLINE_TIME')) ?? -1) > 0;
  const messages = await tree.listChildren(`INSTANCES/${name}/MESSAGES`);
  const transitions: HelixRecord[] = [];
  for (const id of live == null ? [] : (messages ?? []).slice(0, MAX_MESSAGES_PER_INSTANCE)) {
    const message = await readHelixRecord(tree, `INSTANCES/${name}/MESSAGES/${id}`);
    if (
      message?.simple.get('MSG_TYPE') === 'STATE_TRANSITION' &&
      message.simple.get('TGT_SESSION_ID') === live?.simple.get('SESSION_ID')
    )
      transitions.push(message);
  }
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
  return tree.mapConcurrently(await tree.listChildren('IDEALSTATES'), async (name) => {
    const ideal = await readHelixRecord(tree, `IDEALSTATES/${name}`);
    const modelName = ideal?.simple.get('STATE_MODEL_DEF_REF') ?? '';
    // Resources of the task framework are jobs, which have no replicas to check.
    if (ideal == null || modelName === 'Task') return null;
    const hasView = ideal.simple.get('EXTERNAL_VIEW_DISABLED') !== 'true';
    const view = hasView ? await readHelixRecord(tree, `EXTERNALVIEW/${name}`) : undefined;
    if (modelName !== '' && !models.has(modelName)) models.set(modelName, readStateModel(tree, modelName));
    return { name, ideal, view, model: await models.get(modelName) };
  });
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
