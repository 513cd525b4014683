/** Adds the sessions feature to the UI. */

export {};
