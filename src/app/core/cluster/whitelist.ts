/** The four-letter commands that the app asks operators to allow. */

/** The line of zoo.cfg with which servers tell all that is measured and checked, and what the table of sessions needs. */
export const WHITELIST = '4lw.commands.whitelist=srvr,ruok,mntr,cons,dump,wchs,conf,envi,dirs';
