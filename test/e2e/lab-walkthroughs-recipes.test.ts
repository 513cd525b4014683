/** The lab's walkthroughs about watches, sessions, recipes and observers. */

import { WALKTHROUGHS } from '../../src/features/lab/core/walkthroughs/walkthroughs.ts';
import { describeWith } from '../support/requirements.ts';
import { FIRST_RECIPE_INDEX, testWalkthroughs } from './support/walkthroughs.ts';

describeWith(['chromium'], 'the lab', () => testWalkthroughs(WALKTHROUGHS.slice(FIRST_RECIPE_INDEX)));
