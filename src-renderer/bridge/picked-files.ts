import type { DesktopBridge, PickedFile, PickRequest } from '../../src-shared/ipc/desktop.ts'
import type { Bytes, NamedBytes } from './upload.ts'

export interface PickedEntry {
  /** The file's name. In a picked folder, its path from that folder's name on. */
  readonly path: string
  readonly file: NamedBytes
}

export function toPickedEntries(list: FileList): readonly PickedEntry[] {
  return [...list].map((file) => ({ path: file.webkitRelativePath || file.name, file }))
}

/** Null if the user cancels. */
export async function pickOnDesktop(
  desktop: DesktopBridge,
  request: PickRequest,
): Promise<readonly PickedEntry[] | null> {
  const picked = await desktop.pickFiles(request)
  return picked && entriesOf(desktop, picked)
}

export function entriesOf(desktop: DesktopBridge, picked: readonly PickedFile[]): PickedEntry[] {
  return picked.map((each) => ({ path: each.path, file: asFile(desktop, each) }))
}

/** The full path of a note or a backup's manifest that was picked or dropped. */
export function locateOnDesktop(desktop: DesktopBridge, file: Bytes): string | undefined {
  return file instanceof File ? desktop.locateDropped(file) : locations.get(file)
}

const locations = new WeakMap<Bytes, string | undefined>()

function asFile(desktop: DesktopBridge, picked: PickedFile): NamedBytes {
  const { key, path, size, lastModified, location } = picked
  const slice = (from: number, to: number) => {
    const length = Math.min(to, size) - from
    const arrayBuffer = async (): Promise<ArrayBuffer> => {
      const bytes = await desktop.readPicked({ key, from, length })
      if (bytes === null) throw new DOMException(path, 'NotReadableError')
      return bytes.slice().buffer
    }
    return { size: length, arrayBuffer }
  }
  const file = { name: path.slice(path.lastIndexOf('/') + 1), size, lastModified, slice }
  locations.set(file, location)
  return file
}
