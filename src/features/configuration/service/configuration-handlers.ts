/** The handler of `configuration.read`, which reads the settings below a path from an open connection or file. */

import { SERVER_TRAITS } from '../../../core/model/capabilities.ts';
import type { HandlersOf } from '../../../app/service/context.ts';
import { nodesOfSource } from '../../../app/service/scan/nodes.ts';
import type { Ports } from '../../../app/service/ports.ts';
import type { Sources } from '../../../app/service/sources/sources.ts';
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
