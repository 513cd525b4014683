/** Registers `zooscope connections`. */

import { HELP_GROUPS, type CliRegistration } from '../registration.ts';
import { processTerminal } from '../terminal.ts';
import { addConnectionsCommand, type ConnectionsCommand } from './command.ts';

export const connectionsCli: CliRegistration<ConnectionsCommand> = {
  kind: 'connections',
  names: ['connections'],
  group: HELP_GROUPS.app,
  order: 130,
  define: addConnectionsCommand,
  async run(command, { deps }) {
    const { runConnections } = await import('./run-connections.ts');
    return runConnections({ ...deps, command, terminal: processTerminal() });
  },
};
