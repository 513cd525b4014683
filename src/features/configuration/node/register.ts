import { registerNodeFeature } from '../../../app/node/features.ts';
import { createConfigurationFeature } from '../service/register.ts';

registerNodeFeature(createConfigurationFeature);
