/** Reads the settings below a path of an open connection or file, and writes several of them as one. */

import type { ConnectionsService } from '../connections/connections-service.ts';
import type { HandlersOf } from '../context.ts';
import { nodesOfSource } from '../coordination/nodes.ts';
import type { Journal } from '../history/journal.ts';
import type { Ports } from '../ports.ts';
import type { Sources } from '../sources/sources.ts';
import { readSettings } from './read-settings.ts';
import { writeSettings } from './write-settings.ts';

export interface ConfigurationParts {
  readonly ports: Pick<Ports, 'clock' | 'transfer'>;
  readonly connections: ConnectionsService;
  readonly sources: Sources;
  readonly journal: Journal;
}

export const configurationHandlers = ({ ports, connections, sources, journal }: ConfigurationParts): HandlersOf<'configuration.read' | 'configuration.write'> => ({
  'configuration.read': async ({ connectionId, path, nodesMax }, { signal }) =>
    ({ ...(await readSettings(nodesOfSource(sources.get(connectionId), signal), path, nodesMax, signal)), atMs: ports.clock.wallMs() }),
  'configuration.write': ({ connectionId, changes }, { signal }) =>
    writeSettings({ connection: connections.get(connectionId), journal, tools: ports.transfer.tools }, changes, signal),
});
