/**
 * Escapes untrusted text for display. A znode name may contain control characters, bidirectional marks or unusual
 * spaces. These are shown as UTF-16 escapes such as `\u202e`, as in Java, JavaScript and JSON. As a result, different
 * names never look the same, and the user can type what is shown.
 */

/** The characters that are invisible or look like a space. */
const INVISIBLE_CHARS = String.raw`\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\u00a0\u1680\u2000-\u200a\u202f\u205f\u2800\u3000`;
/** Matches spaces that are easy to overlook: at the start or end of a name, or before another space. */
const AMBIGUOUS_SPACE = String.raw`^ |\/ | (?=[ \/]|$)`;
const UNICODE_ESCAPE = /\\u([\da-fA-F]{4})/g;
const PRINTABLE_ASCII = /^[!-[\]-~]*$/;
const INVISIBLE_PATTERN = new RegExp(`[${INVISIBLE_CHARS}]`, 'u');
const NEEDS_ESCAPE = new RegExp(String.raw`\\u[\da-fA-F]{4}|${AMBIGUOUS_SPACE}|[${INVISIBLE_CHARS}]`, 'gu');
/**
 * Matches the characters that can corrupt the display of a whole message. Zero-width joiners are not matched, because
 * some writing systems and emoji need them.
 */
const UNSAFE_IN_MESSAGE = /[^\P{Cc}\n\t]|[\p{Bidi_Control}\p{Zl}\p{Zp}\u200b\u2060-\u206f\ufeff]/gu;

function toUnicodeEscapes(text: string): string {
  let out = '';
  for (let i = 0; i < text.length; i++) out += `\\u${text.charCodeAt(i).toString(16).padStart(4, '0')}`;
  return out;
}

/**
 * Returns whether `escapeForDisplay` may escape this UTF-16 code unit. `unescapeDisplayText` decodes only the escapes
 * of such code units.
 */
const isEscapable = (unit: string): boolean => unit === '\\' || unit === ' ' || INVISIBLE_PATTERN.test(unit);

/**
 * Escapes the invisible characters in a path, znode name or file name. `unescapeDisplayText` restores the exact
 * original.
 */
export function escapeForDisplay(text: string): string {
  if (PRINTABLE_ASCII.test(text)) return text;
  return text.replace(NEEDS_ESCAPE, (found) => {
    if (found.startsWith('/')) return `/${toUnicodeEscapes(found.slice(1))}`;
    if (found.length < 6) return toUnicodeEscapes(found);
    // The text itself contains the six characters `\uXXXX`. If `unescapeDisplayText` would decode them, escape the
    // backslash.
    return isEscapable(decodeCodeUnit(found.slice(2))) ? `${toUnicodeEscapes('\\')}${found.slice(1)}` : found;
  });
}

/**
 * Escapes znode data for a table cell. Unlike `escapeForDisplay`, it leaves spaces unchanged, because users do not need
 * to retype data.
 */
export const escapeValueForDisplay = (text: string): string => text.split(' ').map(escapeForDisplay).join(' ');

/** Reverses `escapeForDisplay` on typed or pasted text. All other `\uXXXX` sequences stay unchanged. */
export function unescapeDisplayText(text: string): string {
  return text.replace(UNICODE_ESCAPE, (found, digits: string) => {
    const unit = decodeCodeUnit(digits);
    return isEscapable(unit) ? unit : found;
  });
}

/** Whether the user has typed the name to confirm an action. Both the raw name and its escaped form are accepted. */
export const matchesTypedConfirmation = (typed: string, name: string): boolean =>
  typed === name || unescapeDisplayText(typed) === name;

const decodeCodeUnit = (digits: string): string => String.fromCharCode(Number.parseInt(digits, 16));

/**
 * Escapes the characters in a message that could control a terminal or reverse the text direction. Newlines, tabs and
 * existing escapes are preserved, and a line of JSON keeps its meaning.
 */
export function escapeControlCharacters(message: string): string {
  return message.replace(UNSAFE_IN_MESSAGE, toUnicodeEscapes);
}

/** Joins the lines of a message with ` | `, so that text from an external source takes only one line of output. */
export function toSingleLine(message: string): string {
  return message.replace(/\s*[\r\n]+\s*/g, ' | ');
}
