/** Adds the coordination feature to the UI. */

export {};
