/** Adds the console feature to the UI. */

export {};
