/** The links to passages of a PDF, from which its viewer draws the highlights. */

import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { linkTo } from '../../../src-shared/files/links.ts'
import type { FileQuote } from '../../../src-shared/ipc/files.ts'
import { linkKey } from '../../../src-shared/links/name-table.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { quotesIn } from '../../../src-shared/markdown/pdf-quotes.ts'
import { linkedNote } from '../../core/link-index/link-queries.ts'
import { offloadFor } from '../../logic/scheduling/offload.ts'
import type { BacklinkPorts } from './backlinks.ts'

/** Those of the notes outside Trash, with their pending edits. `findsFile` resolves a link of a note. */
export async function findQuotes(
  { index, notes, offload, slices }: BacklinkPorts,
  file: FileRecord,
  findsFile: (link: MarkdownLink, from: NoteId) => boolean,
): Promise<readonly FileQuote[]> {
  await index.read()
  // A rename percent-encodes a name that a wiki link cannot hold.
  const paths = [file.path, ...(file.formerPaths ?? [])].flatMap((path) => [path, linkTo(path)])
  const slice = slices()
  const found: FileQuote[] = []
  for (const id of [...index.linkersWith(new Set(paths.map(linkKey)))].sort()) {
    const linker = index.names.get(id)
    if (linker === undefined) continue
    const text = (await notes.markdown(id)) ?? ''
    if (!text.includes('selection=')) continue
    for (const { link, words } of await offloadFor(offload, text.length).run(quotesIn, text)) {
      const fragment = link.heading ?? ''
      if (fragment.includes('selection=') && findsFile(link, id))
        found.push({ note: linkedNote(linker), offset: link.from, fragment, words })
    }
    await slice()
  }
  return found
}
