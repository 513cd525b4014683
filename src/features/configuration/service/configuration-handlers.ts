/** The handler of `configuration.read`, which reads the settings below a path from an open connection or file. */

import { SERVER_TRAITS } from '#core/model/capabilities.ts';
import type { CommandHandlersFor } from '#app/shared/service/context.ts';
import { createNodeSourceReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import type { PlatformAdapters } from '#app/shared/service/ports.ts';
import type { NodeSourceRegistry } from '#app/sources/service/source-registry.ts';
import { readConfigEntries } from './read-settings.ts';

export interface ConfigurationDeps {
  readonly ports: Pick<PlatformAdapters, 'clock'>;
  readonly sources: NodeSourceRegistry;
}

export const createConfigurationHandlers = ({
  ports,
  sources,
}: ConfigurationDeps): CommandHandlersFor<'configuration.read'> => ({
  'configuration.read': (params, call) =>
    sources.readSubscribed(
      params,
      call,
      { setsWatches: true, isBulk: true, priority: 'background' },
      async (source) => {
        const { systemPath } = source.getTraits?.() ?? SERVER_TRAITS.zookeeper;
        const nodes = createNodeSourceReadOperations(source, call.signal);
        const settings = await readConfigEntries(nodes, params.path, params.nodesMax, systemPath, call.signal);
        return { ...settings, atMs: ports.clock.wallMs() };
      },
    ),
});
