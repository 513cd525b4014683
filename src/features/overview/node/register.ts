import { registerNodeFeature } from '../../../app/node/features.ts';
import { createOverviewFeature } from '../service/register.ts';

registerNodeFeature(createOverviewFeature);
