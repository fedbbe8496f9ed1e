import type { DataKind } from '../../src-shared/basics/data-kind.ts'
import { isNoteId, type NoteId } from '../../src-shared/basics/ids.ts'
import { avoidReservedName } from '../../src-shared/notes/file-names.ts'

/** A note dragged out of the window becomes a file where it is dropped, or its text in a text field. */
export function dragOut(data: DataTransfer, title: string, text: string, kind?: DataKind): void {
  const type = kind === undefined ? 'text/markdown' : 'application/octet-stream'
  const file = new Blob([text], { type })
  const address = URL.createObjectURL(file)
  data.setData('text/plain', text)
  data.setData('DownloadURL', `${type}:${fileName(title, kind)}:${address}`)
  setTimeout(() => URL.revokeObjectURL(address), 10 * 60_000)
}

/** A file name that is valid on every system: no separator, colon, control character or leading dot. */
export function fileName(title: string, extension = 'md'): string {
  const plain = title
    .replaceAll(/[\p{Cc}\p{Cf}\\/:*?"<>|]/gu, ' ')
    .replaceAll(/\s+/g, ' ')
    .replace(/^[. ]+|[. ]+$/g, '')
    .slice(0, 100)
  return `${plain === '' ? 'Note' : avoidReservedName(plain)}.${extension}`
}

const notesType = 'application/x-quire-notes'

/** Within the window notes can be dropped on a notebook, a tag or the trash. */
export function dragNotes(data: DataTransfer, ids: readonly NoteId[]): void {
  data.effectAllowed = 'copyMove'
  data.setData(notesType, ids.join(' '))
}

export function isNotes(data: DataTransfer): boolean {
  return data.types.includes(notesType)
}

export function draggedNotes(data: DataTransfer): readonly NoteId[] {
  return data.getData(notesType).split(' ').filter(isNoteId)
}
