/** Renames, moves and merges notebooks and tags, and undoes that. */
import { t } from '../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import { type NameChange, nameAfterRename } from '../../src-shared/notes/replicated/renaming.ts'
import { isInNotebook, isSameName, isUnderTag, tagsOf } from '../../src-shared/notes/scope.ts'
import type { ErrorMessage } from '../bridge/bridge.ts'
import { type Notices, undoAction } from '../ui/announce.ts'
import type { Readable } from '../ui/store.ts'
import type { BrowseStore } from './browse-store.ts'
import type { NotesStore } from './notes-store.ts'
import { withUnchangedQueries } from './rename-notice.ts'
import { type MadeEdit, undoEdits } from './undo-edits.ts'

/**
 * Updates names that this device keeps outside the notes. `renamed` gives "" for a notebook that is gone. The result takes back
 * only what the call changed.
 */
export type NameFollower = (
  what: NameChange['what'],
  renamed: (name: string) => string,
  /** Absent: the notebook is removed. */
  change?: NameChange,
) => () => void

interface RenamePorts {
  readonly store: NotesStore
  readonly browse: Pick<BrowseStore, 'get' | 'show'>
  readonly notices: Notices
  readonly empty: Readable<readonly string[]>
  readonly follow: NameFollower
  readonly renameAll: NotesStore['renameAll']
}

export function createRename(ports: RenamePorts): (change: NameChange) => Promise<void> {
  const { store, browse, notices, empty, follow, renameAll } = ports
  /** The device can restore the texts only of its latest rename of a tag. */
  let latestOfTag: NameChange | null = null

  return async (change) => {
    const { what, from, to } = change
    const notes = [...store.get().byId.values()]
    const oldNames = namesIn(notes, empty.get(), what)
    const reverse = { what, from: to, to: from }
    const merges = isMerge(notes, empty.get(), change)
    const done = describe(change, isVisibleMerge(notes, empty.get(), change))
    let text = done
    const failure = await renameAll(change, (queries) => {
      text = withUnchangedQueries(done, queries)
    })
    if (!notices.report(failure)) return
    if (what === 'tag') latestOfTag = change
    const unfollow = follow(what, renamer(change), change)
    const show = (name: string): void =>
      browse.show(
        what === 'tag' ? { kind: 'tag', tag: name } : { kind: 'notebook', notebook: name },
      )
    show(to)
    const moved = merges ? notes.flatMap((note) => editOf(note, change)) : []
    const inTexts = what === 'tag' ? inlineTagsOf(notes) : []
    const expired = t('This can no longer be undone.')

    const restoreTexts = async (): Promise<ErrorMessage> => {
      if (!inTexts.some((tag) => isUnderTag(tag, from))) return null
      // If one name is nested in the other, renaming it back would also rename the restored tags.
      const isNested = isUnderTag(from, to) !== isUnderTag(to, from)
      if (isNested && !merges) return null
      // A tag that has left all texts may have been renamed in another window.
      const now = new Set(inlineTagsOf([...(await store.latest()).values()]))
      const areAllThere = inTexts.every((tag) => now.has(tag) || now.has(renamer(change)(tag)))
      if (latestOfTag === change && areAllThere) return store.restoreInlineTags()
      return merges ? expired : null
    }
    /** The list stays, unless it is one that the rename made. */
    const followBack = (): void => {
      const { filter } = browse.get()
      if (filter.kind !== what) return
      const name = filter.kind === 'tag' ? filter.tag : filter.notebook
      const old = renamer(reverse)(name)
      if (old !== name && (!merges || oldNames.some((each) => isInNotebook(each, old)))) show(old)
    }
    const undo = async (): Promise<ErrorMessage> => {
      const refusal = await restoreTexts()
      if (refusal !== null) return refusal
      if (what === 'tag') latestOfTag = null
      if (merges) {
        unfollow()
        followBack()
        const left = await undoEdits(store, moved)
        return (await store.restoreViews(change)) ?? left
      }
      if (what === 'notebook') {
        const names = namesIn([...(await store.latest()).values()], empty.get(), what)
        if (!names.some((name) => isInNotebook(name, to))) return expired
      }
      // Renaming it back takes along what was filed there since.
      const error = await renameAll(reverse)
      if (error !== null) return error
      follow(what, renamer(reverse), reverse)
      followBack()
      return null
    }
    notices.notify(text, undoAction(undo, done))
  }
}

export function renamer(change: NameChange): (name: string) => string {
  return (name) => nameAfterRename(name, change, isSameName)
}

function describe({ what, from, to }: NameChange, merges: boolean): string {
  if (merges) return t('Merged “{from}” into “{to}”.', { from, to })
  const name = to.slice(to.lastIndexOf('/') + 1)
  const isMove = what === 'notebook' && from.split('/').at(-1) === name && !isSameName(from, to)
  if (!isMove) return t('Renamed “{from}” to “{to}”.', { from, to })
  return name === to
    ? t('Moved “{name}” to the top level.', { name })
    : t('Moved “{name}” into “{parent}”.', { name, parent: to.slice(0, -name.length - 1) })
}

function namesIn(
  notes: readonly NoteSummary[],
  empty: readonly string[],
  what: NameChange['what'],
): readonly string[] {
  if (what === 'tag') return notes.flatMap((note) => tagsOf(note))
  return [...empty, ...notes.flatMap(({ notebook }) => notebook ?? [])]
}

function inlineTagsOf(notes: readonly NoteSummary[]): readonly string[] {
  return [...new Set(notes.flatMap(({ inlineTags = [] }) => inlineTags))]
}

/** Whether the new name is in use. Renaming it back would then also move notes that were there before. */
function isMerge(
  notes: readonly NoteSummary[],
  empty: readonly string[],
  change: NameChange,
): boolean {
  const { what, from, to } = change
  return namesIn(notes, empty, what).some(
    (name) => isInNotebook(name, to) && !isInNotebook(name, from),
  )
}

/** Whether the new name is in use outside Trash. */
export function isVisibleMerge(
  notes: readonly NoteSummary[],
  empty: readonly string[],
  change: NameChange,
): boolean {
  return isMerge(
    notes.filter(({ trashed }) => !trashed),
    empty,
    change,
  )
}

/** What the rename does to the note, if anything. */
function editOf(before: NoteSummary, change: NameChange): MadeEdit[] {
  const { id, notebook, tags } = before
  const renamed = renamer(change)
  if (change.what === 'notebook') {
    if (notebook === null || renamed(notebook) === notebook) return []
    return [{ before, edit: { id, notebook: renamed(notebook) } }]
  }
  const remove = tags.filter((tag) => renamed(tag) !== tag)
  return remove.length === 0
    ? []
    : [{ before, edit: { id, tags: { add: remove.map(renamed), remove } } }]
}
