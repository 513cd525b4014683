/** Registers `zooscope connections`. */

import { HELP_GROUPS, type CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createProcessTerminal } from '#app/shared/cli/terminal.ts';
import { addConnectionsCommand, type ParsedConnectionsCliCommand } from './command.ts';

export const connectionsCli: CliCommandRegistration<ParsedConnectionsCliCommand> = {
  kind: 'connections',
  group: HELP_GROUPS.app,
  order: 130,
  define: addConnectionsCommand,
  async suggestValues({ command, name, dataDirectory }) {
    if (!['connections export', 'connections remove'].includes(command) || name !== 'names') return [];
    return (await import('#app/connections/cli/suggest-connections.ts')).suggestSavedConnections(dataDirectory);
  },
  async run(command, { deps }) {
    const { runConnectionsCommand } = await import('./run-connections.ts');
    return runConnectionsCommand({ ...deps, command, terminal: createProcessTerminal() });
  },
};
