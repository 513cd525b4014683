/** Adds the health feature to the UI. */

import { alarmSources } from '../../../app/view/stores/status-store.ts';
import { listStatusAlarms } from './active-alarms.ts';

alarmSources.add(listStatusAlarms);
