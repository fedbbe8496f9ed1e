/** Which files the Attachments page shows, and in which order. */
import { foldCase } from '../../../src-shared/basics/fold.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isPdf, mediaKindOf } from '../../../src-shared/files/media.ts'
import { currentLocale } from '../../../src-shared/i18n/translate.ts'
import { isSpare, type ListedFile } from '../../../src-shared/ipc/files.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import type { FileFilter } from '../../notes/attachment-filter.ts'

/** Also a PDF of which only a part was read. */
export function isUnsearchable({ search }: ListedFile): boolean {
  return search !== undefined && 'reason' in search
}

/** All but `trash` leave out deleted files. */
const choices = {
  all: () => true,
  pictures: ({ type }) => mediaKindOf(type) === 'picture',
  pdfs: isPdf,
  others: (file) => mediaKindOf(file.type) !== 'picture' && !isPdf(file),
  unsearchable: isUnsearchable,
  unused: isSpare,
  trash: () => true,
} satisfies Record<FileFilter['choice'], (file: ListedFile) => boolean>

export function filterFiles(
  files: readonly ListedFile[],
  { choice, query }: FileFilter,
  titleOf: (note: NoteId) => string,
): readonly ListedFile[] {
  const wanted = foldCase(query.trim().normalize())
  const matches = (name: string): boolean => foldCase(name.normalize()).includes(wanted)
  const isFound = (file: ListedFile): boolean =>
    wanted === '' || matches(nameOf(file)) || file.notes.some((id) => matches(titleOf(id)))
  const isChosen = (file: ListedFile): boolean =>
    file.isTrashed === (choice === 'trash') && choices[choice](file)
  return files.filter(isChosen).filter(isFound)
}

/** By size, the largest comes first. */
export function sortFiles(
  files: readonly ListedFile[],
  by: 'size' | 'name',
): readonly ListedFile[] {
  if (by === 'size') return files.toSorted((a, b) => b.size - a.size)
  const { compare } = new Intl.Collator(currentLocale(), { numeric: true })
  return files
    .map((file) => ({ file, name: nameOf(file) }))
    .sort((a, b) => compare(a.name, b.name))
    .map(({ file }) => file)
}
