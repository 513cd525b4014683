/** The console commands that send four-letter commands, and that show or change the ensemble's membership. */

import { EMPTY_BYTES } from '#core/base/bytes.ts';
import { decodePropertiesFile } from '#core/values/text-file.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import type { ReconfigChange } from '#core/client/api.ts';
import { parseConnectString } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { UnsupportedError } from '#core/model/capabilities.ts';
import { ZooError } from '#core/model/errors.ts';
import { formatAddress } from '#core/model/server-address.ts';
import { CONFIG_NODE_PATH } from '#core/model/znode-path.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { mapWithConcurrency } from '#core/tasks/pool.ts';
import { locateServers } from '#app/ensemble/service/locate-servers.ts';
import { isWhitelistRefusal, parseMntr, parseSrvr } from '#app/ensemble/service/parse-srvr.ts';
import { isFailedWriteOutcomeUnknown } from '#core/model/write-outcome.ts';
import { withLocatedServers } from '#app/ensemble/service/queries/server-queries.ts';
import { createUsageError, createCommandError } from '../console-error.ts';
import { toStatJson } from '../formats.ts';
import type { ConsoleCommandGroup, ConsoleCommand, CommandInvocation } from '../invocation.ts';
import type { ConsoleTextKey } from '../texts/texts.ts';
import { confirmWrite } from '../writing/confirm-write.ts';
import { printLineDiff } from '../writing/single-node.ts';
import { pushUndoEntry } from '../writing/undo-stack.ts';
import { areServersInSyncWithLeader, haveServersDiverged, type SrvrReplyWithAddress } from './compare-servers.ts';

const REPLY_TIMEOUT_MS = 5_000;
const MAX_CONCURRENT_SERVERS = 16;
/** The commands in Apache's FourLetterCommands that do not change the server. */
const READ_ONLY_COMMANDS = [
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
/**
 * The four-letter commands of ClickHouse Keeper that change the cluster, each with its warning text. Keeper allows them
 * by default.
 */
const KEEPER_WRITES: Readonly<Partial<Record<string, ConsoleTextKey>>> = {
  rcvr: 'willRecoverKeeper',
  rqld: 'willChangeLeader',
  ydld: 'willChangeLeader',
  csnp: 'willSnapshot',
};
/** The four-letter commands whose reply is empty when there is nothing to list. */
const MAY_BE_EMPTY = ['cons', 'wchc', 'wchp'];
const MAX_CONFIG_BYTES = 1_000_000;

/**
 * Returns the servers named in the `hosts` argument. The default is the session's server, or all servers if the session
 * is not connected. A command that changes a server goes only to the addresses that the user has listed.
 */
async function selectServers(
  { args, client, session, signal }: CommandInvocation,
  { all = false, isWrite = false },
): Promise<readonly ServerAddress[]> {
  if (args.text('hosts') !== '') return parseConnectString(args.text('hosts')).servers;
  const server = client.state === 'connected' ? client.server : null;
  if (server !== null && !all && !args.isEnabled('--all')) return [server];
  const queries = session.serverQueries;
  if (isWrite) return queries.servers;
  if (server !== null && queries.model !== undefined) await locateServers(queries, signal);
  const { servers } = withLocatedServers(queries);
  return servers.length > 0 ? servers : queries.servers;
}

/**
 * Sends a four-letter command to the servers concurrently. If a server fails or refuses, a note is printed and its
 * `text` is null.
 */
function queryServers(
  call: CommandInvocation,
  servers: readonly ServerAddress[],
  commandName: string,
): Promise<{ server: string; text: string | null }[]> {
  return mapWithConcurrency(servers, MAX_CONCURRENT_SERVERS, call.signal, async (address) => {
    const server = formatAddress(address);
    try {
      const text = await call.session.serverQueries.ask(address, commandName, {
        timeoutMs: REPLY_TIMEOUT_MS,
        signal: call.signal,
      });
      // Keeper refuses a command by closing the connection without a reply.
      const refusedByKeeper =
        text === '' && call.client.capabilities.product === 'keeper' && !MAY_BE_EMPTY.includes(commandName);
      if (!isWhitelistRefusal(text) && !refusedByKeeper) return { server, text };
      call.note(refusedByKeeper ? 'wordRefusedByKeeper' : 'wordRefused', { server, word: commandName });
    } catch (error) {
      if (!(error instanceof ZooError) || error.category === 'cancelled') throw error;
      call.print('note', error.message.includes(server) ? error.message : `${server}: ${error.message}`);
    }
    return { server, text: null };
  });
}

async function sendFourLetterCommand(call: CommandInvocation, commandName: string): Promise<void> {
  if (!/^[a-z]{4}$/.test(commandName)) throw createUsageError('oneOf', { flags: READ_ONLY_COMMANDS.join(', ') });
  const isWrite = !READ_ONLY_COMMANDS.includes(commandName) && !KEEPER_READS.includes(commandName);
  if (isWrite) {
    // `rcvr` puts ClickHouse Keeper into recovery mode, which can lose committed writes. So `rcvr` gets the risk level
    // `many`, for which a script must pass --yes.
    const riskLevel = commandName === 'rcvr' ? 'many' : 'risky';
    await confirmWrite(call, {
      riskLevel,
      what: call.text(KEEPER_WRITES[commandName] ?? 'willSendWord', { word: commandName }),
    });
  }
  const replies = await queryServers(call, await selectServers(call, { isWrite }), commandName);
  for (const { server, text } of replies) {
    if (text === null) continue;
    const lines = text
      .trimEnd()
      .split('\n')
      .filter((line) => line.includes(call.args.text('match', '--match')))
      .join('\n');
    if (replies.length > 1) call.printResult([{ text: `${server}:`, strong: true }], null);
    call.printResult(lines, {
      server,
      text: lines,
      ...(commandName === 'mntr' ? { values: Object.fromEntries(parseMntr(lines)) } : {}),
    });
  }
  const failedCount = replies.filter(({ text }) => text === null).length;
  if (failedCount > 0) throw createCommandError('noAnswer', { servers: failedCount });
}

async function compareServers(call: CommandInvocation): Promise<void> {
  const readReports = async (): Promise<SrvrReplyWithAddress[]> =>
    (await queryServers(call, await selectServers(call, { all: true }), 'srvr')).map(({ server, text }) => ({
      server,
      ...parseSrvr(text ?? ''),
    }));
  const reports = await readReports();
  const diverged = await haveServersDiverged(reports, readReports);
  const passed = !diverged && areServersInSyncWithLeader(reports);
  for (const { server, role = null, zxid = null, nodeCount = null, connections = null } of !passed ||
  call.args.isEnabled('verbose')
    ? reports
    : []) {
    call.printResult(
      `${server}  ${(role ?? '-').padEnd(10)}  zxid=${zxid === null ? '-' : formatHexId(zxid)}  nodes=${nodeCount ?? '-'}  connections=${connections ?? '-'}`,
      null,
    );
  }
  call.printResult(passed ? 'passed' : 'failed', { passed, servers: reports });
  if (!passed) throw createCommandError(diverged ? 'serversDiverged' : 'serversDiffer');
}

const parseConfigVersion = (config: string): string => /^version=(\w+)/m.exec(config)?.[1] ?? '';

async function config(call: CommandInvocation): Promise<void> {
  const { data, stat } = await call.client.getConfig(call.readOptions);
  const text = decodeUtf8(data ?? EMPTY_BYTES);
  // The `-c` output follows Apache's ConfigUtils.getClientConfigStr.
  const clients = [...text.matchAll(/^server\.\d+=.*;(.+)$/gm)].map(([, address]) => address);
  call.printResult(call.args.isEnabled('-c') ? `${parseConfigVersion(text)} ${clients.join(',')}` : text, {
    config: text,
    stat: toStatJson(stat),
  });
  call.printStat(stat);
}

async function parseReconfigChange(call: CommandInvocation): Promise<ReconfigChange> {
  const { args, host } = call;
  const joinValues = (flag: string): string | undefined =>
    [...args.texts(`-${flag}`), ...(args.text('add|remove') === flag ? args.texts('members') : [])].join(',') ||
    undefined;

  const name = args.has('-file') ? call.fileName('-file') : undefined;
  const file =
    name === undefined
      ? undefined
      : decodePropertiesFile(await host.machine.readFile(name, MAX_CONFIG_BYTES), name).text;
  const inFile = file
    ?.split(/[\r\n]+/)
    .map((line) => line.replace(/\s+/g, ''))
    .filter((line) => /^(?:server|group|weight)\./.test(line))
    .join(',');

  const joiningServers = joinValues('add');
  const leavingServers = joinValues('remove');
  const members = joinValues('members');
  if ([joiningServers ?? leavingServers, members, inFile].filter((option) => option !== undefined).length !== 1)
    throw createUsageError('oneOf', { flags: '-add/-remove, -members, -file' });

  const version = args.word('-v', 'from_config')?.text;
  if (version !== undefined && !/^(?:-1|(?:0x)?[\da-f]{1,15})$/i.test(version))
    throw createUsageError('badConfigVersion', { word: version });
  const fromConfig =
    version === undefined ? undefined : BigInt(version === '-1' ? version : `0x${version.replace(/^0x/i, '')}`);
  return { joiningServers, leavingServers, newMembers: members ?? inFile, fromConfig };
}

async function reconfig(call: CommandInvocation): Promise<void> {
  const change = await parseReconfigChange(call);
  const server = await call.client.identifyServer();
  if (server.features.reconfig === 'no') throw new UnsupportedError('reconfig', server);
  if (call.args.has('from_config')) call.hint('differsReconfig');

  const currentConfig = decodeUtf8((await call.client.getConfig(call.readOptions)).data ?? EMPTY_BYTES);
  const before = currentConfig.split('\n').filter((line) => line.startsWith('server.'));
  const joining = (change.newMembers ?? change.joiningServers)?.split(',') ?? [];
  const idOf = (line: string): string => line.trim().replace(/^server\.|=.*/g, '');
  const replacedIds = new Set([...joining, ...(change.leavingServers?.split(',') ?? [])].map(idOf));
  const after = [
    ...(change.newMembers === undefined ? before.filter((line) => !replacedIds.has(idOf(line))) : []),
    ...joining,
  ];

  const wasConfirmed = await confirmWrite(call, {
    riskLevel: 'risky',
    what: call.text('willReconfig'),
    preview: () => printLineDiff(call, before, after),
  });
  if (!wasConfirmed) call.warn('willReconfig');

  // A failed reconfig may still have been applied. In that case, push an undo entry too. Without that entry, a later
  // `undo` would revert an older write instead.
  const rememberAttempt = (error: unknown): never => {
    if (isFailedWriteOutcomeUnknown(error)) pushUndoEntry(call, CONFIG_NODE_PATH, {});
    throw error;
  };
  const { data, stat } = await call.client
    .reconfigure({
      ...change,
      fromConfig: change.fromConfig ?? (wasConfirmed ? BigInt(`0x0${parseConfigVersion(currentConfig)}`) : undefined),
    })
    .catch(rememberAttempt);
  pushUndoEntry(call, CONFIG_NODE_PATH, {});

  const text = decodeUtf8(data ?? EMPTY_BYTES);
  call.printResult(`Committed new configuration:\n${text}`, { config: text, stat: toStatJson(stat) });
  call.printStat(stat);
}

const FOUR_LETTER_USAGE = '[--all] [--match text] [hosts] [match]';

/** One console command for each four-letter command, except `stat`, which is zkCli's command for a znode's stat. */
export const fourLetterCommands: Readonly<Record<string, ConsoleCommand>> = Object.fromEntries(
  [...READ_ONLY_COMMANDS, 'crst', 'srst']
    .filter((commandName) => commandName !== 'stat')
    .map((commandName) => [
      commandName,
      { usage: FOUR_LETTER_USAGE, needs: 'servers', run: (call) => sendFourLetterCommand(call, commandName) },
    ]),
);

export const serverCommands: ConsoleCommandGroup = {
  flwc: {
    usage: `word ${FOUR_LETTER_USAGE}`,
    aliases: ['4lw'],
    needs: 'servers',
    run: (call) => sendFourLetterCommand(call, call.args.text('word')),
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
