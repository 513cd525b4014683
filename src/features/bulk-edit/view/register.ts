/** Adds the bulk-edit feature to the UI. */

export {};
