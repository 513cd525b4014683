/** Adds the comparisons feature to the UI. */

export {};
