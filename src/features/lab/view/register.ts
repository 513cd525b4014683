/** Adds the lab feature to the UI. */

export {};
