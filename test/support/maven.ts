/** Downloads Java libraries with Maven, and caches the resulting classpath. */

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';

export const TOOLS_DIRECTORY = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'zooscope-tools');
const CACHE = join(TOOLS_DIRECTORY, 'classpaths');

export interface ClasspathOptions {
  /** The BOMs that manage the versions of the transitive dependencies, each as `group:artifact:version`. */
  readonly boms?: readonly string[];
  /** The transitive dependencies to exclude, each as `group:artifact`. */
  readonly exclusions?: readonly string[];
}

function formatCoordinates(coordinates: string): string {
  const tags = ['groupId', 'artifactId', 'version', 'classifier'];
  return coordinates
    .split(':')
    .map((value, index) => `<${tags[index]}>${value}</${tags[index]}>`)
    .join('');
}

function formatPom(artifacts: readonly string[], { boms = [], exclusions = [] }: ClasspathOptions): string {
  const excluded = exclusions.map((each) => `<exclusion>${formatCoordinates(each)}</exclusion>`).join('');
  const imports = boms.map(
    (bom) => `<dependency>${formatCoordinates(bom)}<type>pom</type><scope>import</scope></dependency>`,
  );
  const dependencies = artifacts.map(
    (artifact) => `<dependency>${formatCoordinates(artifact)}<exclusions>${excluded}</exclusions></dependency>`,
  );
  return `<project>
  <modelVersion>4.0.0</modelVersion>
  ${formatCoordinates('zooscope:classpath:1')}
  <dependencyManagement><dependencies>${imports.join('\n')}</dependencies></dependencyManagement>
  <dependencies>${dependencies.join('\n')}</dependencies>
</project>`;
}

/**
 * Returns the classpath of these artifacts and their runtime dependencies. Only the first call needs Maven and the
 * network.
 *
 * @param artifacts Each as `group:artifact:version` or `group:artifact:version:classifier`.
 */
export async function resolveClasspath(artifacts: readonly string[], options: ClasspathOptions = {}): Promise<string> {
  const pom = formatPom(artifacts, options);
  const cacheFile = join(CACHE, `${createHash('sha256').update(pom).digest('hex').slice(0, 16)}.txt`);
  const cached = existsSync(cacheFile) ? readFileSync(cacheFile, 'utf8') : null;
  if (cached?.split(delimiter).every((jar) => existsSync(jar))) return cached;

  mkdirSync(CACHE, { recursive: true });
  const folder = mkdtempSync(join(CACHE, 'resolving-'));
  try {
    writeFileSync(join(folder, 'pom.xml'), pom);
    const args = ['-B', '-q', 'dependency:build-classpath', '-DincludeScope=runtime', '-Dmdep.outputFile=classpath'];
    const env = { ...process.env, MAVEN_OPTS: `${process.env['MAVEN_OPTS'] ?? ''} -XX:TieredStopAtLevel=1` };
    await promisify(execFile)('mvn', args, { cwd: folder, env, maxBuffer: 64e6 }).catch(
      (cause: { stdout?: string }) => {
        const output =
          cause.stdout?.slice(-3_000) || 'Install Maven, for example with scripts/install-prerequisites.sh.';
        throw new Error(`Maven could not resolve ${artifacts.join(', ')}.\n${output}`, { cause });
      },
    );
    renameSync(join(folder, 'classpath'), cacheFile);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  return readFileSync(cacheFile, 'utf8');
}
