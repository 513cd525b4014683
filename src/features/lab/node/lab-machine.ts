/**
 * Implements the operations that a Lab session needs on the local machine. It creates the proxies between the servers,
 * and edits an ensemble's configuration files to add or remove a server.
 */

import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { getErrorText } from '#core/base/keyed-message.ts';
import { createHighResolutionWallClock } from '#platform/runtime/high-resolution-clock.ts';
import { labErrors } from '../core/messages.ts';
import { NodeJsLabNetwork } from './lab-network.ts';
import {
  getLocalServerPaths,
  escapePathForJavaProperties,
  formatServerConfigLine,
} from '../../local-ensemble/node/layout.ts';
import { findFreePorts } from '../../local-ensemble/node/ports.ts';
import { updatePropertiesFile, readPropertiesFile } from '#platform/files/text-files.ts';
import type { LabOperatingSystemServices } from '../service/lab-ports.ts';
import {
  createLocalServerError,
  readLocalServers,
  type ConfiguredLocalServer,
} from '../../local-ensemble/node/configured-servers.ts';

/** Matches the zoo.cfg settings that two servers on one machine cannot share. */
const PER_SERVER_CONFIG_LINES = /^[ \t]*(dataDir|dataLogDir|clientPort|secureClientPort|peerType)[ \t=:].*\r?\n?/gm;

const peerPortsOf = ({ peers }: ConfiguredLocalServer): number[] =>
  peers === null ? [] : [peers.quorumPort, peers.electionPort];

export const nodeJsLabHostSystem: LabOperatingSystemServices = {
  canPause: process.platform !== 'win32',
  createPreciseClock: createHighResolutionWallClock,
  openNetwork: () => new NodeJsLabNetwork(),
  readPeerPorts: async (dir) =>
    new Map(
      (await readLocalServers(dir)).flatMap((server) => peerPortsOf(server).map((port) => [port, server.id] as const)),
    ),

  async addServer(dir, observer) {
    const servers = await readLocalServers(dir);
    const id = Math.max(...servers.map((server) => server.id)) + 1;
    const usedPorts = new Set(servers.flatMap((server) => [server.clientPort, ...peerPortsOf(server)]));
    const [clientPort = 0, quorumPort = 0, electionPort = 0] = await findFreePorts(3, usedPorts);
    const server = { id, observer, clientPort, peers: { quorumPort, electionPort }, ...getLocalServerPaths(dir, id) };
    const appendServerLine = (text: string): string =>
      `${text.trimEnd()}\n${formatServerConfigLine(server).join('')}\n`;
    const serverSettings = `dataDir=${escapePathForJavaProperties(server.dataDir)}\nclientPort=${clientPort}\n${observer ? 'peerType=observer\n' : ''}`;
    await updateAllConfigs(servers, appendServerLine, async (template) => {
      try {
        await mkdir(server.dataDir, { recursive: true, mode: 0o700 });
        await writeFile(join(server.dataDir, 'myid'), `${id}\n`);
        await writeFile(
          server.configFile,
          `${appendServerLine(template.replace(PER_SERVER_CONFIG_LINES, ''))}${serverSettings}`,
        );
      } catch (error) {
        await rm(server.directory, { recursive: true, force: true });
        throw error;
      }
    });
    return id;
  },

  async removeServer(dir, id) {
    const line = new RegExp(`^[ \\t]*server\\.${id}[ \\t=:].*\\r?\\n?`, 'gm');
    await updateAllConfigs(
      await readLocalServers(dir),
      (text) => text.replace(line, ''),
      () => rm(getLocalServerPaths(dir, id).directory, { recursive: true, maxRetries: 5 }),
    );
  },
};

/**
 * Applies `change` to the zoo.cfg of every server, and then calls `finish`. If a write or `finish` fails, the original
 * files are restored.
 *
 * @param finish Receives the first server's zoo.cfg as it was before the change.
 */
async function updateAllConfigs(
  servers: readonly ConfiguredLocalServer[],
  change: (text: string) => string,
  finish: (template: string) => Promise<void>,
): Promise<void> {
  const originals = await Promise.all(
    servers.map(async ({ configFile }) => ({ configFile, text: await readPropertiesFile(configFile) })),
  );
  if (originals.some(({ text }) => /^\s*(dynamicConfigFile|group\.)/m.test(text))) {
    throw createLocalServerError(labErrors.dynamicConfig());
  }
  try {
    for (const { configFile } of originals) await updatePropertiesFile(configFile, change);
    await finish(originals[0]?.text ?? '');
  } catch (error) {
    await Promise.allSettled(originals.map(({ configFile, text }) => updatePropertiesFile(configFile, () => text)));
    throw createLocalServerError(labErrors.configNotUpdated({ cause: getErrorText(error) }));
  }
}
