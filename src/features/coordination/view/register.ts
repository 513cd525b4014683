/** Adds the coordination feature to the UI. */

import { sourceMovedListeners } from '../../../app/view/stores/source-events.ts';
import { useCoordinationStore } from './store.ts';

sourceMovedListeners.add((connectionId) => {
  const coordination = useCoordinationStore();
  if (coordination.of(connectionId).report !== null) coordination.leaveSearch(connectionId);
});
