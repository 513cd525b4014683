import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createMembersFeature } from '../service/members/register.ts';
import { createMaintenanceFeature } from '../service/register.ts';
import { createMaintenancePorts } from './maintenance-ports.ts';

export const createBackend: BackendFeatureFactory = ({ dataDirectory }) => [
  createMaintenanceFeature(createMaintenancePorts(dataDirectory)),
  createMembersFeature(createMaintenancePorts(dataDirectory)),
];
