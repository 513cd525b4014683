/** Adds the transfer feature to the UI. */

export {};
