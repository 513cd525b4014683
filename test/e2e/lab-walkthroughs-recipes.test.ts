/** Runs the Lab's walkthroughs about watches, sessions, recipes and observers. */

import { WALKTHROUGHS } from '../../src/features/lab/core/walkthroughs/walkthroughs.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { FIRST_RECIPE_WALKTHROUGH_INDEX, defineWalkthroughTests } from './support/walkthroughs.ts';

describeWithPrerequisites(['chromium'], 'the Lab', () =>
  defineWalkthroughTests(WALKTHROUGHS.slice(FIRST_RECIPE_WALKTHROUGH_INDEX)),
);
