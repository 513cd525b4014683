/** A zoo.cfg with its dynamic file, as far as the launcher has to know what it says. */

import { resolve } from 'node:path';
import { ConfigError } from '../../../server/config/config-error.ts';
import { parseProperties } from '../../../server/config/properties.ts';
import { withWordOnComments } from '../../../server/config/trailing-comments.ts';
import { parseWhole } from '../../../server/config/values.ts';
import { readAgreedFile } from '../../../server/replication/quorum/agreed.ts';
import { isMembershipKey, parseMembership } from '../../../server/replication/quorum/membership.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { ConfigFacts } from './directory.ts';
import { readTextFile } from '../../../platform/files/text-files.ts';

const PORT = { min: 0, max: 65_535 };

/**
 * Reads a server's configuration.
 *
 * @throws UsageError naming the file and what is wrong
 */
export async function readConfigFacts(file: string): Promise<ConfigFacts> {
  try {
    const entries = parseProperties(await readTextFile(file));
    const dynamicFile = entries.get('dynamicConfigFile')?.trim();
    const dynamic = dynamicFile === undefined ? null : await readTextFile(resolve(dynamicFile));
    const dataDir = entries.get('dataDir')?.trim();
    if (dataDir === undefined || dataDir === '') throw new ConfigError('dataDir is not set');
    const port = entries.get('clientPort')?.trim();
    return {
      dataDir,
      clientPort: port === undefined ? null : parseWhole('clientPort', port, PORT),
      members: membersOf(entries, dynamic),
    };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new UsageError('EnsembleDirectory', `${file}: ${withWordOnComments(error.message)}`);
  }
}

function membersOf(config: ReadonlyMap<string, string>, dynamic: string | null): ConfigFacts['members'] {
  const entries = dynamic === null ? config : parseProperties(dynamic);
  if (![...entries.keys()].some(isMembershipKey)) return new Map();
  // Whether one voter with observers may be is for the server to say.
  const { members } =
    (dynamic === null ? null : readAgreedFile(dynamic, 1n)) ?? parseMembership(entries, { standaloneEnabled: false });
  return new Map(
    [...members.values()].map(({ sid, role, addresses: [address], client }) => {
      const { quorumPort, electionPort } = address ?? { quorumPort: 0, electionPort: 0 };
      return [
        Number(sid),
        { observer: role === 'observer', quorumPort, electionPort, clientPort: client?.port ?? null },
      ];
    }),
  );
}
