import type { DataNotesOption } from '../../../src-shared/basics/data-kind.ts'
import { addressOf } from '../../../src-shared/files/file.ts'
import { plainTextOf } from '../../../src-shared/markdown/plain-text.ts'
import type { SearchTerm } from '../../../src-shared/notes/text-memo.ts'
import type { Attachments } from '../../core/attachments/attachments.ts'
import { filesOf, type LinkPorts } from '../../core/attachments/linked-files.ts'
import type { FileQuery, SearchedFile, SearchedFiles } from '../../core/search/file-matches.ts'

interface Parts extends LinkPorts {
  readonly attachments: Attachments
}

/** By a canvas's texts, which stay the same object while its content does. */
const plainTexts = new WeakMap<readonly string[], string>()

/** Adds the canvases outside the trash to the files that a search looks into. Null: there are none of either. */
export async function withCanvases(
  parts: Parts,
  others: SearchedFiles | null,
  { dataNotes }: DataNotesOption,
): Promise<SearchedFiles | null> {
  const { attachments } = parts
  const all = await attachments.canvases.all()
  // One that is found as a note is not found again as a file.
  const canvases = all.filter(
    ({ record }) => record.state === 'active' && !(dataNotes && record.note !== undefined),
  )
  if (canvases.length === 0) return others
  return {
    unread: () => others?.unread() ?? 0,
    unsearchable: () => others?.unsearchable() ?? 0,
    linkedFrom: (id, origin) => filesOf(parts, id, origin).map(addressOf),
    find: async (query) => {
      const found = new Map(await others?.find(query))
      for (const { record, texts } of canvases) {
        const path = addressOf(record)
        const text = await plainText(texts, query)
        const present = [...query.terms].filter(({ pattern }) => pattern.test(text))
        const wanted = present.filter((term) => query.wanted.has(term))
        if (wanted.length > 0 || query.isNamed(path))
          found.set(path, matchOf(text, present, wanted))
        await query.slice()
      }
      while (found.size > 0 && !attachments.links.scanChanged()) await query.slice()
      return found
    },
  }
}

async function plainText(texts: readonly string[], { slice }: FileQuery): Promise<string> {
  const known = plainTexts.get(texts)
  if (known !== undefined) return known
  let text = ''
  for (const each of texts) {
    text += `${plainTextOf(each)}\n`
    await slice()
  }
  plainTexts.set(texts, text)
  return text
}

/** A canvas is one page. */
function matchOf(
  text: string,
  present: readonly SearchTerm[],
  wanted: readonly SearchTerm[],
): SearchedFile {
  const terms = wanted.map(({ pattern }) => pattern.exec(text)?.[0] ?? '')
  const pattern = wanted[0]?.pattern
  return {
    terms: async () => new Set(present),
    bestPage: async () => (pattern === undefined ? null : { page: 1, text, pattern, terms }),
  }
}
