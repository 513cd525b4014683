/** Quotes arguments of the commands that are printed for the user to paste into their own shell. */

import { quoteCommandArgument } from '#core/model/command-tokenizer.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { isPlainShellArgument, quoteShellArgument, singleQuoteForShell } from '#core/model/shell-argument.ts';

/**
 * Quotes a file name for the user's shell. Double quotes are preferred, because every shell accepts them. However,
 * POSIX shells expand `$`, backticks and `!` inside double quotes. A name with such characters is quoted with
 * `quoteCommandArgument` instead.
 */
export function quoteFileName(name: string, platform: string = process.platform): string {
  // On Windows, a trailing backslash would escape the closing quote. Append a dot, which names the same folder.
  if (platform === 'win32') return `"${name.replace(/\\$/, '\\.')}"`;
  return /[$`!"\\\p{C}]/u.test(name) ? quoteCommandArgument(name) : `"${name}"`;
}

/** Quotes a file name only if it needs quotes. */
export function quoteFileArgument(name: string, platform: string = process.platform): string {
  if (isPlainShellArgument(name)) return name;
  return platform !== 'win32' && escapeForDisplay(name) === name
    ? singleQuoteForShell(name)
    : quoteFileName(name, platform);
}

/** Quotes a znode path for the user's shell. A path that cannot be quoted is replaced by the placeholder `PATH`. */
export function quoteZnodePath(path: string, platform: string = process.platform): string {
  return quoteShellArgument(path, platform === 'win32') ?? 'PATH';
}
