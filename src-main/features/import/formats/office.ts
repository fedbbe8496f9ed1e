/** Office documents that are given alone. Inside a folder or an export they are attachments, and never come here. */
import { createHash } from 'node:crypto'
import { causeOf } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import { isNoteFile } from '../../../../src-shared/notes/file-names.ts'
import { stemOf } from '../../../../src-shared/notes/file-path.ts'
import { containerKind, ImportRejectedError } from '../containers/listing.ts'
import { type Importer, type InputEntry, rejectedEntry, Unreadable } from '../importer.ts'
import { documentBytesMax, wordParagraphsMax } from '../limits.ts'
import { beginStep, StepRefused } from '../steps.ts'
import { type AttachmentFolder, placeAttachment } from '../text/attachment-folder.ts'
import { convertHtml } from '../text/html-note.ts'
import { lossReport, lostWords, textOfMarkup } from '../text/lost-words.ts'
import { attachmentLink, NotePaths } from '../text/note-paths.ts'
import { convertIsolated, headOf, tooLongToParse } from '../text/reading.ts'
import { wordReport } from '../text/word-report.ts'
import { textPart, wordToHtml } from './word/convert.ts'

const notConvertible = message(
  'import.office',
  'Quire can’t turn this document into a note. Save it as a Word file (.docx) or as HTML, or attach it to a note.',
)

const damagedWord = message(
  'import.word-damaged',
  'This Word document is damaged or incomplete, so it couldn’t be read. Open it in Word, save a new copy, and import that.',
)

const protectedWord = message(
  'import.word-protected',
  'This Word document has a password or an older format. Open it in Word, save a copy as .docx without a password, and import that.',
)

const tooManyParagraphs = message(
  'import.word-paragraphs',
  'It has more than {max, number} paragraphs. Split it into smaller files.',
  { max: wordParagraphsMax },
)

/** Begins the files of Word 97–2003, and every encrypted .docx. */
const compoundFileMark = 'd0cf11e0a1b11ae1'

/** Why an office document that doesn't open as a zip is rejected. `head` is its first 512 bytes. */
export function unopenedOfficeReason(path: string, head: Uint8Array): Message {
  if (!/\.do[ct][xm]$/i.test(path)) return notConvertible
  if (containerKind(head) === 'zip') return damagedWord
  return Buffer.from(head).toString('hex', 0, 8) === compoundFileMark
    ? protectedWord
    : notConvertible
}

/** Whether these are the members of an office document, which is a zip, and not of an export. */
export async function isOfficeDocument(members: readonly InputEntry[]): Promise<boolean> {
  if (members.some(({ path }) => isNoteFile(path))) return false
  const type = members.find(({ path }) => path === 'mimetype')
  return (
    members.some(({ path }) => /^(\[Content_Types\]\.xml|Index\/Document\.iwa)$/.test(path)) ||
    (type !== undefined && /^application\/vnd\.(oasis|sun\.xml)/.test(await headOf(type)))
  )
}

/** The importer of one Word document. Throws `ImportRejectedError` for another kind of document, or a damaged one. */
export async function wordImporter(
  file: InputEntry,
  members: readonly InputEntry[],
  folder?: AttachmentFolder,
): Promise<Importer> {
  if (!members.some(({ path }) => /^word\/document\d*\.xml$/.test(path)))
    throw new ImportRejectedError('malformed', notConvertible)
  const unpackedBytes = members.reduce((sum, { size }) => sum + size, 0)
  if (Math.max(file.size, unpackedBytes) > documentBytesMax)
    throw new ImportRejectedError('too-large', tooLongToParse)
  const document = await readDocument(file, members).catch(asRejection)
  return {
    format: 'word',
    label: 'Word',
    hasKeys: false,
    detect: async () => [file],
    async *read() {
      if (document instanceof StepRefused) return yield rejectedEntry(file, causeOf(document))
      const { html, written, findings, hash } = document
      const title = stemOf(file.path)
      const path = new NotePaths().add('', title)
      const original = placeAttachment(hash, file.path, path, folder)
      yield { kind: 'attachment', file: { path: original.path, bytes: file.stream() } }
      yield* convertIsolated(file.path, [file], function* () {
        const body = yield* convertHtml(html, path, { folder })
        const link = attachmentLink(path, original.path, false, original.link)
        const text = `${`${body}\n\n${link}`.trimStart()}\n`
        yield { kind: 'note', note: { path, title, text, updatedAt: file.modifiedAt } }
        yield* wordReport(file.path, findings)
        yield* lossReport(file.path, lostWords(written, textOfMarkup(html)))
      })
    },
  }
}

async function readDocument(file: InputEntry, members: readonly InputEntry[]) {
  await beginStep(file.path)
  const contents = new Map<string, Buffer>()
  let paragraphs = 0
  for (const member of members) {
    const bytes = Buffer.from(await member.bytes())
    contents.set(member.path, bytes)
    if (!textPart.test(member.path)) continue
    for (const _ of bytes.toString().matchAll(/<w:p[\s/>]/g))
      if (++paragraphs > wordParagraphsMax) throw new StepRefused(tooManyParagraphs)
  }
  const converted = await wordToHtml(contents).catch(() => {
    throw new Unreadable(damagedWord)
  })
  const hash = createHash('sha256')
    .update(await file.bytes())
    .digest('hex')
  return { ...converted, hash }
}

function asRejection(cause: unknown): StepRefused {
  if (cause instanceof StepRefused) return cause
  if (!(cause instanceof Unreadable)) throw cause
  throw new ImportRejectedError('malformed', damagedWord)
}
