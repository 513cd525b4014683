/** Adds the quotas feature to the UI. */

export {};
