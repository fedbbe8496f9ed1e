import type { WindowBridge } from '../bridge/bridge.ts'
import type { FileRequest } from './service-worker/messages.ts'

/** Gives the service worker the attachments that it is asked for. Only the engine's worker may read the storage. */
export function answerFileRequests(bridge: Pick<WindowBridge, 'call'>): void {
  /** A player asks for one range after another. */
  let last: { readonly hash: string; readonly blob: Blob } | null = null
  const read = async (hash: string): Promise<Blob | null> => {
    if (last?.hash === hash) return last.blob
    const file = await bridge.call('guest/file', { hash }).catch(() => null) // shown as a missing file
    if (file === null) return null
    last = { hash, blob: new Blob([file.bytes], { type: file.type }) }
    return last.blob
  }
  navigator.serviceWorker.onmessage = async ({ data, ports }: MessageEvent<FileRequest>) =>
    ports[0]?.postMessage(await read(data.hash))
}
