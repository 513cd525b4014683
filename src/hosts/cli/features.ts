/**
 * Lists the names of all CLI commands, and loads their registrations on demand, so that a command loads only its own
 * code. test/interop/cli/start.test.ts limits what the console and shell completion load.
 */

import type { CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { BASIC_COMMAND_USAGES } from '#features/console/service/commands/basic-usages.ts';
import type { ParsedCompletionCommand } from './completion/register.ts';

const loadSecretPathTest = async (dataDirectory: string) =>
  (await import('#features/lenses/node/secret-paths.ts')).loadSecretPathTest(dataDirectory);

/** A test checks that `names` are exactly the commands that the registration defines. */
const COMMANDS = [
  { names: ['open'], load: async () => (await import('./host-commands.ts')).openCommandRegistration },
  { names: ['serve'], load: async () => (await import('./host-commands.ts')).serveCommandRegistration },
  { names: ['server'], load: async () => (await import('./host-commands.ts')).serverCommandSyntax },
  { names: ['version'], load: async () => (await import('./host-commands.ts')).versionCommandRegistration },
  {
    names: ['completion'],
    load: async (): Promise<CliCommandRegistration<ParsedCompletionCommand>> =>
      (await import('./completion/register.ts')).createCompletionRegistration(loadCommands),
  },
  {
    names: ['ensemble'],
    load: async () => (await import('#features/local-ensemble/cli/register.ts')).localEnsembleCli,
  },
  { names: ['demo'], load: async () => (await import('#features/local-ensemble/cli/register.ts')).demoCli },
  { names: ['lab'], load: async () => (await import('#features/lab/cli/register.ts')).labCli },
  { names: ['sh'], load: async () => (await import('#features/console/cli/register.ts')).consoleCli },
  {
    names: Object.keys(BASIC_COMMAND_USAGES),
    load: async () => (await import('#features/console/cli/register.ts')).basicCommandsCli,
  },
  {
    names: ['connections'],
    load: async () => (await import('#features/connection-files/cli/register.ts')).connectionsCli,
  },
  { names: ['formats'], load: async () => (await import('#app/values/cli/register.ts')).formatsCli },
  {
    names: ['export', 'import', 'copy', 'move', 'delete', 'diff'],
    load: async () => (await import('#features/transfer/cli/register.ts')).transferCli,
  },
  { names: ['undo'], load: async () => (await import('./undo/register.ts')).undoCli },
  { names: ['sessions', 'who'], load: async () => (await import('#features/sessions/cli/register.ts')).sessionsCli },
  { names: ['top'], load: async () => (await import('#features/traffic/cli/register.ts')).trafficCli },
  { names: ['locks'], load: async () => (await import('#features/coordination/cli/register.ts')).coordinationCli },
  {
    names: ['find', 'du', 'acl'],
    load: async () => (await import('#features/search/cli/register.ts')).createSearchCli(loadSecretPathTest),
  },
  { names: ['lens'], load: async () => (await import('#features/lenses/cli/register.ts')).lensesCli },
  {
    names: ['check', 'monitor', 'rules'],
    load: async () => (await import('#features/health/cli/register.ts')).healthCli,
  },
  { names: ['diagnose'], load: async () => (await import('#features/log-analysis/cli/register.ts')).logAnalysisCli },
  { names: ['cluster'], load: async () => (await import('#features/maintenance/cli/register.ts')).maintenanceCli },
  { names: ['log', 'inspect'], load: async () => (await import('#features/data-dir/cli/register.ts')).dataDirCli },
  { names: ['backup'], load: async () => (await import('#features/backup/cli/register.ts')).backupCli },
] as const;

export type LoadedCommand = Awaited<ReturnType<(typeof COMMANDS)[number]['load']>> & {
  readonly names: readonly string[];
};

/**
 * Loads the registrations of the commands whose names match. If none matches, it loads all of them, because the help, an
 * alias or a suggestion may need any.
 */
export function loadCommands(matches: (name: string) => boolean = () => true): Promise<LoadedCommand[]> {
  const chosen = COMMANDS.filter(({ names }) => names.some(matches));
  return Promise.all(
    (chosen.length > 0 ? chosen : COMMANDS).map(async ({ names, load }) => ({ ...(await load()), names })),
  );
}
