/** Describes each timeline mark with a sentence and a short label. The text states only what the events show. */

import type { Change, LabEvent, LabEventOf } from '../../../../core/model/server-events.ts';
import { counterOf, epochOf } from '../../../../core/model/zxid.ts';
import { isTurn } from '../timeline/kept-events.ts';
import type { Mark } from '../timeline/marks.ts';
import type { LaneWords } from './en.ts';

type Params = Readonly<Record<string, unknown>>;
const NAMED = 8;
const LABEL_CHARS = 30;
/** These packets are too frequent to label. The legend identifies them by line style. */
const UNLABELLED: ReadonlySet<string> = new Set(['NOTIFICATION', 'PROPOSAL', 'ACK', 'COMMIT', 'REQUEST', 'REVALIDATE']);
/** Chinese text has a space next to a Latin name, but not next to a Chinese name. This matches the spaces to remove. */
const HAN_BLANK = /(?<=\p{Script=Han}) (?=服务器|会话|其他|本窗口)|(?<=服务器|本窗口) (?=\p{Script=Han})/gu;

/** Shows `create2` as `create`. The only difference is that its reply includes a stat. */
const plainOp = (op = ''): string => op.replace(/2$/, '');

/** Curator, kazoo and our own recipes prefix znode names with a UUID, which is too long to display. */
const withoutIds = (text: string): string => text.replace(/_c_[\da-f-]{36}-|\b[\da-f]{32}(?=__)/g, '…');

export class Narrator {
  readonly #words: Readonly<Record<string, string>>;
  readonly #sessions: Readonly<Record<string, string>>;
  readonly #proposed: readonly LabEventOf<'proposed'>[];
  readonly #committed: ReadonlyMap<string, LabEventOf<'quorum'>>;
  /** The zxids of the proposals that reached at least one other server. */
  readonly #shared: ReadonlySet<string | undefined>;

  /** @param sessions Maps each session id to its display name. */
  constructor(words: LaneWords, events: readonly LabEvent[], sessions: Readonly<Record<string, string>>) {
    this.#words = words;
    this.#sessions = sessions;
    this.#shared = new Set(
      events.map((event) => (event.kind === 'received' && event.packet === 'PROPOSAL' ? event.zxid : undefined)),
    );
    this.#proposed = events.filter((event) => event.kind === 'proposed');
    this.#committed = new Map(events.filter((event) => event.kind === 'quorum').map((event) => [event.zxid, event]));
  }

  /** Whether the mark belongs in the short summary of a run. */
  isNews({ event }: Mark): boolean {
    if (event.kind === 'proposed') return !this.#committed.has(event.zxid);
    // Omit the opening and closing of external sessions, including those that the Lab uses to inspect the tree.
    if (event.kind === 'quorum')
      return Boolean(event.path) || event.op?.endsWith('Session') !== true || (event.session ?? '') in this.#sessions;
    return isTurn(event) || event.kind === 'said' || event.kind === 'watch';
  }

  sentence({ event, arrival }: Mark): string {
    const params = this.#params(event);
    const say = (key: string, more: Params = {}): string => this.#say(key, { ...params, ...more });
    if (event.kind === 'vote')
      return say(`vote.${event.why}`, {
        overLeader: event.over?.leader,
        overZxid: event.over?.zxid,
        overEpoch: event.over?.epoch,
      });
    if (event.kind === 'elected' && event.leader === event.server) return say('elected.self');
    if (event.kind === 'elected' && !event.supporters.includes(event.server)) return say('elected.late');
    if (event.kind === 'serving' || event.kind === 'role') return say(`${event.kind}.${event.role}`);
    if (event.kind === 'proposed' && !this.#committed.has(event.zxid)) return say('proposed') + say('unconfirmed');
    if (event.kind === 'quorum' && (event.acks.length - 1) * 2 > event.voters)
      return say('quorum') + say('enough', { needed: Math.floor(event.voters / 2) + 1 });
    if (event.kind === 'catchUp') return this.#catchUp(event, say);
    if (event.kind === 'ended')
      return say('ended', {
        reason:
          say(`reason.${event.reason.replace(/\d+/, '{n}')}`, { n: /\d+/.exec(event.reason)?.[0] }) || event.reason,
      });
    if (event.kind === 'said' && event.text.endsWith(': ConnectionLoss')) return say('said') + say('noAnswer');
    if (event.kind === 'action') {
      const [a, b = say('all')] = event.parties.map((id) => (/^\d/.test(id) ? say('server', { id }) : id));
      return say(a === undefined ? 'action.healAll' : `action.${event.verb}`, { a, b });
    }
    if (event.kind !== 'sent' && event.kind !== 'received') return say(event.kind);
    const meant =
      event.packet !== 'NOTIFICATION'
        ? event.packet
        : event.leader === undefined
          ? 'asking'
          : event.settled === true
            ? 'settled'
            : event.packet;
    const told = say(event.kind, {
      what: [event.packet, event.zxid, event.op === 'error' ? this.#change(event) : plainOp(event.op), event.path]
        .filter(Boolean)
        .join(' '),
      meaning: say(`packet.${meant}`),
    });
    if (event.kind === 'received') return told;
    return (
      told +
      (event.cut === true ? say('onCutLine') : '') +
      (arrival === undefined ? say('notArrived') : say('tookMs', { ms: (arrival.at - event.at).toFixed(1) }))
    );
  }

  /** Returns the short label that is drawn next to a mark, or an empty string if the mark has none. */
  label({ event }: Mark): string {
    if (event.kind === 'sent' && event.cut === true && event.packet === 'PROPOSAL') return this.#say('label.cut', {});
    if (event.kind === 'sent')
      return UNLABELLED.has(event.packet) ? '' : this.#say(`label.${event.packet}`, {}) || event.packet;
    const text =
      event.kind === 'said'
        ? withoutIds(event.text).replace(/\/\S*\//, '')
        : this.#say(`label.${event.kind}`, this.#params(event)).trim();
    return text.length > LABEL_CHARS ? `${text.slice(0, LABEL_CHARS - 1)}…` : text;
  }

  #catchUp({ how, peer, from, zxid, changes, count, at }: LabEventOf<'catchUp'>, say: (key: string) => string): string {
    const had = BigInt(from);
    const gets = BigInt(zxid);
    if (how === 'SNAP' && had === 0n) return say('catchUp.empty');
    const sinceThen = [...this.#committed.values()].filter(
      (each) => BigInt(each.zxid) > had && BigInt(each.zxid) <= gets,
    );
    // A SNAP does not say which transactions the peer discards. Only those that never reached another server are
    // certainly lost.
    const isGone = (each: LabEventOf<'proposed'>): boolean =>
      how === 'TRUNC'
        ? BigInt(each.zxid) > gets
        : how === 'SNAP' && each.server === peer && !this.#shared.has(each.zxid);
    const gone = this.#proposed.filter(
      (each) => each.at < at && epochOf(BigInt(each.zxid)) === epochOf(had) && BigInt(each.zxid) <= had && isGone(each),
    );
    const lost = gone.length === 0 ? '' : this.#list('discarded', gone, gone.length) + this.#say('lostForGood', {});
    // The leader cannot send TRUNC if its next transaction belongs to another epoch
    // (LearnerHandler.queueCommittedProposals).
    const astray = how === 'SNAP' && gone.length > 0 && epochOf(gets) > epochOf(had);
    return (
      say(`catchUp.${astray ? 'astray' : how === 'DIFF' && count === 0 ? 'none' : how}`) +
      lost +
      (how === 'SNAP' ? this.#list('missedAmong', sinceThen, sinceThen.length) : this.#list('missed', changes, count))
    );
  }

  #list(key: string, changes: readonly Change[], count: number): string {
    if (count === 0) return '';
    const list = changes
      .slice(0, NAMED)
      .map((change) => `${this.#change(change)} (${change.zxid ?? ''})`)
      .join(this.#say('list', {}));
    return this.#say(key, { list: count > NAMED ? this.#say('more', { list, n: count - NAMED }) : list });
  }

  #client(id = ''): string {
    return this.#sessions[id] ?? this.#say('session', { id });
  }

  #change({ op = '', path = '', session }: Change): string {
    // A write that the leader rejects still consumes a zxid.
    if (op === 'error') return this.#say('refusal', { client: this.#client(session) });
    if (op === 'multi' && path !== '') return this.#say('multi', { path });
    if (!op.endsWith('Session')) return `${plainOp(op)} ${path}`.trimEnd();
    return this.#say('ofSession', { op, client: this.#client(session) }) + (path === '' ? '' : ` (${path})`);
  }

  #params(event: LabEvent): Params {
    const change = event as Change;
    return {
      client: this.#client(change.session),
      ...event,
      server: this.#say('server', { id: event.server }),
      change: this.#change(change),
      op: plainOp(change.op),
      name: change.path?.replace(/^.*\/(?=.)/, ''),
      short: `…${counterOf(BigInt(change.zxid ?? 0)).toString(16)}`,
      n: 'acks' in event ? event.acks.length : 0,
      result: 'error' in event ? event.error : 'OK',
    };
  }

  #say(key: string, params: Params): string {
    const text = (value: unknown): string =>
      typeof value === 'string' || typeof value === 'number' ? String(value) : '';
    const filled = (this.#words[key] ?? '').replace(/\{(\w+)\}/g, (_whole, name: string) =>
      [params[name]].flat().map(text).join(this.#words['list']),
    );
    return withoutIds(filled).replace(HAN_BLANK, '');
  }
}
