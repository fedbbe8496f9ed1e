import type { EditorView } from '@codemirror/view'
import type { ComponentProps } from 'react'
import { useEffect, useImperativeHandle, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { isNoteFile, noteEndings } from '../../../src-shared/notes/file-names.ts'
import { useNotes } from '../../notes/notes.ts'
import { chosen, exportEndings, fromDrop, fromInput } from './chosen-files.ts'

/** Lets commands open the system's file and folder pickers. */
export interface FilePickers {
  files(): void
  folder(): void
  /** Picks files to attach to the open note. */
  attach(): void
}

const otherEndings = ['.json', '.html', '.htm', '.tgz', '.gz', '.tar']
const importable = [...noteEndings, ...exportEndings, ...otherEndings]

/** Makes the whole window a drop target for files and folders, and holds the hidden inputs for the pickers. */
export function ImportDrop({ pickers }: { readonly pickers: { current: FilePickers | null } }) {
  const notes = useNotes()
  const { imports } = notes
  const [isOver, setOver] = useState(false)
  const files = useRef<HTMLInputElement>(null)
  const folder = useRef<HTMLInputElement>(null)
  const attached = useRef<HTMLInputElement>(null)
  useImperativeHandle(pickers, () => ({
    files: () => files.current?.click(),
    folder: () => folder.current?.click(),
    attach: () => attached.current?.click(),
  }))
  useEffect(
    () =>
      listenForDrops(setOver, (event, items) => {
        const into = dropTargetOf(event, notes.editor.get())
        if (into === null) return void fromDrop(items).then(notes.imports.import)
        void notes.files.attach(into.files, into.at)
        const imported = into.imported.flatMap((file) => chosen(file.name, file))
        if (imported.length > 0) void notes.imports.import(imported)
      }),
    [notes],
  )
  const picker = (onPick: (list: FileList) => Promise<void>): ComponentProps<'input'> => ({
    type: 'file',
    hidden: true,
    multiple: true,
    onChange: ({ currentTarget }) => {
      if (currentTarget.files !== null) void onPick(currentTarget.files)
      currentTarget.value = ''
    },
  })
  const importing = picker((list) => imports.import(fromInput(list), 'chosen'))
  const attaching = picker((list) => notes.files.attach([...list]))
  return (
    <>
      <input
        ref={files}
        {...importing}
        aria-label={t('Files to import')}
        accept={importable.join(',')}
      />
      <input
        ref={(input) => {
          folder.current = input
          if (input !== null) input.webkitdirectory = true
        }}
        {...importing}
        aria-label={t('Folder to import')}
      />
      <input ref={attached} {...attaching} aria-label={t('Files to attach')} />
      {isOver ? (
        <div className="drop-here">
          {t('Drop notes to import them, or drop files on the text to attach them')}
        </div>
      ) : null}
    </>
  )
}

/**
 * Files dropped on the editor are attached at the drop position, and plain texts and exports among them are imported.
 * Null if all is one import: a folder or a Markdown note may link to the files that come with it.
 */
function dropTargetOf(
  event: DragEvent,
  view: EditorView | null,
): {
  readonly files: readonly File[]
  readonly imported: readonly File[]
  readonly at: number
} | null {
  const transfer = event.dataTransfer
  const isOnText = event.target instanceof Node && view?.contentDOM.contains(event.target) === true
  if (transfer === null || view === null || !isOnText || view.state.readOnly) return null
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? [])
  const imported = [...transfer.files].filter(({ name }) =>
    ['.txt', ...exportEndings].some((ending) => name.toLowerCase().endsWith(ending)),
  )
  const files = [...transfer.files].filter((file) => !imported.includes(file))
  const isImport = files.length === 0 || files.some(({ name }) => isNoteFile(name))
  if (isImport || entries.some((entry) => entry.isDirectory)) return null
  const at = view.posAtCoords({ x: event.clientX, y: event.clientY }, false)
  return { files, imported, at }
}

function listenForDrops(
  setOver: (isOver: boolean) => void,
  onDrop: (event: DragEvent, items: DataTransferItemList) => void,
): () => void {
  const over = (event: DragEvent): void => {
    if (event.dataTransfer?.types.includes('Files') !== true) return
    event.preventDefault()
    event.dataTransfer.dropEffect = 'copy'
    setOver(true)
  }
  const leave = (event: DragEvent): void => {
    if (event.relatedTarget === null) setOver(false)
  }
  // Runs in the capture phase: otherwise the editor would paste the files' text into the open note.
  const drop = (event: DragEvent): void => {
    setOver(false)
    if (event.dataTransfer?.types.includes('Files') !== true) return
    event.preventDefault()
    event.stopPropagation()
    onDrop(event, event.dataTransfer.items)
  }
  const listening = new AbortController()
  const { signal } = listening
  addEventListener('dragover', over, { signal })
  addEventListener('dragleave', leave, { signal })
  addEventListener('drop', drop, { capture: true, signal })
  return () => listening.abort()
}
