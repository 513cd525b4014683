/**
 * Formats an ensemble's health in three lengths: brief for a tab, one line for the status bar, and in full for a
 * tooltip.
 */

import type { ServerStatus } from '../../../contract/cluster.ts';
import type { MessageParams } from '../../i18n/use-text.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import type {
  EnsembleHealth,
  EnsembleHealthSummary,
  ServerAvailability,
  EnsembleHealthVerdict,
} from '../../stores/status-store.ts';

export interface HealthTextFormatter {
  /** Returns a very short status, such as `2 of 3 up`. */
  readonly formatBrief: (view: EnsembleHealthSummary) => string;
  /**
   * Returns the health status in one sentence. If all servers are up but there is still a problem, the sentence
   * mentions that problem.
   */
  readonly formatLine: (view: EnsembleHealthSummary) => string;
  /** Returns the health status in one sentence, or just "Healthy" if there is no problem. */
  readonly formatAssessment: (view: EnsembleHealthSummary) => string;
  /** Returns one sentence for each group of unavailable servers. */
  readonly formatNotes: (health: EnsembleHealth) => string[];
  /** Returns the full status, including the names of the unavailable servers. */
  readonly formatFull: (view: EnsembleHealthSummary) => string;
  /** Explains why a server reported no state, for every view that lists servers. Returns null if no cause is known. */
  readonly explainFailure: (state: ServerAvailability, server: ServerStatus) => string | null;
}

type BriefKey = 'count' | 'stopped' | 'electing' | 'none' | 'down' | 'mute' | 'single';

const BRIEF_KEY_BY_VERDICT: Readonly<Record<EnsembleHealthVerdict, BriefKey | null>> = {
  all: 'count',
  brittle: 'count',
  stands: 'count',
  last: 'count',
  seen: 'count',
  atLeast: 'single',
  uneven: 'count',
  electing: 'electing',
  adrift: 'electing',
  singleLeaderless: 'electing',
  stopped: 'stopped',
  none: 'none',
  mute: 'mute',
  member: 'single',
  single: 'single',
  singleDown: 'down',
  singleHangs: 'down',
  singleMute: null,
  apart: null,
  unknown: null,
};
/**
 * The health verdicts which mean that all servers are up. If the ensemble has a problem anyway, a note about it is
 * appended to the verdict's text.
 */
const ALL_UP_VERDICTS: ReadonlySet<EnsembleHealthVerdict> = new Set(['all', 'brittle', 'single']);

/** The error hints that advise retrying a request. They are not shown for a failed status poll. */
const RETRY_HINTS: ReadonlySet<string> = new Set(['hint.retry', 'hint.lookThenRetry']);

/** Returns formatters that react to a change of language, like those of `useText`. */
export function useHealthTextFormatter(): HealthTextFormatter {
  const { t, count } = useText();
  const { number, time } = useFormat();

  const paramsOf = ({ up, all }: EnsembleHealth): MessageParams => ({ up: number(up), all: number(all) });

  function formatVerdict(health: EnsembleHealth): string {
    const { verdict: key, weighed, more } = health;
    if (weighed && (key === 'brittle' || key === 'last')) return t(`status.weighed.${key}`, paramsOf(health));
    return count(`status.verdict.${key}`, more, paramsOf(health));
  }

  const formatNotes = ({ notes }: EnsembleHealth): string[] =>
    notes.map(({ kind, servers }) =>
      count(`status.note.${kind}`, servers.length, { servers: servers.join(t('common.list')) }),
    );

  const addTimeIfStale = (text: string, { oldSinceMs }: EnsembleHealthSummary): string =>
    oldSinceMs === null ? text : t('status.asOf', { text, time: time(oldSinceMs) });

  const formatHealthy = ({ health, observers }: EnsembleHealthSummary): string =>
    observers === 0
      ? t('status.healthy', paramsOf(health))
      : count('status.healthyObserved', observers, paramsOf(health));

  function formatAlertCount({ alarms }: EnsembleHealthSummary): string[] {
    const { length } = alarms.filter(({ isInVerdict }) => !isInVerdict);
    return length === 0 ? [] : [count('status.alarmCount', length)];
  }

  function formatLine(view: EnsembleHealthSummary): string {
    const { health, observers } = view;
    const observing = observers === 0 ? [] : [count('status.observers', observers)];
    const [note] = ALL_UP_VERDICTS.has(health.verdict) ? [...formatNotes(health), ...observing] : [];
    return addTimeIfStale(
      [formatVerdict(health), ...(note === undefined ? [] : [note]), ...formatAlertCount(view)].join(
        t('common.between'),
      ),
      view,
    );
  }

  return {
    formatBrief({ health }) {
      const key = BRIEF_KEY_BY_VERDICT[health.verdict];
      return key === null ? '' : t(`status.brief.${key}`, paramsOf(health));
    },
    formatLine,
    formatAssessment: (view) =>
      view.health.verdict === 'all' && view.tone === 'good'
        ? addTimeIfStale(formatHealthy(view), view)
        : formatLine(view),
    formatNotes,
    formatFull: (view) =>
      addTimeIfStale(
        [formatVerdict(view.health), ...formatNotes(view.health), ...formatAlertCount(view)].join(
          t('common.sentences'),
        ),
        view,
      ),
    explainFailure: useFailureExplainer(),
  };
}

function useFailureExplainer(): HealthTextFormatter['explainFailure'] {
  const { t, any, cause } = useText();
  return (state, { server, refused, failure }) => {
    if (state === 'unknown') return t(refused.includes('srvr') ? 'status.silence.refused' : 'status.silence.unparsed');
    if (state === 'unresponsive' || state === 'closing') return t(`status.silence.${state}`);
    if (failure === null) return null;
    // For ConnectionLoss, show the low-level error message. The UI's usual text and hint for this error describe a
    // failed request of the user, which would be misleading for a background status poll.
    if (failure.code === 'ConnectionLoss') return cause(failure.message.replace(`${server}: `, ''));
    const message = any(`error.${failure.code}`) ?? cause(failure.message);
    const hint = failure.hint === null || RETRY_HINTS.has(failure.hint) ? undefined : any(failure.hint);
    return hint === undefined ? message : t('panels.clusterPanel.failureHint', { message, hint });
  };
}
