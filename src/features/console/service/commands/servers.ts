/** The console commands that send four-letter commands, and that show or change the ensemble's membership. */

import { NO_BYTES } from '../../../../core/base/bytes.ts';
import { decodeTextFile } from '../../../../core/base/text-file.ts';
import { decodeUtf8 } from '../../../../core/base/text.ts';
import type { ReconfigChange } from '../../../../core/client/api.ts';
import { parseConnectString } from '../../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../../core/client/transport.ts';
import { UnsupportedError } from '../../../../core/model/capabilities.ts';
import { ZooError } from '../../../../core/model/errors.ts';
import { formatAddress } from '../../../../core/model/server-names.ts';
import { CONFIG_PATH } from '../../../../core/model/zpath.ts';
import { formatId } from '../../../../core/model/zxid.ts';
import { mapPooled } from '../../../../core/tasks/pool.ts';
import { isRefused, parseMntr, parseSrvr } from '../../../../app/service/cluster/parse-srvr.ts';
import { mayHaveWritten } from '../../../../app/service/history/keep.ts';
import { misuse, refusal } from '../console-error.ts';
import { statFields } from '../formats.ts';
import type { CommandGroup, ConsoleCommand, Invocation } from '../invocation.ts';
import type { TextKey } from '../texts/texts.ts';
import { READS_AT_ONCE_MAX } from '../walking.ts';
import { consent } from '../writing/consent.ts';
import { printDifference } from '../writing/one-node.ts';
import { remember } from '../writing/record.ts';
import { areCloseToLeader, haveDiverged, type ServerReport } from './compare-servers.ts';

const ANSWER_WITHIN_MS = 5_000;
/** The commands in Apache's FourLetterCommands that do not change the server. */
const TELLING = [
  'conf',
  'cons',
  'dirs',
  'dump',
  'envi',
  'gtmk',
  'hash',
  'isro',
  'mntr',
  'ruok',
  'srvr',
  'stat',
  'wchc',
  'wchp',
  'wchs',
];
/** The additional read-only four-letter commands of ClickHouse Keeper. */
const KEEPER_READS = ['apiv', 'ftfl', 'lgif', 'pfev'];
/** ClickHouse Keeper allows these commands by default, although they change the cluster. */
const KEEPER_WRITES: Readonly<Partial<Record<string, TextKey>>> = {
  rcvr: 'willRecoverKeeper',
  rqld: 'willChangeLeader',
  ydld: 'willChangeLeader',
  csnp: 'willSnapshot',
};
/** For these commands, an empty reply can also mean that there is nothing to list. */
const MAY_BE_EMPTY = ['cons', 'wchc', 'wchp'];
const CONFIG_BYTES_MAX = 1_000_000;

/**
 * Returns the servers named in the `hosts` argument. The default is the session's server, or all servers if the session
 * is not connected.
 */
function serversOf({ args, client, session }: Invocation, all = false): readonly ServerAddress[] {
  if (args.text('hosts') !== '') return parseConnectString(args.text('hosts')).servers;
  return all || args.on('--all') || client.state !== 'connected' || client.server === null
    ? session.asking.servers
    : [client.server];
}

/**
 * Sends a four-letter command to the servers concurrently. If a server fails or refuses, a note is printed and its
 * `text` is null.
 */
function askEach(
  call: Invocation,
  servers: readonly ServerAddress[],
  word: string,
): Promise<{ server: string; text: string | null }[]> {
  return mapPooled(servers, READS_AT_ONCE_MAX, call.signal, async (address) => {
    const server = formatAddress(address);
    try {
      const text = await call.session.asking.ask(address, word, { timeoutMs: ANSWER_WITHIN_MS, signal: call.signal });
      // Keeper refuses a command by closing the connection without a reply.
      const refusedByKeeper =
        text === '' && call.client.capabilities.product === 'keeper' && !MAY_BE_EMPTY.includes(word);
      if (!isRefused(text) && !refusedByKeeper) return { server, text };
      call.note(refusedByKeeper ? 'wordRefusedByKeeper' : 'wordRefused', { server, word });
    } catch (error) {
      if (!(error instanceof ZooError) || error.kind === 'cancelled') throw error;
      call.print('note', error.message.includes(server) ? error.message : `${server}: ${error.message}`);
    }
    return { server, text: null };
  });
}

async function sendWord(call: Invocation, word: string): Promise<void> {
  if (!/^[a-z]{4}$/.test(word)) throw misuse('oneOf', { flags: TELLING.join(', ') });
  if (!TELLING.includes(word) && !KEEPER_READS.includes(word)) {
    // Recovery mode can lose committed writes, so a script needs --yes for it.
    const weight = word === 'rcvr' ? 'many' : 'risky';
    await consent(call, { weight, what: call.text(KEEPER_WRITES[word] ?? 'willSendWord', { word }) });
  }
  const answers = await askEach(call, serversOf(call), word);
  for (const { server, text } of answers) {
    if (text === null) continue;
    const lines = text
      .trimEnd()
      .split('\n')
      .filter((line) => line.includes(call.args.text('match', '--match')))
      .join('\n');
    if (answers.length > 1) call.result([{ text: `${server}:`, strong: true }], null);
    call.result(lines, {
      server,
      text: lines,
      ...(word === 'mntr' ? { values: Object.fromEntries(parseMntr(lines)) } : {}),
    });
  }
  const silent = answers.filter(({ text }) => text === null).length;
  if (silent > 0) throw refusal('noAnswer', { servers: silent });
}

async function compareServers(call: Invocation): Promise<void> {
  const readReports = async (): Promise<ServerReport[]> =>
    (await askEach(call, serversOf(call, true), 'srvr')).map(({ server, text }) => ({
      server,
      ...parseSrvr(text ?? ''),
    }));
  const reports = await readReports();
  const diverged = await haveDiverged(reports, readReports);
  const passed = !diverged && areCloseToLeader(reports);
  for (const { server, role = null, zxid = null, nodeCount = null, connections = null } of !passed ||
  call.args.on('verbose')
    ? reports
    : []) {
    call.result(
      `${server}  ${(role ?? '-').padEnd(10)}  zxid=${zxid === null ? '-' : formatId(zxid)}  nodes=${nodeCount ?? '-'}  connections=${connections ?? '-'}`,
      null,
    );
  }
  call.result(passed ? 'passed' : 'failed', { passed, servers: reports });
  if (!passed) throw refusal(diverged ? 'serversDiverged' : 'serversDiffer');
}

const versionIn = (config: string): string => /^version=(\w+)/m.exec(config)?.[1] ?? '';

async function config(call: Invocation): Promise<void> {
  const { data, stat } = await call.client.getConfig(call.reading);
  const text = decodeUtf8(data ?? NO_BYTES);
  // The `-c` output follows Apache's ConfigUtils.getClientConfigStr.
  const clients = [...text.matchAll(/^server\.\d+=.*;(.+)$/gm)].map(([, address]) => address);
  call.result(call.args.on('-c') ? `${versionIn(text)} ${clients.join(',')}` : text, {
    config: text,
    stat: statFields(stat),
  });
  call.printStat(stat);
}

async function typedChange(call: Invocation): Promise<ReconfigChange> {
  const { args, host } = call;
  const listed = (flag: string): string | undefined =>
    [...args.texts(`-${flag}`), ...(args.text('add|remove') === flag ? args.texts('members') : [])].join(',') ||
    undefined;
  const file = args.has('-file')
    ? decodeTextFile(await host.machine.readFile(call.fileName('-file'), CONFIG_BYTES_MAX)).text
    : undefined;
  const inFile = file
    ?.split(/[\r\n]+/)
    .map((line) => line.replace(/\s+/g, ''))
    .filter((line) => /^(?:server|group|weight)\./.test(line))
    .join(',');
  const joiningServers = listed('add');
  const leavingServers = listed('remove');
  const members = listed('members');
  if ([joiningServers ?? leavingServers, members, inFile].filter((way) => way !== undefined).length !== 1)
    throw misuse('oneOf', { flags: '-add/-remove, -members, -file' });
  const version = args.word('-v', 'from_config')?.text;
  if (version !== undefined && !/^(?:-1|(?:0x)?[\da-f]{1,15})$/i.test(version))
    throw misuse('badConfigVersion', { word: version });
  const fromConfig =
    version === undefined ? undefined : BigInt(version === '-1' ? version : `0x${version.replace(/^0x/i, '')}`);
  return { joiningServers, leavingServers, newMembers: members ?? inFile, fromConfig };
}

async function reconfig(call: Invocation): Promise<void> {
  const change = await typedChange(call);
  const server = await call.client.identifyServer();
  if (server.features.reconfig === 'no') throw new UnsupportedError('reconfig', server);
  if (call.args.has('from_config')) call.hint('differsReconfig');
  const present = decodeUtf8((await call.client.getConfig(call.reading)).data ?? NO_BYTES);
  const before = present.split('\n').filter((line) => line.startsWith('server.'));
  const joining = (change.newMembers ?? change.joiningServers)?.split(',') ?? [];
  const idOf = (line: string): string => line.trim().replace(/^server\.|=.*/g, '');
  const going = new Set([...joining, ...(change.leavingServers?.split(',') ?? [])].map(idOf));
  const after = [
    ...(change.newMembers === undefined ? before.filter((line) => !going.has(idOf(line))) : []),
    ...joining,
  ];
  const shown = await consent(call, {
    weight: 'risky',
    what: call.text('willReconfig'),
    preview: () => printDifference(call, before, after),
  });
  if (!shown) call.warn('willReconfig');
  // Even if the reply is lost, a later `undo` must not mistake an older write for the last one.
  const rememberAttempt = (error: unknown): never => {
    if (mayHaveWritten(error)) remember(call, CONFIG_PATH, {});
    throw error;
  };
  const { data, stat } = await call.client
    .reconfigure({
      ...change,
      fromConfig: change.fromConfig ?? (shown ? BigInt(`0x0${versionIn(present)}`) : undefined),
    })
    .catch(rememberAttempt);
  remember(call, CONFIG_PATH, {});
  const text = decodeUtf8(data ?? NO_BYTES);
  call.result(`Committed new configuration:\n${text}`, { config: text, stat: statFields(stat) });
  call.printStat(stat);
}

const WORD_USAGE = '[--all] [--match text] [hosts] [match]';

/** One console command for each four-letter command, except `stat`, which is zkCli's command for a znode's stat. */
export const fourLetterCommands: Readonly<Record<string, ConsoleCommand>> = Object.fromEntries(
  [...TELLING, 'crst', 'srst']
    .filter((word) => word !== 'stat')
    .map((word) => [word, { usage: WORD_USAGE, needs: 'servers', run: (call) => sendWord(call, word) }]),
);

export const serverCommands: CommandGroup = {
  flwc: {
    usage: `word ${WORD_USAGE}`,
    aliases: ['4lw'],
    needs: 'servers',
    run: (call) => sendWord(call, call.args.text('word')),
  },
  chkzk: { usage: '[hosts] [verbose]', needs: 'servers', run: compareServers },
  config: { usage: '[-c] [-w] [-s]', run: config },
  reconfig: {
    usage: '[-s] [-v version] [-add servers] [-remove ids] [-members servers] [-file file]',
    older: 'add|remove members from_config',
    needs: 'write',
    run: reconfig,
  },
};
