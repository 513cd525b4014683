import { registerNodeFeature } from '../../../app/node/features.ts';
import { createComparisonsFeature } from '../service/register.ts';
import { nodeLockStore } from './lock-stores.ts';

registerNodeFeature(() => createComparisonsFeature(nodeLockStore));
