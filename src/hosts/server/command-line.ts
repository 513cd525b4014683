/** The command line of a server: `[-D name=value]... [--exit-with-parent] <zoo.cfg>`. */

import { UsageError } from '../../core/model/errors.ts';
import { maskUnknownOption } from '../../core/model/mask-credentials.ts';

export interface ServerCommandLine {
  readonly configFile: string;
  /** What Apache's server takes as Java system properties. */
  readonly defines: ReadonlyMap<string, string>;
  /** Stop when standard input or the IPC channel to the parent closes. */
  readonly exitWithParent: boolean;
  /** Where its events go: a file, or `tcp:PORT`. */
  readonly events?: string;
  /** The lab's proxy, through which it calls the other servers. */
  readonly proxyPort?: number;
}

const FORM = 'zooscope server [-D name=value]... [--exit-with-parent] [--events FILE|tcp:PORT] <zoo.cfg>';
const USAGE = `usage: ${FORM}`;

export const HELP = `Usage: ${FORM}

run one embedded ZooKeeper server in the foreground

Options:
  -D <name=value>           a system property, as Apache's server takes it
  --exit-with-parent        stop when standard input closes
  --events <file|tcp:port>  tell what the server does, as lines of JSON
  -h, --help                print this help

More in docs/server-configuration.md and docs/server-events.md.`;

/**
 * Reads the arguments.
 *
 * @returns null when help is asked for
 * @throws UsageError one line about what is wrong
 */
export function readServerCommandLine(argv: readonly string[]): ServerCommandLine | null {
  const defines = new Map<string, string>();
  const files: string[] = [];
  let exitWithParent = false;
  const lab: { events?: string; proxyPort?: number } = {};
  for (let i = 0; i < argv.length; i++) {
    const argument = argv[i] as string;
    if (argument === '--help' || argument === '-h') return null;
    if (argument === '--exit-with-parent') {
      exitWithParent = true;
    } else if (argument === '--events') {
      lab.events = argv[++i] ?? '';
      if (lab.events === '') throw new UsageError('BadOption', `--events needs a file or tcp:PORT; ${USAGE}`);
    } else if (argument === '--lab-proxy') {
      lab.proxyPort = Number.parseInt(argv[++i] ?? '', 10);
      if (!(lab.proxyPort > 0 && lab.proxyPort <= 65_535))
        throw new UsageError('BadOption', '--lab-proxy needs a port');
    } else if (argument === '-D') {
      i++;
      define(defines, argv[i] ?? '');
    } else if (argument.startsWith('-D')) {
      define(defines, argument.slice(2));
    } else if (argument.startsWith('-') && argument !== '-') {
      throw new UsageError('BadOption', `unknown option ${maskUnknownOption(argument)}; ${USAGE}`);
    } else {
      files.push(argument);
    }
  }
  const [configFile, ...more] = files;
  if (configFile === undefined) throw new UsageError('BadOption', `no configuration file given; ${USAGE}`);
  if (more.length > 0)
    throw new UsageError('BadOption', `one configuration file is needed, not ${files.length}; ${USAGE}`);
  return { configFile, defines, exitWithParent, ...lab };
}

/** As java does: without a value it is empty. */
function define(defines: Map<string, string>, text: string): void {
  const at = text.indexOf('=');
  const name = at < 0 ? text : text.slice(0, at);
  if (name === '') throw new UsageError('BadOption', `-D needs name=value; ${USAGE}`);
  defines.set(name, at < 0 ? '' : text.slice(at + 1));
}
