/** Adds the sessions feature to the UI. */

import { ephemeralOwnerLinks } from '../../../app/view/components/node/extensions.ts';
import { useSessionsStore } from './store.ts';

ephemeralOwnerLinks.add({
  label: 'sessions.owner',
  open: (connectionId, sessionId) => void useSessionsStore().show(connectionId, sessionId),
});
