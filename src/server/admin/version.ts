/** The version string that the embedded server reports. */

/**
 * The Apache release that this server is compatible with, followed by Zooscope's own name and version. Clients parse
 * the first part to find out which features they can use.
 */
export const SERVER_VERSION = '3.9.5-zooscope-1.0.0-rc.11, built on 2027-01-10 00:00 UTC';
