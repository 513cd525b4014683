/** Adds the messages of the comparisons feature to the UI. The Lab shows its view. */

import './messages.ts';
