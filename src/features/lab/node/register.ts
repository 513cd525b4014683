import { registerNodeFeature } from '../../../app/node/features.ts';
import { createLabFeature } from '../service/register.ts';
import { stageMachine } from './stage-machine.ts';

registerNodeFeature(() => createLabFeature(stageMachine));
