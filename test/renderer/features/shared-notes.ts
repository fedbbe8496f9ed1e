/** Shares notes that are given by their titles, without a device. */
import type { SharePorts } from '../../../src-renderer/features/share/ports.ts'
import {
  type ShareRequest,
  sharedNotes,
} from '../../../src-renderer/features/share/shared-notes.ts'

export function share(
  texts: Readonly<Record<string, string>>,
  titles: readonly string[],
  { ports, ...request }: Partial<ShareRequest> & { ports?: Partial<SharePorts> } = {},
) {
  return sharedNotes(
    {
      notes: titles.map((title) => ({ id: title, title, notebook: null, isData: false })),
      title: 'Notes',
      layout: 'document',
      hasProperties: false,
      hasContents: false,
      ...request,
    },
    {
      textOf: async (id) => texts[id] ?? null,
      fileOfNote: async () => null,
      findNotes: async (_, links) =>
        links.map(({ path }) => (path in texts ? { id: path, title: path } : null)),
      findFiles: async (_, links) => links.map(() => null),
      fileAt: async () => null,
      pictureUrl: ({ path }) => path,
      bytesOf: async () => null,
      embedderOf: () => undefined,
      printView: undefined,
      paintDrawing: undefined,
      ...ports,
    },
    { signal: new AbortController().signal, onProgress: () => {} },
  )
}
