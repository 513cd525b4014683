import { registerNodeFeature } from '../../../app/node/features.ts';
import { createCoordinationFeature } from '../service/register.ts';

registerNodeFeature(createCoordinationFeature);
