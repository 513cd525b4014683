/** Replaces a secret. It needs no quotes or escapes in any syntax, and every character encoding can represent it. */
export const PLACEHOLDER = 'REDACTED';
