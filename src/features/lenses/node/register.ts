import { registerNodeFeature } from '../../../app/node/features.ts';
import { createLensesFeature } from '../service/register.ts';
import { createCustomLensFolder } from './lens-folder.ts';

registerNodeFeature(({ dataDirectory }) => createLensesFeature(createCustomLensFolder(dataDirectory)));
