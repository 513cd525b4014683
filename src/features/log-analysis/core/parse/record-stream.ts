/**
 * Groups the lines of one process into records, decides which of them are ZooKeeper's, and passes those to the analysis.
 *
 * A record is recognised if it has a ZooKeeper message or name. A message that any Java program can log, such as
 * `OutOfMemoryError`, counts only beside such records, or as a bare exception that names no other program.
 */

import { RESUME_WINDOW_MS, type RecordSink } from '../log-record.ts';
import { FIRST_NOISE_INDEX } from '../patterns.ts';
import { hasHeaderField } from './line-shape.ts';
import { OpenRecord, type DecodedRecord, type ScannedLine } from './open-record.ts';
import { SilenceTracker, type Silence } from './silence-tracker.ts';
import { StreamClock } from './stream-clock.ts';
import { TERM } from './vocabulary.ts';

/** The analysis identifies a process by its first records, whatever they say. */
const LEADING_RECORDS = 20;
const MAX_UNDECIDED_RECORDS = 50;
/** Mail programs wrap long lines, so a stack trace may continue after a few lines of unknown text. */
const MAX_GAP_LINES = 2;
/** Matches the further lines of a message that contains a quorum configuration. */
const CONFIGURATION_LINE = /(?:(?:server|group|weight)\.\d+|version)=/y;
const QUALIFIED_CLASS = /\b[a-z]+\.[a-z]+\.[\w.]{0,200}[A-Z]/;
const RELATED_LOGGER = /zoo|zk|myid|curator|quorum|o\.a\.[cz]\./i;
/** Hadoop has the same monitor, so the message counts by itself only if nothing but a level precedes it. */
const BARE_PAUSE = /^(?:[A-Z]{4,7}[ :-]+)?Detected pause in JVM/;
const FOREIGN_FRAME = /^\s*at (?!java|jdk\.|sun\.)/m;

interface UndecidedRecord extends DecodedRecord {
  readonly phrases: readonly number[];
  readonly lines: number;
  /** Whether it is an exception or a JVM message that names no other program. */
  readonly isBare: boolean;
}

export class RecordStream {
  recognisedLines = 0;
  readonly clock: StreamClock;
  readonly #openSink: () => RecordSink;
  readonly #layouts: Map<string, number>;
  readonly #silences = new SilenceTracker();
  /** The latest silence before the open record. */
  #silence: Silence | null = null;
  #sink: RecordSink | null = null;
  #open = new OpenRecord();
  /** The latest recognised record with a header. Its `lines` is 0 if it, or a later record, has been added. */
  #last = new OpenRecord();
  #undecided: UndecidedRecord[] = [];
  #hasForeignRecords = false;
  #added = 0;
  #gapLines = 0;
  readonly #readOpenTime = (): number | null => this.#open.readTime(this.clock);

  /** @param layouts Receives the number of added records in each layout. */
  constructor(openSink: () => RecordSink, layouts: Map<string, number>, referenceTime: number) {
    this.#openSink = openSink;
    this.#layouts = layouts;
    this.clock = new StreamClock(referenceTime);
  }

  addLine(line: ScannedLine): void {
    const open = this.#open;
    const canContinue = open.lines > 0 && this.#gapLines <= MAX_GAP_LINES;
    const { kind } = line;

    if (kind === 'blank') {
      if (open.lines > 0) open.lines++;
      return;
    }
    if (kind === 'other' && !this.#startsRecord(line)) {
      CONFIGURATION_LINE.lastIndex = line.bodyStart;
      if (canContinue && (line.flags !== 0 || CONFIGURATION_LINE.test(line.block))) open.lines++;
      else this.#gapLines++;
      return;
    }

    const gapLines = this.#gapLines;
    this.#gapLines = 0;
    if (canContinue && (kind === 'frame' || kind === 'cause' || (kind === 'exception' && !open.hasFrames))) {
      // Python prints the source code between the frames.
      open.lines += gapLines;
      open.append(line);
      return;
    }

    this.#close();
    this.#open.begin(line);
    if (kind === 'header') this.#silences.observe(line);
    this.#silence = this.#silences.latest;
  }

  /**
   * The fast path for a record of one line that another header follows. Returns false, without counting it, if the line
   * must be added instead, because it is an event or may be among the first or the last records.
   */
  countRecord(line: ScannedLine, nextFlags: number): boolean {
    const { flags, phrases, phraseCount } = line;
    this.#silences.observe(line);
    if (flags === 0) return (this.#hasForeignRecords = true);
    if (line.isProblem || (flags & TERM.event) !== 0) return false;
    if (nextFlags === 0 || phraseCount > 1 || this.#added < LEADING_RECORDS) return false;
    this.recognisedLines++;
    if (phraseCount === 1) this.#getSink().fold(phrases[0] as number, null);
    return true;
  }

  endBlock(): void {
    this.#open.releaseBlocks();
    this.#last.releaseBlocks();
  }

  finish(): void {
    this.#close();
    if (this.#last.lines > 0) this.#add(this.#last.decode(this.clock));
    if (!this.#hasForeignRecords && this.#undecided.some(({ isBare }) => isBare)) this.#getSink();
  }

  /** Whether a line in an unknown layout is a log entry. */
  #startsRecord({ flags, block, bodyStart, end }: ScannedLine): boolean {
    return flags === TERM.name ? hasHeaderField(block.slice(bodyStart, end)) : flags !== 0;
  }

  #close(): void {
    const open = this.#open;
    if (open.lines === 0) return;
    if (this.#isRecognised(open)) this.#pass(open);
    else this.#setAside(open);
    this.#open.lines = 0;
  }

  #pass(open: OpenRecord): void {
    const isNeeded = this.#fold(open);
    if (isNeeded) {
      this.#add(open.decode(this.clock), this.#silence);
      this.#last.lines = 0;
    }
    // A message that any program can log, without a name beside it, may be about the application's own affairs.
    if (open.isProblem && (open.flags & (TERM.name | TERM.specific)) !== 0) this.#passProblem(open);
    if (isNeeded || open.kind !== 'header') return;
    this.#open = this.#last;
    this.#last = open;
  }

  #passProblem(open: OpenRecord): void {
    const sink = this.#getSink();
    const fingerprint = open.computeFingerprint();
    if (!sink.foldProblem(fingerprint, open.isWarning, this.#readOpenTime))
      sink.addProblem(fingerprint, open.isWarning, open.decode(this.clock).record);
  }

  #isRecognised(open: OpenRecord): boolean {
    if (this.#sink !== null) return open.flags !== 0;
    if ((open.flags & TERM.name) !== 0) return true;
    if ((open.flags & TERM.specific) === 0) return false;
    // Another program may happen to use the same words, but then the line names that program's logger.
    const { layout, record } = open.decode(this.clock);
    return layout.endsWith('other') || !QUALIFIED_CLASS.test(record.context) || RELATED_LOGGER.test(record.context);
  }

  /** Counts a recognised record, and returns whether the analysis needs its text. */
  #fold(open: OpenRecord): boolean {
    const sink = this.#getSink();
    this.recognisedLines += open.lines;
    const time = (open.flags & TERM.event) === 0 ? null : open.readTime(this.clock);
    let isNeeded = this.#added < LEADING_RECORDS;
    for (let index = 0; index < open.phraseCount; index++) {
      const phrase = open.phrases[index] as number;
      if (!sink.fold(phrase, phrase < FIRST_NOISE_INDEX ? time : null)) isNeeded = true;
    }
    return isNeeded;
  }

  #setAside(open: OpenRecord): void {
    const isKept = (open.flags & TERM.event) !== 0 && this.#undecided.length < MAX_UNDECIDED_RECORDS;
    const decoded = isKept ? open.decode(this.clock) : null;
    const isBarePause =
      decoded !== null && /^(?:fragment|other)$/.test(decoded.layout) && BARE_PAUSE.test(decoded.record.message);
    if (open.kind === 'header' && !isBarePause) this.#hasForeignRecords = true;
    if (decoded === null) return;
    this.#undecided.push({
      ...decoded,
      phrases: open.phrases.slice(0, open.phraseCount),
      lines: open.lines,
      isBare: isBarePause || (open.kind !== 'other' && !FOREIGN_FRAME.test(decoded.record.trace)),
    });
  }

  /** Opens the sink when the process turns out to be ZooKeeper's, and passes on the records that were set aside. */
  #getSink(): RecordSink {
    if (this.#sink !== null) return this.#sink;
    const sink = (this.#sink = this.#openSink());
    for (const undecided of this.#undecided) {
      this.recognisedLines += undecided.lines;
      const folded = undecided.phrases.map((phrase) => sink.fold(phrase, undecided.record.time));
      if (folded.includes(false)) this.#add(undecided);
    }
    this.#undecided = [];
    return sink;
  }

  #add({ record, layout }: DecodedRecord, silence: Silence | null = null): void {
    this.#added++;
    this.#layouts.set(layout, (this.#layouts.get(layout) ?? 0) + 1);
    const { time } = record;
    const isResuming = silence !== null && time !== null && Math.abs(time - silence.end) <= RESUME_WINDOW_MS;
    this.#getSink().add(isResuming ? { ...record, silenceMs: time - silence.start } : record);
  }
}
