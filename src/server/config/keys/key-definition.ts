/**
 * Defines a configuration key: how it is parsed and how it is documented. The parser and the configuration reference
 * are both derived from these definitions, so they cannot disagree.
 */

/**
 * The type of a key's value. `hexWhole` is an integer that may also be hexadecimal, like Java's system properties.
 * `yesNo` is the legacy boolean format of keys such as skipACL.
 */
export type ConfigValueKind = 'text' | 'whole' | 'hexWhole' | 'port' | 'decimal' | 'flag' | 'yesNo';

/** How this server treats a key. `ensemble` means that only ensemble members use it, not a standalone server. */
export type ConfigKeySupportLevel = 'supported' | 'ensemble' | 'ignored' | 'rejected';

export interface ConfigKeyDefinition {
  readonly key: string;
  readonly kind: ConfigValueKind;
  /**
   * The default value as it would be written in zoo.cfg, or null if there is no default. If this server rejects the key
   * (`here` is 'rejected'), the key may still be set to this default value.
   */
  readonly standard: string | null;
  readonly here: ConfigKeySupportLevel;
  /** The key's description in the documentation, in Markdown. */
  readonly does: string;
  /** The minimum value of a numeric key. */
  readonly min?: number;
  /**
   * The name of this key as a Java system property. By default, it is `zookeeper.<key>`.
   * - `alone`: the name has no `zookeeper.` prefix.
   * - `both`: the prefix is optional. If both names are set, the one without the prefix wins.
   * - `in file`: there is no system property, so the key can be set only in zoo.cfg.
   */
  readonly named?: 'alone' | 'both' | 'in file';
  /** If true, setting this ignored key logs a warning, because the operator may be relying on it. */
  readonly warnsIfSet?: true;
  /**
   * If true, this key belongs to a feature that this server does not support, and it is rejected only if that feature
   * is enabled. The code that reads the feature's settings performs this check.
   */
  readonly byPart?: true;
}

type Options = Pick<ConfigKeyDefinition, 'min' | 'named'> & { readonly of?: 'ensemble' };
type KeyDefinitionFactory = (
  key: string,
  standard: string | null,
  does: string,
  options?: Options,
) => ConfigKeyDefinition;

const defineSupportedKey =
  (kind: ConfigValueKind): KeyDefinitionFactory =>
  (key, standard, does, { of, ...options } = {}) => ({
    key,
    kind,
    standard,
    here: of ?? 'supported',
    does,
    ...options,
  });
const defineUnsupportedKey =
  (here: ConfigKeySupportLevel): KeyDefinitionFactory =>
  (key, standard, does) => ({ key, kind: 'text', standard, here, does });

export const defineTextConfigKey = defineSupportedKey('text');
export const defineIntegerConfigKey = defineSupportedKey('whole');
export const defineHexIntegerConfigKey = defineSupportedKey('hexWhole');
export const definePortConfigKey = defineSupportedKey('port');
export const defineDecimalConfigKey = defineSupportedKey('decimal');
export const defineBooleanConfigKey = defineSupportedKey('flag');
export const defineYesNoConfigKey = defineSupportedKey('yesNo');
/**
 * Defines a key that is accepted but has no effect. Such keys tune or monitor parts of Apache's server that work
 * differently here.
 */
export const defineIgnoredConfigKey = defineUnsupportedKey('ignored');
/** Defines a key for an optional feature that this server does not implement. Setting it logs a warning. */
export const defineIgnoredConfigKeyWithWarning: KeyDefinitionFactory = (key, standard, does) => ({
  ...defineIgnoredConfigKey(key, standard, does),
  warnsIfSet: true,
});
export const defineRejectedConfigKey = defineUnsupportedKey('rejected');
export const defineConfigKeyRejectedIfEnabled: KeyDefinitionFactory = (key, standard, does, { named } = {}) => ({
  ...defineRejectedConfigKey(key, standard, does),
  byPart: true,
  ...(named === undefined ? {} : { named }),
});
