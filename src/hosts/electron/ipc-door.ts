/**
 * Accepts RPC connections from windows, and is their only entry point into the main process. A window is served from
 * its open message until it navigates, closes, crashes or sends a malformed frame. Messages are accepted only from the
 * main frame of the app's own pages.
 */

import type { IpcMain, IpcMainEvent, WebContents } from 'electron';
import type { Logger } from '../../core/base/logger.ts';
import { serveView, type OpenDoor, type ViewChannel } from '../../app/node/view-session.ts';
import { CLOSED, FRAME, OPEN } from './channels.ts';

export interface IpcDoorOptions {
  readonly ipcMain: IpcMain;
  readonly openDoor: OpenDoor;
  readonly logger: Logger;
  /** Whether a URL belongs to the app's own renderer. */
  readonly isOurPage: (url: string) => boolean;
}

interface NavigationStart {
  readonly url: string;
  readonly isMainFrame: boolean;
  readonly isSameDocument: boolean;
}

/** The RPC connection of one window. */
interface Served {
  receive(frame: unknown): void;
  end(): void;
}

/**
 * Starts listening for windows.
 *
 * @returns A function that stops listening and ends all connections.
 */
export function openIpcDoor(options: IpcDoorOptions): () => void {
  const { ipcMain, openDoor, logger, isOurPage } = options;
  const served = new Map<number, Served>();

  const trusted = (event: IpcMainEvent): boolean => {
    const frame = event.senderFrame;
    const ours = frame !== null && frame === event.sender.mainFrame && isOurPage(frame.url);
    if (!ours) logger.log('warn', `a message was refused: it came from ${frame?.url ?? 'a frame that is gone'}`);
    return ours;
  };
  const onOpen = (event: IpcMainEvent): void => {
    if (!trusted(event)) return;
    const { sender } = event;
    served.get(sender.id)?.end();
    const { view, channel } = windowChannel(sender, isOurPage, () => served.delete(sender.id));
    served.set(sender.id, view);
    serveView(channel, openDoor, logger);
  };
  const onFrame = (event: IpcMainEvent, frame: unknown): void => {
    if (trusted(event)) served.get(event.sender.id)?.receive(frame);
  };

  ipcMain.on(OPEN, onOpen);
  ipcMain.on(FRAME, onFrame);
  return () => {
    ipcMain.off(OPEN, onOpen);
    ipcMain.off(FRAME, onFrame);
    for (const view of [...served.values()]) view.end();
  };
}

/**
 * Creates the RPC channel for a window.
 *
 * @param onEnded Called once when the channel ends.
 */
function windowChannel(
  contents: WebContents,
  isOurPage: (url: string) => boolean,
  ended: () => void,
): { view: Served; channel: ViewChannel } {
  let open = true;
  let receive: (frame: unknown) => void = () => undefined;
  let closed: () => void = () => undefined;

  const end = (): void => {
    if (!open) return;
    open = false;
    contents.off('destroyed', end);
    contents.off('render-process-gone', end);
    contents.off('did-start-navigation', onNavigation);
    contents.off('did-navigate', onNavigated);
    ended();
    closed();
  };
  const close = (reason: string): void => {
    if (open && !contents.isDestroyed()) contents.send(CLOSED, reason);
    end();
  };
  // This also covers a reload. Close the channel when the navigation starts, because the next page may connect before
  // the end is reported. Notify the renderer, because it stays alive if the navigation is aborted.
  const onNavigation = ({ url, isMainFrame, isSameDocument }: NavigationStart): void => {
    if (isMainFrame && !isSameDocument && isOurPage(url)) close('the page is being left');
  };
  // A navigation to any other URL is blocked just after its start, so it ends the channel only if it really completes.
  const onNavigated = (_event: unknown, url: string): void => {
    if (!isOurPage(url)) end();
  };
  contents.on('destroyed', end);
  contents.on('render-process-gone', end);
  contents.on('did-start-navigation', onNavigation);
  contents.on('did-navigate', onNavigated);

  const channel: ViewChannel = {
    send(frame) {
      if (open && !contents.isDestroyed()) contents.send(FRAME, frame);
    },
    onFrame(listener) {
      receive = listener;
    },
    onClose(listener) {
      closed = listener;
    },
    close,
  };
  return { view: { receive: (frame) => receive(frame), end }, channel };
}
