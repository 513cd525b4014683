/** Defines the only IPC channels between the preload script and the main process. */

/** The renderer uses this channel to ask the main process for an RPC session. */
export const IPC_OPEN_CHANNEL = 'zooscope:open';
/** Carries one RPC frame in either direction. */
export const IPC_FRAME_CHANNEL = 'zooscope:frame';
/** The main process uses this channel to tell the renderer that its RPC session has ended, and why. */
export const IPC_CLOSED_CHANNEL = 'zooscope:closed';
