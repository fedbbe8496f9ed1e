/**
 * Adds files to a note without blocking typing. A placeholder widget, which is not part of the text, marks the position during
 * the upload. The link replaces it once the bytes are durable on this device.
 */

import { type EditorState, type Extension, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { isCanvas, isPdf, isViewSpec } from '../../../src-shared/files/media.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { AddedFile } from '../../../src-shared/ipc/files.ts'
import { linkWords } from '../../editor/media/embed-switch.ts'
import { fileInsertion } from '../../editor/media/file-insertion.ts'
import { nameByTime } from '../../editor/media/file-store.ts'
import { isOnWeb } from '../../editor/media/web-picture-widget.ts'
import { element, PropsWidget } from '../../editor/preview/widgets.ts'
import type { NoteSession } from '../../session/session.ts'
import { escapeBidi } from '../../ui/bidi.ts'

interface Waiting {
  readonly id: string
  readonly at: number
  readonly label: string
}

const begin = StateEffect.define<Waiting>({
  map: (waiting, changes) => ({ ...waiting, at: changes.mapPos(waiting.at, -1) }),
})
const end = StateEffect.define<string>()

class WaitingWidget extends PropsWidget<{ label: string }> {
  override toDOM(): HTMLElement {
    const mark = element('span', 'file-waiting', this.props.label)
    mark.role = 'status'
    return mark
  }
}

const waitingFiles = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (before, transaction) => {
    let after = before.map(transaction.changes)
    for (const effect of transaction.effects) {
      if (effect.is(begin)) {
        const { id, at, label } = effect.value
        const widget = Decoration.widget({ widget: new WaitingWidget({ label }), side: -1, id })
        after = after.update({ add: [widget.range(at)], sort: true })
      }
      if (effect.is(end)) {
        after = after.update({ filter: (_from, _to, { spec }) => spec.id !== effect.value })
      }
    }
    return after
  },
  provide: (field) => EditorView.decorations.from(field),
})

/** Handles pasted files, dropped ones that the window has left to the editor, and pictures dragged from a web page. */
export function addingFiles(addFiles: (files: readonly File[], at: number) => void): Extension {
  return [
    waitingFiles,
    EditorView.domEventHandlers({
      drop: ({ dataTransfer, clientX: x, clientY: y }, view) => {
        if (dataTransfer === null || view.state.readOnly) return false
        const at = view.posAtCoords({ x, y }, false)
        if (dataTransfer.files.length > 0) {
          addFiles([...dataTransfer.files], at)
          return true
        }
        const link = droppedPicture(dataTransfer)
        if (link === null) return false
        const changes = fileInsertion(view.state, at, link, { hasCursor: false, isFurther: false })
        view.dispatch({ changes, userEvent: 'input.drop' })
        return true
      },
      paste: (event, view) => {
        const { clipboardData } = event
        const files = [...(clipboardData?.files ?? [])]
        // Prefer text: programs copy a table as both text and a picture.
        const isText = !onlyNames(clipboardData?.getData('text/plain') ?? '', files)
        if (files.length === 0 || isText || view.state.readOnly) return false
        event.preventDefault()
        addFiles(files.map(nameByTime), view.state.selection.main.head)
        return true
      },
    }),
  ]
}

/** Whether the text is no more than the files' names, paths or URLs, which file managers and browsers copy with them. */
function onlyNames(text: string, files: readonly File[]): boolean {
  const lines = text
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter((line) => line !== '')
  const isName = (line: string) =>
    /^(?:https?|file):\/\/\S+$/i.test(line) ||
    files.some(({ name }) => name === line.split(/[/\\]/).at(-1))
  return lines.length <= files.length && lines.every(isName)
}

/** How a file is stored. The optional steps let a phone record how far it has got. */
interface FileSteps<Picked> {
  add(note: NoteId, file: Picked): Promise<Outcome<AddedFile, string>>
  beforeLink?(file: Picked, added: AddedFile, link: string): Promise<void>
  afterLink?(file: Picked, behind: number): Promise<void>
}

interface FilesToAdd<Picked> {
  readonly files: readonly Picked[]
  readonly at: number
  /** For the rest of an addition that was cut off: it had one file in all, and some are linked already. */
  readonly isAlone?: boolean
  readonly isFurther?: boolean
}

/** Resolves when every file is linked or has failed. Returns all error messages as one text, or null. */
export async function addFiles<Picked extends { readonly name: string }>(
  session: NoteSession,
  steps: FileSteps<Picked>,
  { files, at, isAlone = files.length === 1, isFurther = false }: FilesToAdd<Picked>,
): Promise<string | null> {
  const id = crypto.randomUUID()
  const waitFor = (left: readonly Picked[], at: number) => {
    const label =
      left.length === 1
        ? t('Adding {name}…', { name: escapeBidi(left[0]?.name ?? '') })
        : t('Adding {count, plural, one {# file} other {# files}}…', { count: left.length })
    return left.length === 0 ? [] : [begin.of({ id, at, label })]
  }
  session.change((state) =>
    state.update({ effects: waitFor(files, Math.min(at, state.doc.length)) }),
  )
  /** The names of the failed files by reason, so that a full disk is reported once. */
  const errors = new Map<string, readonly string[]>()
  let hasLinked = isFurther
  try {
    const note = await session.ensureNote()
    for (const [index, file] of files.entries()) {
      const response = await steps.add(note, file)
      if (!response.ok) {
        const { error } = response
        const name = error.includes(file.name) ? [] : [`“${file.name}”`]
        errors.set(error, [...(errors.get(error) ?? []), ...name])
        continue
      }
      const link = markdownFor(response.value, isAlone)
      await steps.beforeLink?.(file, response.value, link)
      const behind = insertLink(session, id, link, hasLinked)
      const effects = [end.of(id), ...waitFor(files.slice(index + 1), behind)]
      session.change((state) => state.update({ effects }))
      hasLinked = true
      await steps.afterLink?.(file, behind)
    }
  } catch (error) {
    errors.set(errorText(error), [])
  }
  session.change((state) => state.update({ effects: end.of(id) }))
  const messages = [...errors].map(([reason, names]) =>
    names.length === 0 ? reason : `${names.join(', ')}: ${reason}`,
  )
  return messages.join(' ') || null
}

/** The placeholder's current position, or the end of the text if the note was reopened meanwhile. */
function placeholderPosition(state: EditorState, id: string): number {
  for (const each = state.field(waitingFiles).iter(); each.value !== null; each.next()) {
    if (each.value.spec.id === id) return each.from
  }
  return state.doc.length
}

/** Inserts the link at the placeholder, and returns the position behind it. */
function insertLink(session: NoteSession, id: string, link: string, isFurther: boolean): number {
  // Counted from the end, because filters may lengthen the insertion.
  let rest = 0
  session.change((state) => {
    const at = placeholderPosition(state, id)
    const hasCursor = state.selection.main.head === at
    const changes = fileInsertion(state, at, link, { hasCursor, isFurther })
    rest = state.doc.length - changes.from
    return state.update({
      changes,
      selection: hasCursor ? { anchor: changes.from + changes.insert.length } : undefined,
      scrollIntoView: hasCursor,
      userEvent: 'input.paste',
    })
  })
  return session.state.doc.length - rest
}

/** Several documents at once become a list of links, since their embeds would bury the note. */
export function markdownFor({ link, name, type }: AddedFile, isAlone: boolean): string {
  const isDocument =
    isPdf({ type, path: name }) || isViewSpec({ path: name }) || isCanvas({ path: name })
  if (/^(?:image|audio|video)\//.test(type) || (isDocument && isAlone)) return `![](${link})`
  return `[${linkWords(name)}](${link})`
}

/** The Markdown for a picture that a browser hands over by address only. Null if something else was dragged. */
function droppedPicture(data: DataTransfer): string | null {
  const address =
    pictureIn(data.getData('text/html')) ??
    data.getData('text/uri-list').split(/\r?\n/).find(namesPicture)
  if (address === undefined || !isOnWeb(address)) return null
  const { href, origin } = new URL(address)
  // The address of one of our own pictures holds this page's key, which must not get into a note.
  if (origin === location.origin) return null
  return `![](${href.replaceAll('(', '%28').replaceAll(')', '%29')})`
}

function pictureIn(html: string): string | null {
  // A parsed document loads nothing and runs nothing.
  const { body } = new DOMParser().parseFromString(html, 'text/html')
  if (body.textContent?.trim()) return null
  return body.querySelector('img')?.getAttribute('src') ?? null
}

function namesPicture(address: string): boolean {
  return /^[^?#]+\.(?:png|jpe?g|gif|webp|avif|svg)(?:[?#]|$)/i.test(address)
}
