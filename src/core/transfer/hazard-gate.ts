/** Decides about the hazards that the guards of one job raise, by the table of hazards and the job's accepted kinds. */

import { HazardRefusal } from '../model/hazard-refusal.ts';
import { HAZARDS, type HazardFinding, type HazardKind } from '../model/hazards.ts';
import { toAbsolutePath } from '../model/relative-path.ts';
import type { HazardAnswer, JobOptions, TransferJobDeps } from './api.ts';

/** `HazardGate.raise` for a path that is relative to the job's target. */
export type RaiseHazardFn = HazardGate['raise'];

const MAX_PATHS = 5;

export class HazardGate {
  /** A job shares this set with its plans. */
  readonly #accepted: Set<HazardKind>;
  readonly #isDryRun: boolean;
  readonly #ask: TransferJobDeps['askAboutHazards'];
  readonly #findings = new Map<HazardKind, HazardFinding>();
  /** Whether a write is not made, even if that is accepted. */
  hasUnwritable = false;

  /** @param job The gate of the real job, if this is that of its plan. */
  constructor(
    options: Pick<JobOptions, 'dryRun' | 'accepts'>,
    deps: Pick<TransferJobDeps, 'askAboutHazards'>,
    job?: HazardGate,
  ) {
    this.#accepted = job === undefined ? new Set(options.accepts) : job.#accepted;
    this.#isDryRun = options.dryRun;
    this.#ask = deps.askAboutHazards;
  }

  /** Whether a user can be asked. */
  get asks(): boolean {
    return this.#ask !== undefined;
  }

  /** The hazards that are not accepted, in the order in which they were found. Failing writes come last. */
  get findings(): HazardFinding[] {
    const isLast = ({ kind }: HazardFinding): number => (kind === 'writeFails' ? 1 : 0);
    const undecided = [...this.#findings.values()].filter(({ kind }) => !this.accepts(kind));
    return undecided.sort((a, b) => isLast(a) - isLast(b));
  }

  accepts(kind: HazardKind): boolean {
    return this.#accepted.has(kind);
  }

  /** Whether `settle` will list this kind, so that it needs no warning. */
  isUndecided(kind: HazardKind): boolean {
    if (this.accepts(kind)) return false;
    return this.#findings.has(kind) || (this.asks && HAZARDS[kind].effect !== 'informs');
  }

  accept(kinds: readonly HazardKind[]): void {
    for (const kind of kinds) this.#accepted.add(kind);
  }

  /**
   * Raises a hazard for one write. A plan or a dry run notes it, and continues as if it were accepted.
   *
   * @param path The absolute path of the znode.
   * @returns False if the guard must skip the znode.
   * @throws HazardRefusal in a real job, if the hazard stops it.
   */
  raise(kind: HazardKind, path: string, detail?: string): boolean {
    this.hasUnwritable ||= kind === 'writeFails';
    if (this.accepts(kind)) return true;

    const { effect } = HAZARDS[kind];
    if (effect === 'asks' || effect === 'informs') return true;
    if (effect === 'skips' && (!this.#isDryRun || this.accepts('writeFails'))) return false;

    const finding = addPath(this.#findings.get(kind) ?? { kind, count: 0, paths: [] }, path, detail);
    if (!this.#isDryRun) throw new HazardRefusal([finding]);
    this.#findings.set(kind, finding);
    return true;
  }

  below(root: string): RaiseHazardFn {
    return (kind, relative, detail) => this.raise(kind, toAbsolutePath(root, relative), detail);
  }

  /** Notes hazards of the whole job, or those that its plan has found. `settle` decides about them. */
  add(findings: readonly HazardFinding[]): void {
    for (const finding of findings) this.#findings.set(finding.kind, finding);
  }

  /**
   * Decides about all noted hazards at once. Call it before the first write.
   *
   * @param warnings The warnings of the plan. A user is asked about those that do not only inform.
   * @returns The user's answer, or null if there was no question.
   * @throws HazardRefusal if nobody can be asked, or the error with which the user has declined.
   */
  async settle(warnings: readonly HazardFinding[] = []): Promise<HazardAnswer | null> {
    const { findings } = this;
    const open = [...findings, ...warnings.filter(({ kind }) => this.isUndecided(kind) && !this.#findings.has(kind))];
    this.#findings.clear();
    if (open.length === 0) return null;

    if (this.#ask === undefined) {
      const refused = findings.filter(({ kind }) => HAZARDS[kind].effect !== 'asks');
      if (refused.length > 0) throw new HazardRefusal(refused);
      return null;
    }

    const answer = await this.#ask(open);
    if (answer === 'accept') this.accept(open.map(({ kind }) => kind));
    return answer;
  }
}

function addPath(finding: HazardFinding, path: string, detail: string | undefined): HazardFinding {
  const { count, paths, details = [] } = finding;
  if (paths.length >= MAX_PATHS) return { ...finding, count: count + 1 };

  const added = { ...finding, count: count + 1, paths: [...paths, path] };
  return detail === undefined ? added : { ...added, details: [...details, detail] };
}
