/**
 * Runs the parts of the release check for the current commit, and writes its report. Each part has its own result file,
 * so a run can be resumed, and the folders of several machines can be copied into one. A part that has not run on
 * the current commit takes its result from the nearest ancestor on which it has.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * @typedef {object} ReleasePart
 * @property {string} name
 * @property {string[]} args The arguments for Node.
 * @property {Record<string, string>} [env]
 * @property {string} [rewrites] A folder of recordings that the part rewrites. The changes are moved into a patch.
 * @property {string} [discards] A file with the results of other commits, which the part must not reuse.
 */
/**
 * @typedef {{ commit: string, passed: boolean, attempts: number, seconds: number, summary: string, flaky: string[] }}
 *   PartResult
 */

/** A variable that is left from a replay would narrow the tests, or point them at another build or release. */
const TEST_SETTING = /^(ZOOSCOPE_(?!KUBECTL$|WINDOWS_NODE$)|ZOOKEEPER_|SIM_)/;

export class ReleaseRun {
  #root;
  /** The commits whose results count, newest first: this one, and its ancestors with the same version. */
  #commits;

  /** @param {string} root The git checkout. */
  constructor(root) {
    this.#root = root;
    this.commit = this.#git('rev-parse', 'HEAD');
    this.folder = join(root, 'out', 'release', this.commit);
    mkdirSync(this.folder, { recursive: true });
    const checked = new Set(readdirSync(dirname(this.folder)));
    /** @param {string} commit */
    const readVersion = (commit) => JSON.parse(this.#git('show', `${commit}:package.json`)).version;
    this.#commits = this.#git('rev-list', '--topo-order', '--max-count=1000', 'HEAD')
      .split('\n')
      .filter((commit) => checked.has(commit) && readVersion(commit) === readVersion('HEAD'));
  }

  /** @param {string[]} args */
  #git(...args) {
    return execFileSync('git', args, { cwd: this.#root, encoding: 'utf8' }).trim();
  }

  /** @param {ReleasePart} part @param {string} extension */
  getFile({ name }, extension, commit = this.commit) {
    return join(dirname(this.folder), commit, `${name.replaceAll('/', '-')}.${extension}`);
  }

  /** @param {ReleasePart} part @returns {PartResult | undefined} */
  readResult(part) {
    const commit = this.#commits.find((one) => existsSync(this.getFile(part, 'json', one)));
    if (commit === undefined) return undefined;
    return { ...JSON.parse(readFileSync(this.getFile(part, 'json', commit), 'utf8')), commit };
  }

  /** @param {ReleasePart} part @param {boolean} acceptsAncestor Whether a pass on an earlier commit counts. */
  hasPassed(part, acceptsAncestor) {
    const result = this.readResult(part);
    return result?.passed === true && (acceptsAncestor || result.commit === this.commit);
  }

  #isUnchanged() {
    return this.#git('rev-parse', 'HEAD') === this.commit && this.#git('status', '--porcelain') === '';
  }

  /**
   * Runs a part, unless it has already passed.
   * @param {ReleasePart} part
   * @param {boolean} [acceptsAncestor]
   * @returns {PartResult | null} Null if the checkout differs from the commit, before or afterwards.
   */
  runPart(part, acceptsAncestor = false) {
    if (!this.#isUnchanged()) return null;
    const previous = this.readResult(part);
    if (previous && this.hasPassed(part, acceptsAncestor)) return previous;
    if (part.discards !== undefined) rmSync(join(this.#root, part.discards), { force: true });
    const startMs = performance.now();
    const log = openSync(this.getFile(part, 'log'), 'w');
    const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => !TEST_SETTING.test(name)));
    // With CI=true, a missing prerequisite is a failure.
    const env = { ...inherited, CI: 'true', NO_COLOR: '1', ...part.env };
    const { status } = spawnSync(process.execPath, part.args, { cwd: this.#root, env, stdio: ['ignore', log, log] });
    closeSync(log);
    if (part.rewrites !== undefined) {
      this.#git('add', '--all', part.rewrites);
      this.#git('diff', '--cached', '--binary', `--output=${this.getFile(part, 'patch')}`, '--', part.rewrites);
      this.#git('restore', '--staged', '--worktree', part.rewrites);
    }
    if (!this.#isUnchanged()) return null;
    const lines = readFileSync(this.getFile(part, 'log'), 'utf8').trim().split(/\r?\n/);
    const result = {
      commit: this.commit,
      passed: status === 0,
      attempts: (previous?.commit === this.commit ? previous.attempts : 0) + 1,
      seconds: Math.round((performance.now() - startMs) / 1000),
      summary: lines.at(-1) ?? '',
      flaky: lines.filter((line) => line.startsWith('flaky ')),
    };
    writeFileSync(this.getFile(part, 'json'), JSON.stringify(result));
    return result;
  }

  /** Writes report.md, and returns its text. @param {readonly ReleasePart[]} parts */
  writeReport(parts) {
    const results = parts.map((part) => ({ name: part.name, ...this.readResult(part) }));
    const states = results.map(({ passed }) => (passed === undefined ? 'not run' : passed ? 'passed' : 'failed'));
    const counts = ['passed', 'failed', 'not run'].map(
      (state) => `${states.filter((one) => one === state).length} ${state}`,
    );
    const text = [
      `# Release check of ${this.commit}\n`,
      '| part | result | commit | attempts | seconds | last line |',
      '| --- | --- | --- | --- | --- | --- |',
      ...results.map(
        ({ name, commit = '', attempts = '', seconds = '', summary = '' }, index) =>
          `| ${[name, states[index], commit.slice(0, 8), attempts, seconds, summary.replaceAll('|', '\\|')].join(' | ')} |`,
      ),
      ...results.flatMap(({ name, flaky = [] }) => flaky.map((line) => `\n${name}: ${line}`)),
      `\nparts: ${counts.join(', ')}`,
    ].join('\n');
    writeFileSync(join(this.folder, 'report.md'), `${text}\n`);
    return text;
  }
}
