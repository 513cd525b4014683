/**
 * Describes each event on the Lab's timeline with a sentence and a short label. The texts state only facts that the
 * recorded events show.
 */

import { fillTemplate, type Translation } from '#core/base/keyed-message.ts';
import { sliceText } from '#core/base/slice-text.ts';
import type { TxnOrRequestSummary, LabEvent, LabEventOfKind } from '#core/model/server-events.ts';
import { getZxidCounter, getZxidEpoch } from '#core/model/zxid.ts';
import { isEnsembleLevelEvent } from '../timeline/event-retention.ts';
import type { TimelineMark } from '../timeline/marks.ts';
import { TIMELINE_TEXTS } from './messages.ts';

type Params = Readonly<Record<string, unknown>>;
/** Fills a message with the fields of one event, and with `more`. */
type Translate = (key: string, more?: Params) => string;
type PacketEvent = LabEventOfKind<'sent'> | LabEventOfKind<'received'>;

const MAX_LISTED_CHANGES = 8;
const MAX_LABEL_CHARS = 30;
/**
 * The packet types that get no label on the timeline, because they are too frequent. Each type has its own line style,
 * which the legend explains.
 */
const UNLABELLED_PACKETS: ReadonlySet<string> = new Set([
  'NOTIFICATION',
  'PROPOSAL',
  'ACK',
  'COMMIT',
  'REQUEST',
  'REVALIDATE',
]);
/**
 * Matches a space between Chinese text and an inserted Chinese name, so that the space can be removed. The message
 * templates contain this space because an inserted name in Latin letters needs it.
 */
const SPACE_BETWEEN_HAN = /(?<=\p{Script=Han}) (?=服务器|会话|其他|本窗口)|(?<=服务器|本窗口) (?=\p{Script=Han})/gu;

/**
 * Replaces an operation name such as `create2` with `create`. The two differ only in that the reply to `create2`
 * includes a stat.
 */
const normalizeOpName = (op = ''): string => op.replace(/2$/, '');

/**
 * Replaces the UUIDs in znode names with an ellipsis. Curator, kazoo and Zooscope's recipes add these UUIDs, which are
 * too long to display.
 */
const elideUuids = (text: string): string => text.replace(/_c_[\da-f-]{36}-|\b[\da-f]{32}(?=__)/g, '…');

/**
 * Maps the `reason` of an `ended` event to a message key, with N in place of a number. A stored event
 * file can have either of the two wordings of a reason.
 */
const END_REASON_KEYS: ReadonlyMap<string, string> = new Map([
  ['the connection was closed', 'connectionClosed'],
  ['the connection is gone', 'connectionClosed'],
  ['too few followers are in sync to form a quorum', 'quorumLost'],
  ['fewer learners than a quorum are in step', 'quorumLost'],
  ['no message from the leader for N ticks', 'leaderSilent'],
  ['nothing was heard of the leader for N ticks', 'leaderSilent'],
  ['no quorum formed within N ticks', 'noQuorum'],
  ['no quorum came within N ticks', 'noQuorum'],
  ['cannot connect to the leader', 'leaderUnreachable'],
  ['the leader cannot be reached', 'leaderUnreachable'],
  ['the server is shutting down', 'shutdown'],
  ['this server stops', 'shutdown'],
]);

export class TimelineNarrator {
  readonly #messages: Readonly<Record<string, string>>;
  readonly #language: string;
  readonly #sessions: Readonly<Record<string, string>>;
  readonly #proposed: readonly LabEventOfKind<'proposed'>[];
  readonly #committed: ReadonlyMap<string, LabEventOfKind<'quorum'>>;
  /** The zxids of the proposals that reached at least one other server. */
  readonly #replicatedZxids: ReadonlySet<string | undefined>;

  /** @param sessions Maps each session id to its display name. */
  constructor(
    { language, templates }: Translation,
    events: readonly LabEvent[],
    sessions: Readonly<Record<string, string>>,
  ) {
    this.#messages = { ...TIMELINE_TEXTS, ...templates };
    this.#language = language;
    this.#sessions = sessions;
    this.#replicatedZxids = new Set(
      events.map((event) => (event.kind === 'received' && event.packet === 'PROPOSAL' ? event.zxid : undefined)),
    );
    this.#proposed = events.filter((event) => event.kind === 'proposed');
    this.#committed = new Map(events.filter((event) => event.kind === 'quorum').map((event) => [event.zxid, event]));
  }

  /** Returns whether an event on the timeline is important enough to appear in the summary of a run. */
  isNoteworthy({ event }: TimelineMark): boolean {
    if (event.kind === 'proposed') return !this.#committed.has(event.zxid);
    // Omit transactions that open or close a session which no script client owns. An example is the session that the
    // Lab uses to inspect the tree.
    if (event.kind === 'quorum')
      return Boolean(event.path) || event.op?.endsWith('Session') !== true || (event.session ?? '') in this.#sessions;
    return isEnsembleLevelEvent(event) || event.kind === 'said' || event.kind === 'watch';
  }

  formatSentence({ event, arrival }: TimelineMark): string {
    const params = this.#buildParams(event);
    const translate: Translate = (key, more = {}) => this.#translate(key, { ...params, ...more });

    switch (event.kind) {
      case 'vote':
        return translate(`vote.${event.why}`, {
          overLeader: event.over?.leader,
          overZxid: event.over?.zxid,
          overEpoch: event.over?.epoch,
        });
      case 'elected':
        return describeElection(event, translate);
      case 'serving':
      case 'role':
        return translate(`${event.kind}.${event.role}`);
      case 'proposed':
        return translate('proposed') + (this.#committed.has(event.zxid) ? '' : translate('unconfirmed'));
      case 'quorum':
        return describeQuorum(event, translate);
      case 'catchUp':
        return this.#describeCatchUp(event, translate);
      case 'ended':
        return describeEnd(event, translate);
      case 'said':
        return translate('said') + (event.text.endsWith(': ConnectionLoss') ? translate('noAnswer') : '');
      case 'action':
        return describeAction(event, translate);
      case 'received':
        return this.#describePacket(event, translate);
      case 'sent':
        return this.#describePacket(event, translate) + describeDelivery(event, arrival, translate);
      default:
        return translate(event.kind);
    }
  }

  /** Returns the short label that the timeline draws next to an event, or an empty string if the event has no label. */
  formatLabel({ event }: TimelineMark): string {
    if (event.kind === 'sent' && event.cut === true && event.packet === 'PROPOSAL')
      return this.#translate('label.cut', {});
    if (event.kind === 'sent') return UNLABELLED_PACKETS.has(event.packet) ? '' : event.packet;
    const text =
      event.kind === 'said'
        ? elideUuids(event.text).replace(/\/\S*\//, '')
        : this.#translate(`label.${event.kind}`, this.#buildParams(event)).trim();
    return text.length > MAX_LABEL_CHARS ? `${sliceText(text, 0, MAX_LABEL_CHARS - 1)}…` : text;
  }

  #describePacket(event: PacketEvent, translate: Translate): string {
    const operation = event.op === 'error' ? this.#formatChange(event) : normalizeOpName(event.op);
    return translate(event.kind, {
      what: [event.packet, event.zxid, operation, event.path].filter(Boolean).join(' '),
      meaning: translate(`packet.${getPacketMeaningKey(event)}`),
    });
  }

  #describeCatchUp(
    { how, peer, from, zxid, changes, count, at }: LabEventOfKind<'catchUp'>,
    translate: Translate,
  ): string {
    const peerZxid = BigInt(from);
    const targetZxid = BigInt(zxid);
    if (how === 'SNAP' && peerZxid === 0n) return translate('catchUp.empty');
    const sinceThen = [...this.#committed.values()].filter(
      (each) => BigInt(each.zxid) > peerZxid && BigInt(each.zxid) <= targetZxid,
    );
    // A SNAP packet does not say which transactions the peer discards. After a SNAP, count as discarded only the peer's
    // own proposals that never reached another server, because only those are certainly lost.
    const isDiscarded = (each: LabEventOfKind<'proposed'>): boolean =>
      how === 'TRUNC'
        ? BigInt(each.zxid) > targetZxid
        : how === 'SNAP' && each.server === peer && !this.#replicatedZxids.has(each.zxid);
    const discarded = this.#proposed.filter(
      (each) =>
        each.at < at &&
        getZxidEpoch(BigInt(each.zxid)) === getZxidEpoch(peerZxid) &&
        BigInt(each.zxid) <= peerZxid &&
        isDiscarded(each),
    );
    const lost =
      discarded.length === 0
        ? ''
        : this.#formatChangeList('discarded', discarded, discarded.length) + this.#translate('lostForGood', {});
    // A diverged peer normally gets TRUNC. It gets SNAP instead if the leader's next transaction belongs to another
    // epoch (LearnerHandler.queueCommittedProposals).
    const hasDiverged = how === 'SNAP' && discarded.length > 0 && getZxidEpoch(targetZxid) > getZxidEpoch(peerZxid);
    return (
      translate(`catchUp.${hasDiverged ? 'astray' : how === 'DIFF' && count === 0 ? 'none' : how}`) +
      lost +
      (how === 'SNAP'
        ? this.#formatChangeList('missedAmong', sinceThen, sinceThen.length)
        : this.#formatChangeList('missed', changes, count))
    );
  }

  #formatChangeList(key: string, changes: readonly TxnOrRequestSummary[], count: number): string {
    if (count === 0) return '';
    const list = changes
      .slice(0, MAX_LISTED_CHANGES)
      .map((change) => `${this.#formatChange(change)} (${change.zxid ?? ''})`)
      .join(this.#translate('list', {}));
    return this.#translate(key, {
      list: count > MAX_LISTED_CHANGES ? this.#translate('more', { list, n: count - MAX_LISTED_CHANGES }) : list,
    });
  }

  #formatClient(id = ''): string {
    return this.#sessions[id] ?? this.#translate('session', { id });
  }

  #formatChange({ op = '', path = '', session }: TxnOrRequestSummary): string {
    // A write that the leader rejects still gets a zxid, so it appears as an `error` transaction.
    if (op === 'error') return this.#translate('refusal', { client: this.#formatClient(session) });
    if (op === 'multi' && path !== '') return this.#translate('multi', { path });
    if (!op.endsWith('Session')) return `${normalizeOpName(op)} ${path}`.trimEnd();
    return (
      this.#translate('ofSession', { op, client: this.#formatClient(session) }) + (path === '' ? '' : ` (${path})`)
    );
  }

  #buildParams(event: LabEvent): Params {
    const change = event as TxnOrRequestSummary;
    return {
      client: this.#formatClient(change.session),
      ...event,
      server: this.#translate('server', { id: event.server }),
      change: this.#formatChange(change),
      op: normalizeOpName(change.op),
      name: change.path?.replace(/^.*\/(?=.)/, ''),
      short: `…${getZxidCounter(BigInt(change.zxid ?? 0)).toString(16)}`,
      n: 'acks' in event ? event.acks.length : 0,
      result: 'error' in event ? event.error : 'OK',
    };
  }

  #translate(key: string, params: Params): string {
    const text = (value: unknown): string =>
      typeof value === 'string' || typeof value === 'number' ? String(value) : '';
    const values = Object.entries(params).map(
      ([name, value]) => [name, [value].flat().map(text).join(this.#messages['list'])] as const,
    );
    const filled = fillTemplate(this.#messages[key] ?? '', Object.fromEntries(values), {
      language: this.#language,
      missing: '',
    });
    return elideUuids(filled).replace(SPACE_BETWEEN_HAN, '');
  }
}

function describeElection({ leader, server, supporters }: LabEventOfKind<'elected'>, translate: Translate): string {
  if (leader === server) return translate('elected.self');
  return translate(supporters.includes(server) ? 'elected' : 'elected.late');
}

function describeQuorum({ acks, voters }: LabEventOfKind<'quorum'>, translate: Translate): string {
  const needed = Math.floor(voters / 2) + 1;
  return translate('quorum') + (acks.length > needed ? translate('enough', { needed }) : '');
}

/** A reason without a translation is shown as the server gave it. */
function describeEnd({ reason }: LabEventOfKind<'ended'>, translate: Translate): string {
  const key = END_REASON_KEYS.get(reason.replace(/\d+/, 'N')) ?? '';
  const translated = translate(`reason.${key}`, { n: /\d+/.exec(reason)?.[0] });
  return translate('ended', { reason: translated || reason });
}

function describeAction({ parties, verb }: LabEventOfKind<'action'>, translate: Translate): string {
  const [a, b = translate('all')] = parties.map((id) => (/^\d/.test(id) ? translate('server', { id }) : id));
  return translate(a === undefined ? 'action.healAll' : `action.${verb}`, { a, b });
}

/** What a NOTIFICATION means depends on the state of its sender. */
function getPacketMeaningKey({ packet, leader, settled }: PacketEvent): string {
  if (packet !== 'NOTIFICATION') return packet;
  if (leader === undefined) return 'looking';
  return settled === true ? 'settled' : packet;
}

function describeDelivery(
  sent: LabEventOfKind<'sent'>,
  arrival: TimelineMark['arrival'],
  translate: Translate,
): string {
  const cutNote = sent.cut === true ? translate('onCutLine') : '';
  if (arrival === undefined) return cutNote + translate('notArrived');
  return cutNote + translate('tookMs', { ms: (arrival.at - sent.at).toFixed(1) });
}
