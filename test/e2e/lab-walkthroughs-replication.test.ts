/** The lab's walkthroughs about elections, quorums and replication. */

import { WALKTHROUGHS } from '../../src/features/lab/core/walkthroughs/walkthroughs.ts';
import { describeWith } from '../support/requirements.ts';
import { FIRST_RECIPE_INDEX, testWalkthroughs } from './support/walkthroughs.ts';

describeWith(['chromium'], 'the lab', () => testWalkthroughs(WALKTHROUGHS.slice(0, FIRST_RECIPE_INDEX)));
