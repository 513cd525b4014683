/**
 * Expands `${NAME}` and `${NAME:default}` as Spring does, and `${NAME:-default}` as a shell or Compose does. Other
 * references cannot be resolved from the text, and must never be used as values.
 */

import { MAX_CONNECT_STRING_LENGTH } from '#core/model/connect-string.ts';
import { readPasswordProvider } from './password-provider.ts';
import type { Setting } from './setting-lines.ts';

/** Replaces the unresolved parts of a value. No host name or znode path can contain this character. */
export const UNKNOWN = '\ue000';

/** Matches a placeholder whose default may contain one more placeholder. */
const PLACEHOLDER = /\$\{(?:\?|env[.:](?=[A-Z_]))?([^{}:$]{1,200})(?::([-?]?)((?:[^{}]|\{[^{}]*\}){0,2000}))?\}/g;
/** Matches the inside of Kafka's `${provider:path:key}` and the like, which would otherwise be a name and a default. */
const PROVIDER_REFERENCE = /^(?:file|vault):|^(?:dir|directory|secrets?):.*:|^[a-z][\w-]*:(?:\/\/|[^:/]*\/[^:]*:\D)/;
/**
 * Matches a whole value or password that is encrypted (Jasypt, Spring Cloud Config, Ansible), or that a template
 * engine, Maven, Kubernetes or a shell fills in. A password can start with `$`, so `$NAME` needs a typical name.
 */
const OPAQUE_VALUE =
  /(?<=^|:|password=)(?:(?:ENC|\$)\([^()]*\)|(?:\{cipher\}|\$ANSIBLE_VAULT).*|\{\{[^{}]*\}\}|#\{[^{}]*\}|<%[^%]*%>|@[\w.-]+@|%[A-Z_]\w*%|\$(?=[A-Z\d]*(?:_|PASS|PW|USER|SECRET))[A-Z\d_]+)(?=$|@[\w[]|&\w+=)/gs;
/** Matches the forms of `OPAQUE_VALUE` that are not plausible as a password. */
const CERTAIN_REFERENCE = /^(?:ENC\(|\{cipher\}|\$ANSIBLE_VAULT|\{\{[\s.-]|<%[\s=])/;
const CREDENTIALS_NAME = /pass|pwd|user|digest|identity|auth/i;
/** Limits the work for placeholders that refer to each other many times. */
const MAX_EXPANSIONS = 1_000;

type SettingValue = Pick<Setting, 'value' | 'overrides'>;

export class PlaceholderExpander {
  /** The placeholders that have no value, and the names of the settings that are encrypted or templates. */
  readonly unresolved: string[] = [];
  /** The names for which the default was used. The application may get another value from its environment. */
  readonly defaulted: string[] = [];
  /** The names of the settings whose credentials look like a variable, but are used as they are written. */
  readonly verbatim: string[] = [];
  readonly #findSetting: (name: string) => SettingValue | undefined;
  #expansions = 0;

  constructor(findSetting: (name: string) => SettingValue | undefined) {
    this.#findSetting = findSetting;
  }

  /** Returns the expanded value of a setting, with `UNKNOWN` for each part that cannot be resolved. */
  expand(setting: Setting): string {
    const value = this.#expand(this.#applyOverrides(setting), []);
    const provider = CREDENTIALS_NAME.test(setting.name) ? readPasswordProvider(value) : null;
    if (provider === null) return this.markOpaqueParts({ ...setting, value });
    if (provider.variable === undefined) return provider.password ?? this.markUnresolved(setting.name);
    return this.#lookUp(provider.variable) ?? this.markUnresolved(`\${${provider.variable}}`);
  }

  /** Most products use a password such as `%PW%` literally, so it is kept unless a shell replaces it. */
  markOpaqueParts({ name, value, hasShellVariable }: Omit<Setting, 'line'>): string {
    return value.replace(OPAQUE_VALUE, (part, at: number) => {
      const isCredential =
        CREDENTIALS_NAME.test(name) || value[at + part.length] === '@' || /password=[^&]*$/.test(value.slice(0, at));
      if (!isCredential || hasShellVariable || CERTAIN_REFERENCE.test(part)) return this.markUnresolved(name);
      this.verbatim.push(name);
      return part;
    });
  }

  markUnresolved(name: string): string {
    this.unresolved.push(name);
    return UNKNOWN;
  }

  /** @param enclosing The names that are being expanded. In `A=${A:-b}`, the inner name must not refer to the setting. */
  #expand(value: string, enclosing: readonly string[]): string {
    return value.replace(PLACEHOLDER, (all, name: string, operator?: string, fallback?: string) => {
      if (operator === '' && (PROVIDER_REFERENCE.test(`${name}:${fallback}`) || this.#isProvider(name)))
        return this.markUnresolved(all);
      const found = enclosing.includes(name) ? undefined : this.#lookUp(name);
      // A shell also uses the default of `${NAME:-default}` if the variable is empty.
      const known = found === '' && operator ? undefined : found;
      // In `${NAME:?text}`, the text is an error message.
      const replacement = known ?? (operator === '?' ? undefined : fallback);
      if (
        replacement === undefined ||
        replacement.length > MAX_CONNECT_STRING_LENGTH ||
        ++this.#expansions > MAX_EXPANSIONS
      )
        return this.markUnresolved(`\${${name}}`);
      if (known === undefined) this.defaulted.push(name);
      return this.#expand(replacement, [...enclosing, name]);
    });
  }

  #lookUp(name: string): string | undefined {
    const setting = this.#findSetting(name);
    return setting && this.#applyOverrides(setting);
  }

  #applyOverrides({ value, overrides = [] }: SettingValue): string {
    const override = overrides.map((name) => this.#findSetting(name)).findLast((found) => found !== undefined);
    if (override === undefined) this.defaulted.push(...overrides);
    return override?.value ?? value;
  }

  #isProvider(name: string): boolean {
    return ['', 'kafka.'].some((prefix) => this.#lookUp(`${prefix}config.providers.${name}.class`) !== undefined);
  }
}
