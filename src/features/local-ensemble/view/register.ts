/** Adds the local-ensemble feature to the UI. */

export {};
