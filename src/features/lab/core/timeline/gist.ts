/** Selects the few timeline marks that summarize the user's last action and its result. */

import type { Change, LabEvent } from '../../../../core/model/server-events.ts';
import type { WalkthroughStep } from '../walkthroughs/walkthrough.ts';
import type { Mark } from './marks.ts';

/** This limit does not count the mark of the last action. */
const GIST_MAX = 3;
/** Topics in order of priority, for when there are more marks than can be shown. */
const TOPICS = [
  'unanswered',
  'missed',
  'crashed',
  'leads',
  'written',
  'why',
  'expired',
  'ended',
  'late',
  'watch',
  'action',
] as const;
type Topic = (typeof TOPICS)[number];
const EXPECTED = /^expect (\S+) (?:says|once said) (?:"([^"]*)"|(\S+))/;

/** Whether this is the no-op multi with which the app checks a server that it has started. */
const isStartCheck = ({ op, path }: Change): boolean => op === 'multi' && path === '/';

function topicOf(event: LabEvent): Topic | undefined {
  if (event.kind === 'vote') return event.why === 'own' ? undefined : 'why';
  if (event.kind === 'elected') return event.supporters.includes(event.server) ? undefined : 'late';
  if (event.kind === 'catchUp') return event.how === 'DIFF' && event.count === 0 ? undefined : 'missed';
  if (event.kind === 'serving' || event.kind === 'role') return event.role === 'leader' ? 'leads' : undefined;
  if (event.kind === 'quorum' || event.kind === 'proposed')
    return event.path && !isStartCheck(event) ? 'written' : undefined;
  if (event.kind === 'said')
    return /: (ConnectionLoss|SessionExpired|NoNode)$/.test(event.text) ? 'unanswered' : undefined;
  return TOPICS.find((topic) => topic === event.kind);
}

const isFall = (event: LabEvent): boolean =>
  event.kind === 'crashed' ||
  event.kind === 'ended' ||
  (event.kind === 'action' && ['kill', 'stop', 'pause'].includes(event.verb));

/**
 * Returns the latest mark of each topic, newest first. A server is not reported as leader if it has gone down since.
 */
function newestOf(marks: readonly Mark[]): Map<Topic, Mark> {
  const newest = new Map<Topic, Mark>();
  const fallen = new Set<number>();
  for (const mark of [...marks].reverse()) {
    const topic = topicOf(mark.event);
    if (isFall(mark.event)) fallen.add(mark.event.server);
    if (topic === 'leads' && fallen.has(mark.event.server)) continue;
    if (topic !== undefined && !newest.has(topic)) newest.set(topic, mark);
  }
  return newest;
}

const ranked = (newest: ReadonlyMap<Topic, Mark>): Mark[] => TOPICS.flatMap((topic) => newest.get(topic) ?? []);

/**
 * Returns the last action and its effects, in time order. The only earlier mark that can be included is the one that
 * names the current leader.
 */
export function gistOf(marks: readonly Mark[]): Mark[] {
  const newest = newestOf(marks);
  const action = newest.get('action');
  const since = action === undefined ? newest : newestOf(marks.slice(marks.lastIndexOf(action) + 1));
  const [last] = since.values();
  const told = [...new Set([last, ...TOPICS.map((topic) => (topic === 'leads' ? newest : since).get(topic))])]
    .filter((mark) => mark !== undefined)
    .slice(0, GIST_MAX);
  return marks.filter((mark) => mark === action || told.includes(mark));
}

/** Returns the client output that satisfied the script's `expect … says` steps. */
function evidenceOf(marks: readonly Mark[], script: readonly string[]): Mark[] {
  const heard = new Map<string, number>();
  return script.flatMap((line) => {
    const [, client, quoted, text = quoted] = EXPECTED.exec(line) ?? [];
    if (client === undefined || text === undefined) return [];
    const at = marks.findIndex(
      ({ event }, index) =>
        index > (heard.get(client) ?? -1) &&
        event.kind === 'said' &&
        event.client === client &&
        event.text.includes(text),
    );
    if (at >= 0) heard.set(client, at);
    return marks[at] ?? [];
  });
}

/**
 * Returns the highlights of a walkthrough step. Marks that answer the step's question come first; usually they are the
 * expected client output. Other marks fill the remaining slots.
 */
export function gistOfStep(
  marks: readonly Mark[],
  { script, decidedBy }: Pick<WalkthroughStep, 'script' | 'decidedBy'>,
): Mark[] {
  const evidence =
    decidedBy === undefined ? evidenceOf(marks, script) : marks.filter(({ event }) => event.kind === decidedBy);
  // A watch event would only repeat the output of the client that received it.
  const rest = ranked(newestOf(marks)).filter(
    (mark) => !evidence.includes(mark) && (evidence.length === 0 || mark.event.kind !== 'watch'),
  );
  // If several client outputs answer the question, show only those, to leave room for the clients' lanes.
  const told = evidence.length > 1 ? evidence : [...evidence, ...rest.slice(0, GIST_MAX - evidence.length)];
  return marks.filter((mark) => told.includes(mark));
}
