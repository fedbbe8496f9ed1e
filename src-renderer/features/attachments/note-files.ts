import type { Extension } from '@codemirror/state'
import { isReadablePicture } from '../../../src-shared/files/picture-text.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { OutsideFile } from '../../../src-shared/ipc/desktop.ts'
import type { FileInfo, ListedFile } from '../../../src-shared/ipc/files.ts'
import type { LinkOrigin } from '../../../src-shared/ipc/link-origin.ts'
import { attempt, errorMessage, errorMessageOf } from '../../bridge/bridge.ts'
import type { NamedBytes } from '../../bridge/upload.ts'
import { embeddedFiles } from '../../editor/media/embedded-files.ts'
import { createFileStore, type FilesView, nameOf } from '../../editor/media/file-store.ts'
import type { FilePorts } from '../../editor/media/file-widget.ts'
import { relinking } from '../../markdown/file-links.ts'
import { nameDialog } from '../../notes/name-dialog.tsx'
import { announceRename } from '../../notes/rename-notice.ts'
import { undoAction } from '../../ui/announce.ts'
import { createService } from '../../ui/service.ts'
import { createStore, type Store } from '../../ui/store.ts'
import { wrongKindReason } from '../../workspace/command-needs.ts'
import type { FileViewer } from '../../workspace/file-viewer.ts'
import { type Where, whereForLink } from '../../workspace/open-options.ts'
import type { Services } from '../../workspace/services.ts'
import { addFiles, addingFiles } from './adding-files.ts'

export interface Replacing {
  readonly file: FileInfo
  /** The note or canvas whose text shows the file. Null: it is shown by itself. */
  readonly from: LinkOrigin | null
}

interface Enlarged extends Replacing {
  readonly alt: string
}

/** Pictures and attachments in the window. */
export interface NoteFiles {
  readonly store: FilesView
  /** The picture shown in the picture dialog. */
  readonly enlarged: Store<Enlarged | null>
  /** The latest request to replace a file. Each has its own key. */
  readonly replacing: Store<(Replacing & { readonly key: number }) | null>
  /** For an editor. `attach` gets the files that are pasted into it. */
  inText(attach: (files: readonly File[], at: number) => void): Extension
  fetch: FilePorts['fetch']
  /** Saves a copy outside the app. */
  save(file: FileInfo): void
  /** Opens it in another program, or in a new tab. */
  open(file: FileInfo): void
  /** Undefined: the window cannot show this kind of file in a tab. */
  viewerOf(file: FileInfo): FileViewer | undefined
  /** The menu item that copies a picture's text; none if this window cannot get it. */
  textItems: FilePorts['textItems']
  /** The menu item that renames the file; none where it cannot be renamed. */
  renameItems: FilePorts['renameItems']
  /** Asks for a file to take this one's place. */
  replace: FilePorts['replace']
  /** A phone replaces a file only within a note. */
  canReplace(file: FileInfo, from: LinkOrigin | null): boolean
  mark(file: ListedFile, as: 'kept' | 'trashed' | 'purged'): Promise<void>
  /** Asks for the file's new name or folder. */
  rename(file: FileInfo): void
  /** Adds files to the open note, at a place in its text; absent: at the cursor. */
  attach(files: readonly NamedBytes[], at?: number): Promise<void>
}

type NoteFilesPorts = Pick<
  Services,
  'bridge' | 'dialogs' | 'notices' | 'additions' | 'workspace' | 'router'
>

export const [useFiles, provideFiles] = createService<NoteFiles>()

export function createNoteFiles(ports: NoteFilesPorts, viewers: readonly FileViewer[]): NoteFiles {
  const { bridge, notices, additions } = ports
  const open = ports.workspace.editors.session.get
  const store = createFileStore(bridge)
  const enlarged = createStore<Enlarged | null>(null)
  const replacing: NoteFiles['replacing'] = createStore(null)
  const notifyError = (error: unknown): void => notices.notify(errorMessage(error))
  const fetch: NoteFiles['fetch'] = ({ path }, then) =>
    void attempt(bridge.call('files/fetch', { path })).then((fetched) =>
      fetched.ok ? then?.(fetched.value) : notices.notify(fetched.error),
    )
  const save = (file: FileInfo): void => {
    bridge
      .saveFile(outside(file))
      .then((saved) => saved.kind === 'failed' && notifyError(saved), notifyError)
  }
  const openOutside = (file: FileInfo): void =>
    void bridge.openFile(outside(file)).then(notices.report, notifyError)
  /** Stores the picture, then points the open note's links to it. */
  const saveFromWeb = (address: string): void => {
    const session = open()
    if (session === null || session.id === null) return
    const linking = store.saveFromWeb(session.id, address).then((added) => {
      if (!added.ok) return notices.notify(added.error)
      session.change((state) => {
        const changes = relinking(state.doc.toString(), (link) =>
          link === address ? added.value.link : null,
        )
        return state.update({ changes, userEvent: 'input.paste' })
      })
    })
    void additions.track(session, linking)
  }
  const replace: NoteFiles['replace'] = (file, from) =>
    replacing.set({ file, from, key: (replacing.get()?.key ?? 0) + 1 })
  const mark: NoteFiles['mark'] = async (file, as) => {
    const error = await errorMessageOf(
      bridge.call('files/mark', { path: file.path, as, queue: true }),
    )
    if (notices.report(error) && as === 'trashed') {
      const back = undoAction(() => void mark(file, 'kept'))
      const name = nameOf(file)
      const count = file.notes.length
      const deleted = t('Deleted {name}.', { name })
      const used = t(
        'Deleted {name}, which is used in {count, plural, one {# note} other {# notes}}.',
        { name, count },
      )
      notices.notify(count === 0 ? deleted : used, back)
    }
  }
  const rename: NoteFiles['rename'] = ({ path }) => {
    const renameTo = async (to: string): Promise<void> => {
      const renamed = await bridge.call('files/rename', { path, to, queue: true })
      if (!renamed.ok) return notifyError(renamed.error)
      const { path: title, state } = renamed.value
      const done =
        state === 'saved'
          ? t('Renamed to “{title}”. Links to it still work, and are updated when it syncs.', {
              title,
            })
          : t('Renamed to “{title}”.', { title })
      announceRename(bridge, notices, null, done, renamed.value)
    }
    const dialog = nameDialog({
      title: t('Rename or move this file'),
      label: t('Name, or folder/name'),
      name: path,
      confirmLabel: 'rename',
      clean: (typed) => typed.trim().replace(/^\/+/, ''),
      selection: [path.lastIndexOf('/') + 1, path.replace(/\.[^./]+$/, '').length],
      validate: () => null,
      done: (to) => renameTo(to).catch(notifyError),
    })
    ports.dialogs.open(dialog)
  }
  const attach = async (files: readonly NamedBytes[], at?: number): Promise<void> => {
    const session = open()
    if (session === null || files.length === 0) return
    if (!notices.report(wrongKindReason('note.attach', ports.workspace))) return
    const position = at ?? session.state.selection.main.head
    const adding =
      additions.adder?.(session, files, position) ??
      addFiles(session, store, { files, at: position })
    // The addition reports it if the note cannot be created.
    if (session.id === null) session.ensureNote().then(additions.renew, () => undefined)
    notices.report(await additions.track(session, adding))
  }
  const textItems: NoteFiles['textItems'] = (file) => {
    if (bridge.shell === 'phone' || !isReadablePicture(file) || file.isTrashed) return []
    const copy = async () => (await import('./picture-text.ts')).copyPictureText(ports, file)
    return [{ id: 'text', label: t('Copy text'), run: () => void copy().catch(notifyError) }]
  }
  const renameItems: NoteFiles['renameItems'] = (file) =>
    bridge.shell === 'phone' || file.note !== undefined
      ? []
      : [{ id: 'rename', label: t('Rename or move…'), run: () => rename(file) }]
  const viewerOf: NoteFiles['viewerOf'] = (file) => viewers.find(({ shows }) => shows(file))
  /** A file that is open in the other pane is shown there, so that the note stays. */
  const whereToShow = ({ path }: FileInfo, wanted: Where): Where => {
    const { panes, active } = ports.workspace.get()
    const beside = panes.find(({ key }) => key !== active)?.tabs ?? []
    const isBeside = beside.some(({ page }) => page.kind === 'file' && page.path === path)
    return wanted === 'here' && isBeside ? 'beside' : wanted
  }
  const embedded = embeddedFiles({
    store,
    fetch,
    enlarge: (file, alt, from) => enlarged.set({ file, alt, from }),
    replace,
    save,
    open: openOutside,
    viewerOf,
    textItems,
    renameItems,
    show: (file, fragment, event) =>
      ports.router.openFile(file.path, {
        ...viewerOf(file)?.locationOf(fragment),
        note: file.note,
        where: whereToShow(file, whereForLink(event)),
      }),
    saveFromWeb,
    notify: notices.notify,
  })
  return {
    store,
    fetch,
    enlarged,
    replacing,
    inText: (attach) => [addingFiles(attach), embedded],
    save,
    open: openOutside,
    viewerOf,
    textItems,
    renameItems,
    replace,
    canReplace: (file, from) => !file.isTrashed && (from !== null || bridge.shell !== 'phone'),
    mark,
    rename,
    attach,
  }
}

function outside(file: FileInfo): OutsideFile {
  return { hash: file.hash, name: nameOf(file) }
}
