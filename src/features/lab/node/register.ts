import { registerNodeFeature } from '../../../app/node/features.ts';
import { createLabFeature } from '../service/register.ts';
import { nodeLabMachine } from './lab-machine.ts';

registerNodeFeature(() => createLabFeature(nodeLabMachine));
