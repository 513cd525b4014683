import { decodeUtf8 } from '../../base/utf8.ts';

/** Replaces a secret. It needs no quotes or escapes in any syntax, and every character encoding can represent it. */
export const PLACEHOLDER = 'REDACTED';

/** Matches the placeholder with the syntax that it needs: quotes, brackets, a tag or a comment sign. */
const WRITTEN_PLACEHOLDER = /^[\s"'\\[{<#]*REDACTED(?:[\\"]+: *[\\"]+REDACTED)?[\s"'\\\]}/>]*$/;

export const isPlaceholder = (text: string): boolean => WRITTEN_PLACEHOLDER.test(text);

/** Whether a path in a redacted export stands for another one, which has a secret in it. */
export const hasRedactedName = (path: string): boolean => path.includes(PLACEHOLDER);

/** Whether a znode's whole value is a placeholder. */
export const isPlaceholderData = (data: Uint8Array): boolean => data.length < 100 && isPlaceholder(decodeUtf8(data));
