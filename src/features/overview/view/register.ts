/** Adds the overview feature to the UI. */

export {};
