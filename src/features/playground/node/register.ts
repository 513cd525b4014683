import { registerNodeFeature } from '../../../app/node/features.ts';
import { createPlaygroundFeature } from '../service/register.ts';

registerNodeFeature(createPlaygroundFeature);
