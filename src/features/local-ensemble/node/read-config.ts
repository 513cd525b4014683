/**
 * Reads the data directory, client port and members of a local server from its zoo.cfg and dynamic configuration file.
 */

import { resolve } from 'node:path';
import { ConfigError } from '#server/config/config-error.ts';
import { parseJavaProperties } from '#server/config/java-properties.ts';
import { appendTrailingCommentHint } from '#server/config/trailing-comments.ts';
import { parseConfigInteger } from '#server/config/value-parsers.ts';
import { parsePartialDynamicConfigFile } from '#server/replication/quorum/lenient-membership.ts';
import { isMembershipKey, parseMembership } from '#server/replication/quorum/membership.ts';
import { UsageError } from '#core/model/errors.ts';
import type { ParsedZooCfg } from './directory.ts';
import { readPropertiesFile } from '#platform/files/text-files.ts';

const PORT_RANGE = { min: 0, max: 65_535 };

/**
 * Reads a server's configuration.
 *
 * @throws UsageError with the file name and the problem if the configuration is invalid.
 */
export async function readLocalServerConfig(file: string): Promise<ParsedZooCfg> {
  try {
    const entries = parseJavaProperties(await readPropertiesFile(file));
    const dynamicFile = entries.get('dynamicConfigFile')?.trim();
    const dynamic = dynamicFile === undefined ? null : await readPropertiesFile(resolve(dynamicFile));
    const dataDir = entries.get('dataDir')?.trim();
    if (dataDir === undefined || dataDir === '') throw new ConfigError('dataDir is not set');
    const port = entries.get('clientPort')?.trim();
    return {
      dataDir,
      clientPort: port === undefined ? null : parseConfigInteger('clientPort', port, PORT_RANGE),
      members: parseMembers(entries, dynamic),
    };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new UsageError('EnsembleDirectory', `${file}: ${appendTrailingCommentHint(error.message)}`);
  }
}

function parseMembers(config: ReadonlyMap<string, string>, dynamic: string | null): ParsedZooCfg['members'] {
  const entries = dynamic === null ? config : parseJavaProperties(dynamic);
  if (![...entries.keys()].some(isMembershipKey)) return new Map();
  // `standaloneEnabled: false` makes the parser accept one voting server plus observers. The server checks later
  // whether that configuration is valid.
  const { members } =
    (dynamic === null ? null : parsePartialDynamicConfigFile(dynamic, 1n)) ??
    parseMembership(entries, { standaloneEnabled: false });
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
