import { registerNodeFeature } from '../../../app/node/features.ts';
import { createBulkEditFeature } from '../service/register.ts';

registerNodeFeature(createBulkEditFeature);
