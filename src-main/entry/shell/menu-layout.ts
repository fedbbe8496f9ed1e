/** Where each item stands in the native menus. */
import { t, tIn } from '../../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../../src-shared/ipc/commands.ts'
import type { ShellItemId } from './shell-items.ts'

/** A menu of so many rows fits a screen of 768 pixels. */
export const menuRowsMax = 15

export interface Submenu {
  readonly id: string
  readonly label: string
  /** A line parts each group from the next. */
  readonly groups: readonly Group[]
}

export type Group = readonly (CommandId | ShellItemId | Submenu)[]

function menu(name: string, label: string, ...groups: readonly Group[]): Submenu {
  return { id: `menu.${name}`, label, groups }
}

export function menuBar(isMac: boolean): readonly Submenu[] {
  const menus = [
    fileMenu(isMac),
    editMenu(),
    noteMenu(),
    formatMenu(),
    viewMenu(),
    goMenu(),
    menu(
      'devices',
      t('Devices'),
      ['devices.open', 'devices.add', 'devices.add-phone'],
      ['go.activity', 'status.details'],
    ),
    windowMenu(isMac),
    menu(
      'help',
      tIn('menu', 'Help'),
      ['help.manual', 'settings.shortcuts'],
      ['data-folder', 'licenses'],
      isMac ? [] : ['about'],
    ),
  ]
  return isMac ? [appMenu(), ...menus] : menus
}

function appMenu(): Submenu {
  return menu(
    'app',
    'Quire',
    ['about'],
    ['settings.open', optionsMenu()],
    ['services'],
    ['hide', 'hide-others', 'unhide'],
    ['quit'],
  )
}

function optionsMenu(): Submenu {
  return menu('desktop', t('Desktop app'), [
    'switch.atLogin',
    'switch.keepsRunning',
    'switch.quickNoteKeys',
    'switch.reminders',
  ])
}

function fileMenu(isMac: boolean): Submenu {
  return menu(
    'file',
    tIn('menu', 'File'),
    [
      'note.new',
      menu(
        'new',
        t('New'),
        ['quick-note', 'template.new', 'drawing.new', 'canvas.new'],
        ['task.add'],
        ['tab.new'],
      ),
      menu(
        'collections',
        t('Collections'),
        ['collections.open', 'collections.new', 'collections.add'],
        ['collections.move-notes', 'collections.copy-notes'],
        ['collections.rename', 'collections.remove'],
        ['encryption.open', 'files.limit'],
      ),
    ],
    isMac ? ['tab.close', 'close-window'] : ['tab.close'],
    [
      menu(
        'import',
        tIn('menu', 'Import'),
        ['files.import', 'files.import-files', 'files.import-folder', 'files.open-folder'],
        ['note.clip'],
        ['files.undo-import'],
      ),
      menu(
        'export',
        tIn('menu', 'Export'),
        ['note.share', 'list.share'],
        ['note.pdf', 'note.word', 'note.html'],
        ['note.export', 'list.export', 'files.export'],
        ['mirror.open'],
      ),
      'note.print',
    ],
    ['go.past', 'backups.open', 'backups.restore', 'assistants.open'],
    isMac ? [] : ['settings.open', optionsMenu()],
    isMac ? ['app.lock'] : ['app.lock', 'quit'],
  )
}

function editMenu(): Submenu {
  return menu(
    'edit',
    tIn('menu', 'Edit'),
    ['edit.undo', 'edit.redo'],
    ['cut', 'copy', 'paste', 'paste-plain', 'select-all'],
    [
      'find.here',
      'find.replace',
      'find.all',
      'find.replace-all',
      'find.deleted',
      menu('search-options', tIn('menu', 'Search options'), ['search.regex', 'pictures.open']),
      menu('searches', tIn('menu', 'Saved searches'), [
        'search.save',
        'search.rename',
        'search.remove',
      ]),
    ],
    ['switch.spelling'],
  )
}

function noteMenu(): Submenu {
  return menu(
    'note',
    tIn('menu', 'Note'),
    ['note.title', 'note.property', 'note.attach'],
    [
      menu(
        'notebook',
        tIn('menu', 'Notebook'),
        ['note.notebook'],
        ['notebook.new', 'notebook.new-inside'],
        ['notebook.pin', 'notebook.rename', 'notebook.remove'],
      ),
      menu('tags', tIn('menu', 'Tags'), ['note.tags'], ['tag.pin', 'tag.rename', 'tag.remove']),
      'note.pin',
      'note.archive',
      'note.duplicate',
      'note.extract',
      'note.merge',
    ],
    [
      'note.link',
      menu('open', tIn('menu', 'Open'), ['tab.detach', 'tab.detach-beside', 'note.window']),
      menu(
        'history',
        tIn('menu', 'History'),
        ['note.history', 'note.origin'],
        ['note.review', 'note.saved'],
      ),
    ],
    [
      'note.trash',
      menu(
        'trash',
        tIn('menu', 'Trash'),
        ['note.restore', 'note.purge'],
        ['list.trash', 'trash.empty', 'deleted-data.open'],
      ),
    ],
  )
}

const marks: Group = [
  'format.bold',
  'format.italic',
  'format.strikethrough',
  'format.highlight',
  'format.code',
  'format.link',
]
const headings: Group = ['format.h1', 'format.h2', 'format.h3']
const lists: Group = ['format.bullets', 'format.numbers', 'format.checklist']
const blocks: Group = ['format.quote', 'format.callout', 'format.code-block']

function formatMenu(): Submenu {
  return menu(
    'format',
    tIn('menu', 'Format'),
    marks,
    [
      menu('heading', tIn('menu', 'Heading'), headings, ['heading.rename']),
      menu('list', tIn('menu', 'List'), lists, ['format.task', 'task.date']),
      ...blocks,
    ],
    [
      insertMenu(),
      menu('sort', t('Sort table'), ['format.sort-ascending', 'format.sort-descending']),
    ],
    ['line.up', 'line.down'],
  )
}

function insertMenu(): Submenu {
  return menu(
    'insert',
    tIn('menu', 'Insert'),
    ['format.table', 'format.footnote', 'format.divider', 'template.insert'],
    ['format.table-view', 'format.cards-view', 'format.board-view', 'format.calendar-view'],
  )
}

/** For the context menu of a note's text. */
export function formatting(): Group {
  return [
    menu('formatting', tIn('menu', 'Format'), marks),
    menu('paragraph', tIn('menu', 'Paragraph'), headings, lists, blocks),
    insertMenu(),
    'note.extract',
  ]
}

function viewMenu(): Submenu {
  return menu(
    'view',
    tIn('menu', 'View'),
    ['app.commands'],
    [
      'view.reading',
      'view.source',
      menu('folding', tIn('menu', 'Folding'), ['fold.toggle'], ['fold.all', 'fold.none']),
    ],
    ['view.sidebar', 'view.list', 'view.outline', 'go.backlinks', 'view.editor'],
    [
      menu('sidebar', t('Sidebar'), ['sidebar.collapse', 'sidebar.customize']),
      menu(
        'notes',
        tIn('menu', 'Note list'),
        ['sort.edited', 'sort.created', 'sort.title', 'sort.relevance'],
        ['sort.reverse'],
        ['view.compact'],
      ),
      'look.appearance',
      'settings.language',
    ],
    [
      menu('zoom', tIn('menu', 'Zoom'), ['zoom-in', 'zoom-in-unshifted', 'zoom-out', 'zoom-reset']),
      'full-screen',
    ],
  )
}

function goMenu(): Submenu {
  return menu(
    'go',
    tIn('menu', 'Go'),
    ['go.back', 'go.forward'],
    ['note.switch', 'link.follow'],
    [
      'go.today',
      'go.week',
      menu('daily', t('Daily notes'), ['go.day-before', 'go.day-after']),
      'go.calendar',
    ],
    ['show.all', 'show.pinned', 'show.archive', 'show.trash'],
    ['go.tasks', 'files.list', menu('graph', tIn('menu', 'Graph'), ['go.neighbours', 'go.graph'])],
  )
}

function windowMenu(isMac: boolean): Submenu {
  return menu(
    'window',
    tIn('menu', 'Window'),
    isMac ? ['minimize', 'zoom-window'] : ['minimize', 'close-window'],
    ['tab.next', 'tab.previous', 'tab.close-others', 'tab.reopen'],
    ['tab.split', 'tab.move', 'pane.next', 'pane.previous'],
    isMac ? ['front'] : [],
  )
}
