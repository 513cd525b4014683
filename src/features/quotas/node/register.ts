import { registerNodeFeature } from '../../../app/node/features.ts';
import { createQuotasFeature } from '../service/register.ts';

registerNodeFeature(createQuotasFeature);
