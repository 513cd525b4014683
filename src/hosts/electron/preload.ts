/**
 * The sandboxed preload script. It exposes a bridge of five functions to the page, and never exposes `ipcRenderer` or
 * an event object.
 */

import { contextBridge, ipcRenderer, webUtils, type IpcRendererEvent } from 'electron';
import { BRIDGE_NAME, type ViewBridge } from '../../app/contract/wire-api.ts';
import { CLOSED, FRAME, OPEN } from './channels.ts';

function listen(channel: string, listener: (value: unknown) => void): () => void {
  const own = (_event: IpcRendererEvent, value: unknown): void => listener(value);
  ipcRenderer.on(channel, own);
  return () => {
    ipcRenderer.off(channel, own);
  };
}

const bridge: ViewBridge = {
  open: () => ipcRenderer.send(OPEN),
  send: (frame) => ipcRenderer.send(FRAME, frame),
  onFrame: (listener) => listen(FRAME, listener),
  onClose: (listener) => listen(CLOSED, (reason) => listener(String(reason))),
  pathOf: (file) => webUtils.getPathForFile(file as File),
};

contextBridge.exposeInMainWorld(BRIDGE_NAME, bridge);
