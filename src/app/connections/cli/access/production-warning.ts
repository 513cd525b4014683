/**
 * Warns before a command writes to servers that a saved connection marks as production. The write is never refused,
 * because existing scripts must keep their exit codes.
 */

import { join } from 'node:path';
import { createPlainTcpAccessSettings, usesTunnelOrProxy, type AccessSettings } from '../../contract/access.ts';
import type { ConnectionProfile } from '../../contract/connections.ts';
import { tryParseConnectString } from '#core/model/connect-string.ts';
import { isLoopback } from '#core/model/server-address.ts';
import { UsageError } from '#core/model/errors.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { findMatchingProductionProfile } from '../../service/profiles/production-match.ts';
import { readProfiles } from '../../service/profiles/profiles-service.ts';

export interface EnsembleToCheckForProduction {
  /** The connect string from the command line. It is ignored if `profile` is set. */
  readonly connect: string;
  readonly access?: AccessSettings | undefined;
  readonly profile?: ConnectionProfile | null | undefined;
  /** The next step, for a command that has no `--connection` option. */
  readonly advice?: string;
}

export interface ProductionCheckResult {
  /** Whether a saved connection other than the one in use has the same servers and is marked as production. */
  readonly isProduction: boolean;
  /** Prints the warning, if there is one, on the first call only. */
  readonly warn: () => void;
}

/** Whether a command at a terminal confirms the change of one znode. Unless saved, only a local ensemble is exempt. */
export function isTreatedAsProduction({ connect, access, profile }: EnsembleToCheckForProduction): boolean {
  if (profile != null) return profile.environment === 'production';
  if (access !== undefined && usesTunnelOrProxy(access)) return true;
  const parsed = tryParseConnectString(connect);
  return parsed.ok && !parsed.target.servers.every(({ host }) => isLoopback(host));
}

/**
 * Checks whether a saved connection marks the target's servers as production. A damaged profiles.json causes a warning,
 * not an error.
 */
export async function checkIfEnsembleIsProduction(
  dataDirectory: string,
  { connect, access = createPlainTcpAccessSettings(), profile, advice }: EnsembleToCheckForProduction,
  stderr: (text: string) => void,
): Promise<ProductionCheckResult> {
  let match: ConnectionProfile | undefined;
  let warning: string | null = null;
  try {
    const saved = await readProfiles(createJsonFileStore(join(dataDirectory, 'profiles.json')));
    match = findMatchingProductionProfile(saved, { connectString: profile?.connectString ?? connect, access, profile });
    if (match !== undefined) warning = describeMatch(profile ? `'${profile.name}'` : connect, match, advice);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    warning = `cannot check whether ${connect} is a production ensemble: ${error.message}`;
  }
  return {
    isProduction: match !== undefined,
    warn() {
      if (warning !== null) stderr(`zooscope: warning: ${toSingleLine(warning)}\n`);
      warning = null;
    },
  };
}

function describeMatch(
  target: string,
  { name, readOnly }: ConnectionProfile,
  advice = `Use --connection '${name}' to apply that connection's safeguards`,
): string {
  const saved = `the ${readOnly ? 'read-only ' : ''}production connection '${name}'`;
  return `${target} uses the servers of ${saved}. ${advice}`;
}
