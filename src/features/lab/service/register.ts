import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import { labFailures, labCommands } from '../contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { LOCAL_ENSEMBLE_SERVICE_KEY } from '../../local-ensemble/service/local-ensemble-service.ts';
import { labErrors } from '../core/messages.ts';
import type { LabOperatingSystemServices } from './lab-ports.ts';
import { LabService } from './lab-service.ts';

/** Creates the backend part of the Lab. If `machine` is undefined, lab sessions cannot be opened. */
export function createLabFeature(machine: LabOperatingSystemServices | undefined): BackendFeature {
  return defineFeature({
    commands: labCommands,
    failures: labFailures,
    activate({ ports, openClient, askServer, registry }) {
      const ensembles = registry.get(LOCAL_ENSEMBLE_SERVICE_KEY);
      const labService = new LabService({
        async getSessionDeps(ensembleId) {
          const ensemble = await ensembles.getRuntime(ensembleId);
          if (machine === undefined) throw new UsageError('LabStepFailed', labErrors.unavailable());
          return { ...ensemble, ports, openClient, askServer, machine };
        },
        start: (ensembleId) => ensembles.start(ensembleId),
        stop: (ensembleId) => ensembles.stop(ensembleId),
        changed: (ensembleId) => ensembles.syncMembers(ensembleId),
      });
      ensembles.setController(labService);
      return labService.handlers;
    },
  });
}
