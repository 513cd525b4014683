/** Names the formats of configuration files, which hold one znode for each key. */

export const CONFIG_FORMATS = ['yaml', 'properties', 'json'] as const;
export type ConfigFormat = (typeof CONFIG_FORMATS)[number];

export const isConfigFormat = (format: string | undefined): format is ConfigFormat =>
  CONFIG_FORMATS.some((each) => each === format);

/**
 * Returns the format that a file name suggests.
 *
 * @param includesJson Many other formats also end with `.json`, so set this only if a review follows.
 */
export function suggestConfigFormat(file: string, includesJson = false): ConfigFormat | null {
  if (includesJson && /\.json$/i.test(file)) return 'json';
  if (/\.ya?ml$/i.test(file)) return 'yaml';
  return /\.properties$/i.test(file) ? 'properties' : null;
}

/** `flat` stores `a.b` in one znode, and `nested` as `a/b`. */
export const KEY_LAYOUTS = ['flat', 'nested'] as const;
export type KeyLayout = (typeof KEY_LAYOUTS)[number];

/** The user's choice to read a file as a configuration file. */
export interface ConfigFileChoice {
  readonly format: ConfigFormat;
  /** The document to read, starting at 1. Without it, documents that have no condition are merged. */
  readonly document?: number | undefined;
  /** The layout of new keys. The default follows the target. */
  readonly keys?: KeyLayout | undefined;
}
