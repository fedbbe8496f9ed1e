/** The window's transport on a phone: the frames of a window's socket, exchanged with the engine's worker. */
import { t } from '../../src-shared/i18n/translate.ts'
import { after, type Exported, errorMessage, openOutside, type WindowBridge } from './bridge.ts'
import type { EngineWorker } from './engine-worker.ts'
import { type SocketLike, socketBridge } from './socket-bridge.ts'

/** A worker that has not answered for so long is replaced, in ms: a phone may end it without a word. */
export const workerSilenceMsMax = 30_000

type ShareFile = (content: BlobPart, name: string) => Promise<Exported>

/** `nextWorker` is called at once, and again whenever the worker must be replaced. */
export function phoneBridge(nextWorker: () => EngineWorker, shareFile: ShareFile): WindowBridge {
  let socket: SocketLike | null = null
  const bridge = socketBridge('', {
    connect: () => {
      socket = socketAround(nextWorker())
      return socket
    },
    acceptsToken: async () => 'yes',
    after,
    now: () => performance.now(),
    random: () => Math.random(),
    waitsWhileSilent: true,
  })
  let cancelWatch = (): void => {}
  bridge.connection.subscribe(() => {
    cancelWatch()
    const watched = socket
    if (bridge.connection.get().kind === 'lost')
      cancelWatch = after(workerSilenceMsMax, () => watched?.close())
  })
  const readFile: WindowBridge['readFile'] = async (hash) =>
    (await bridge.call('guest/file', { hash }))?.bytes ?? null
  const notHere = t('This isn’t available on a phone.')
  return {
    shell: 'phone',
    desktop: null,
    menus: null,
    connection: bridge.connection,
    call: (name, request) => bridge.call(name, request),
    subscribe: (name, listener) => bridge.subscribe(name, listener),
    retryNow: () => {
      if (bridge.connection.get().kind === 'lost') socket?.close()
      bridge.retryNow()
    },
    unlock: () => null,
    exportNotes: async () => ({ kind: 'failed', message: notHere }),
    filesAt: '/files/',
    saveFile: ({ hash, name }) => saveBytes(readFile(hash), name, shareFile),
    readFile,
    saveDocument: async () => ({ kind: 'failed', message: notHere }),
    savePdf: null,
    showSaved: null,
    print: null,
    chooseFolder: null,
    pickFiles: null,
    // A tab of its own would get the bytes from this page, which the phone suspends meanwhile.
    opensFile: () => false,
    openFile: async () => notHere,
    openLink: openOutside,
    openNote: () => {},
    setTheme: () => {},
    onCommand: () => () => {},
    ready: () => {},
    dismiss: () => {},
    onLeaving: () => () => {},
  }
}

async function saveBytes(
  reading: Promise<Uint8Array<ArrayBuffer> | null>,
  name: string,
  shareFile: ShareFile,
): Promise<Exported> {
  try {
    const bytes = await reading
    if (bytes !== null) return await shareFile(bytes, name)
    return {
      kind: 'failed',
      message: t('This file isn’t on this phone yet. Try again when your computer is in reach.'),
    }
  } catch (error) {
    return { kind: 'failed', message: errorMessage(error) }
  }
}

function socketAround({ worker, ready, crashed }: EngineWorker): SocketLike {
  let isClosed = false
  const socket: SocketLike = {
    send: (frame) => worker.postMessage(frame),
    close: () => {
      if (isClosed) return
      isClosed = true
      worker.terminate()
      socket.onclose?.()
    },
    onopen: null,
    onmessage: null,
    onclose: null,
  }
  worker.addEventListener('message', (event) => isClosed || socket.onmessage?.(event))
  void ready.then(() => isClosed || socket.onopen?.())
  void crashed.then(socket.close)
  return socket
}
