/**
 * Prepares the source and target ensembles of a transfer command. It substitutes the connect strings of saved
 * connections and creates the session factories for the job. All passwords are prompted for before any work starts.
 */

import { join } from 'node:path';
import type { Logger } from '../../../core/base/logger.ts';
import { onCancel } from '../../../core/base/signal.ts';
import { direct, networkOf } from '../../../app/contract/access.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { nodeRandom } from '../../../platform/runtime/node-random.ts';
import { nodeStore } from '../../../platform/files/node-store.ts';
import { nodeWays } from '../../../platform/routes/node-way.ts';
import { sshHost, sshTunnels } from '../../../platform/routes/ssh/ssh-route.ts';
import type { AskPerson, Way, WaySettings } from '../../../app/service/ports.ts';
import type { EndpointSource } from '../../../core/transfer/endpoint.ts';
import { JUTE_MAX_BUFFER_DEFAULT } from '../../../core/wire/framing.ts';
import { openAppSecrets } from '../../../app/node/app-secrets.ts';
import { openAccess, type SideAccess } from '../../../app/cli/access/open-access.ts';
import { passwordsOf, type Environment, type SideName } from '../../../app/cli/access/passwords.ts';
import { checkProduction } from '../../../app/cli/access/production-warning.ts';
import { openedAt } from '../../../app/cli/access/saved-passwords.ts';
import { troubleOf } from '../../../app/cli/access/trouble.ts';
import type { AccessText } from '../../../app/cli/access/access-options.ts';
import { isFiles } from '../../../app/cli/server-files/words.ts';
import type { Terminal } from '../../../app/cli/terminal.ts';
import { terminalAsker } from '../../../app/cli/way-questions.ts';
import type { LiveText, SideText, TransferCommand, TransferSettings, TransferTask } from './typed-command.ts';
import { ensembleSource, type EnsembleSource } from '../../../app/cli/ensemble.ts';
import { SAVED } from '../../../app/cli/arguments.ts';

export interface Sides {
  readonly command: TransferCommand;
  /** Creates the session factory for one side of the command. */
  source(side: LiveText, which: SideName): Promise<EndpointSource>;
  /**
   * Returns why an ensemble is currently unreachable, and which one if there are two. Returns null if no reason is
   * known.
   */
  trouble(): string | null;
  /** Returns the first chroot of the command's ensembles that does not exist, or null if none is missing. */
  missingChroot(): Promise<string | null>;
  /** Cancels any open SSH prompt so that the command can exit. */
  stopAsking(): void;
  /** Closes the routes and their tunnels. */
  close(): void;
}

export interface SidesOptions {
  readonly command: TransferCommand;
  /** The app's data directory. */
  readonly dataDirectory: string;
  readonly env: Environment;
  readonly terminal: Terminal;
  readonly logger: Logger;
}

/** @throws UsageError if the access options or the saved connections cannot be used. */
export async function openSides(options: SidesOptions): Promise<Sides> {
  const {
    command: { task, settings },
    dataDirectory,
    logger,
    terminal,
  } = options;
  const [from, to] = liveSides(task);
  const open = accessOpener(options);
  const access = {
    FROM: from && (await open(settings.accessFrom, from, 'FROM')),
    TO: to && (await open(settings.accessTo, to, 'TO')),
  };
  if (!settings.dryRun) {
    refuseReadOnly(task, access.FROM, access.TO);
    if (task.verb === 'move') await warnIfProduction(options, from, access.FROM);
    if (task.verb !== 'diff') await warnIfProduction(options, to, access.TO);
  }
  const openWay = nodeWays({ random: nodeRandom, openTunnel: sshTunnels(sshHost(dataDirectory)) });
  const over = new AbortController();
  const person = asked(terminalAsker(terminal), over.signal);
  const networks = [access.FROM, access.TO].map((side) => networkOf(side?.way.access ?? direct()));
  const ways: Way[] = [];
  const sources: Partial<Record<SideName, EnsembleSource>> = {};
  return {
    command: { kind: 'transfer', settings, networks, task: withConnects(task, access.FROM, access.TO) },
    async source({ connect }, which) {
      const side = access[which];
      const settingsOfWay: WaySettings = {
        ...(side?.way ?? { name: connect, access: direct(), secrets: {} }),
        ...person,
      };
      const way = openWay(settingsOfWay);
      ways.push(way);
      const auth = [
        ...(side?.auth ?? []),
        ...settings.auth,
        ...(which === 'FROM' ? settings.authFrom : settings.authTo),
      ];
      const limits = {
        sessionTimeoutMs: settings.sessionTimeoutMs,
        requestBytesMax: requestBytesMaxOf(settings, side),
      };
      const source = await ensembleSource(
        { connect, auth, ...limits, way, settings: settingsOfWay, typed: side?.profile == null },
        logger,
      );
      sources[which] = source;
      return source;
    },
    trouble: () =>
      troubleOf(sources.FROM?.trouble() ?? null, sources.TO?.trouble() ?? null, from !== null && to !== null),
    async missingChroot() {
      for (const source of [sources.FROM, sources.TO]) {
        const chroot = (await source?.missingChroot()) ?? null;
        if (chroot !== null) return chroot;
      }
      return null;
    },
    stopAsking: () => over.abort(),
    close: () => ways.forEach((way) => way.close()),
  };
}

async function warnIfProduction(
  options: SidesOptions,
  side: LiveText | null,
  opened: SideAccess | null,
): Promise<void> {
  if (side === null) return;
  const target = { connect: side.connect, access: opened?.way.access, profile: opened?.profile };
  (await checkProduction(options.dataDirectory, target, (text) => options.terminal.say(text))).warn();
}

/** @param promptAbort Cancels every prompt, in addition to each prompt's own signal. */
function asked(ask: AskPerson | undefined, over: AbortSignal): Pick<WaySettings, 'ask'> {
  if (ask === undefined) return {};
  return {
    ask(question, signal) {
      const either = new AbortController();
      for (const each of [signal, over]) onCancel(each, () => either.abort());
      return ask(question, either.signal);
    },
  };
}

/**
 * Returns the request size limit from the option if it differs from the default, or else the limit of the saved
 * connection.
 */
const requestBytesMaxOf = ({ requestBytesMax }: TransferSettings, side: SideAccess | null): number =>
  requestBytesMax === JUTE_MAX_BUFFER_DEFAULT ? (side?.profile?.juteMaxBuffer ?? requestBytesMax) : requestBytesMax;

function accessOpener({ command: { settings }, dataDirectory, env, terminal, logger }: SidesOptions) {
  const secrets = openedAt(terminal, openAppSecrets({ dataDirectory, logger }));
  const passwords = passwordsOf(env, terminal);
  return async (text: AccessText | undefined, { connect }: LiveText, side: SideName): Promise<SideAccess | null> => {
    if (text === undefined || isFiles(connect)) return null;
    const own = side === 'FROM' ? settings.authFrom : settings.authTo;
    return openAccess(text, connect, {
      store: nodeStore(join(dataDirectory, 'profiles.json')),
      secrets,
      passwords: passwords(side),
      hasAuth: settings.auth.length + own.length > 0,
    });
  };
}

/**
 * Returns the live side that is read and the live side that is written. For `diff`, returns its first and second side.
 */
function liveSides(task: TransferTask): readonly [LiveText | null, LiveText | null] {
  const live = (side: SideText): LiveText | null => (side.kind === 'live' ? side : null);
  if (task.verb === 'export') return [task.from, null];
  if (task.verb === 'import') return [null, task.to];
  if (task.verb === 'delete') return [null, task.at];
  return task.verb === 'diff' ? [live(task.a), live(task.b)] : [task.from, task.to];
}

function refuseReadOnly({ verb }: TransferTask, from: SideAccess | null, to: SideAccess | null): void {
  const written = verb === 'export' || verb === 'diff' ? [] : verb === 'move' ? [from, to] : [to];
  const found = written.find((side) => side?.profile?.readOnly === true)?.profile;
  if (found)
    throw new UsageError(
      'ReadOnlyConnection',
      `the connection '${found.name}' is read-only: it can be changed in the app`,
    );
}

function withConnects(task: TransferTask, from: SideAccess | null, to: SideAccess | null): TransferTask {
  const fill = <S extends SideText>(side: S, access: SideAccess | null): S =>
    side.kind === 'live' && side.connect === SAVED && access?.profile
      ? { ...side, connect: access.profile.connectString }
      : side;
  if (task.verb === 'export') return { ...task, from: fill(task.from, from) };
  if (task.verb === 'import') return { ...task, to: fill(task.to, to) };
  if (task.verb === 'delete') return { ...task, at: fill(task.at, to) };
  if (task.verb === 'diff') return { ...task, a: fill(task.a, from), b: fill(task.b, to) };
  return { ...task, from: fill(task.from, from), to: fill(task.to, to) };
}
