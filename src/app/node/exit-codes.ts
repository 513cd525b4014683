/** Exit codes that mean the same in every command, or that one of our processes reads from another. */

import { constants } from 'node:os';

/** The desktop app could not show its window (EX_UNAVAILABLE of sysexits.h): whoever started it may go another way. */
export const DESKTOP_FAILED = 69;

/** Bad options, bad files: what the shell gets. */
export const EXIT_USAGE = 2;

/** What a shell adds to the number of the signal that ended a program. */
const SIGNAL_EXIT = 128;

/** What a shell gives for a program that a signal ended. */
export const signalExitCode = (name: NodeJS.Signals): number => SIGNAL_EXIT + constants.signals[name];
