/** What was done in the window, as the line that does the same in the console. */

import { toBase64 } from '../base/base64.ts';
import { utf8Text } from '../base/text.ts';
import { joinAclEntries } from './acl-words.ts';
import { equalAcls, OPEN_ACL, type Acl } from './acl.ts';
import { quoteWord } from './command-words.ts';
import { isContainer, isEphemeral, isSequential, type CreateMode } from './create-mode.ts';
import { QUOTA_FLAGS } from './quota-nodes.ts';
import { visible } from './visible-text.ts';
import { nodeName } from './zpath.ts';

/** A longer value is named as a file: the feed holds thousands of these lines. */
const INLINE_BYTES_MAX = 4_096;

/** The console reads `\uXXXX` escapes in a path even inside quotes, so a path is written as it is displayed. */
const pathWord = (path: string): string => quoteWord(visible(path));

/** The name of a file, as in `json://FILE`, has no such escapes. */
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
  /** @param replaces whether the path has a quota, whose other limits `setquota` would keep */
  quota(path: string, limits: ReadonlyMap<string, number>, replaces: boolean): string {
    const flags = QUOTA_FLAGS.flatMap(([flag, key]) => (limits.has(key) ? [`${flag} ${limits.get(key)}`] : []));
    return [...(replaces ? ['delquota'] : []), ...(flags.length > 0 ? [`setquota ${flags.join(' ')}`] : [])]
      .map((each) => `${each} ${pathWord(path)}`)
      .join('; ');
  },
  /** A command with its flags, on these paths. */
  on: (command: string, paths: readonly string[]): string => [command, ...paths.map(endWord)].join(' '),
} as const;
