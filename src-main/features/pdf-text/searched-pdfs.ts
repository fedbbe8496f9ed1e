import { addressOf } from '../../../src-shared/files/file.ts'
import { filesOf, type LinkPorts } from '../../core/attachments/linked-files.ts'
import type { SearchedFile, SearchedFiles } from '../../core/search/file-matches.ts'
import type { Pdf, TextCache } from './text-cache.ts'
import { matcherFor } from './text-matches.ts'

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
      while (found.size > 0 && !ports.attachments.links.scanChanged()) await query.slice()
      return found
    },
  }
}
