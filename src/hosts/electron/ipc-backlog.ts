/** Holds the messages that the page sends before the IPC server has started. */

import type { IpcMain } from 'electron';
import { IPC_FRAME_CHANNEL, IPC_OPEN_CHANNEL } from './channels.ts';

/**
 * Starts recording messages.
 *
 * @returns A function that stops recording and emits the messages again, in their original order.
 */
export function holdIpcMessages(ipcMain: IpcMain): () => void {
  const held: [channel: string, args: unknown[]][] = [];
  const stops = [IPC_OPEN_CHANNEL, IPC_FRAME_CHANNEL].map((channel) => {
    const hold = (...args: unknown[]): void => void held.push([channel, args]);
    ipcMain.on(channel, hold);
    return () => ipcMain.off(channel, hold);
  });
  return () => {
    for (const stop of stops) stop();
    for (const [channel, args] of held.splice(0)) ipcMain.emit(channel, ...args);
  };
}
