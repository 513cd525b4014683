/**
 * Messages that carry a key and parameters beside their English text. Logs and the command line use the text. The UI
 * translates a message by its key, so the English wording can change freely.
 */

/** A plain object, so that it can be sent to the UI and stored. */
export interface KeyedMessage {
  /** `AREA.NAME`, or the key of a separator for a message from `joinMessages`. */
  readonly key: string;
  readonly params: Readonly<Record<string, MessageParam>>;
  readonly text: string;
}

/** A keyed message, or text that is never translated, such as a name or the output of another program. */
export type MessageText = KeyedMessage | string;
export type MessageParam = MessageText | number;

/**
 * The contents of the placeholders in a template: `name` for a value, or `name|FORMS` for plural forms. A placeholder
 * inside a plural form is listed as `name|`, because a translation may not need it.
 */
export type Placeholders<Template> = Template extends `${string}{${infer Body}}${infer Rest}`
  ? Body extends `${infer Forms}{${infer Nested}`
    ? `${Nested}|` | Placeholders<`{${Forms}${Rest}`>
    : Body | Placeholders<Rest>
  : never;
type ParamName<Body> = Body extends `${infer Name}|${string}` ? Name : Body;

type MessageFactory<Template> = [Placeholders<Template>] extends [never]
  ? () => KeyedMessage
  : (params: Readonly<Record<ParamName<Placeholders<Template>> & string, MessageParam>>) => KeyedMessage;

declare const source: unique symbol;

/** One function for each template. The `source` member exists only in the type, for checking translations. */
export type MessageCatalog<Area extends string, Templates> = {
  readonly [Name in keyof Templates]: MessageFactory<Templates[Name]>;
} & { readonly [source]?: { readonly area: Area; readonly templates: Templates } };

export type CatalogSource<Catalog> = Catalog extends { readonly [source]?: infer Source } ? Source : never;

/** Returns the English text of a message. */
export const toEnglish = (message: MessageParam): string =>
  typeof message === 'object' ? message.text : String(message);

const PLURAL_CATEGORIES = ['zero', 'one', 'two', 'few', 'many', 'other'] as const;
const pluralRules = new Map<string, Intl.PluralRules>();

/**
 * Selects a plural form. The forms follow the order of the language's Unicode plural categories, and the last form
 * stands for the remaining ones. If there is one form more than categories, the first form is for exactly 1.
 */
function selectPluralForm(forms: readonly string[], count: number, language: string): string {
  // English needs no plural data, which the command line would otherwise have to load.
  if (language === 'en') return forms.at(count === 1 ? 0 : -1) ?? '';
  const rules = pluralRules.get(language) ?? new Intl.PluralRules(language);
  pluralRules.set(language, rules);
  const { pluralCategories } = rules.resolvedOptions();
  const index = PLURAL_CATEGORIES.filter((name) => pluralCategories.includes(name)).indexOf(rules.select(count));
  if (forms.length > pluralCategories.length) return forms[count === 1 ? 0 : index + 1] ?? '';
  return forms[Math.min(index, forms.length - 1)] ?? '';
}

export interface FillOptions {
  /** The language of the template, which decides the plural forms. The default is English. */
  readonly language?: string;
  readonly format?: (param: MessageParam, name: string) => string;
  /** The text for a placeholder that has no parameter. By default, the placeholder stays. */
  readonly missing?: string;
}

/**
 * Replaces the placeholders of a template. `{name}` inserts a parameter, and `{n|znode|znodes}` selects a plural form by
 * the parameter `n`. A form may contain `{name}`. Inserted text is never expanded again.
 */
export function fillTemplate(template: string, params: KeyedMessage['params'], options: FillOptions = {}): string {
  const { language = 'en', format = toEnglish, missing } = options;
  return template.replace(/\{(\w+)(?:\|((?:[^{}]|\{\w+\})*))?\}/g, (placeholder, name: string, forms?: string) => {
    const param = Object.hasOwn(params, name) ? params[name] : undefined;
    if (param === undefined) return missing ?? placeholder;
    if (forms === undefined) return format(param, name);
    // A count may already have digit grouping.
    const count = Number(toEnglish(param).replace(/[,\s]/g, ''));
    return fillTemplate(selectPluralForm(forms.split('|'), count, language), params, options);
  });
}

/** The templates of one area in the user's language. The window passes them to code that composes its own text. */
export interface Translation {
  readonly language: string;
  readonly templates: Readonly<Record<string, string>>;
}

export const NO_TRANSLATION: Translation = { language: 'en', templates: {} };

/** Fills in the translation of the template `name`, or the English template if it has no translation. */
export function fillTranslated<Name extends string>(
  english: Readonly<Record<Name, string>>,
  { language, templates }: Translation,
  name: NoInfer<Name>,
  params: KeyedMessage['params'] = {},
  options: FillOptions = {},
): string {
  const translated = templates[name];
  if (translated === undefined) return fillTemplate(english[name], params, options);
  return fillTemplate(translated, params, { ...options, language });
}

/**
 * Defines the English messages of one area. Each template must be a single string literal, because its type determines
 * the parameters.
 */
export function defineMessages<const Area extends string, const Templates extends Readonly<Record<string, string>>>(
  area: Area,
  templates: Templates,
): MessageCatalog<Area, Templates> {
  const factories = Object.entries(templates).map(([name, template]) => [
    name,
    (params: KeyedMessage['params'] = {}): KeyedMessage => ({
      key: `${area}.${name}`,
      params,
      text: fillTemplate(template, params),
    }),
  ]);
  return Object.fromEntries(factories) as MessageCatalog<Area, Templates>;
}

/** `comma` separates clauses, and `list` separates names. Chinese has a different mark for each. */
export const MESSAGE_SEPARATORS = {
  comma: ', ',
  list: ', ',
  semicolon: '; ',
  colon: ': ',
  sentence: '. ',
  space: ' ',
  line: '\n',
} as const;
export type MessageSeparator = keyof typeof MESSAGE_SEPARATORS;

/** Joins messages with the punctuation of the user's language. */
export function joinMessages(separator: MessageSeparator, parts: readonly MessageText[]): KeyedMessage {
  return {
    key: separator,
    params: Object.fromEntries(parts.entries()),
    text: parts.map(toEnglish).join(MESSAGE_SEPARATORS[separator]),
  };
}

/** Creates the message `subject: message`. The subject is usually a server, a file or a path. */
export const prefixMessage = (subject: MessageText, message: MessageText): KeyedMessage =>
  joinMessages('colon', [subject, message]);

/** Reverses `prefixMessage`. A message without that subject is returned unchanged. */
export function removeMessagePrefix(subject: string, message: MessageText): MessageText {
  if (typeof message === 'string' || message.key !== 'colon' || message.params[0] !== subject) return message;
  return message.params[1] as MessageText;
}

type TextFields<Name extends string, Text> = Record<Name, string | Extract<Text, null>> &
  Partial<Record<`${Name}Keyed`, KeyedMessage>>;

/**
 * Returns the fields with which a record holds a message: `NAME` has the English text, and `NAMEKeyed` has the keyed
 * message if there is one.
 */
export function toTextFields<Name extends string, Text extends MessageText | null>(
  name: Name,
  message: Text,
): TextFields<Name, Text> {
  const fields =
    message === null || typeof message === 'string'
      ? { [name]: message }
      : { [name]: message.text, [`${name}Keyed`]: message };
  return fields as TextFields<Name, Text>;
}

/** An error that can carry a keyed message. Its `message` is always English. */
export class KeyedError extends Error {
  readonly #text: MessageText;

  constructor(message: MessageText, options?: ErrorOptions) {
    super(toEnglish(message), options);
    this.#text = message;
  }

  /** The keyed form of `message`, or `message` itself if it has no key. */
  get text(): MessageText {
    return toEnglish(this.#text) === this.message ? this.#text : this.message;
  }
}

/** The common failures of system calls, by error code. */
export const systemErrorMessages = defineMessages('system', {
  EACCES: 'permission denied',
  EPERM: 'operation not permitted',
  ENOENT: 'no such file or directory',
  ENOTDIR: 'not a directory',
  EISDIR: 'is a directory',
  EEXIST: 'file already exists',
  ENOTEMPTY: 'directory not empty',
  EBUSY: 'resource busy or locked',
  EROFS: 'read-only file system',
  ENOSPC: 'no space left on device',
  EDQUOT: 'disk quota exceeded',
  EMFILE: 'too many open files',
  EIO: 'I/O error',
  failed: '{cause} ({code})',
  failedAt: '{path}: {cause} ({code})',
});

/** Adds a key to the message of a failed system call. The English text stays as the system wrote it. */
function getSystemErrorText(error: Error & { code?: unknown; path?: unknown }): MessageText {
  const code = String(error.code);
  if (!('syscall' in error) || !/^E[A-Z]+$/.test(code) || !(code in systemErrorMessages)) return error.message;
  const cause = systemErrorMessages[code as 'EIO']();
  const { path } = error;
  const keyed =
    typeof path === 'string'
      ? systemErrorMessages.failedAt({ path, cause, code })
      : systemErrorMessages.failed({ cause, code });
  return { ...keyed, text: error.message };
}

/** Returns the message of a thrown value, with its key if it has one. Use it to nest an error in another message. */
export function getErrorText(error: unknown): MessageText {
  if (error instanceof KeyedError) return error.text;
  return error instanceof Error ? getSystemErrorText(error) : String(error);
}
