import { registerNodeFeature } from '../../../app/node/features.ts';
import { createLabFeature } from '../service/register.ts';
import { nodeLabHostSystem } from './lab-machine.ts';

registerNodeFeature(() => createLabFeature(nodeLabHostSystem));
