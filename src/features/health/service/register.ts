import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { monitoringCommands, monitoringEvents } from '../contract.ts';
import { LOCAL_ENSEMBLES } from '../../local-ensemble/service/local-ensemble-service.ts';
import { HealthService } from './health-service.ts';
import type { MonitoringPorts } from './ports.ts';

/** Creates the backend part of the health feature. If no ports are given, connections are not monitored. */
export function createHealthFeature(monitoring: MonitoringPorts | undefined): BackendFeature {
  return defineFeature({
    commands: monitoringCommands,
    events: monitoringEvents,
    activate(app) {
      const { isInLab, isStopped } = app.registry.get(LOCAL_ENSEMBLES);
      const service = new HealthService({ ...app, monitoring, isInLab, isStopped });
      app.hooks.onShutdown('beforeConnections', () => service.close());
      return service.handlers;
    },
  });
}
