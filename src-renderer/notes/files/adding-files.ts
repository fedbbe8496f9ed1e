/**
 * Adds files to a note without blocking typing. A placeholder widget, which is not part of the text, marks the position during
 * the upload. The link replaces it once the bytes are durable on this device.
 */
import { type EditorState, type Extension, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view'
import type { AddedFile } from '../../../src-shared/ipc/contract.ts'
import { count } from '../../ui/number-format.ts'
import type { NoteSession } from '../session/session.ts'
import type { FilesView } from './file-store.ts'

interface Waiting {
  readonly id: string
  readonly at: number
  readonly words: string
}

const begin = StateEffect.define<Waiting>({
  map: (waiting, changes) => ({ ...waiting, at: changes.mapPos(waiting.at, -1) }),
})
const end = StateEffect.define<string>()

class WaitingWidget extends WidgetType {
  readonly #words: string

  constructor(words: string) {
    super()
    this.#words = words
  }

  override eq(other: WaitingWidget): boolean {
    return other.#words === this.#words
  }

  override toDOM(): HTMLElement {
    const mark = document.createElement('span')
    mark.className = 'file-waiting'
    mark.setAttribute('role', 'status')
    mark.textContent = this.#words
    return mark
  }
}

const waitingFiles = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (before, transaction) => {
    let after = before.map(transaction.changes)
    for (const effect of transaction.effects) {
      if (effect.is(begin)) {
        const { id, at, words } = effect.value
        const widget = Decoration.widget({ widget: new WaitingWidget(words), side: -1, id })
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

export interface AddingPorts {
  /** Adds the files to the open note at position `at`. */
  take(files: readonly File[], at: number): void
}

/** Handles pasted files. */
export function addingFiles({ take }: AddingPorts): Extension {
  return [
    waitingFiles,
    EditorView.domEventHandlers({
      paste: (event, view) => {
        const { clipboardData } = event
        const files = [...(clipboardData?.files ?? [])]
        // Prefer text: programs copy a table as both text and a picture.
        if (files.length === 0 || clipboardData?.getData('text/plain') || view.state.readOnly) {
          return false
        }
        event.preventDefault()
        take(files.map(named), view.state.selection.main.head)
        return true
      },
    }),
  ]
}

/** Every clipboard picture is named `image.png`, so this names it by the current time. */
function named(file: File): File {
  if (!/^image\.\w+$/.test(file.name)) return file
  const now = new Date()
  const part = (number: number) => String(number).padStart(2, '0')
  const day = [now.getFullYear(), part(now.getMonth() + 1), part(now.getDate())].join('-')
  const time = [now.getHours(), now.getMinutes(), now.getSeconds()].map(part).join('')
  return new File([file], `picture-${day}-${time}${file.name.slice(5)}`, { type: file.type })
}

/** Resolves when every file is linked or refused. Returns the last error message, or null. */
export async function addFiles(
  session: NoteSession,
  store: Pick<FilesView, 'add'>,
  { files, at }: { readonly files: readonly File[]; readonly at: number },
): Promise<string | null> {
  const id = crypto.randomUUID()
  const words =
    files.length === 1 ? `Adding ${files[0]?.name}…` : `Adding ${count(files.length, 'file')}…`
  session.change((state) =>
    state.update({ effects: begin.of({ id, at: inside(state, at), words }) }),
  )
  const added: AddedFile[] = []
  let refused: string | null = null
  try {
    const note = await session.ensureNote()
    for (const file of files) {
      const answer = await store.add(note, file)
      if (typeof answer === 'string') refused = answer
      else added.push(answer)
    }
  } catch (error) {
    refused = error instanceof Error ? error.message : String(error)
  }
  session.change((state) => {
    const from = placeOf(state, id)
    const insert = apart(state, from, added.map(markdownFor).join('\n'))
    const changes = insert === '' ? [] : [{ from, insert }]
    return state.update({ changes, effects: end.of(id), userEvent: 'input.paste' })
  })
  return refused
}

function inside(state: EditorState, at: number): number {
  return Math.min(at, state.doc.length)
}

/** The placeholder's current position, or the end of the text if the note was reopened meanwhile. */
function placeOf(state: EditorState, id: string): number {
  for (const each = state.field(waitingFiles).iter(); each.value !== null; each.next()) {
    if (each.value.spec.id === id) return each.from
  }
  return state.doc.length
}

/** Separates a link from adjacent words with spaces. A picture needs none: it is shown on its own line. */
function apart(state: EditorState, at: number, link: string): string {
  const isWord = (from: number) => /\S/.test(state.sliceDoc(Math.max(0, from), from + 1))
  if (!link.startsWith('[')) return link
  return `${at > 0 && isWord(at - 1) ? ' ' : ''}${link}${isWord(at) ? ' ' : ''}`
}

function markdownFor({ link, name, type }: AddedFile): string {
  if (/^(?:image|audio|video)\//.test(type)) return `![](${link})`
  return `[${name.replace(/[[\]\\]/g, '\\$&')}](${link})`
}
