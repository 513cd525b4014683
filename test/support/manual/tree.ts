/** Creates the znodes and client sessions that the manual's examples refer to. */

import { connect, CreateMode, type ZooKeeper } from '../../../src/hosts/library/client.ts';
import { pathLineage } from '../../../src/core/model/zpath.ts';
import { ephemeral, many, node, type Scene } from '../products/scene.ts';
import { CANAL, WELL } from '../products/trees.ts';
import { connectRaw, jute } from '../raw-client.ts';
import type { ServerHandle } from '../server-process.ts';

export const SESSION_MS = 1_800_000;
const CREATE = 1;
const EPHEMERAL = 1;

const DELETED: Scene = { ...many('/catalogue/item-1', 20), '/catalogue': node(), '/app/old': node() };

/** The znodes that each client creates, with one entry per client. */
const SCENES: readonly Scene[] = [
  {
    ...WELL.kafka,
    ...WELL.solr,
    ...CANAL,
    ...DELETED,
    '/clickhouse/tables/01': node('events'),
    '/app/config': node('{"port": 8080}'),
    '/app-new/config': node('{"port": 9090}'),
    '/app-new/log': node('debug'),
    '/config/db.properties': node('host=db-7'),
    '/large': node('x'.repeat(600_000)),
    '/brokers/ids/1': node(),
    '/queue': node(),
    '/monitoring': node(),
    '/services/payment': node(),
  },
  { '/locks/invoices/lock-0000000412': ephemeral('worker-3'), '/services/worker/worker-3': ephemeral('worker-3') },
  {
    '/election/scheduler/n_0000000001': ephemeral('scheduler-a'),
    '/locks/nightly-report/lock-0000000002': ephemeral('worker-4'),
  },
  { '/election/scheduler/n_0000000002': ephemeral('scheduler-b') },
];

export interface Planted {
  readonly clients: readonly ZooKeeper[];
  /** The zxids from before and after the deletion of /catalogue and /app/old, in the form that a user types. */
  readonly before: string;
  readonly after: string;
}

export async function plantTree(server: ServerHandle): Promise<Planted> {
  const clients: ZooKeeper[] = [];
  const made = new Set(['/']);
  for (const scene of SCENES) {
    const zk = await connect(server.connectString);
    clients.push(zk);
    for (const path of Object.keys(scene).flatMap(pathLineage)) {
      if (!made.has(path))
        await zk.create(path, scene[path]?.data ?? new Uint8Array(), {
          mode: scene[path]?.session ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT,
        });
      made.add(path);
    }
  }
  await leaveDeadHolder(server);
  const zxid = async (): Promise<string> => /Zxid: (\w+)/.exec(await server.fourLetterWord('srvr'))![1]!;
  const before = await zxid();
  for (const path of Object.keys(DELETED)) await clients[0]!.delete(path, -1);
  return { clients, before, after: await zxid() };
}

async function leaveDeadHolder({ host, clientPort }: ServerHandle): Promise<void> {
  const raw = await connectRaw(host, clientPort);
  await raw.connectSession({ timeoutMs: SESSION_MS });
  const acl = jute.vector([jute.acl(31, 'world', 'anyone')]);
  await raw.request(
    CREATE,
    Buffer.concat([
      jute.string('/locks/nightly-report/lock-0000000001'),
      jute.string('worker-7'),
      acl,
      jute.int(EPHEMERAL),
    ]),
  );
  raw.destroy();
}
