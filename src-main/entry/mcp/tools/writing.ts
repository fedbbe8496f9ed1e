/** New notes, and changes to a note's text. */
import { z } from 'zod'
import { titleLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import { localTimeOf } from '../../../../src-shared/time/local-time.ts'
import { withPassageReplaced } from '../../../core/notes/writes/passage.ts'
import { frontMatterWarning } from '../front-matter-warning.ts'
import { fetchNote, findWritableNote } from '../notes.ts'
import { dateArgument, noteArgument, notebookArgument, textArgument, tool } from '../tool.ts'

export const createNote = tool({
  name: 'create_note',
  title: 'Create a note',
  description:
    'Creates a note. It never replaces one, even of the same title. Link to other notes as [[Title]]. A query from run_query stays up to date in a code fence marked with its language, which lists tasks without copying them.',
  effect: 'adds',
  input: {
    text: textArgument.describe('Markdown. It may begin with YAML front matter'),
    title: z
      .string()
      .trim()
      .max(titleLengthMax)
      .optional()
      .describe('Default: the first line of the text'),
    notebook: notebookArgument
      .optional()
      .describe('Such as "Work/Clients". A new name makes that notebook'),
  },
  async run({ text, title, notebook: given }, device) {
    if (text.trim() === '' && !title) throw new Error('Give the note a `text` or a `title`.')
    const notebook = given || device.notebooks?.[0]
    const written = await device.write(
      'POST /v1/notes',
      {},
      { body: text, title: title || null, notebook },
    )
    return device.describeWrite(written, {
      title: title || derivedTitle(text),
      notebook,
      warning: frontMatterWarning('', text),
    })
  },
})

export const editNote = tool({
  name: 'edit_note',
  title: 'Edit a note',
  description:
    'Replaces one passage of a note, and leaves the rest as it is, with whatever the user types meanwhile. To insert, find the line before, and repeat it in `replace` with the new text.',
  effect: 'changes',
  input: {
    note: noteArgument,
    find: textArgument
      .min(1)
      .describe('Literal text from read_note. It must occur exactly once, and may span lines'),
    replace: textArgument.describe('Literal text that takes its place. Empty deletes the passage'),
  },
  async run({ note, ...replacement }, device) {
    const { id } = await findWritableNote(device, note)
    // Read before the write, because a call that fails while reading is begun again.
    const { body, dataKind } = await fetchNote(device, id)
    const edited = withPassageReplaced(body, replacement)
    const warning = edited.ok && !dataKind ? frontMatterWarning(body, edited.value) : undefined
    const written = await device.write('POST /v1/notes/{id}/replace', { id }, replacement)
    return device.describeWrite(written, { warning })
  },
})

export const appendToNote = tool({
  name: 'append_to_note',
  title: 'Add to a note',
  description:
    'Adds text on a new line at the end of a note. An item or a row continues the list or table there, and other text is kept apart from it. To add it elsewhere, use edit_note.',
  effect: 'adds',
  input: {
    note: noteArgument,
    text: textArgument.min(1).describe('Markdown. Begin with a line break for a new paragraph'),
  },
  async run({ note, text }, device) {
    const { id } = await findWritableNote(device, note)
    return device.describeWrite(await device.write('POST /v1/notes/{id}/append', { id }, { text }))
  },
})

export const dailyNote = tool({
  name: 'daily_note',
  title: 'Open or add to today’s note',
  description:
    'Returns the id of today’s daily note, which is made from the user’s template if needed, and can add text to its end.',
  effect: 'adds',
  input: {
    text: textArgument.optional().describe('Markdown to add on a new line'),
    date: dateArgument.optional().describe('Another day, as YYYY-MM-DD'),
  },
  async run({ text, date }, device) {
    // The user's day differs from the device's if a service runs in UTC.
    const now = localTimeOf(new Date())
    const day = await device.write('POST /v1/daily', {}, { date: date ?? now.date, time: now.time })
    if (!text) return JSON.stringify(day)
    return device.describeWrite(
      await device.write('POST /v1/notes/{id}/append', { id: day.id }, { text }),
      day,
    )
  },
})
