import type { WindowBridge } from '../../bridge/bridge.ts'
import type { Notices } from '../../ui/announce.ts'
import type { Router } from '../../workspace/router.ts'

export interface PdfPorts
  extends Pick<Router, 'openFile' | 'openAt'>,
    Pick<Notices, 'notify' | 'clear'> {
  /** An embed has its own React tree, which no service reaches. */
  readonly bridge: WindowBridge
  /** Null if this device does not have the bytes. */
  readFile(hash: string): Promise<Uint8Array<ArrayBuffer> | null>
  /** Asks the user, then opens the address in another program. */
  openAddress(address: string): void
}
