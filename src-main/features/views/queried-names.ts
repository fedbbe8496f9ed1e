/** The names by which queries find tags and notes. */
import { type NoteNames, pathOf } from '../../../src-shared/links/note-names.ts'
import { type NameChange, nameAfterRename } from '../../../src-shared/notes/replicated/renaming.ts'
import { isInNotebook, isSameName, isUnderTag } from '../../../src-shared/notes/scope.ts'
import type { IndexedNotes } from '../../core/link-index/indexed-notes.ts'
import { afterChange, namesAfter, type Renaming } from '../../core/link-index/name-changes.ts'
import { homeOfNote, vaultFolderOf } from '../../core/notes/note-home.ts'
import type { QueriedNames, Spellings } from '../../logic/evaluator/renamed-queries.ts'

export interface RenamedNames {
  readonly renaming?: Renaming
  readonly change?: NameChange
  /** `change` takes back a rename whose tags in texts are restored already. */
  readonly isUndo?: boolean
  /** The old and the new words of a heading that is renamed. */
  readonly headingTexts?: readonly [before: string, after: string]
}

/** Before and after the rename. Those in Trash count, since they may return. */
export function queriedNames(
  { index, notes }: IndexedNotes,
  { renaming, change, isUndo }: RenamedNames,
): QueriedNames {
  const all = [...index.all()]
  if (change?.what === 'tag') {
    const used = all.flatMap(({ tags, text }) =>
      tags.concat(text?.tags ?? [], text?.propertyTags ?? []),
    )
    const tags = [...new Set(used)]
      .filter((tag) => !(isUndo && isUnderTag(tag, change.to)))
      .map((tag) => [[`#${tag}`], [`#${nameAfterRename(tag, change, isSameName)}`]] as const)
    return { change, tags, notes: [] }
  }
  const spellingsOf = (names: NoteNames): Spellings => {
    const written = homeOfNote(notes.note(names.id)?.origin ?? null).folder
    const folder = vaultFolderOf(names.folder, written)
    const path = pathOf(names) + names.ending
    return folder === null ? [path] : [path, pathOf({ ...names, folder }) + names.ending]
  }
  const paths = all.map(({ names }) => {
    const after = (renaming && namesAfter(renaming, names.id)) ?? afterChange(names, change)
    return [spellingsOf(names), spellingsOf(after)] as const
  })
  return { change, tags: [], notes: paths }
}

/** For a rename that has taken effect: without the names that it has given. */
export async function otherNames(links: IndexedNotes, change: NameChange): Promise<QueriedNames> {
  await links.index.read()
  const { tags, notes } = queriedNames(links, { change })
  return {
    change,
    tags: tags.filter(([[tag]]) => !isUnderTag(tag, `#${change.to}`)),
    notes: notes.filter(([[path]]) => !isInNotebook(path, change.to)),
  }
}
