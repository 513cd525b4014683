/** Adds the search feature to the UI. */

import { knownPathSources } from '../../../app/view/stores/paths.ts';
import { sourceMovedListeners } from '../../../app/view/stores/source-events.ts';
import { useSearchStore } from './store.ts';

knownPathSources.add((connectionId) => {
  const { search } = useSearchStore().of(connectionId);
  return search.hits.map(({ path }) => path);
});

sourceMovedListeners.add((connectionId) => {
  const { search, space } = useSearchStore().of(connectionId);
  for (const { walk } of [search, space]) walk.reset();
  search.hits = [];
  space.report = null;
});
