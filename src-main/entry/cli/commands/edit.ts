import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { fromUtf8 } from '../../../../src-shared/basics/utf8.ts'
import { isEncryptedFolder } from '../../collections/list.ts'
import { ApiError, type Connection } from '../../serve/api-client.ts'
import { type Command, CommandError, type Context } from '../command.ts'
import { withDevice } from '../connection.ts'
import { findEditor, runEditor } from '../editor.ts'
import { findWritableNote, type Note, readNote, syncNotice, type Written } from '../notes.ts'
import { quoteTitle } from '../printable.ts'
import { canAsk, waitForEnter } from '../prompt.ts'
import { saveRecoveryCopy } from '../text-input.ts'

/** An editor that ends sooner has probably handed the file to a window that is still open. */
const detachedMsMax = 3_000
const commandNotFound = [126, 127]

export const edit: Command = {
  usage: 'edit <note...>',
  summary: 'edit a note in your text editor',
  details:
    'Uses $VISUAL or $EDITOR. Changes made elsewhere while the editor is open are merged with yours.',
  examples: ['edit Shopping list', 'EDITOR="code --wait" quire edit 3fa85f64'],
  async run(context, words) {
    const editor = findEditor(context)
    const note = await withDevice(context, async ({ api }) =>
      readNote(api, (await findWritableNote(api, words.join(' '))).id),
    )
    await editNote(context, note, editor)
  },
}

/** The device is not held while the editor is open: Quire may start or stop meanwhile. */
export async function editNote(context: Context, note: Note, editor: string): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'quire-edit-'))
  const name = [...note.title.replace(/[^\p{L}\p{M}\p{N}]+/gu, ' ').trim()].slice(0, 40).join('')
  const file = join(folder, `${name || 'Note'}.${note.id.slice(0, 8)}.md`)
  const removeFolder = (): Promise<void> => rm(folder, { recursive: true, force: true })
  await writeFile(file, note.body, { mode: 0o600 })
  const started = performance.now()
  const exitCode = await runEditor(editor, file, context)
  const isQuick = exitCode === 0 && performance.now() - started < detachedMsMax
  const isEncrypted = isEncryptedFolder(context.dataDir)
  const readChanged = async (): Promise<Buffer | null> => {
    const bytes = await readFile(file).catch(() => null)
    return bytes?.equals(Buffer.from(note.body)) ? null : bytes
  }
  // Only the user knows when such an editor is done. What it saves after this command has ended reaches no note.
  const mayWait = canAsk(context)
  if (mayWait && isQuick && (await readChanged()) === null)
    await waitForEnter(context, 'Save the note in your editor and close it. Then press Enter:')
  const bytes = await readChanged()
  // After a crash the folder may hold the editor's recovery file.
  const mayRecover =
    exitCode === null &&
    (!isEncrypted || (await readdir(folder)).some((it) => it !== basename(file)))
  if (mayRecover && isEncrypted)
    context.out.notice(
      `The editor has left a recovery file in ${folder}. Delete that folder soon: it isn’t encrypted.`,
    )
  if (bytes === null) {
    const isDetached = isQuick && !mayWait
    if (!mayRecover && !isDetached) await removeFolder()
    if (exitCode !== 0) throw new CommandError(editorFailure(editor, exitCode))
    const result = { id: note.id, title: note.title, state: 'unchanged' }
    context.out.result(isDetached ? { ...result, file } : result, ['No changes.'])
    if (isDetached) {
      context.out.notice(
        'The editor returned at once. To make it wait, set for example EDITOR="code --wait".',
      )
      context.out.notice(`If it’s still open, what you save won’t reach the note. It’s in ${file}`)
    }
    return
  }
  try {
    if (exitCode !== 0) throw new CommandError(editorFailure(editor, exitCode))
    const body = fromUtf8(bytes)
    if (body === null) throw new CommandError('The editor didn’t save the note as UTF-8.')
    const saved = await withDevice(context, (connection) => save(connection, note, body))
    context.out.result(saved.result, [saved.message])
    if (saved.notice !== null) context.out.notice(saved.notice)
  } catch (error) {
    const copyPath = await saveRecoveryCopy(context, bytes)
    if (copyPath !== null && !mayRecover) await removeFolder()
    const reason = error instanceof Error ? error.message : String(error)
    throw new CommandError(
      `${reason}\nYour edit wasn’t saved to the note. It’s in ${copyPath ?? file}`,
    )
  }
  await removeFolder()
}

function editorFailure(editor: string, exitCode: number | null): string {
  if (exitCode === null) return 'The editor was stopped.'
  return commandNotFound.includes(exitCode)
    ? `Couldn’t start the editor ${quoteTitle(editor)}. Check VISUAL and EDITOR.`
    : `The editor exited with code ${exitCode}.`
}

const messages = {
  saved: (title: string) => `Saved ${title}.`,
  merged: (title: string) => `Saved ${title}, merged with changes made while you were editing.`,
  restored: (title: string) => `Saved ${title} and restored it from the Trash.`,
  created: (title: string) => `The note was deleted meanwhile. Saved ${title} as a new note.`,
} as const

async function save(connection: Connection, base: Note, body: string) {
  const { api, wait } = connection
  const params = { id: base.id, wait }
  let state: keyof typeof messages = 'saved'
  let written: Written
  try {
    written = await api.call('POST /v1/notes/{id}/merge', params, { base: base.body, body })
  } catch (error) {
    if (!(error instanceof ApiError && error.kind === 'not-found')) throw error
    const title = base.titleDerived ? null : base.title
    const copy = { body, title, tags: base.tags, notebook: base.notebook }
    written = await api.call('POST /v1/notes', { wait }, copy)
    state = 'created'
  }
  const note = await readNote(api, written.id)
  if (note.trashed) {
    written = await api.call('POST /v1/notes/{id}/restore', params)
    state = 'restored'
  } else if (note.body !== body) state = 'merged'
  return {
    result: { id: note.id, title: note.title, state },
    message: messages[state](quoteTitle(note.title)),
    notice: syncNotice(connection, written),
  }
}
