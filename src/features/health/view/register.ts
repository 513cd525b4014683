/** Adds the health feature to the UI. */

export {};
