/** Answers what an open connection or file is used for. */

import type { HandlersOf } from '../context.ts';
import type { Sources } from '../sources/sources.ts';
import { findInhabitants } from './inhabitants.ts';

export const overviewHandlers = (sources: Sources): HandlersOf<'overview.inhabitants'> => ({
  'overview.inhabitants': ({ connectionId }, { signal }) => findInhabitants(sources.get(connectionId), signal),
});
