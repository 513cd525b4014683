/**
 * Predicts which files git ignores or converts (gitignore(5) and gitattributes(5)). It reads git's files itself, because
 * git may not be installed. It does not read the index, so a file that was added by force still counts as ignored.
 */

import { lstat, readFile, realpath, stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join, relative, resolve, sep } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { EMPTY_BYTES } from '../../core/base/bytes.ts';
import { prefixMessage } from '../../core/base/keyed-message.ts';
import { UsageError } from '../../core/model/errors.ts';
import { decodeFileWithComments, decodeTextFileLeniently } from '../../core/values/text-file.ts';
import { localHomeDirectoryAccess } from '../files/home-folder.ts';

/** The files that editors, tools and systems leave behind. A `!` rule in a `.gitignore` overrides an entry. */
// prettier-ignore
const LITTER_PATTERNS = [
  '*~', '.*.sw[a-p]', '*.swp', '*.swo', '\\#*#', '.#*', '~$*', '.~lock.*#', '*.bak', '*.orig', '*.rej',
  '.idea/', '.vscode/', '.vs/', '*.iml', '.svn/', '.hg/', '.env', '.env.local', '.env.*.local',
  '._*', '__MACOSX/', '[Tt]humbs.db', '[Dd]esktop.ini', '.directory',
];

/** Matches a blank line, a comment, or an exception for a file that is no znode, such as `!.gitignore`. */
const NO_DATA_PATTERN = /^(?:#.*|!\/?\.git(?:ignore|keep|attributes))?$/;

/** Git treats data as binary if its first bytes contain a NUL. */
const BINARY_SCAN_BYTES = 8000;
const CR = 13;
const LF = 10;

export interface LineEndings {
  readonly hasLf: boolean;
  readonly hasCrlf: boolean;
  readonly isBinary: boolean;
}

export function detectLineEndings(data: Uint8Array): LineEndings {
  let hasLf = false;
  let hasCrlf = false;
  for (let at = data.indexOf(LF); at >= 0; at = data.indexOf(LF, at + 1)) {
    if (data[at - 1] === CR) hasCrlf = true;
    else hasLf = true;
  }
  return { hasLf, hasCrlf, isBinary: data.subarray(0, BINARY_SCAN_BYTES).includes(0) };
}

class Patterns {
  readonly #lines: readonly string[];
  readonly #matchers: Ignore[] = [];

  constructor(lines: readonly string[]) {
    this.#lines = lines;
  }

  /** Whether these are the patterns with which a folder ignores itself. A list of allowed files is not. */
  get ignoresEverything(): boolean {
    const patterns = this.#lines.map((line) => line.trim()).filter((line) => !NO_DATA_PATTERN.test(line));
    return patterns.length === 1 && patterns[0] === '*';
  }

  /** Returns the result of the last pattern that matches the path itself, or undefined if none does. */
  test(names: readonly string[], isFolder: boolean): boolean | undefined {
    // The library also matches the path's ancestors, for which another file may have decided otherwise.
    const matcher = (this.#matchers[names.length] ??= ignore({
      ignorecase: process.platform !== 'linux',
      allowRelativePaths: true,
    }).add([...this.#lines, ...names.slice(1).map((_, depth) => `!/${'*/'.repeat(depth + 1)}`)]));
    const { ignored, unignored } = matcher.test(names.join('/') + (isFolder ? '/' : ''));
    return ignored || (unignored ? false : undefined);
  }
}

/** The rules of one folder, or the global ones. */
interface Layer {
  /** The number of names between the repository's root and the folder of the rules. */
  readonly depth: number;
  readonly ignored: Patterns | null;
  readonly attributes: readonly { readonly pattern: Patterns; readonly values: readonly string[] }[];
}

interface Position {
  readonly folder: string;
  /** The path from the repository's root. */
  readonly names: readonly string[];
  /** Later layers override earlier ones. */
  readonly layers: readonly Layer[];
  /** The index of the first layer that determines which files are stray. */
  readonly firstStrayLayer: number;
  readonly isInRepository: boolean;
  readonly isIgnored: boolean;
  readonly isStray: boolean;
  /** The settings in the section `core`, with lowercase keys. */
  readonly config: ReadonlyMap<string, string>;
}

const findEol = (attributes: readonly string[]): string | undefined =>
  /^eol=(.*)/.exec(attributes.findLast((value) => /^[-!]?eol\b/.test(value)) ?? '')?.[1];

const LITTER = new Patterns(LITTER_PATTERNS);

/** The rules that apply to the entries of one folder. */
export class GitRules {
  readonly #at: Position;

  private constructor(position: Position) {
    this.#at = position;
  }

  /** Reads the user's settings, and the rules from the repository's root down to the folder, which need not exist. */
  static async open(entered: string): Promise<GitRules> {
    const folder = await realpath(entered).catch(() => resolve(entered));
    const repository = await findRepository(folder);
    const root = repository ?? folder;
    const { config, layers } = await readSettings(root);
    let rules = new GitRules({
      folder: root,
      names: [],
      layers,
      firstStrayLayer: 0,
      isInRepository: repository !== null,
      isIgnored: false,
      isStray: false,
      config,
    });
    for (const name of root === folder ? [] : relative(root, folder).split(sep))
      rules = (await rules.load()).descend(name);
    // A folder that is ignored as a whole, such as a build's output, is not a working folder full of stray files.
    const loaded = await rules.load();
    const outer = rules.#at.layers.length;
    let firstStrayLayer = rules.isIgnored('any-file', false) ? outer : 0;
    if (loaded.#at.layers[outer]?.ignored?.ignoresEverything === true) firstStrayLayer = outer + 1;
    return new GitRules({ ...loaded.#at, firstStrayLayer, isStray: false });
  }

  /** Returns the rules for a subfolder, without those in its own files. */
  descend(name: string): GitRules {
    const { folder, names } = this.#at;
    const inherited = { isIgnored: this.isIgnored(name, true), isStray: this.isStray(name, true) };
    return new GitRules({ ...this.#at, folder: join(folder, name), names: [...names, name], ...inherited });
  }

  /** Adds the rules in the folder's own files. */
  async load(): Promise<GitRules> {
    const { folder, names, layers } = this.#at;
    const layer = await readLayer(names.length, join(folder, '.gitignore'), join(folder, '.gitattributes'));
    return layer.length === 0 ? this : new GitRules({ ...this.#at, layers: [...layers, ...layer] });
  }

  isIgnored(name: string, isFolder: boolean): boolean {
    return this.#at.isIgnored || this.#match(0, name, isFolder) === true;
  }

  /** Whether the entry is probably not meant to be a znode. */
  isStray(name: string, isFolder: boolean): boolean {
    const { isStray, firstStrayLayer } = this.#at;
    return isStray || (this.#match(firstStrayLayer, name, isFolder) ?? LITTER.test([name], isFolder)) === true;
  }

  /** Whether a commit or a checkout would change the file's bytes (git's convert.c). */
  convertsLineEndings(name: string, { hasLf, hasCrlf, isBinary }: LineEndings): boolean {
    const ending = this.#getCheckoutLineEnding(name, isBinary);
    return ending !== null && (hasCrlf || (hasLf && ending === 'crlf'));
  }

  /** Whether a checkout gives a file these line endings, whichever ones were committed. */
  explainsLineEndings(name: string, data: Uint8Array): boolean {
    if (!this.#at.isInRepository) return false;
    const { hasLf, hasCrlf, isBinary } = detectLineEndings(data);
    if (hasLf === hasCrlf) return false;
    return this.#getCheckoutLineEnding(name, isBinary) === (hasLf ? 'lf' : 'crlf') && !this.isIgnored(name, false);
  }

  /** Whether a text file gets CRLF from this machine's settings, and not from an attribute that every checkout has. */
  hasLocalCrlf(name: string): boolean {
    return this.#getCheckoutLineEnding(name, false) === 'crlf' && findEol(this.#listAttributes(name)) === undefined;
  }

  #listAttributes(name: string): string[] {
    const { names, layers } = this.#at;
    return layers.flatMap(({ depth, attributes }) =>
      attributes.flatMap(({ pattern, values }) => (pattern.test([...names.slice(depth), name], false) ? values : [])),
    );
  }

  /** Returns null if git does not convert the file. */
  #getCheckoutLineEnding(name: string, isBinary: boolean): 'lf' | 'crlf' | null {
    const { config } = this.#at;
    const values = this.#listAttributes(name);
    const text = values.findLast((value) => /^([-!]?text(=auto)?|binary)$/.test(value)) ?? '!text';
    const eol = findEol(values);
    const setting = config.get('autocrlf')?.toLowerCase() ?? '';
    const autoEol = /^(true|yes|on|1)$/.test(setting) ? 'crlf' : setting === 'input' ? 'lf' : undefined;
    const isForced = text === 'text' || (text === '!text' && eol !== undefined);
    const isDetected = text === 'text=auto' || (text === '!text' && autoEol !== undefined);
    if (!isForced && !(isDetected && !isBinary)) return null;
    const checkout = eol ?? autoEol ?? config.get('eol') ?? 'native';
    return checkout === 'crlf' || (checkout === 'native' && process.platform === 'win32') ? 'crlf' : 'lf';
  }

  #match(firstLayer: number, name: string, isFolder: boolean): boolean | undefined {
    const { names, layers } = this.#at;
    for (const { depth, ignored } of layers.slice(firstLayer).reverse()) {
      const result = ignored?.test([...names.slice(depth), name], isFolder);
      if (result !== undefined) return result;
    }
    return undefined;
  }
}

async function findRepository(folder: string): Promise<string | null> {
  if ((await lstat(join(folder, '.git')).catch(() => null)) !== null) return folder;
  return dirname(folder) === folder ? null : findRepository(dirname(folder));
}

/** Returns no bytes for a missing or unreadable file. */
async function readBytes(file: string): Promise<Uint8Array> {
  if ((await stat(file).catch(() => null))?.isFile() !== true) return EMPTY_BYTES;
  return readFile(file).catch(() => EMPTY_BYTES);
}

const splitLines = (text: string): string[] => (text === '' ? [] : text.split(/\r\n?|\n/));

const readLines = async (file: string): Promise<string[]> => splitLines(decodeTextFileLeniently(await readBytes(file)));

/** @throws UsageError FileFailed if a pattern is damaged. It would match nothing, so a private file could be imported. */
async function readIgnorePatterns(file: string): Promise<string[]> {
  const { text, problem } = decodeFileWithComments(await readBytes(file), (all) => all.replace(/^#.*/gm, ''));
  if (problem !== null) throw new UsageError('FileFailed', prefixMessage(file, problem));
  return splitLines(text);
}

async function readLayer(depth: number, ignoreFile: string, attributesFile: string): Promise<Layer[]> {
  const ignored = await readIgnorePatterns(ignoreFile);
  const attributes = (await readLines(attributesFile)).flatMap((line) => {
    const [pattern = '', ...values] = line.trim().split(/\s+/);
    return /^[^#!]/.test(pattern) ? [{ pattern: new Patterns([pattern]), values }] : [];
  });
  if (ignored.length + attributes.length === 0) return [];
  return [{ depth, ignored: ignored.length === 0 ? null : new Patterns(ignored), attributes }];
}

/** In a linked worktree or a submodule, `.git` is a file that points to the folder (gitrepository-layout(5)). */
async function findGitFolder(root: string): Promise<string> {
  const [pointer = '.git'] = await readLines(join(root, '.git'));
  const folder = resolve(root, pointer.replace(/^gitdir: /, ''));
  const [common = ''] = await readLines(join(folder, 'commondir'));
  return resolve(folder, common);
}

/** Reads the system's, the user's and the repository's settings. It does not follow `include`. */
async function readSettings(root: string): Promise<Pick<Position, 'config' | 'layers'>> {
  const { env, platform } = process;
  const userFolder = join(env['XDG_CONFIG_HOME'] || join(homedir(), '.config'), 'git');
  const system = platform === 'win32' ? join(env['ProgramFiles'] ?? '', 'Git/etc/gitconfig') : '/etc/gitconfig';
  const user = env['GIT_CONFIG_GLOBAL'] ?? [join(userFolder, 'config'), join(homedir(), '.gitconfig')];
  const git = await findGitFolder(root);
  const config = new Map<string, string>();
  for (const file of [env['GIT_CONFIG_SYSTEM'] ?? system, user, join(git, 'config')].flat()) {
    let section = '';
    for (const line of await readLines(file)) {
      section = /^\s*\[(.*?)\]/.exec(line)?.[1]?.toLowerCase() ?? section;
      const [, key, value = ''] = /^\s*(\w+)\s*=\s*"?([^"#;]*)/.exec(line) ?? [];
      if (section === 'core' && key !== undefined) config.set(key.toLowerCase(), value.trim());
    }
  }
  const locate = (key: string, name: string): string =>
    resolve(root, localHomeDirectoryAccess.expand(config.get(key) ?? join(userFolder, name)));
  const layers = [
    ...(await readLayer(0, locate('excludesfile', 'ignore'), locate('attributesfile', 'attributes'))),
    ...(await readLayer(0, join(git, 'info/exclude'), join(git, 'info/attributes'))),
  ];
  return { config, layers };
}
