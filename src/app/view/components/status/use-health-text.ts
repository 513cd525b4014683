/** The words for an ensemble's health: brief for a tab, a line for the status line, everything for who asks. */

import type { ServerStatus } from '../../../contract/cluster.ts';
import type { TextParams } from '../../i18n/use-text.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import type { EnsembleHealth, HealthView, ServerState, Verdict } from '../../stores/status-store.ts';

export interface HealthText {
  /** As in `2 of 3 up`. */
  readonly brief: (view: HealthView) => string;
  /** One sentence: the verdict, or with it what would be hidden behind "3 of 3 up". */
  readonly line: (view: HealthView) => string;
  /** The line, or where all is well, that it is. */
  readonly judgement: (view: HealthView) => string;
  /** A sentence for each kind of server that is missing. */
  readonly notesOf: (health: EnsembleHealth) => string[];
  /** With the names of those that are missing. */
  readonly full: (view: HealthView) => string;
  /** Explains why a server reported no state, for every view that lists servers. Null if no cause is known. */
  readonly explainFailure: (state: ServerState, server: ServerStatus) => string | null;
}

type Brief = 'count' | 'stopped' | 'electing' | 'none' | 'down' | 'mute' | 'single';

const BRIEF: Readonly<Record<Verdict, Brief | null>> = {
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
/** Good news that a note may take back. */
const WHOLE: ReadonlySet<Verdict> = new Set(['all', 'brittle', 'single']);

/** Advice about repeating a request, which does not apply to a status poll. */
const RETRY_HINTS: ReadonlySet<string> = new Set(['hint.retry', 'hint.lookThenRetry']);

/** Reactive to a change of language, as `useText` is. */
export function useHealthText(): HealthText {
  const { t, count, any, cause } = useText();
  const { number, time } = useFormat();

  const paramsOf = ({ up, all }: EnsembleHealth): TextParams => ({ up: number(up), all: number(all) });

  function verdict(health: EnsembleHealth): string {
    const { verdict: key, weighed, more } = health;
    if (weighed && (key === 'brittle' || key === 'last')) return t(`status.weighed.${key}`, paramsOf(health));
    return count(`status.verdict.${key}`, more, paramsOf(health));
  }

  const notesOf = ({ notes }: EnsembleHealth): string[] =>
    notes.map(({ kind, servers }) =>
      count(`status.note.${kind}`, servers.length, { servers: servers.join(t('common.list')) }),
    );

  const dated = (text: string, { oldSinceMs }: HealthView): string =>
    oldSinceMs === null ? text : t('status.asOf', { text, time: time(oldSinceMs) });

  const healthy = ({ health, observers }: HealthView): string =>
    observers === 0
      ? t('status.healthy', paramsOf(health))
      : count('status.healthyObserved', observers, paramsOf(health));

  function alarmCount({ alarms }: HealthView): string[] {
    const { length } = alarms.filter(({ isInVerdict }) => !isInVerdict);
    return length === 0 ? [] : [count('status.alarmCount', length)];
  }

  function line(view: HealthView): string {
    const { health, observers } = view;
    const observing = observers === 0 ? [] : [count('status.observers', observers)];
    const [note] = WHOLE.has(health.verdict) ? [...notesOf(health), ...observing] : [];
    return dated(
      [verdict(health), ...(note === undefined ? [] : [note]), ...alarmCount(view)].join(t('common.between')),
      view,
    );
  }

  return {
    brief({ health }) {
      const key = BRIEF[health.verdict];
      return key === null ? '' : t(`status.brief.${key}`, paramsOf(health));
    },
    line,
    judgement: (view) =>
      view.health.verdict === 'all' && view.tone === 'good' ? dated(healthy(view), view) : line(view),
    notesOf,
    full: (view) =>
      dated([verdict(view.health), ...notesOf(view.health), ...alarmCount(view)].join(t('common.sentences')), view),
    explainFailure(state, { server, refused, failure }) {
      if (state === 'unknown')
        return t(refused.includes('srvr') ? 'status.silence.refused' : 'status.silence.unparsed');
      if (state === 'unresponsive' || state === 'closing') return t(`status.silence.${state}`);
      if (failure === null) return null;
      // The general text and hint for this code describe a user's request, not a status poll.
      if (failure.code === 'ConnectionLoss') return cause(failure.message.replace(`${server}: `, ''));
      const message = any(`error.${failure.code}`) ?? cause(failure.message);
      const hint = failure.hint === null || RETRY_HINTS.has(failure.hint) ? undefined : any(failure.hint);
      return hint === undefined ? message : t('panels.clusterPanel.failureHint', { message, hint });
    },
  };
}
