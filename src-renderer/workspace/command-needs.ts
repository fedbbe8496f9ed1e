import { EditorView } from '@codemirror/view'
import { t } from '../../src-shared/i18n/translate.ts'
import { type CommandEntry, type CommandId, needsOf } from '../../src-shared/ipc/commands.ts'
import { isLocked } from '../editor/preview/mode.ts'
import { isDeleted } from '../session/session-ports.ts'
import { drawingModeOf } from './drawing-mode.ts'
import type { Services } from './services.ts'

/** Why what a command needs is not there; null if it is. */
export function missingReason(
  needs: NonNullable<CommandEntry['needs']>,
  services: Pick<Services, 'layout' | 'store' | 'browse' | 'router' | 'workspace'>,
): string | null {
  const { layout, store, browse, router } = services
  if (needs === 'text') return missingReason('note', services) ?? readOnlyReason(services)
  if (needs === 'note') {
    if (layout.get().screen !== 'notes') return t('Open a note first.')
    if (store.get().phase === 'loading') return t('Your notes are still loading.')
    return router.current() === undefined ? t('Open a note first.') : null
  }
  if (browse.get().filter.kind === needs) return null
  return needs === 'tag'
    ? t('Select a tag in the sidebar first.')
    : t('Select a notebook in the sidebar first.')
}

const readingMarkdown: ReadonlySet<CommandId> = new Set<CommandId>([
  'find.here',
  'find.replace',
  'fold.all',
  'fold.none',
  'fold.toggle',
  'link.follow',
  'note.origin',
  'note.property',
  'template.insert',
  'view.outline',
  'view.reading',
  'view.source',
])

export function isMarkdownOnly(command: CommandId): boolean {
  return needsOf(command) === 'text' || readingMarkdown.has(command)
}

/** Why the open note is of the wrong kind for the command; null if it is not. */
export function wrongKindReason(
  command: CommandId,
  workspace: Pick<Services['workspace'], 'editors'>,
): string | null {
  const isForCard = /^format\.(?!.*-view$)/.test(command) && focusedCard() !== null
  return isInDataNote(workspace) && isMarkdownOnly(command) && !isForCard
    ? t('This isn’t available in a canvas or a base.')
    : null
}

/** The editor of a canvas's card, while it has the focus. */
export function focusedCard(): EditorView | null {
  const card = document.activeElement?.closest<HTMLElement>('.canvas-editor')
  return card ? EditorView.findFromDOM(card) : null
}

export function isInDataNote({ editors }: Pick<Services['workspace'], 'editors'>): boolean {
  return editors.session.get()?.summary.get()?.dataKind !== undefined
}

/** Whether a note is open that the list does not have yet: a tentative note that was typed in, or any note at the start. */
export function isNoteComing({
  layout,
  router,
  workspace,
}: Pick<Services, 'layout' | 'router' | 'workspace'>): boolean {
  const session = workspace.editors.session.get()
  if (session === null || layout.get().screen !== 'notes' || router.current()) return false
  const status = session.status.get()
  return !isDeleted(status) && status.problem === null && (session.id !== null || status.unsent > 0)
}

function readOnlyReason({
  router,
  workspace,
}: Pick<Services, 'router' | 'workspace'>): string | null {
  if (router.current()?.trashed) return t('This note is in Trash.')
  if (isInDrawing(workspace)) return t('Show the Markdown to edit this drawing’s text.')
  const state = workspace.editors.editor.get()?.state
  if (!state?.readOnly) return null
  return isLocked(state)
    ? t('This note is read-only.')
    : t('Leave the reading view to edit this note.')
}

/** Brings the open note into view, and leaves the command to the control that watches the pane's `request`. */
export function requestInPane(
  command: CommandId,
  { layout, workspace }: Pick<Services, 'layout' | 'workspace'>,
): void {
  layout.showNotes('main')
  workspace.request.set(command)
}

/** A PDF's tab finds and prints by itself, on the pane's `request`. */
export function isInPdf(): boolean {
  return document.querySelector('.workspace-pane.is-active [data-pdf-page]') !== null
}

/** A drawing undoes and finds by itself, on the pane's `request`. */
export function isInDrawing({ editors }: Services['workspace']): boolean {
  return drawingModeOf(editors.session.get()) === 'drawing'
}
