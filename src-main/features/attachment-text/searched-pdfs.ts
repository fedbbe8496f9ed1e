import { addressOf } from '../../../src-shared/files/file.ts'
import { filesOf, type LinkPorts } from '../../core/attachments/linked-files.ts'
import type { SearchedFile, SearchedFiles } from '../../core/search/file-matches.ts'
import type { Pdf, TextCache } from './text-cache.ts'
import { matcherFor } from './text-matches.ts'

const withoutText: SearchedFile = { terms: async () => new Set(), bestPage: async () => null }

function asPicture(file: SearchedFile, picture: string): SearchedFile {
  return { picture, terms: () => file.terms(), bestPage: () => file.bestPage() }
}

/** The PDFs outside the trash, as a search sees them. The counts leave out pictures, whose progress is told apart. */
export function searchedPdfs(
  ports: LinkPorts,
  cache: TextCache,
  all: ReadonlyMap<string, Pdf>,
  withPictures: boolean,
): SearchedFiles {
  const active = [...all.values()].filter(({ paths }) => paths.length > 0)
  const pdfs = active.filter(({ isPicture }) => !isPicture)
  return {
    unread: () =>
      pdfs
        .filter(({ isSkipped }) => !isSkipped)
        .filter(({ hash }) => cache.get(hash) === undefined && !cache.awaitsRecognition(hash))
        .length,
    unsearchable: () =>
      pdfs.reduce(
        (sum, { hash, paths }) => sum + (cache.get(hash)?.head.reason ? paths.length : 0),
        0,
      ),
    linkedFrom: (id, origin) => filesOf(ports, id, origin).map(addressOf),
    find: async (query) => {
      const match = matcherFor(query)
      const found = new Map<string, SearchedFile>()
      for (const { hash, paths, isPicture } of withPictures ? active : pdfs) {
        const text = cache.get(hash)
        const named = paths.filter(query.isNamed)
        const file = text === undefined ? null : await match(text, named.length > 0)
        const searched = isPicture ? asPicture(file ?? withoutText, hash) : (file ?? withoutText)
        for (const path of file === null ? named : paths) found.set(path, searched)
        await query.slice()
      }
      while (found.size > 0 && !ports.attachments.links.scanChanged()) await query.slice()
      return found
    },
  }
}
