/** Starts the servers that all windows of a test share. Each window works on its own subtree. */

import { startApacheEnsemble, startApacheStandalone } from '../../support/apache.ts';
import { startEmbeddedEnsemble, startEmbeddedStandalone, type ServerGroupHandle } from '../../support/embedded.ts';
import { startFakeKeeper, type KeeperReleaseName } from '../../support/keeper.ts';
import { findPrerequisite } from '../../support/requirements.ts';

export interface ModelServers {
  readonly ports: readonly number[];
  readonly leaderPort: number;
  readonly isKeeper: boolean;
  readonly canRemoveWatches: boolean;
  stop(): Promise<void>;
}

/** No server is killed, so nothing needs to reach the disk. */
const OPTIONS = { jvm: ['-Dzookeeper.forceSync=no'], config: { syncLimit: '60' } };

async function describeGroup(group: ServerGroupHandle): Promise<ModelServers> {
  const leader = await group.leader();
  return {
    ports: group.servers.map(({ clientPort }) => clientPort),
    leaderPort: leader.clientPort,
    isKeeper: false,
    canRemoveWatches: leader.kind === 'embedded' || !findPrerequisite('zookeeper')?.version.startsWith('3.4.'),
    stop: () => group.stopAll(),
  };
}

async function startKeeper(release: KeeperReleaseName): Promise<ModelServers> {
  const keeper = await startFakeKeeper(release);
  const { port } = keeper.members[0]!;
  return {
    ports: [port],
    leaderPort: port,
    isKeeper: true,
    canRemoveWatches: release === 'new',
    stop: () => keeper.stopAll(),
  };
}

const SERVER_KINDS: Readonly<Record<string, () => Promise<ModelServers>>> = {
  embedded: () => startEmbeddedEnsemble({ ...OPTIONS, servers: 3 }).then(describeGroup),
  'embedded-standalone': () => startEmbeddedStandalone(OPTIONS).then(describeGroup),
  apache: () => startApacheStandalone(OPTIONS).then(describeGroup),
  'apache-ensemble': () => startApacheEnsemble({ ...OPTIONS, servers: 3 }).then(describeGroup),
  keeper: () => startKeeper('new'),
  'keeper-old': () => startKeeper('old'),
};

/** Starts the servers that ZOOSCOPE_MODEL_SERVER names, or those of `defaultKind`. */
export function startModelServers(defaultKind: string): Promise<ModelServers> {
  const kind = process.env['ZOOSCOPE_MODEL_SERVER'] ?? defaultKind;
  const start = SERVER_KINDS[kind];
  if (start === undefined) throw new Error(`Unknown server "${kind}". Use ${Object.keys(SERVER_KINDS).join(', ')}.`);
  return start();
}
