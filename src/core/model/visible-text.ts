/**
 * Text of others, as people see it. A name may hold what no eye can see: control characters, marks that turn the
 * direction of writing, blanks that look alike. Those stand as the number of their UTF-16 unit, `\u202e`, as in Java,
 * JavaScript and JSON, so that no name looks like another one, and what is shown can be typed.
 */

/** What has no look of its own, or that of a blank. */
const HIDDEN = String.raw`\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\u00a0\u1680\u2000-\u200a\u202f\u205f\u2800\u3000`;
/** Blanks that are not seen: around a name, and the first of two. */
const BLANK = String.raw`^ |\/ | (?=[ \/]|$)`;
const ESCAPED = /\\u([\da-fA-F]{4})/g;
const PLAIN = /^[!-[\]-~]*$/;
const hidden = new RegExp(`[${HIDDEN}]`, 'u');
const toShow = new RegExp(String.raw`\\u[\da-fA-F]{4}|${BLANK}|[${HIDDEN}]`, 'gu');
/** What harms a whole message: joiners and the like have their use in words and pictures. */
const harmful = /[^\P{Cc}\n\t]|[\p{Bidi_Control}\p{Zl}\p{Zp}\u200b\u2060-\u206f\ufeff]/gu;

function escaped(text: string): string {
  let out = '';
  for (let i = 0; i < text.length; i++) out += `\\u${text.charCodeAt(i).toString(16).padStart(4, '0')}`;
  return out;
}

/** Whether a unit is written as its number, so that its number is read as that unit. */
const isEscapable = (unit: string): boolean => unit === '\\' || unit === ' ' || hidden.test(unit);

/** A path, a name or a file's name for people. `readVisible` gives it back, to the letter. */
export function visible(text: string): string {
  if (PLAIN.test(text)) return text;
  return text.replace(toShow, (found) => {
    if (found.startsWith('/')) return `/${escaped(found.slice(1))}`;
    if (found.length < 6) return escaped(found);
    // A name that holds such a number as its letters.
    return isEscapable(unitOf(found.slice(2))) ? `${escaped('\\')}${found.slice(1)}` : found;
  });
}

/** A value in a line of a table: as `visible`, but blanks are blanks, since it is no name that has to be typed. */
export const visibleValue = (text: string): string => text.split(' ').map(visible).join(' ');

/** What a person typed or pasted as it was shown. Other text, with other numbers too, stays as it is. */
export function readVisible(text: string): string {
  return text.replace(ESCAPED, (found, digits: string) => {
    const unit = unitOf(digits);
    return isEscapable(unit) ? unit : found;
  });
}

/** Whether a person typed a name, to confirm what is done to it: as it is, or as it was shown. */
export const isTyped = (typed: string, name: string): boolean => typed === name || readVisible(typed) === name;

const unitOf = (digits: string): string => String.fromCharCode(Number.parseInt(digits, 16));

/**
 * A whole message, in which names of others may stand: nothing in it steers a terminal or turns its words. Line ends
 * and tabs stay. What `visible` made stays as well; in a line of JSON nothing changes its meaning.
 */
export function harmless(message: string): string {
  return message.replace(harmful, escaped);
}

/** A message of others may have lines; where it stands among lines of ours it has one. */
export function oneLine(message: string): string {
  return message.replace(/\s*[\r\n]+\s*/g, ' | ');
}
