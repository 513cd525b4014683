/** Adds the lenses feature to the UI. */

export {};
