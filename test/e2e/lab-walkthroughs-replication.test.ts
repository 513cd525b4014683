/** Runs the Lab's walkthroughs about elections, quorums and replication. */

import { WALKTHROUGHS } from '../../src/features/lab/core/walkthroughs/walkthroughs.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { FIRST_RECIPE_WALKTHROUGH_INDEX, defineWalkthroughTests } from './support/walkthroughs.ts';

describeWithPrerequisites(['chromium'], 'the Lab', () =>
  defineWalkthroughTests(WALKTHROUGHS.slice(0, FIRST_RECIPE_WALKTHROUGH_INDEX)),
);
