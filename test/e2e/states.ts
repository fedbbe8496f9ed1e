import {
  diskFailures,
  divergenceFailure,
  failureText,
  outdated,
} from '../../src-main/core/cluster/failure.ts'
import { keyLiesOpen } from '../../src-main/entry/shell/key-ring.ts'
import { textField } from '../../src-shared/i18n/fields.ts'
import { value } from '../app/support/devices.ts'
import { activityStates } from './activity-states.ts'
import { deviceStates } from './device-states.ts'
import { historyQuestionStates } from './history-question-states.ts'
import { listStates } from './list-states.ts'
import { pdfSearchStates } from './pdf-search-states.ts'
import { pdfStates } from './pdf-states.ts'
import { settingsStates } from './settings-states.ts'
import { sidebarStates } from './sidebar-states.ts'
import {
  command,
  fill,
  getRemoved,
  idOf,
  loseMajority,
  openNote,
  reveal,
  type State,
} from './state-actions.ts'
import { groupStatus, groups, threeMembers } from './support/group-statuses.ts'
import {
  addHistory,
  addLateConflict,
  addTextConflict,
  addTitleConflict,
  shoppingHistory,
  twoChanges,
} from './support/sample-history.ts'
import { manyNotes, someNotes } from './support/sample-library.ts'
import type { TestDevice } from './support/test-device.ts'
import { never } from './support/window-proxy.ts'
import { viewLayoutStates } from './view-layout-states.ts'
import { viewToolbarStates } from './view-toolbar-states.ts'
import { writingStates } from './writing-states.ts'

const failing = (failure: typeof outdated) =>
  groupStatus(threeMembers, { trouble: failureText(failure) ?? undefined })

/** The usual notes, and a newer one. */
const fillAnd = (add: (device: TestDevice) => Promise<unknown>) => async (device: TestDevice) => {
  await fill(device)
  await add(device)
}

const withHistory = fillAnd((device) => addHistory(device, shoppingHistory))

export const states: readonly State[] = [
  { name: 'first-run', isAlone: true, isEmpty: true },
  { name: 'notes', set: fill },
  { name: 'list', set: fill, pane: 'list' },
  ...listStates,
  ...viewLayoutStates,
  ...viewToolbarStates,
  ...pdfSearchStates,
  ...pdfStates,
  { name: 'sidebar', set: fill, pane: 'sidebar' },
  { name: 'alone', isAlone: true, set: fill },
  {
    name: 'one-asleep',
    set: async (device) => {
      await device.member('ThinkPad').stop()
      await fill(device)
    },
    go: (page) => page.getByText('ThinkPad is offline').first().waitFor({ state: 'attached' }),
    pane: 'main',
  },
  { name: 'no-majority', set: loseMajority },
  { name: 'long-apart', status: groups.longApart, set: fill, pane: 'sidebar' },
  { name: 'removed', set: getRemoved },
  { name: 'disk-full', status: failing(diskFailures.full), set: fill },
  { name: 'version-behind', status: failing(outdated), set: fill },
  {
    name: 'repairing',
    status: failing(divergenceFailure({ kind: 'outvoted', others: [] }, String)),
    set: fill,
  },
  {
    name: 'badge-explained',
    set: fill,
    go: async (page) => {
      await openNote(page, 'Garden, spring')
      await page.keyboard.press('ControlOrMeta+s')
    },
  },
  {
    name: 'typed-elsewhere',
    set: fill,
    go: async (page, device) => {
      await openNote(page, 'Talk')
      await page.locator('.cm-content').waitFor()
      const id = await idOf(device, 'Talk')
      const { length } = await device.text(id)
      await device.member('Desktop').changeElsewhere(id, length, length, '\n\nEnd where it began.')
      await page.getByText('Being edited on Desktop').waitFor()
    },
  },
  {
    name: 'open-elsewhere',
    set: fill,
    go: async (page, device) => {
      await openNote(page, 'Talk')
      await page.locator('.cm-content').waitFor()
      const id = await idOf(device, 'Talk')
      const cursors = { Desktop: { anchor: 40, head: 40 }, ThinkPad: { anchor: 60, head: 84 } }
      for (const [name, cursor] of Object.entries(cursors)) {
        const { windows } = device.member(name).api
        const { version } = value(await windows.open(id, 'window'))
        windows.reportPresence({ id, version, cursors: [cursor] }, 'window')
      }
      await page.locator('.cm-other-caret').first().waitFor()
    },
  },
  {
    name: 'search',
    set: fill,
    pane: 'list',
    go: async (page) => {
      await page.getByLabel('Search all notes').fill('the')
      await page.locator('mark').first().waitFor()
    },
  },
  {
    name: 'picked',
    set: async (device) => {
      await fill(device)
      await device.add({ body: 'Seeds', notebook: 'Garden/Beds', age: 3 })
      await device.add({ body: 'Invoice', notebook: 'Work', age: 4 })
    },
    pane: 'list',
    go: async (page) => {
      await page
        .getByRole('option')
        .nth(1)
        .click({ modifiers: ['ControlOrMeta'] })
      await page.getByRole('option').nth(1).click({ button: 'right' })
      await page.getByRole('menuitem').first().waitFor()
    },
  },
  {
    name: 'merge-tags',
    set: async (device) => {
      await device.add({ body: 'Plum cake', tags: ['food'] })
      await device.add({ body: 'Bread', tags: ['cooking'], age: 3 })
    },
    go: async (page) => {
      await page.locator('.nav-item[title="food"]').dispatchEvent('contextmenu')
      await page.keyboard.press('Escape')
      await page.keyboard.press('ControlOrMeta+k')
      await page.getByRole('combobox', { name: 'Commands' }).fill('Rename this tag')
      await page.keyboard.press('Enter')
      await page.getByRole('textbox', { name: 'Name' }).fill('cooking')
      await page.getByRole('button', { name: 'Merge' }).waitFor()
    },
  },
  {
    name: 'from-elsewhere',
    set: async (device) => {
      const tags = ['Big Plans', 'food', 'größe', 'travel', 'house', 'letters', 'to read', 'later']
      const matter = '---\ntitle: Plans\nup: [[A]], [[B]]\ntags:\n  - Big Plans\n---\n\n'
      const body = `${matter}# Plans\n\n1. one\n   - two\n\nשלום עולם, this line is Hebrew.\n`
      await device.add({ body, tags, title: 'Plans', notebook: 'Garden/Beds' })
    },
    pane: 'main',
  },
  {
    name: 'icon',
    set: async (device) => {
      await fill(device)
      await device.add({ body: 'שלוש ביצים', title: 'עוגה', icon: 'א' })
    },
    go: async (page) => {
      await openNote(page, 'Garden, spring')
      await page.getByRole('button', { name: /^Icon/ }).click()
    },
  },
  {
    name: 'search-nothing',
    set: fill,
    pane: 'list',
    go: async (page) => {
      await page.getByLabel('Search all notes').fill('marmalade')
      await page.getByText('No results for').waitFor()
    },
  },
  {
    name: 'empty-list',
    set: fill,
    go: async (page, device) => {
      for (const { id } of await device.notes()) await device.purge(id)
      await page.getByText('No notes yet').waitFor({ state: 'attached' })
    },
    pane: 'list',
    isEmpty: true,
  },
  {
    name: 'trash',
    set: fill,
    go: async (page) => {
      await reveal(page, 'sidebar')
      await page.getByRole('button', { name: /^Trash/ }).click()
      await reveal(page, 'list')
      await page.getByRole('option', { name: 'Draft that' }).click()
    },
  },
  {
    name: 'trash-empty',
    set: (device) => device.addAll(someNotes.filter(({ trashed }) => !trashed)),
    go: async (page) => {
      await reveal(page, 'sidebar')
      await page.getByRole('button', { name: /^Trash/ }).click()
    },
    pane: 'list',
  },
  {
    name: 'purge',
    set: fill,
    go: async (page) => {
      await reveal(page, 'sidebar')
      await page.getByRole('button', { name: /^Trash/ }).click()
      await reveal(page, 'list')
      await page.getByRole('option', { name: 'Draft that' }).click()
      await page.getByRole('button', { name: 'Delete permanently…' }).click()
    },
  },
  {
    name: 'deleted-elsewhere',
    set: fill,
    go: async (page, device) => {
      await openNote(page, 'Garden, spring')
      await page.locator('.cm-content').waitFor()
      await device.member('Desktop').purge(await idOf(device, 'Garden'))
    },
  },
  {
    name: 'many-notes',
    isAlone: true,
    set: (device) => device.addAll(manyNotes(10_000)),
  },
  {
    name: 'starting',
    set: async (device) => {
      device.proxy.responses['notes/ids'] = never
      device.proxy.responses['status/get'] = never
    },
    isEmpty: true,
  },
  {
    name: 'lost',
    set: fill,
    go: async (page, device) => {
      await reveal(page, 'main')
      device.proxy.cut()
      await page.getByText('Lost connection to Quire').waitFor()
    },
  },
  {
    name: 'locked',
    set: fill,
    go: async (page) => {
      await page.evaluate(() => sessionStorage.clear())
      await page.reload()
      await page.getByText('Reconnect to Quire').waitFor()
    },
    isEmpty: true,
  },
  ...deviceStates,
  ...activityStates,
  ...historyQuestionStates,
  ...writingStates,
  ...settingsStates,
  ...sidebarStates,
  {
    name: 'key-open',
    status: textField('caution', keyLiesOpen),
    set: fill,
  },
  { name: 'details', set: fill, go: (page) => command(page, 'details') },
  { name: 'palette', set: fill, go: (page) => page.keyboard.press('ControlOrMeta+k') },
  {
    name: 'switcher',
    set: fill,
    go: async (page) => {
      await page.keyboard.press('ControlOrMeta+p')
      await page.getByRole('combobox').fill('re')
    },
  },
  {
    name: 'find',
    set: fill,
    go: async (page) => {
      await openNote(page, 'Sourdough')
      await page.locator('.cm-content').click()
      await page.keyboard.press('ControlOrMeta+f')
      await page.keyboard.type('flour')
    },
  },
  {
    name: 'importing',
    set: async (device) => {
      await fill(device)
      device.proxy.responses['imports/start'] = never
      device.proxy.responses['imports/progress'] = () => ({ done: 390, total: 812 })
    },
    go: async (page) => {
      await page.getByLabel('Files to import').setInputFiles(
        Array.from({ length: 812 }, (_, at) => ({
          name: `note ${at}.md`,
          mimeType: 'text/markdown',
          buffer: Buffer.from(`# Note ${at}`),
        })),
      )
      await page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).click()
      await page.getByText('390 of 812').waitFor()
    },
  },
  {
    name: 'imported',
    set: fill,
    go: async (page) => {
      await page.getByLabel('Files to import').setInputFiles([
        { name: 'one.md', mimeType: 'text/markdown', buffer: Buffer.from('# One') },
        { name: 'two.md', mimeType: 'text/markdown', buffer: Buffer.from('# Two') },
        { name: 'broken.md', mimeType: 'text/markdown', buffer: Buffer.from([0xff, 0xfe, 0x00]) },
      ])
      await page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).click()
      await page.getByText('couldn’t be imported').first().waitFor()
    },
  },
  {
    name: 'undo-notice',
    isBrief: true,
    set: fill,
    go: async (page) => {
      await openNote(page, 'Garden, spring')
      await command(page, 'move to trash')
      await page.getByText('Moved to Trash.').waitFor()
    },
  },
  {
    name: 'history',
    set: withHistory,
    go: async (page) => {
      await openNote(page, 'Saturday')
      await command(page, 'history')
      await page.getByRole('button', { name: 'Changes', exact: true }).click()
      await page.locator('.version-text .cm-changedText').first().waitFor()
    },
  },
  {
    name: 'history-preview',
    set: fillAnd(addLateConflict),
    go: async (page) => {
      await openNote(page, 'Trip to the coast')
      await command(page, 'version history')
      await page.locator('.version-text img').waitFor()
    },
  },
  {
    name: 'history-undoing',
    set: withHistory,
    go: async (page) => {
      await openNote(page, 'Saturday')
      await command(page, 'version history')
      await page.getByRole('option', { name: /Desktop, 1 edit/ }).click()
      await page.getByRole('button', { name: 'Undo this change…' }).click()
      await page.locator('.revert-preview .cm-deletedChunk').first().waitFor()
    },
  },
  {
    name: 'history-undoing-one',
    set: fillAnd((device) => addHistory(device, twoChanges)),
    go: async (page) => {
      await openNote(page, 'We leave on Friday')
      await command(page, 'version history')
      await page.getByRole('slider').waitFor()
      await page.getByRole('button', { name: 'Undo this change…' }).click()
      await page.getByRole('radio', { name: /^All/ }).check()
      await page.locator('.revert-preview .cm-changedLine').first().waitFor()
    },
  },
  {
    name: 'conflict-marks',
    set: fillAnd(addLateConflict),
    go: async (page) => {
      await openNote(page, 'Trip to the coast')
      await page.getByRole('button', { name: 'Review conflict 1' }).waitFor()
    },
  },
  {
    name: 'review-of-mark',
    set: fillAnd(addLateConflict),
    go: async (page) => {
      await openNote(page, 'Trip to the coast')
      await page.getByRole('button', { name: 'Review conflict 1' }).click()
      await page.getByRole('button', { name: 'Keep current text' }).waitFor()
    },
  },
  {
    name: 'history-sitting',
    set: withHistory,
    go: async (page) => {
      await openNote(page, 'Saturday')
      await command(page, 'history')
      await page.getByRole('listbox', { name: 'Versions' }).press('End')
      await page.getByRole('slider').press('ArrowLeft')
      await page.getByText('Version 1 of 2').waitFor()
    },
  },
  {
    name: 'history-against-now',
    set: withHistory,
    go: async (page) => {
      await openNote(page, 'Saturday')
      await command(page, 'history')
      await page.getByRole('listbox', { name: 'Versions' }).press('ArrowDown')
      await page.getByRole('button', { name: 'Compare with current' }).click()
      await page.getByRole('button', { name: 'Restore this part' }).first().waitFor()
    },
  },
  {
    name: 'not-saved',
    set: async (device) => {
      await fill(device)
      device.proxy.responses['notes/push'] = never
    },
    go: async (page) => {
      await openNote(page, 'Bicycle')
      await page.locator('.cm-content').click()
      await page.keyboard.type('The disk takes its time. ')
      await page.getByText('Not saved yet: the disk is busy').waitFor()
    },
  },
  {
    name: 'history-forgetting',
    set: withHistory,
    go: async (page) => {
      await openNote(page, 'Saturday')
      await command(page, 'history')
      await page.getByRole('listbox', { name: 'Versions' }).press('ArrowDown')
      await page.getByRole('button', { name: 'Delete older versions…' }).click()
      await page.getByText('This can’t be undone.').waitFor()
    },
  },
  {
    name: 'history-first-version',
    set: withHistory,
    go: async (page) => {
      await openNote(page, 'Saturday')
      await command(page, 'history')
      await page.getByRole('listbox', { name: 'Versions' }).press('End')
      await page.getByText('Version 2 of 2').waitFor()
    },
  },
  {
    name: 'merged-apart',
    set: fillAnd(addTextConflict),
    go: async (page) => {
      await openNote(page, 'Saturday')
      await page.getByText('2 conflicts between two devices.').waitFor()
    },
  },
  {
    name: 'review',
    set: fillAnd(addTextConflict),
    go: async (page) => {
      await openNote(page, 'Saturday')
      await page.getByRole('button', { name: 'Review', exact: true }).click()
      await page.getByRole('button', { name: 'Keep both' }).waitFor()
    },
  },
  {
    name: 'review-edit',
    set: fillAnd(addTextConflict),
    go: async (page) => {
      await openNote(page, 'Saturday')
      await page.getByRole('button', { name: 'Review', exact: true }).click()
      await page
        .getByRole('group', { name: 'Conflict 1' })
        .getByRole('radio', { name: 'Edit' })
        .check()
    },
  },
  {
    name: 'review-title',
    set: fillAnd(addTitleConflict),
    go: async (page) => {
      await openNote(page, 'Flour, water')
      await page.getByRole('button', { name: 'Review', exact: true }).click()
    },
  },
]
