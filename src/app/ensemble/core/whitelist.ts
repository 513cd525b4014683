/** The zoo.cfg line that allows every four-letter command that health monitoring and the session list need. */
export const FOUR_LETTER_WHITELIST_CONFIG_LINE = '4lw.commands.whitelist=srvr,ruok,mntr,cons,dump,wchs,conf,envi,dirs';
