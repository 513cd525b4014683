import { registerNodeFeature } from '../../../app/node/features.ts';
import { createLensesFeature } from '../service/register.ts';
import { lensFolder } from './lens-folder.ts';

registerNodeFeature(({ dataDirectory }) => createLensesFeature(lensFolder(dataDirectory)));
