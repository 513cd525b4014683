import { registerNodeFeature } from '../../../app/node/features.ts';
import { createSearchFeature } from '../service/register.ts';

registerNodeFeature(createSearchFeature);
