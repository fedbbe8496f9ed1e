/** How Share reads the collection. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { linksPerRequestMax } from '../../../src-shared/ipc/links.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { FileEmbedder } from '../../editor/media/file-embedder.ts'
import type { PaintDrawing } from '../../editor/preview/drawings.ts'
import type { PrintView } from '../../editor/preview/view-fence.ts'
import type { Services } from '../../workspace/services.ts'

/** What other features draw. */
export interface Printers {
  embedderOf(file: FileInfo): FileEmbedder | undefined
  readonly printView: PrintView | undefined
  readonly paintDrawing: PaintDrawing | undefined
}

export interface FoundNote {
  readonly id: NoteId
  readonly title: string
}

export interface SharePorts extends Printers {
  /** With the keys that were just typed. Null if the note is gone. */
  textOf(note: NoteId): Promise<string | null>
  /** The file that a canvas or a view spec is. */
  fileOfNote(note: NoteId): Promise<FileInfo | null>
  /** What each link refers to, in order. */
  findNotes(from: NoteId, links: readonly MarkdownLink[]): Promise<readonly (FoundNote | null)[]>
  findFiles(from: NoteId, destinations: readonly string[]): Promise<readonly (FileInfo | null)[]>
  fileAt(path: string): Promise<FileInfo | null>
  /** An address for an `img` in the window. */
  pictureUrl(file: FileInfo): string
  /** Null if this device does not have them. */
  bytesOf(file: FileInfo): Promise<Uint8Array | null>
}

export function sharePorts(
  { bridge, workspace }: Pick<Services, 'bridge' | 'workspace'>,
  printers: Printers,
): SharePorts {
  return {
    ...printers,
    textOf: async (id) => {
      const session = workspace.editors.session.get()
      const isOpen = session?.id === id && session.status.get().phase === 'open'
      return isOpen ? session.text : bridge.call('links/text', { id })
    },
    fileOfNote: async (id) => (await bridge.call('files/of-note', { id })).file,
    findNotes: (from, links) => {
      const named = links.map(
        ({ kind, path }) => ({ form: kind === 'wiki' ? 'wiki' : 'markdown', name: path }) as const,
      )
      return inRequests(named, (part) => bridge.call('links/resolve', { from, links: part }))
    },
    findFiles: (note, destinations) =>
      inRequests(destinations, (links) => bridge.call('files/look', { note, links })),
    fileAt: async (path) => (await bridge.call('files/info', { path })).file,
    pictureUrl: ({ hash }) => bridge.filesAt + hash,
    bytesOf: ({ hash }) => bridge.readFile(hash),
  }
}

async function inRequests<Link, Found>(
  links: readonly Link[],
  request: (part: Link[]) => Promise<readonly Found[]>,
): Promise<readonly Found[]> {
  const found: Found[] = []
  for (let at = 0; at < links.length; at += linksPerRequestMax)
    found.push(...(await request(links.slice(at, at + linksPerRequestMax))))
  return found
}
