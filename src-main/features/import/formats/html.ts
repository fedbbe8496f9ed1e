import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { type HtmlElement, remove, selectAll } from '../../../../src-shared/html/dom.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { decodePercents } from '../../../../src-shared/markdown/destination.ts'
import { frontMatterOf } from '../../../../src-shared/markdown/front-matter.ts'
import { isNoteFile } from '../../../../src-shared/notes/file-names.ts'
import { stemOf } from '../../../../src-shared/notes/file-path.ts'
import { timeFrom } from '../../../core/note-files/reading/dates.ts'
import {
  datesOf,
  frontMatterMetadataOf,
} from '../../../core/note-files/reading/front-matter-metadata.ts'
import { notebookPath } from '../../../core/note-files/reading/notebook-path.ts'
import { warning } from '../../../core/note-files/reading/report-lines.ts'
import type { Importer, ImportItem, InputEntry } from '../importer.ts'
import { convertHtml, declaredEncoding } from '../text/html-note.ts'
import { NotePaths, relativeLink } from '../text/note-paths.ts'
import { convertIsolated, readText, sniff } from '../text/reading.ts'
import { Addresses, isWebAddress, Missing } from '../text/rewriting.ts'

const htmlName = /\.x?html?$/i

/** Web pages. The files beside them are left to the Markdown importer, which keeps their paths. */
export const html: Importer = {
  format: 'html',
  label: 'HTML',
  hasKeys: false,
  async detect(input) {
    // A browser saves frames in the page's folder of files.
    const pages = input.entries.filter(
      ({ path }) => htmlName.test(path) && !/_files\/[^/]*$/.test(path),
    )
    const isNote = input.entries.some(({ path }) => isNoteFile(path))
    if (pages.length > 0 || !input.isSingleFile || isNote) return pages
    return sniff(input, htmlName, (head) =>
      /^\s*(<\?xml[^>]*>\s*|<!--.*?-->\s*)*<(!doctype html|html)\b/is.test(head),
    )
  },

  async *read(input) {
    const paths = new NotePaths()
    const pages = new Addresses<string>()
    for (const { path } of input.all)
      if (isNoteFile(path)) paths.add(notebookPath([folderOf(path)]), stemOf(path))
    for (const { path } of input.all) pages.set(path, path)
    const notes = input.entries.map((entry) => ({
      entry,
      path: paths.add(notebookPath([folderOf(entry.path)]), stemOf(entry.path)),
    }))
    for (const { entry, path } of notes) pages.set(entry.path, path)
    const isAmongMarkdown = input.all.some(({ path }) => isNoteFile(path))
    for (const { entry, path } of notes) {
      const page = yield* readText(entry, input, declaredEncoding)
      if (page === null) continue
      yield* convertIsolated(entry.path, [entry], () => convert(entry, page, path, pages))
      if (isAmongMarkdown)
        yield warning(entry.path, message('import.html', 'It was converted from HTML to Markdown.'))
    }
  },
}

function* convert(
  entry: InputEntry,
  page: string,
  path: string,
  pages: Addresses<string>,
): Generator<ImportItem> {
  // Joplin writes front matter before the HTML.
  const end = frontMatterOf(page)?.end ?? 0
  const metadata = frontMatterMetadataOf(page.slice(0, end))
  const missing = new Missing()
  const meta = new Map<string, string>()
  let title = ''
  const body = yield* convertHtml(page.slice(end), path, {
    prepare(root) {
      const words = (element?: HtmlElement) =>
        element?.textContent?.replace(/\s+/g, ' ').trim() ?? ''
      const [heading] = selectAll(root, 'h1')
      title = words(selectAll(root, 'title')[0]) || words(heading)
      if (heading !== undefined && words(heading) === title && !heading.querySelector('img'))
        remove(heading)
      for (const tag of selectAll(root, 'meta'))
        meta.set(
          (tag.getAttribute('name') ?? tag.getAttribute('itemprop') ?? '').toLowerCase(),
          tag.getAttribute('content') ?? '',
        )
    },
    resolve(address, element) {
      if (address.startsWith('//')) return `https:${address}`
      if (isWebAddress(address) || /^[#?]/.test(address)) return null
      const target = pages.find(entry.path, address)
      if (target !== undefined) return relativeLink(path, target)
      missing[element.nodeName === 'A' ? 'notes' : 'files'].add(decodePercents(address))
      return null
    },
  })
  const times = {
    createdAt: metadata.createdAt ?? timeFrom(meta.get('created')) ?? null,
    updatedAt: metadata.updatedAt ?? timeFrom(meta.get('updated')) ?? null,
  }
  yield* missing.itemsOf(
    {
      path,
      title: metadata.title ?? (title || stemOf(entry.path) || null),
      text: `${page.slice(0, end)}${body}\n`,
      tags: metadata.tags,
      ...datesOf(times, entry),
    },
    metadata.warnings,
  )
}
