/** A drawing while it is edited: saves the user's changes into the note's session, and shows those of others. */

import type { EditorState } from '@codemirror/state'
import { CaptureUpdateAction, hashElementsVersion } from '@excalidraw/excalidraw'
import type { ExcalidrawElement } from '@excalidraw/excalidraw/element/types'
import type { BinaryFileData, ExcalidrawImperativeAPI } from '@excalidraw/excalidraw/types'
import { dataIn } from '../../../src-shared/basics/data-address.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import type { Drawing } from '../../../src-shared/drawings/read.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { decodePercents } from '../../../src-shared/markdown/destination.ts'
import { attempt, errorMessage } from '../../bridge/bridge.ts'
import type { NamedBytes } from '../../bridge/upload.ts'
import { pastedPictureName, upload } from '../../editor/media/file-store.ts'
import type { NoteSession } from '../../session/session.ts'
import { replacingText } from '../../session/text-change.ts'
import type { DrawingPorts } from './drawing-ports.ts'
import { backgroundOf, restoreCopies } from './library/elements.ts'
import { SceneSync, type Screen } from './scene-sync.ts'

/** A change is saved after so long, or when the gesture ends. The badge allows an edit a second before it says "Not saved yet". */
const saveAfterMs = 500
/** Also if the gesture goes on. */
const gestureMsMax = 5_000
/** Between two attempts to attach a picture. */
const retryMs = 2_000

interface EditorScreen extends Screen {
  readonly elements: readonly ExcalidrawElement[]
}

interface Opened {
  readonly session: NoteSession
  /** What the editor has loaded. */
  readonly text: string
  readonly drawing: Drawing
  /** Called with each later version of the drawing, or with null if that is unreadable. */
  onShown(text: string, drawing: Drawing | null): void
}

/** Call when the editor has loaded the drawing. Returns a function that saves and stops. */
export function followDrawing(
  api: ExcalidrawImperativeAPI,
  { session, text, drawing, onShown }: Opened,
  { bridge, sessions, notices, additions, unsaved }: DrawingPorts,
): () => void {
  // Kept, because the editor has dropped its elements by the time that it is closed.
  let screen = screenOf(api)
  const sync = new SceneSync(text, drawing, screen)
  /** The files that need no attachment, or are getting one. */
  const stored = new Set(Object.keys(drawing.files))
  let savedMark = markOf(screen)
  let changedAt: number | null = null
  let timer: ReturnType<typeof setTimeout> | undefined
  /** The text may differ from the screen. */
  let isBehind = session.state.doc.toString() !== text
  let isOpen = true
  /** The device takes one upload of a window at a time. */
  const uploadLock = new Lock()

  const write = (state: EditorState) => {
    const saved = sync.save(state.doc.toString(), screen)
    if (saved.ok) return replacingText(state, saved.value)
    void keepCopy(saved.error)
    return state.update()
  }
  const keepCopy = async (body: string): Promise<void> => {
    const title = t('Recovered drawing')
    const created = await attempt(bridge.call('notes/create', { title, body }))
    const kept = t(
      'This note was changed elsewhere and is no readable drawing now. Your version is in “{title}”.',
      { title },
    )
    notices.notify(created.ok ? kept : created.error)
  }
  const save = (): Promise<void> => {
    changedAt = null
    savedMark = markOf(screen)
    const saving = sessions.change(session, write)
    unsaved.set(save, false)
    return saving
  }
  const show = (): void => {
    isBehind = false
    const text = session.state.doc.toString()
    const read = sync.follow(text, screen, restoreCopies, (elements, shown) => {
      const background = backgroundOf(shown)
      if (elements !== screen.elements || background !== screen.background) {
        api.updateScene({
          elements: elements as readonly ExcalidrawElement[],
          appState: { viewBackgroundColor: background },
          captureUpdate: CaptureUpdateAction.NEVER,
        })
      }
      screen = { elements: api.getSceneElementsIncludingDeleted(), background }
      savedMark = markOf(screen)
      for (const id of Object.keys(shown.files)) stored.add(id)
      return screen
    })
    onShown(text, read)
  }
  /** Runs outside the editor's and the session's own updates. */
  const advance = (): void => {
    // The editor empties itself a moment before it is closed here.
    if (api.getSceneElementsIncludingDeleted().length === 0 && screen.elements.length > 0) return
    const { cursorButton, newElement, multiElement, editingTextElement } = api.getAppState()
    const isPressed = cursorButton === 'down'
    screen = screenOf(api)
    noticeChange()
    if (changedAt !== null) {
      const left = changedAt + (isPressed ? gestureMsMax : saveAfterMs) - performance.now()
      if (left > 0) return advanceIn(left)
      void save()
    }
    if (isBehind && !isPressed && (newElement ?? multiElement ?? editingTextElement) === null)
      show()
  }
  const advanceIn = (ms: number): void => {
    clearTimeout(timer)
    timer = setTimeout(advance, ms)
  }
  const noticeChange = (): void => {
    if (changedAt !== null || markOf(screen) === savedMark) return
    changedAt = performance.now()
    unsaved.set(save, true)
  }
  const attach = async (id: string, picture: NamedBytes, isRetry = false): Promise<void> => {
    const added = await upload(bridge, session.id ?? '', picture)
    if (added.ok) {
      sync.embeds.set(id, { kind: 'link', link: decodePercents(added.value.link) })
      return save()
    }
    if (!isRetry)
      notices.notify(
        t('The picture isn’t saved yet. Keep the drawing open while Quire tries again. {reason}', {
          reason: added.error,
        }),
      )
    if (!isOpen) return
    await new Promise((resolve) => setTimeout(resolve, retryMs))
    return attach(id, picture, true)
  }
  const addPicture = async (file: BinaryFileData): Promise<void> =>
    additions.trackEach(session, [asFile(file)], (picture) =>
      uploadLock.run(() => attach(file.id, picture)),
    )

  const stops = [
    api.onChange((elements, { viewBackgroundColor }, files) => {
      screen = { elements, background: viewBackgroundColor }
      for (const file of Object.values(files)) {
        if (stored.has(file.id) || sync.embeds.has(file.id)) continue
        stored.add(file.id)
        void addPicture(file).catch((error) => notices.notify(errorMessage(error)))
      }
      noticeChange()
      if (changedAt !== null || isBehind) advanceIn(0)
    }),
    session.edits.subscribe(() => {
      isBehind = true
      advanceIn(0)
    }),
  ]
  advanceIn(0)
  return () => {
    isOpen = false
    for (const stop of stops) stop()
    clearTimeout(timer)
    if (markOf(screen) !== savedMark || changedAt !== null) void save()
  }
}

function screenOf(api: ExcalidrawImperativeAPI): EditorScreen {
  const background = api.getAppState().viewBackgroundColor
  return { elements: api.getSceneElementsIncludingDeleted(), background }
}

function markOf({ elements, background }: EditorScreen): string {
  return `${hashElementsVersion(elements)} ${background}`
}

/** `original` is the file that the user has added. A picture that was copied from another drawing has only its address. */
function asFile({ dataURL, mimeType, original }: BinaryFileData & { original?: unknown }): File {
  const ending = /\/(?:x-)?(\w+)/.exec(mimeType)?.[1] ?? 'png'
  const content = original instanceof Blob ? original : dataIn(dataURL).bytes
  return new File([content], pastedPictureName(`.${ending}`))
}
