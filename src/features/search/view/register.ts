/** Adds the search feature to the UI. */

export {};
