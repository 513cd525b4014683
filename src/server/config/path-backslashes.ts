/**
 * Finds Windows paths that were written into zoo.cfg with single backslashes. A properties file treats a backslash as
 * an escape, so `dataDir=D:\zk\data` means `D:zkdata`, in Apache's server too.
 */

import { listRawProperties, parseJavaProperties } from './java-properties.ts';

const PATH_KEY = /(?:^data(?:Log)?Dir|^dynamicConfigFile|\.location|Path|\.login\.config|\.dir)$/;
/** Matches the escapes that java.util.Properties writes itself. These backslashes are intentional. */
const DELIBERATE_ESCAPE = /\\(?:[\\:=#! ]|u[\da-fA-F]{4})/g;
const ABSOLUTE_WINDOWS_PATH = /^(?:[A-Za-z]\\?:[\\/]|\\\\)/;

export interface UnescapedBackslashProblem {
  readonly key: string;
  /**
   * The value as Java reads it, with backslash escapes decoded. Null if an escape is invalid, such as the `\u` in
   * `C:\users`.
   */
  readonly value: string | null;
  /** Whether the path begins with a drive letter or is a UNC path. */
  readonly isAbsolute: boolean;
  readonly message: string;
}

/** Lists the path settings in which a single backslash would be misread as an escape. */
export function findUnescapedBackslashesInPaths(text: string): UnescapedBackslashProblem[] {
  return [...listRawProperties(text)].flatMap(([key, raw]) => {
    const unexplained = raw.replace(DELIBERATE_ESCAPE, '');
    if (!PATH_KEY.test(key) || !unexplained.includes('\\')) return [];
    const value = unexplained.includes('\\u') ? null : (parseJavaProperties(`value=${raw}`).get('value') ?? '').trim();
    const result = value === null ? 'cannot be read' : `is read as ${JSON.stringify(value)}`;
    const corrected = raw
      .trim()
      .replace(/^\\\\/, '//')
      .replace(/\\+(?!:|u[\da-fA-F]{4})/g, '/');
    const message =
      `${key}=${raw.trim()} ${result}, because a backslash starts an escape in a properties file. ` +
      `Double each backslash, or use forward slashes: ${key}=${corrected}`;
    return [{ key, value, isAbsolute: ABSOLUTE_WINDOWS_PATH.test(raw), message }];
  });
}
