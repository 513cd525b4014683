/** Adds the playground feature to the UI. */

export {};
