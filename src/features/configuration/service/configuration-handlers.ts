/** The handler of `configuration.read`, which reads the settings below a path from an open connection or file. */

import { SERVER_TRAITS } from '../../../core/model/capabilities.ts';
import type { CommandHandlersFor } from '../../../app/service/context.ts';
import { createNodeSourceReadOperations } from '../../../app/service/scan/budgeted-reader.ts';
import type { PlatformAdapters } from '../../../app/service/ports.ts';
import type { NodeSourceRegistry } from '../../../app/service/sources/source-registry.ts';
import { readConfigEntries } from './read-settings.ts';

export interface ConfigurationDeps {
  readonly ports: Pick<PlatformAdapters, 'clock'>;
  readonly sources: NodeSourceRegistry;
}

export const createConfigurationHandlers = ({
  ports,
  sources,
}: ConfigurationDeps): CommandHandlersFor<'configuration.read'> => ({
  'configuration.read': async ({ connectionId, path, nodesMax }, { signal }) => {
    const source = sources.get(connectionId);
    const { systemPath } = source.getTraits?.() ?? SERVER_TRAITS.zookeeper;
    const settings = await readConfigEntries(
      createNodeSourceReadOperations(source, signal),
      path,
      nodesMax,
      systemPath,
      signal,
    );
    return { ...settings, atMs: ports.clock.wallMs() };
  },
});
