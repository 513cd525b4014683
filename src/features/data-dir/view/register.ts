/** Adds the data-dir feature to the UI. */

export {};
