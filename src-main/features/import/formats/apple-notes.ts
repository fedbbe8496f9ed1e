import { message } from '../../../../src-shared/i18n/message.ts'
import { stemOf } from '../../../../src-shared/notes/file-path.ts'
import { warning } from '../../../core/note-files/reading/report-lines.ts'
import { attachmentFrom, type Importer } from '../importer.ts'
import { relativeLink } from '../text/note-paths.ts'
import { readText, sniff } from '../text/reading.ts'
import { Missing, outsideCode, relink } from '../text/rewriting.ts'

const attachmentName = /(^|\/)Attachments\/[0-9A-F]{8}(-[0-9A-F]{4}){3}-[0-9A-F]{12}\.\w+$/
/** How many notes are searched for links of Apple Notes. */
const samplesMax = 20

/** The export has no sure mark. What is not recognized is imported as Markdown, and only its underlines and links differ. */
export const appleNotes: Importer = {
  format: 'apple-notes',
  label: 'Apple Notes',
  hasKeys: false,
  async detect(input) {
    if (input.isVault) return []
    const notes = input.entries.filter(({ path }) => path.endsWith('.md'))
    const files = input.entries.filter(({ path }) => attachmentName.test(path))
    const isMarked = (head: string) =>
      /\]\(applenotes:/.test(head) ||
      (/ {2}$/m.test(head) && /(^|\s)\+\+[^\s+][^+\n]*\+\+/.test(head))
    const isApple =
      files.length > 0 ||
      (await sniff({ ...input, entries: notes.slice(0, samplesMax) }, /./, isMarked)).length > 0
    return isApple && notes.length > 0 ? [...notes, ...files] : []
  },

  async *read(input) {
    const notes = input.entries.filter(({ path }) => path.endsWith('.md'))
    const byTitle = new Map<string, string | null>()
    for (const { path } of notes)
      byTitle.set(stemOf(path).normalize(), byTitle.has(stemOf(path).normalize()) ? null : path)
    for (const entry of input.entries) {
      const { path, modifiedAt } = entry
      if (!path.endsWith('.md')) {
        yield attachmentFrom(entry)
        if (/\.(heic|tiff?)$/i.test(path))
          yield warning(
            path,
            message(
              'import.heic',
              'It was imported, but Quire can’t show HEIC or TIFF images in a note.',
            ),
          )
        continue
      }
      const written = yield* readText(entry, input)
      if (written === null) continue
      const missing = new Missing()
      const underlined = outsideCode(written, (part) =>
        part.replace(
          /(?<![\p{L}\p{N}+])\+\+([^\s+](?:[^\n]{0,500}?[^\s+])?)\+\+(?!\+)/gu,
          '<u>$1</u>',
        ),
      )
      // The export has no ids, so a link is found by its words.
      const text = relink(underlined, ({ destination, label }) => {
        if (!destination.startsWith('applenotes:')) return null
        const words = (label ?? '')
          .replace(/<\/?u>|\\/g, '')
          .trim()
          .normalize()
        const target = byTitle.get(words)
        if (!target) missing.notes.add(words)
        return target ? relativeLink(path, target) : null
      })
      yield { kind: 'file', file: { path, bytes: Buffer.from(text), modifiedAt }, from: [entry] }
      yield* missing.report(path)
    }
  },
}
