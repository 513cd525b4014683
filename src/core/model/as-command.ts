/** Formats an action from the UI as the equivalent console command. */

import { toBase64 } from '../base/base64.ts';
import { utf8Text } from '../base/text.ts';
import { joinAclEntries } from './acl-words.ts';
import { equalAcls, OPEN_ACL, type Acl } from './acl.ts';
import { quoteWord } from './command-words.ts';
import { isContainer, isEphemeral, isSequential, type CreateMode } from './create-mode.ts';
import { QUOTA_FLAGS } from './quota-nodes.ts';
import { visible } from './visible-text.ts';
import { nodeName } from './zpath.ts';

/** A longer value is shown as a file reference, because the activity feed holds thousands of these commands. */
const INLINE_BYTES_MAX = 4_096;

/**
 * The console decodes `\uXXXX` escapes in a path even inside quotes, so the path is written in its escaped display
 * form.
 */
const pathWord = (path: string): string => quoteWord(visible(path));

/**
 * The console does not decode `\uXXXX` escapes in a file name such as `json://FILE`, so only znode paths are escaped.
 */
const endWord = (end: string): string => (end.startsWith('/') ? pathWord(end) : quoteWord(end));

/** `@-` would read standard input, and `@` alone would be stored as the value. */
function fileWord(path: string): string {
  const name = nodeName(path);
  return `@${quoteWord(name === '' || name === '-' ? 'value' : name)}`;
}

function valueWords(path: string, data: Uint8Array): string {
  if (data.length > INLINE_BYTES_MAX) return fileWord(path);
  const text = utf8Text(data);
  return text !== null ? quoteWord(text) : `-b ${quoteWord(toBase64(data))}`;
}

const aclWord = (acl: readonly Acl[]): string => quoteWord(joinAclEntries(acl));

interface Creation {
  readonly mode: CreateMode;
  readonly acl: readonly Acl[];
  readonly ttlMs?: bigint;
  readonly parents: boolean;
}

export const asCommand = {
  create(path: string, data: Uint8Array | null, { mode, acl, ttlMs, parents }: Creation): string {
    const words = [
      'create',
      parents && '-p',
      isSequential(mode) && '-s',
      isEphemeral(mode) && '-e',
      isContainer(mode) && '-c',
      ttlMs !== undefined && `-t ${ttlMs}`,
      !equalAcls(acl, OPEN_ACL) && `--acl ${aclWord(acl)}`,
      pathWord(path),
      data !== null && valueWords(path, data),
    ];
    return words.filter((word) => word !== false).join(' ');
  },
  set: (path: string, data: Uint8Array | null): string =>
    data === null ? `zero ${pathWord(path)}` : `set ${pathWord(path)} ${valueWords(path, data)}`,
  setAcl: (path: string, acl: readonly Acl[], recursive = false): string =>
    `setAcl ${recursive ? '-R ' : ''}${pathWord(path)} ${aclWord(acl)}`,
  /**
   * @param replaces Whether the path already has a quota. It is deleted first, because `setquota` would keep its other
   *   limits.
   */
  quota(path: string, limits: ReadonlyMap<string, number>, replaces: boolean): string {
    const flags = QUOTA_FLAGS.flatMap(([flag, key]) => (limits.has(key) ? [`${flag} ${limits.get(key)}`] : []));
    return [...(replaces ? ['delquota'] : []), ...(flags.length > 0 ? [`setquota ${flags.join(' ')}`] : [])]
      .map((each) => `${each} ${pathWord(path)}`)
      .join('; ');
  },
  /** Formats a command, which may include flags, followed by the given paths. */
  on: (command: string, paths: readonly string[]): string => [command, ...paths.map(endWord)].join(' '),
} as const;
