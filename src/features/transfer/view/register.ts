/** Adds the transfer feature to the UI. */

import { jobConflictSlot } from '../../../app/view/components/jobs/extensions.ts';
import OtherPolicy from './OtherPolicy.vue';

jobConflictSlot.add(OtherPolicy);
