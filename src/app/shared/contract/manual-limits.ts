/** The limit of a search in the manual. It has its own file, so that the window does not load the schemas. */

export const MAX_MANUAL_QUERY_LENGTH = 200;
