/** Adds the configuration feature to the UI. */

export {};
