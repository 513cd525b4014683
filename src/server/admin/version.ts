/** What this server says it is. */

/**
 * The Apache release whose behaviour it has, as clients parse it to learn what they may ask, and its own name and
 * version after a dash.
 */
export const SERVER_VERSION = '3.9.5-zooscope-1.0.0-rc.1, built on 2026-12-25 00:00 UTC';
