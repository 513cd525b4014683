/** Formats an ensemble's status for tabs, view headers, the status bar and tooltips. */

import { removeMessagePrefix } from '#core/base/keyed-message.ts';
import type { MemberState } from '#core/model/ensemble-poll.ts';
import type { ServerStatus } from '../../contract/cluster.ts';
import { formatServerName } from '../server-name.ts';
import type { MessageParams } from '#app/shared/view/i18n/use-text.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { EnsembleHealth, EnsembleHealthSummary, EnsembleHealthVerdict } from '../stores/status-store.ts';

export interface HealthTextFormatter {
  /** Returns a very short status, such as `2/3`. */
  readonly formatBrief: (view: EnsembleHealthSummary) => string;
  /** Returns the ensemble status sentence, such as `4 of 5 servers online. zk-2 is not responding.` */
  readonly formatSentence: (view: EnsembleHealthSummary) => string;
  /** Returns the phrases that follow the sentence in a view's header: the fault tolerance and the observers. */
  readonly formatDetails: (view: EnsembleHealthSummary) => string[];
  /**
   * Returns the status without a full stop, for lists, banners and screen readers. For missing voters it gives the
   * fault tolerance instead of their states, so it does not change at every step of a restart.
   */
  readonly formatLine: (view: EnsembleHealthSummary) => string;
  /** Returns one sentence for each of `health.notes`, which are the groups of unavailable servers. */
  readonly formatNotes: (view: EnsembleHealthSummary) => string[];
  /** Returns the full status, including the names of the unavailable servers. */
  readonly formatFull: (view: EnsembleHealthSummary) => string;
  /** Explains why a server reported no state, for every view that lists servers. Returns null if no cause is known. */
  readonly explainFailure: (state: MemberState, server: ServerStatus) => string | null;
}

type BriefKey = 'count' | 'stopped' | 'electing' | 'none' | 'outside' | 'readOnly' | 'mute' | 'single';

const BRIEF_KEY_BY_VERDICT: Readonly<Record<EnsembleHealthVerdict, BriefKey | null>> = {
  all: 'count',
  brittle: 'count',
  stands: 'count',
  last: 'count',
  seen: 'count',
  atLeast: 'single',
  uneven: 'count',
  electing: 'electing',
  adrift: 'outside',
  singleLeaderless: 'outside',
  singleReadOnly: 'readOnly',
  stopped: 'stopped',
  none: 'none',
  mute: 'mute',
  member: 'single',
  single: 'single',
  singleDown: 'none',
  singleHangs: 'none',
  singleMute: null,
  apart: null,
  unknown: null,
};
/** The verdicts whose text only counts the servers. The sentence then names the first group of unavailable servers. */
const COUNTING_VERDICTS: ReadonlySet<EnsembleHealthVerdict> = new Set(['all', 'brittle', 'single', 'stands', 'last']);

/** The error hints that advise retrying a request. They are not shown for a failed status poll. */
const RETRY_HINTS: ReadonlySet<string> = new Set(['hint.retry', 'hint.lookThenRetry']);

function formatLag(view: EnsembleHealthSummary): string[] {
  const { laggingVoters = [] } = view;
  if (laggingVoters.length === 0) return [];
  const { t, count } = useText();
  const names = laggingVoters.map((server) => formatServerName(view, server));
  return [count('status.tolerance.lagging', names.length, { servers: names.join(t('common.list')) })];
}

function formatNotes(view: EnsembleHealthSummary): string[] {
  const { health, states } = view;
  const { t, count } = useText();
  return health.notes.map(({ kind, servers, via }) => {
    const isDown = kind === 'unreachable' && servers.every((server) => states.get(server) === 'down');
    const names = servers.map((server) =>
      via === 'balancer' ? t('status.behindBalancer', { server }) : formatServerName(view, server),
    );
    return count(`status.note.${isDown ? 'down' : kind}`, names.length, { servers: names.join(t('common.list')) });
  });
}

/** These verdicts call the other servers unreachable, which a note about an unidentified server would contradict. */
const getPartialVerdict = ({ verdict, notes }: EnsembleHealth) =>
  (verdict === 'atLeast' || verdict === 'adrift' || verdict === 'member') && notes.some(({ via }) => via !== undefined)
    ? verdict
    : null;

/** Returns formatters that react to a change of language, like those of `useText`. */
export function useHealthTextFormatter(): HealthTextFormatter {
  const { t, count } = useText();
  const { number, time } = useFormat();

  const paramsOf = ({ up, all }: EnsembleHealth): MessageParams => ({ up: number(up), all: number(all) });

  function formatTolerance(view: EnsembleHealthSummary): string[] {
    const { verdict, weighed, more } = view.health;
    // The number of tolerated failures assumes that every online voter is synced.
    const lag = formatLag(view);
    if (more > 0 && lag.length > 0) return lag;
    if (verdict === 'atLeast') return [t('status.tolerance.unconfirmed')];
    if (verdict === 'all' || verdict === 'stands') return [count(`status.tolerance.${verdict}`, more)];
    return verdict === 'brittle' || verdict === 'last' ? [t(`status.tolerance.${weighed ? 'weighted' : verdict}`)] : [];
  }

  /** If the missing server is the leader, the number of tolerated failures would suggest that writes still succeed. */
  const formatOutlook = (view: EnsembleHealthSummary): string[] =>
    view.leader === null && ['stands', 'last'].includes(view.health.verdict)
      ? [t('status.tolerance.noLeader')]
      : formatTolerance(view);

  /** Joins the verdict, the given remarks and the number of alerts. */
  function compose(view: EnsembleHealthSummary, remarks: readonly string[]): string {
    if (view.isStopped) return t('status.stopped');
    // The count is omitted if the verdict covers every alert. Otherwise it includes all of them, as the bell does.
    const alertCount = view.alerts.every(({ isInVerdict }) => isInVerdict) ? 0 : view.alerts.length;
    const partial = getPartialVerdict(view.health);
    const text = [
      t(
        partial === null ? `status.verdict.${view.health.verdict}` : `status.partialVerdict.${partial}`,
        paramsOf(view.health),
      ),
      ...remarks,
      ...(alertCount === 0 ? [] : [count('status.alarmCount', alertCount)]),
    ].join(t('common.sentences'));
    return view.oldSinceMs === null ? text : t('status.asOf', { text, time: time(view.oldSinceMs) });
  }

  const formatFirstNote = (view: EnsembleHealthSummary): string[] =>
    COUNTING_VERDICTS.has(view.health.verdict) || getPartialVerdict(view.health) !== null
      ? formatNotes(view).slice(0, 1)
      : [];

  /** A list has no room for details, so its line must name the lagging servers that make it a warning. */
  const formatListRemarks = (view: EnsembleHealthSummary): string[] =>
    ['stands', 'last'].includes(view.health.verdict)
      ? formatTolerance(view)
      : [...formatFirstNote(view), ...formatLag(view)];

  return {
    formatBrief({ health, isStopped }) {
      if (isStopped) return t('status.stopped');
      const isReadOnly = health.verdict === 'adrift' && health.notes.some(({ kind }) => kind === 'readOnly');
      const key = isReadOnly ? 'readOnly' : BRIEF_KEY_BY_VERDICT[health.verdict];
      return key === null ? '' : t(`status.brief.${key}`, paramsOf(health));
    },
    formatSentence: (view) =>
      view.isStopped ? t('status.stopped') : t('status.sentence', { text: compose(view, formatFirstNote(view)) }),
    formatDetails: (view) => [
      ...formatOutlook(view),
      ...(view.observers === 0 ? [] : [count('status.observers', view.observers)]),
    ],
    formatLine: (view) => compose(view, formatListRemarks(view)),
    formatNotes,
    formatFull: (view) => compose(view, [...formatNotes(view), ...formatOutlook(view)]),
    explainFailure: useFailureExplainer(),
  };
}

function useFailureExplainer(): HealthTextFormatter['explainFailure'] {
  const { t, tryTranslate, translateBackend } = useText();
  return (state, { server, refused, failure }) => {
    if (state === 'unknown') return t(refused.includes('srvr') ? 'status.silence.refused' : 'status.silence.unparsed');
    if (state === 'unresponsive' || state === 'closing' || state === 'readOnly') return t(`status.silence.${state}`);
    if (failure === null) return null;
    const text = failure.messageKeyed ?? failure.message;
    // For ConnectionLoss, show the low-level error message. The UI's usual text and hint for this error describe a
    // failed request of the user, which would be misleading for a background status poll.
    if (failure.code === 'ConnectionLoss') return translateBackend(removeMessagePrefix(server, text));
    const message = tryTranslate(`error.${failure.code}`) ?? translateBackend(text);
    const hint = failure.hint === null || RETRY_HINTS.has(failure.hint) ? undefined : tryTranslate(failure.hint);
    return hint === undefined ? message : t('status.failureHint', { message, hint });
  };
}
