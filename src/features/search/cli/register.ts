/** Registers `zooscope find` and `du`. */

import { HELP_GROUPS, type CliRegistration } from '../../../app/cli/registration.ts';
import { createClientDeps, endSignal } from '../../../app/cli/run-context.ts';
import { addSearchCommands, SEARCH_VERBS, type SearchCommand } from './command.ts';

export const searchCli: CliRegistration<SearchCommand> = {
  kind: 'search',
  names: SEARCH_VERBS,
  group: HELP_GROUPS.contents,
  order: 320,
  define: addSearchCommands,
  async run(command, context) {
    const { runSearch } = await import('./run-search.ts');
    return runSearch({ ...createClientDeps(context), command, stdout: process.stdout, signal: endSignal() });
  },
};
