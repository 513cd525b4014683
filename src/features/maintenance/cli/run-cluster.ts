/** Connects to the ensemble for a subcommand of `zooscope cluster`, and converts failures to exit codes. */

import { connectEnsembleWithoutLoginCheck, type CliEnsembleConnection } from '#app/ensemble/cli/ensemble-connection.ts';
import type { EnsembleConnectionArguments } from '#app/connections/cli/one-ensemble-options.ts';
import { createTerminalRoutePrompter, printLoginWait } from '#app/connections/cli/route-prompts.ts';
import { runQueryCommand, type MessagePrinter, type QueryCommandDeps } from '#app/ensemble/cli/run-query.ts';
import { parseMemberList } from '#app/ensemble/core/parse-config.ts';
import { getErrorMessage } from '#core/base/error-info.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { UsageError } from '#core/model/errors.ts';
import { readPropertiesFile } from '#platform/files/text-files.ts';
import type { EnsembleProbe } from '../service/ensemble-probe.ts';
import { readSessionConfig } from '../service/observe-ensemble.ts';

export interface ClusterCommandContext extends QueryCommandDeps {
  /** The connection. Its session may not have been established. */
  readonly ensemble: CliEnsembleConnection;
  readonly probe: EnsembleProbe;
  readonly json: boolean;
  /** Prints one line on standard error. */
  readonly printMessage: MessagePrinter;
}

export function runClusterCommand(
  target: EnsembleConnectionArguments,
  zooCfg: string | undefined,
  deps: QueryCommandDeps,
  run: (context: ClusterCommandContext) => Promise<number>,
): Promise<number> {
  let fallbackConfig: string | undefined;
  return runQueryCommand(deps, {
    path: null,
    readsNodes: false,
    async open() {
      if (zooCfg !== undefined) fallbackConfig = await readMembersFile(zooCfg);
      return connectEnsembleWithoutLoginCheck(target, deps);
    },
    async answer(ensemble, printMessage) {
      // This is read now, because some commands close the connection's own session.
      const config = readSessionConfig(ensemble.serverQueries, deps.signal);
      config.catch(() => undefined);
      const probe: EnsembleProbe = {
        ...ensemble.serverQueries,
        fallbackConfig,
        config: () => config,
        access: ensemble.access,
        login: {
          ask: createTerminalRoutePrompter(deps.terminal),
          logNotice: (notice) => printLoginWait(deps.terminal, notice),
        },
        usesTls: ensemble.access?.tls != null,
        openSession: (server, isAnonymous) => ensemble.openSession(formatServer(server), isAnonymous),
      };
      return run({ ...deps, ensemble, probe, json: target.json, printMessage });
    },
  });
}

function isValidServerLine(line: string): boolean {
  const [member] = parseMemberList(line);
  return member !== undefined && member.hosts.every((host) => /^[^\s"']+$/.test(host));
}

/** Returns only the lines of a zoo.cfg that define the members, because other lines can contain passwords. */
export async function readMembersFile(file: string): Promise<string> {
  const text = await readPropertiesFile(file).catch((error: unknown) => {
    if (error instanceof UsageError) throw error;
    throw new UsageError('InvalidParams', `cannot read ${file}: ${getErrorMessage(error)}`);
  });
  const lines = text.split(/\r\n?|\n/).map((line) => line.trim().replace(/^([\w.]+)\s*[=:\s]\s*/, '$1='));
  const invalid = lines.findIndex((line) => /^server\.\d/i.test(line) && !isValidServerLine(line));
  if (invalid >= 0)
    throw new UsageError(
      'InvalidParams',
      `${file}, line ${invalid + 1}: expected server.N=host:port:port, with the key in lower case and without quotes or a comment`,
    );
  const config = lines.filter((line) => /^(server|group|weight)\./.test(line)).join('\n');
  if (parseMemberList(config).length > 0) return config;
  const advice = lines.some((line) => line.startsWith('dynamicConfigFile='))
    ? 'Specify the file that its dynamicConfigFile setting names'
    : 'Specify the zoo.cfg of a member';
  throw new UsageError('InvalidParams', `${file} has no valid server.N lines. ${advice}`);
}

/** Returns a myid for JSON output, which would otherwise print a bigint in hexadecimal. */
export const toJsonServerId = (id: bigint): number | string =>
  Number.isSafeInteger(Number(id)) ? Number(id) : String(id);
