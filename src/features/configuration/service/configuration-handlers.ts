/** Reads the settings below a path of an open connection or file. */

import { SERVER_TRAITS } from '../../model/capabilities.ts';
import type { HandlersOf } from '../context.ts';
import { nodesOfSource } from '../coordination/nodes.ts';
import type { Ports } from '../ports.ts';
import type { Sources } from '../sources/sources.ts';
import { readSettings } from './read-settings.ts';

export interface ConfigurationParts {
  readonly ports: Pick<Ports, 'clock'>;
  readonly sources: Sources;
}

export const configurationHandlers = ({ ports, sources }: ConfigurationParts): HandlersOf<'configuration.read'> => ({
  'configuration.read': async ({ connectionId, path, nodesMax }, { signal }) => {
    const source = sources.get(connectionId);
    const { systemPath } = source.getTraits?.() ?? SERVER_TRAITS.zookeeper;
    const settings = await readSettings(nodesOfSource(source, signal), path, nodesMax, systemPath, signal);
    return { ...settings, atMs: ports.clock.wallMs() };
  },
});
