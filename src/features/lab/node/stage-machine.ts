/** What the lab's stage needs of this machine: its sockets, and one server more or less in the files of an ensemble. */

import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { errorMessage } from '../../../core/base/thrown.ts';
import { fineClock } from '../../../platform/runtime/fine-time.ts';
import { NodeStageNetwork } from './stage-network.ts';
import { pathsOf, propertyValue, serverLine } from '../../local-ensemble/node/layout.ts';
import { freePorts } from '../../local-ensemble/node/ports.ts';
import { changeTextFile, readTextFile } from '../../../platform/files/text-files.ts';
import type { StageMachine } from '../service/stage-ports.ts';
import { failed, placesOf, type Place } from '../../local-ensemble/node/places.ts';

/** Keys that two servers of one machine cannot share. */
const OWN_LINES = /^[ \t]*(dataDir|dataLogDir|clientPort|secureClientPort|peerType)[ \t=:].*\r?\n?/gm;

const peerPortsOf = ({ peers }: Place): number[] => (peers === null ? [] : [peers.quorumPort, peers.electionPort]);

export const stageMachine: StageMachine = {
  canPause: process.platform !== 'win32',
  fineClock,
  openNetwork: () => new NodeStageNetwork(),
  peerPorts: async (dir) =>
    new Map((await placesOf(dir)).flatMap((place) => peerPortsOf(place).map((port) => [port, place.id] as const))),

  async addServer(dir, observer) {
    const places = await placesOf(dir);
    const id = Math.max(...places.map((place) => place.id)) + 1;
    const taken = new Set(places.flatMap((place) => [place.clientPort, ...peerPortsOf(place)]));
    const [clientPort = 0, quorumPort = 0, electionPort = 0] = await freePorts(3, taken);
    const place = { id, observer, clientPort, peers: { quorumPort, electionPort }, ...pathsOf(dir, id) };
    const withLine = (text: string): string => `${text.trimEnd()}\n${serverLine(place).join('')}\n`;
    const own = `dataDir=${propertyValue(place.dataDir)}\nclientPort=${clientPort}\n${observer ? 'peerType=observer\n' : ''}`;
    await changeAll(places, withLine, async (model) => {
      try {
        await mkdir(place.dataDir, { recursive: true, mode: 0o700 });
        await writeFile(join(place.dataDir, 'myid'), `${id}\n`);
        await writeFile(place.configFile, `${withLine(model.replace(OWN_LINES, ''))}${own}`);
      } catch (error) {
        await rm(place.directory, { recursive: true, force: true });
        throw error;
      }
    });
    return id;
  },

  async removeServer(dir, id) {
    const line = new RegExp(`^[ \\t]*server\\.${id}[ \\t=:].*\\r?\\n?`, 'gm');
    await changeAll(
      await placesOf(dir),
      (text) => text.replace(line, ''),
      () => rm(pathsOf(dir, id).directory, { recursive: true, maxRetries: 5 }),
    );
  },
};

/** Changes every zoo.cfg and does the rest, or puts them back. @param rest is given the first as it was */
async function changeAll(
  places: readonly Place[],
  change: (text: string) => string,
  rest: (model: string) => Promise<void>,
): Promise<void> {
  const before = await Promise.all(
    places.map(async ({ configFile }) => ({ configFile, text: await readTextFile(configFile) })),
  );
  if (before.some(({ text }) => /^\s*(dynamicConfigFile|group\.)/m.test(text))) {
    throw failed(
      'this ensemble has a dynamic configuration or groups: change its members with reconfig in the console',
    );
  }
  try {
    for (const { configFile } of before) await changeTextFile(configFile, change);
    await rest(before[0]?.text ?? '');
  } catch (error) {
    await Promise.allSettled(before.map(({ configFile, text }) => changeTextFile(configFile, () => text)));
    throw failed(`the files of the servers could not be changed: ${errorMessage(error)}`);
  }
}
