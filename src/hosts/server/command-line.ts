/** Parses the server's command line: `[-D name=value]... [--exit-with-parent] <zoo.cfg>`. */

import { UsageError } from '../../core/model/errors.ts';
import { maskUnknownOption } from '../../core/model/mask-credentials.ts';

export interface ServerCommandLine {
  readonly configFile: string;
  /** The `-D` options, which Apache's server would receive as Java system properties. */
  readonly defines: ReadonlyMap<string, string>;
  /** Whether to stop when standard input or the IPC channel to the parent closes. */
  readonly exitWithParent: boolean;
  /** The destination of the server's event stream: a file, or `tcp:PORT`. */
  readonly events?: string;
  /** The port of the Lab proxy, through which this server connects to the other servers. */
  readonly proxyPort?: number;
  /** Whether to record the clients, and to accept calls about them. Only a local ensemble sets this. */
  readonly recordsSessions: boolean;
}

const SYNOPSIS = 'zooscope server [-D name=value]... [--exit-with-parent] [--events FILE|tcp:PORT] <zoo.cfg>';
const USAGE = `usage: ${SYNOPSIS}`;

export const SERVER_HELP_TEXT = `Usage: ${SYNOPSIS}

run one embedded ZooKeeper server in the foreground

Options:
  -D <name=value>           set a system property, as with Apache ZooKeeper
  --exit-with-parent        stop the server when standard input is closed
  --events <file|tcp:port>  write server events to a file or TCP port as JSON lines
  -h, --help                print this help

Examples:
  # Start a server with TTL znodes enabled
  zooscope server -D zookeeper.extendedTypesEnabled=true conf/zoo.cfg

Documentation: docs/reference/server-configuration.md, docs/reference/server-events.md`;

/**
 * Parses the server's arguments.
 *
 * @returns null if the user asked for help.
 * @throws UsageError with a one-line message if the arguments are invalid.
 */
export function parseServerCommandLine(argv: readonly string[]): ServerCommandLine | null {
  const defines = new Map<string, string>();
  const files: string[] = [];
  let exitWithParent = false;
  let recordsSessions = false;
  const labOptions: { events?: string; proxyPort?: number } = {};
  for (let i = 0; i < argv.length; i++) {
    const argument = argv[i] as string;
    if (argument === '--help' || argument === '-h') return null;
    if (argument === '--exit-with-parent') {
      exitWithParent = true;
    } else if (argument === '--record-sessions') {
      recordsSessions = true;
    } else if (argument === '--events') {
      labOptions.events = argv[++i] ?? '';
      if (labOptions.events === '')
        throw new UsageError('BadOptions', `--events requires a file or tcp:PORT; ${USAGE}`);
    } else if (argument === '--lab-proxy') {
      labOptions.proxyPort = Number.parseInt(argv[++i] ?? '', 10);
      if (!(labOptions.proxyPort > 0 && labOptions.proxyPort <= 65_535))
        throw new UsageError('BadOptions', '--lab-proxy requires a port');
    } else if (argument === '-D') {
      i++;
      addSystemProperty(defines, argv[i] ?? '');
    } else if (argument.startsWith('-D')) {
      addSystemProperty(defines, argument.slice(2));
    } else if (argument.startsWith('-') && argument !== '-') {
      throw new UsageError('BadOptions', `unknown option ${maskUnknownOption(argument)}; ${USAGE}`);
    } else {
      files.push(argument);
    }
  }
  const [configFile, ...extraFiles] = files;
  if (configFile === undefined) throw new UsageError('BadOptions', `no configuration file specified; ${USAGE}`);
  if (extraFiles.length > 0)
    throw new UsageError('BadOptions', `expected one configuration file, but got ${files.length}; ${USAGE}`);
  return { configFile, defines, exitWithParent, recordsSessions, ...labOptions };
}

/** Adds a `-D` option to the system properties. As in Java, a property without `=value` is set to an empty string. */
function addSystemProperty(defines: Map<string, string>, text: string): void {
  const at = text.indexOf('=');
  const name = at < 0 ? text : text.slice(0, at);
  if (name === '') throw new UsageError('BadOptions', `-D requires name=value; ${USAGE}`);
  defines.set(name, at < 0 ? '' : text.slice(at + 1));
}
