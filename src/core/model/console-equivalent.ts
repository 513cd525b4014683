/** Formats an action from the UI as the equivalent console command. */

import { decodeUtf8Strict } from '../base/utf8.ts';
import { joinAclEntries } from './acl-argument.ts';
import { equalAcls, OPEN_ACL, type Acl } from './acl.ts';
import { quoteCommandArgument } from './command-tokenizer.ts';
import { isContainerMode, isEphemeralMode, isSequentialMode, type CreateMode } from './create-mode.ts';
import { QUOTA_FLAGS } from './quota-nodes.ts';
import { escapeForDisplay } from './display-escape.ts';
import { getZnodeName } from './znode-path.ts';

/**
 * The maximum size of znode data that appears directly in a displayed console command. Larger data is shown as an
 * `@file` reference. This saves memory, because the activity feed holds thousands of commands.
 */
const MAX_INLINE_BYTES = 4_096;

/**
 * Formats a znode path as a command argument. The path gets the same `\uXXXX` escapes as in the UI, because the console
 * decodes these escapes in a path, even inside quotes.
 */
const formatPathArgument = (path: string): string => quoteCommandArgument(escapeForDisplay(path));

/**
 * Formats a znode path or a file location such as `json://FILE`. Only a znode path is escaped, because the console does
 * not decode `\uXXXX` in file names.
 */
const formatLocationArgument = (location: string): string =>
  location.startsWith('/') ? formatPathArgument(location) : quoteCommandArgument(location);

/**
 * Formats an `@file` argument, using the znode's name as the file name. If that name is `-` or empty, `value` is used
 * instead. In the console, `@-` means standard input, and `@` alone is literal data.
 */
function formatFileArgument(path: string): string {
  const name = getZnodeName(path);
  return `@${quoteCommandArgument(name === '' || name === '-' ? 'value' : name)}`;
}

function formatValueArguments(path: string, data: Uint8Array): string {
  if (data.length > MAX_INLINE_BYTES) return formatFileArgument(path);
  const text = decodeUtf8Strict(data);
  return text !== null ? quoteCommandArgument(text) : `-b ${quoteCommandArgument(data.toBase64())}`;
}

const formatAclArgument = (acl: readonly Acl[]): string => quoteCommandArgument(joinAclEntries(acl));

interface CreateCommandOptions {
  readonly mode: CreateMode;
  readonly acl: readonly Acl[];
  readonly ttlMs?: bigint;
  readonly parents: boolean;
  /** Whether everyone can read the parent. Only then is the open ACL the console's default. */
  readonly hasPublicParent?: boolean;
}

export const consoleCommandFormatters = {
  create(path: string, data: Uint8Array | null, options: CreateCommandOptions): string {
    const { mode, acl, ttlMs, parents, hasPublicParent = false } = options;
    const isDefaultAcl = hasPublicParent && equalAcls(acl, OPEN_ACL);
    const words = [
      'create',
      parents && '-p',
      isSequentialMode(mode) && '-s',
      isEphemeralMode(mode) && '-e',
      isContainerMode(mode) && '-c',
      ttlMs !== undefined && `-t ${ttlMs}`,
      !isDefaultAcl && `--acl ${formatAclArgument(acl)}`,
      formatPathArgument(path),
      data !== null && formatValueArguments(path, data),
    ];
    return words.filter((word) => word !== false).join(' ');
  },
  set: (path: string, data: Uint8Array | null): string =>
    data === null
      ? `zero ${formatPathArgument(path)}`
      : `set ${formatPathArgument(path)} ${formatValueArguments(path, data)}`,
  setAcl: (path: string, acl: readonly Acl[], recursive = false): string =>
    `setAcl ${recursive ? '-R ' : ''}${formatPathArgument(path)} ${formatAclArgument(acl)}`,
  /**
   * Formats the commands that set a quota.
   *
   * @param replaces Whether the path already has a quota. If so, the old quota is deleted first, because `setquota`
   *   alone would keep the old limits that it does not set.
   */
  quota(path: string, limits: ReadonlyMap<string, number>, replaces: boolean): string {
    const flags = QUOTA_FLAGS.flatMap(([flag, key]) => (limits.has(key) ? [`${flag} ${limits.get(key)}`] : []));
    return [...(replaces ? ['delquota'] : []), ...(flags.length > 0 ? [`setquota ${flags.join(' ')}`] : [])]
      .map((each) => `${each} ${formatPathArgument(path)}`)
      .join('; ');
  },
  /** Formats a command, which may include flags, followed by the given paths. */
  on: (command: string, paths: readonly string[]): string => [command, ...paths.map(formatLocationArgument)].join(' '),
} as const;
