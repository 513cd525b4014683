/** The combinations of Apache release and log layout in which failures are recorded. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { resolveApacheClasspath } from '../apache-maven.ts';
import { requirePrerequisites } from '../requirements.ts';

export type Variant = '3.9.7' | '3.4.14' | '3.9.7-kafka' | '3.4.14-kafka' | '3.8.0-simple' | '3.8.0-untimed';

/** The pattern of `conf/logback.xml` in 3.9 and of `conf/log4j.properties` in 3.4. */
const APACHE_PATTERN = '%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n';
/** The pattern of Kafka's `config/log4j.properties`. */
const KAFKA_PATTERN = '[%d] %p %m (%c)%n';

export async function resolveClasspaths(variant: Variant): Promise<{ server: string; client: string }> {
  const release = variant.replace(/-.*/, '');
  // Debian's package is 3.8.0, and logs through slf4j's simple logger.
  const server =
    release === '3.8.0'
      ? requirePrerequisites('debianZooKeeper').debianZooKeeper.classpath
      : await resolveApacheClasspath(release);
  // The client of 3.4.14 cannot resolve any address on Java 14 or later (ZOOKEEPER-3779).
  return { server, client: release === '3.4.14' ? await resolveApacheClasspath('3.4.12') : server };
}

/** Writes the variant's logging configuration into `directory`, and returns the JVM options that select it. */
export function configureLogging(variant: Variant, directory: string): string[] {
  const pattern = variant.endsWith('-kafka') ? KAFKA_PATTERN : APACHE_PATTERN;
  // In logback, parentheses group parts of a pattern unless they are escaped.
  const logbackPattern = pattern.replaceAll(/[()]/g, '\\$&');
  const logback = join(directory, 'logback.xml');
  writeFileSync(
    logback,
    `<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>${logbackPattern}</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="CONSOLE" /></root>
</configuration>`,
  );
  const log4j = join(directory, 'log4j.properties');
  writeFileSync(
    log4j,
    `log4j.rootLogger=INFO, CONSOLE
log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
log4j.appender.CONSOLE.layout.ConversionPattern=${pattern}`,
  );
  return [
    `-Dlogback.configurationFile=${logback}`,
    `-Dlog4j.configuration=${pathToFileURL(log4j).href}`,
    `-Dorg.slf4j.simpleLogger.showDateTime=${variant !== '3.8.0-untimed'}`,
    '-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd HH:mm:ss.SSS',
  ];
}
