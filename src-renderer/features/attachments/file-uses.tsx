import { useEffect } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isEditedInQuire } from '../../../src-shared/files/media.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { ListedFile } from '../../../src-shared/ipc/files.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { useQueries } from '../../bridge/use-call.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { MenuButton } from '../../ui/menu-button.tsx'
import { formatNumber } from '../../ui/number-format.ts'
import { useStore } from '../../ui/store.ts'
import { displayTitle, OpenButton } from '../../workspace/open-button.tsx'
import { useRouter } from '../../workspace/router.ts'
import './file-uses.css'

/** The least time between two refreshes while notes are being edited, in ms. */
const usesGapMs = 2_000

export interface UsesProps {
  /** How many older note versions use the file, if no note uses it now. */
  readonly versions: number
  readonly file: ListedFile
}

/** Names a note that uses a file. */
export function useTitleOfUser(): (id: NoteId) => string {
  const { byId } = useStore(useNoteStore())
  return (id) => {
    const title = displayTitle(byId.get(id)?.title ?? '')
    return byId.get(id)?.trashed ? t('In Trash: {title}', { title }) : title
  }
}

/** The first note or canvas that uses the file, and a menu of the others. */
export function Uses({ file, versions }: UsesProps) {
  const { notes, canvases = [] } = file
  const router = useRouter()
  const { byId } = useStore(useNoteStore())
  const isTrashed = (id: NoteId): boolean => byId.get(id)?.trashed === true
  const titleOf = useTitleOfUser()
  const [first, ...others] = [...notes.filter((id) => !isTrashed(id)), ...notes.filter(isTrashed)]
  const onCanvases = canvases.map((path) => ({
    key: path,
    label: nameOf({ path }),
    run: () => router.openFile(path),
  }))
  const firstCanvas = first === undefined ? onCanvases.shift() : undefined
  const more = [
    ...others.map((id) => ({ label: titleOf(id), run: () => router.open(id, 'text') })),
    ...onCanvases,
  ]
  if (first === undefined && firstCanvas === undefined) {
    if (isEditedInQuire(file)) return null
    const past = t('Used in {count, plural, one {# older version} other {# older versions}}', {
      count: versions,
    })
    return <p className="file-uses">{versions > 0 ? past : t('Not used in any note')}</p>
  }
  return (
    <div className="file-uses">
      {first === undefined ? (
        <button type="button" className="open-button file-note" onClick={firstCanvas?.run}>
          {firstCanvas?.label}
        </button>
      ) : (
        <OpenButton id={first} className="file-note">
          {titleOf(first)}
        </OpenButton>
      )}
      {more.length === 0 ? null : (
        <MenuButton label={t('and {count, number} more', { count: more.length })} items={more}>
          +{formatNumber(more.length)}
        </MenuButton>
      )}
    </div>
  )
}

/** An edit in the other pane or on another device can change which notes use a file. */
export function useRefreshedUses(): void {
  const bridge = useBridge()
  const { refresh } = useQueries()
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const unsubscribe = bridge.subscribe('links', () => {
      timer ??= setTimeout(() => {
        timer = undefined
        void refresh('files/list')
      }, usesGapMs)
    })
    return () => {
      unsubscribe()
      clearTimeout(timer)
    }
  }, [bridge, refresh])
}
