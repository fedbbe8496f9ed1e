/** The agenda's filter by words, notebook and tag, for open and for done tasks. */
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import type { ListedTask, TaskFilter } from '../../../src-shared/ipc/daily.ts'
import { searchForm } from '../../../src-shared/links/name-ranking.ts'
import { tagsOf } from '../../../src-shared/markdown/tags.ts'
import { foldName, isInNotebook, isUnderTag } from '../../../src-shared/notes/scope.ts'
import type { NoteReader } from '../../core/link-index/note-reader.ts'

/** Resolves to the test for the tasks of this note. */
export async function filterFor(
  { words, notebook, tag }: TaskFilter,
  note: NoteSummary,
  notes: Pick<NoteReader, 'facts'>,
): Promise<(task: Pick<ListedTask, 'words' | 'markdown'>) => boolean> {
  if (notebook !== '' && !isInNotebook(note.notebook, notebook)) return () => false
  const title = searchForm(note.title)
  const missing = searchForm(words)
    .split(/\s+/)
    .filter((word) => !title.includes(word))
  const isTag = (name: string): boolean => isUnderTag(name, tag)
  const facts = tag === '' ? null : await notes.facts(note.id)
  const ofTasks = new Set(
    facts?.allTasks?.flatMap(({ tags }) => tags.map(foldName)) ?? facts?.tags.map(foldName),
  )
  const inText = facts?.tags.filter((name) => !ofTasks.has(foldName(name))) ?? []
  const isTagged =
    tag === '' || [...note.tags, ...(facts?.propertyTags ?? []), ...inText].some(isTag)
  return (task) =>
    missing.every((word) => searchForm(task.words).includes(word)) &&
    (isTagged || tagsOf(`- [ ] ${task.markdown}`).some(({ name }) => isTag(name)))
}
