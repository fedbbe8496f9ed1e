import type { Notices } from '../../ui/announce.ts'
import type { Router } from '../../workspace/router.ts'

export interface PdfPorts extends Pick<Router, 'openFile'>, Pick<Notices, 'notify' | 'clear'> {
  /** Null if this device does not have the bytes. */
  readFile(hash: string): Promise<Uint8Array<ArrayBuffer> | null>
  /** Asks the user, then opens the address in another program. */
  openAddress(address: string): void
}
