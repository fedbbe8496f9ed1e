import type { Extension, Text } from '@codemirror/state'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandTable } from '../commands/commands.ts'
import { usesVimKeys } from '../editor/view-settings.ts'
import { writingTools } from '../editor/writing-tools.ts'
import { activityFeature } from '../features/activity/feature.ts'
import { assistantsFeature } from '../features/assistants/feature.ts'
import { attachmentSettingsFeature, attachmentsFeature } from '../features/attachments/feature.tsx'
import { backupFeature } from '../features/backup/feature.ts'
import { openRestore } from '../features/backup/restoring/open-restore.tsx'
import { canvasFeature, canvasViewer } from '../features/canvas/feature.tsx'
import type { CardPorts } from '../features/canvas/ports.ts'
import { collectionsFeature } from '../features/collections/feature.ts'
import { openDay } from '../features/daily/daily-actions.ts'
import { dailyFeature } from '../features/daily/feature.tsx'
import { deletedDataFeature } from '../features/deleted-data/feature.ts'
import { devicesFeature } from '../features/devices/feature.ts'
import {
  drawingPainterOf,
  drawingsFeature,
  sceneFileViewer,
} from '../features/drawings/feature.tsx'
import { encryptionFeature } from '../features/encryption/feature.ts'
import { graphFeature } from '../features/graph/feature.tsx'
import { historyFeature } from '../features/history/feature.ts'
import { originsButton } from '../features/history/open-origins.tsx'
import { undoTextAction } from '../features/history/undo-text-action.ts'
import { importFeature, phoneDropFeature } from '../features/import/feature.tsx'
import { linksFeature } from '../features/links/feature.tsx'
import { confirmAddress } from '../features/links/link-dialog.tsx'
import { listFeature } from '../features/list/feature.ts'
import { lockFeature } from '../features/lock/feature.ts'
import { manualFeature } from '../features/manual/feature.tsx'
import { noteFeature } from '../features/note/feature.ts'
import { outlineFeature } from '../features/outline/feature.ts'
import { pdfViewer } from '../features/pdf/viewer.tsx'
import { suggestAccent } from '../features/settings/appearance.ts'
import { settingsFeature } from '../features/settings/feature.tsx'
import { shareFeature } from '../features/share/feature.ts'
import { tasksFeature } from '../features/tasks/feature.tsx'
import { viewPrinter, viewSpecViewer, viewsFeature } from '../features/views/feature.tsx'
import { endsReplacedWord, keyboardBarFeature } from '../features/writing/feature.tsx'
import { isTouch } from '../ui/touch.ts'
import type { Feature } from '../workspace/feature.tsx'
import type { FileViewer } from '../workspace/file-viewer.ts'
import type { Services } from '../workspace/services.ts'

/** Every file named `*.commands.ts` or `*.commands.tsx` exports `commands`, and is found here. */
const commandFiles = import.meta.glob<(services: Services) => CommandTable>(
  '../**/*.commands.{ts,tsx}',
  { eager: true, import: 'commands' },
)

function announceReplacedCells(
  { notices, sessions, workspace }: Services,
  count: number,
  before: Text,
  after: Text,
): void {
  const session = workspace.editors.session.get()
  notices.notify(
    t('Pasted over {count, plural, one {# cell} other {# cells}}.', { count }),
    session?.state.doc === after ? undoTextAction(sessions, session, before, after) : null,
  )
}

function editorsOf(...features: readonly Feature[]): Extension {
  return features.map(({ editor = [] }) => editor)
}

/** Their order is that of their editor extensions, and of their parts in a slot. */
export function createFeatures(services: Services): readonly Feature[] {
  const links = linksFeature(services, (date, where, period) =>
    openDay(services, date, where, period),
  )
  const views = viewsFeature(services)
  const drawings = drawingsFeature(services)
  const tasks = tasksFeature(services, (date, where, period) =>
    openDay(services, date, where, period),
  )
  const { notify } = services.notices
  const onCellsReplaced = (count: number, before: Text, after: Text): void =>
    announceReplacedCells(services, count, before, after)
  const cardPorts: CardPorts = {
    embedders: () => [links.resolving, editorsOf(attachments, views, drawings)],
    editor: (attach) => [
      attachments.inText(attach),
      writingTools({ usesVimKeys, attach, onCellsReplaced, notify }, 'card'),
      links.inText,
      editorsOf(views, drawings, tasks),
      isTouch() ? endsReplacedWord : [],
    ],
    renderPorts: links.renderPorts,
    addFile: (from, file) => attachments.store.add(from, file),
    addEach: (files, add) =>
      services.additions.trackEach(services.workspace.editors.session.get(), files, add),
  }
  /** The kinds of attachment that open in a tab and embed in a note. */
  const viewers: readonly FileViewer[] = [
    viewSpecViewer(services),
    sceneFileViewer(services),
    canvasViewer(services, cardPorts),
    pdfViewer(services, (address) => confirmAddress(services.dialogs, address)),
  ]
  const attachments = attachmentsFeature(services, viewers)
  const { attach } = attachments
  const unlessPhone = (create: () => readonly Feature[]) =>
    services.bridge.shell === 'phone' ? [] : create()
  const features: readonly Feature[] = [
    noteFeature(services),
    listFeature(services),
    attachments,
    {
      editor: writingTools(
        {
          usesVimKeys,
          attach: (files, at) => void attach(files, at),
          onCellsReplaced,
          notify,
        },
        'note',
      ),
    },
    historyFeature,
    ...unlessPhone(() => [{ editor: originsButton(services) }]),
    links,
    views,
    drawings,
    canvasFeature(cardPorts),
    outlineFeature,
    graphFeature,
    tasks,
    dailyFeature(services),
    collectionsFeature(services, suggestAccent),
    ...unlessPhone(() => [
      importFeature(services, attach, (folder) => openRestore(services, { folder })),
      shareFeature(services, {
        embedderOf: (file) => viewers.find(({ shows }) => shows(file)),
        printView: viewPrinter(services),
        paintDrawing: drawingPainterOf(services),
      }),
      devicesFeature(services),
      activityFeature,
      backupFeature(services),
      encryptionFeature(services),
      assistantsFeature,
      attachmentSettingsFeature,
      deletedDataFeature,
      lockFeature(services),
      manualFeature(services),
    ]),
    ...(services.bridge.shell === 'phone' ? [phoneDropFeature(attach)] : []),
    ...(isTouch() ? [keyboardBarFeature(attach)] : []),
    ...Object.values(commandFiles).map((commands) => ({ commands: commands(services) })),
  ]
  const pages = features.flatMap(({ settings = [] }) => settings)
  return [...features, settingsFeature(services, pages)]
}
