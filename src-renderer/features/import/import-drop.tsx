import type { EditorView } from '@codemirror/view'
import { useEffect, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { isNoteFile } from '../../../src-shared/notes/file-names.ts'
import { exportEndings } from '../../../src-shared/notes/importable.ts'
import { useNotices } from '../../ui/announce.ts'
import { usePane } from '../../workspace/workspace.ts'
import { fromDrop, toChosenFiles } from './chosen-files.ts'
import { useImports } from './imports.ts'

export interface ImportDropProps {
  /** Attaches files to the open note, at a place in its text. */
  attach(files: readonly File[], at: number): unknown
}

/** Makes the whole window a drop target for files and folders. */
export function ImportDrop({ attach }: ImportDropProps) {
  const imports = useImports()
  const { editor } = usePane()
  const [isOver, setOver] = useState(false)
  useEffect(
    () =>
      listenForDrops(setOver, (event, items) => {
        const into = dropTargetOf(event, editor.get())
        if (into === null) return void fromDrop(items).then(imports.import)
        attach(into.files, into.at)
        const imported = into.imported.flatMap((file) => toChosenFiles(file.name, file))
        if (imported.length > 0) void imports.import(imported)
      }),
    [imports, editor, attach],
  )
  return isOver ? (
    <div className="drop-here">
      {t('Drop notes to import them, or drop files on the text to attach them')}
    </div>
  ) : null
}

/** For a window without imports: attaches the files that are dropped on the text, and refuses all others. */
export function AttachDrop({ attach }: ImportDropProps) {
  const { editor } = usePane()
  const { notify } = useNotices()
  useEffect(
    () =>
      listenForDrops(
        () => undefined,
        (event) => {
          const at = positionOfDrop(event, editor.get())
          if (at === null)
            notify(t('To attach a file, drop it on the text of a note that you can edit.'))
          else attach([...(event.dataTransfer?.files ?? [])], at)
        },
      ),
    [editor, attach, notify],
  )
  return null
}

/** Null unless the drop is on a text that can be edited. */
function positionOfDrop({ target, clientX: x, clientY: y }: DragEvent, view: EditorView | null) {
  const isOnText = target instanceof Node && view?.contentDOM.contains(target) === true
  return isOnText && !view.state.readOnly ? view.posAtCoords({ x, y }, false) : null
}

/** Files dropped on the editor are attached at the drop position. Null if all is one import. */
function dropTargetOf(event: DragEvent, view: EditorView | null) {
  const at = positionOfDrop(event, view)
  if (event.dataTransfer === null || at === null) return null
  const split = splitDrop(event.dataTransfer)
  return split && { ...split, at }
}

interface SplitDrop {
  /** To be attached. */
  readonly files: readonly File[]
  /** Plain texts and exports. */
  readonly imported: readonly File[]
}

/** Null if all is one import: a folder or a Markdown note may link to the files that come with it. */
function splitDrop(transfer: DataTransfer): SplitDrop | null {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? [])
  const imported = [...transfer.files].filter(({ name }) =>
    ['.txt', ...exportEndings].some((ending) => name.toLowerCase().endsWith(ending)),
  )
  const files = [...transfer.files].filter((file) => !imported.includes(file))
  const isImport = files.length === 0 || files.some(({ name }) => isNoteFile(name))
  return isImport || entries.some((entry) => entry.isDirectory) ? null : { files, imported }
}

/** A drawing takes pictures, and a canvas takes what a note would attach. Each says so in `data-takes-files`. */
function isForDrawing({ type, target, dataTransfer }: DragEvent): boolean {
  const drawing = target instanceof Element ? target.closest('[data-takes-files]') : null
  if (drawing === null || dataTransfer === null) return false
  if (drawing.getAttribute('data-takes-files') === 'pictures')
    return [...dataTransfer.items].every(
      (item) => item.kind !== 'file' || item.type.startsWith('image/'),
    )
  // The names of the files are hidden until the drop.
  return type !== 'drop' || splitDrop(dataTransfer)?.imported.length === 0
}

function listenForDrops(
  setOver: (isOver: boolean) => void,
  onDrop: (event: DragEvent, items: DataTransferItemList) => void,
): () => void {
  const over = (event: DragEvent): void => {
    if (event.dataTransfer?.types.includes('Files') !== true) return
    event.preventDefault()
    event.dataTransfer.dropEffect = 'copy'
    setOver(!isForDrawing(event))
  }
  const leave = (event: DragEvent): void => {
    if (event.relatedTarget === null) setOver(false)
  }
  // Runs in the capture phase: otherwise the editor would paste the files' text into the open note.
  const drop = (event: DragEvent): void => {
    setOver(false)
    if (event.dataTransfer?.types.includes('Files') !== true || isForDrawing(event)) return
    event.preventDefault()
    event.stopPropagation()
    // The editor never sees this drop, and would keep showing its drop cursor.
    event.target?.dispatchEvent(new DragEvent('dragleave', { bubbles: true }))
    onDrop(event, event.dataTransfer.items)
  }
  const listening = new AbortController()
  const { signal } = listening
  // A drop just after the pointer has reached another element is refused unless its `dragenter` was accepted.
  addEventListener('dragenter', over, { signal })
  addEventListener('dragover', over, { signal })
  addEventListener('dragleave', leave, { signal })
  addEventListener('drop', drop, { capture: true, signal })
  return () => listening.abort()
}
