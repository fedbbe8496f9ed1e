import type { NoteId } from '../../../src-shared/base/ids.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import type { FileNames } from '../../../src-shared/files/links.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import type { Documents } from '../../core/notes/documents/documents.ts'
import { homeOfNote } from '../../core/notes/note-home.ts'
import type { SearchedFile, SearchedFiles } from '../../core/search/file-matches.ts'
import type { Pdf, TextCache } from './text-cache.ts'
import { matcherFor } from './text-matches.ts'

export interface LinkPorts {
  readonly attachments: Pick<Attachments, 'records' | 'names' | 'links'>
  readonly documents: Pick<Documents, 'pending'>
}

/** By document, which is replaced at each edit. */
const pendingLinks = new WeakMap<object, { names: FileNames; files: readonly FileRecord[] }>()

const withoutText: SearchedFile = { terms: async () => new Set(), bestPage: async () => null }

/** The PDFs outside the trash, as a search sees them. */
export function searchedPdfs(
  ports: LinkPorts,
  cache: TextCache,
  all: ReadonlyMap<string, Pdf>,
): SearchedFiles {
  const pdfs = [...all.values()].filter(({ paths }) => paths.length > 0)
  return {
    unread: () => pdfs.filter(({ hash }) => cache.get(hash) === undefined).length,
    unsearchable: () =>
      pdfs.reduce(
        (sum, { hash, paths }) => sum + (cache.get(hash)?.head.reason ? paths.length : 0),
        0,
      ),
    linkedFrom: (id, origin) => filesOf(ports, id, origin).map(addressOf),
    find: async (query) => {
      const match = matcherFor(query)
      const found = new Map<string, SearchedFile>()
      for (const { hash, paths } of pdfs) {
        const text = cache.get(hash)
        const named = paths.filter(query.isNamed)
        const file = text === undefined ? null : await match(text, named.length > 0)
        for (const path of file === null ? named : paths) found.set(path, file ?? withoutText)
        await query.slice()
      }
      while (found.size > 0 && !ports.attachments.links.settle()) await query.slice()
      return found
    },
  }
}

/** With the edits that the group has not committed. */
function filesOf(
  { attachments, documents }: LinkPorts,
  id: NoteId,
  origin: () => Note['origin'],
): readonly FileRecord[] {
  const document = documents.pending(id) ?? null
  if (document === null) return attachments.links.filesOf(id)
  const { names } = attachments
  const known = pendingLinks.get(document)
  if (known?.names === names) return known.files
  const files = [...names.usedBy(document.text, homeOfNote(origin()))]
  pendingLinks.set(document, { names, files })
  return files
}
