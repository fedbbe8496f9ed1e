import { keyLiesOpen } from '../../src-main/shell/key-ring.ts'
import { deviceStates } from './device-states.ts'
import { settingsStates } from './settings-states.ts'
import { command, fill, fillWith, openNote, reveal, type State } from './state-actions.ts'
import { giveHistory } from './support/fake-history.ts'
import {
  groups,
  manyNotes,
  mergedShopping,
  renamed,
  shoppingHistory,
  someNotes,
} from './support/worlds.ts'
import { writingStates } from './writing-states.ts'

export const states: readonly State[] = [
  { name: 'first-run', group: groups.firstRun, isEmpty: true },
  { name: 'notes', set: fill },
  { name: 'list', set: fill, pane: 'list' },
  { name: 'sidebar', set: fill, pane: 'sidebar' },
  {
    name: 'alone',
    group: groups.alone,
    set: (main) => fillWith(main, { state: 'saved', holders: 1, members: 1 }),
  },
  {
    name: 'one-asleep',
    group: groups.oneAsleep,
    set: (main) => fillWith(main, { state: 'safe', holders: 2, members: 3 }),
  },
  {
    name: 'no-majority',
    group: groups.noMajority,
    set: (main) => {
      fill(main)
      const [first, , third] = main.notes.all.values()
      for (const note of [first, third]) {
        if (note === undefined) continue
        Object.assign(note, { durability: { state: 'saved', holders: 1, members: 3 }, pending: 2 })
        note.updatedAt = new Date(Date.now() - 64 * 60_000).toISOString()
      }
    },
  },
  { name: 'removed', group: groups.removed, set: fill },
  { name: 'disk-full', group: groups.diskFull, set: fill },
  { name: 'version-behind', group: groups.versionBehind, set: fill },
  { name: 'repairing', group: groups.repairing, set: fill },
  {
    name: 'badge-explained',
    set: fill,
    go: async (page) => {
      await openNote(page, 'Garden, spring')
      await page.keyboard.press('Control+s')
    },
  },
  {
    name: 'typed-elsewhere',
    set: fill,
    go: async (page, main) => {
      await openNote(page, 'Talk')
      await page.locator('.cm-content').waitFor()
      const [, , , , talk] = main.notes.all.values()
      if (talk === undefined) throw new Error('the talk is missing')
      main.notes.changeElsewhere(
        talk.id,
        '22',
        talk.text.length,
        talk.text.length,
        '\n\nEnd where it began.',
      )
      await page.getByText('Being edited on Desktop').waitFor()
    },
  },
  {
    name: 'open-elsewhere',
    set: fill,
    go: async (page, main) => {
      await openNote(page, 'Talk')
      await page.locator('.cm-content').waitFor()
      const [, , , , talk] = main.notes.all.values()
      const opened = talk === undefined ? null : main.notes.open(talk.id)
      if (talk === undefined || opened?.ok !== true) throw new Error('the talk is missing')
      const { version } = opened.value
      const there = (id: string, name: string, anchor: number, head: number) => {
        return { id, name, note: talk.id, version, cursors: [{ anchor, head }] }
      }
      const present = [there('22', 'Desktop', 40, 40), there('33', 'ThinkPad', 60, 84)]
      main.setPresence({ present })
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
    set: (main) => {
      fill(main)
      main.notes.add({ body: 'Seeds', notebook: 'Garden/Beds', age: 3 })
      main.notes.add({ body: 'Invoice', notebook: 'Work', age: 4 })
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
    name: 'from-elsewhere',
    set: (main) => {
      const tags = ['Big Plans', 'food', 'größe', 'travel', 'house', 'letters', 'to read', 'later']
      const matter = '---\ntitle: Plans\nup: [[A]], [[B]]\ntags:\n  - Big Plans\n---\n\n'
      const body = `${matter}# Plans\n\n1. one\n   - two\n\nשלום עולם, this line is Hebrew.\n`
      main.notes.add({ body, tags, title: 'Plans', notebook: 'Garden/Beds' })
    },
    pane: 'main',
  },
  {
    name: 'icon',
    set: (main) => {
      fill(main)
      main.notes.add({ body: 'שלוש ביצים', title: 'עוגה', icon: 'א' })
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
    go: async (page, main) => {
      main.notes.purge([...main.notes.all.keys()])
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
    set: (main) => {
      for (const note of someNotes) if (note.trashed !== true) main.notes.add(note)
    },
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
    go: async (page, main) => {
      await openNote(page, 'Garden, spring')
      await page.locator('.cm-content').waitFor()
      const garden = [...main.notes.all.values()][3]
      if (garden !== undefined) main.notes.purge([garden.id])
    },
  },
  {
    name: 'many-notes',
    set: (main) => {
      for (const note of manyNotes(10_000)) main.notes.add(note)
    },
  },
  {
    name: 'starting',
    set: (main) => {
      main.answers['notes/list'] = () => new Promise(() => {})
      main.answers['status/get'] = () => new Promise(() => {})
    },
    isEmpty: true,
  },
  {
    name: 'lost',
    set: fill,
    go: async (page, main) => {
      await reveal(page, 'main')
      main.cut()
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
  ...writingStates,
  ...settingsStates,
  {
    name: 'key-open',
    group: { ...groups.allHere, caution: keyLiesOpen.text, cautionI18n: keyLiesOpen },
    set: fill,
  },
  { name: 'details', set: fill, go: (page) => command(page, 'details') },
  { name: 'palette', set: fill, go: (page) => page.keyboard.press('Control+k') },
  {
    name: 'switcher',
    set: fill,
    go: async (page) => {
      await page.keyboard.press('Control+p')
      await page.getByRole('combobox').fill('re')
    },
  },
  {
    name: 'find',
    set: fill,
    go: async (page) => {
      await openNote(page, 'Sourdough')
      await page.locator('.cm-content').click()
      await page.keyboard.press('Control+f')
      await page.keyboard.type('flour')
    },
  },
  {
    name: 'importing',
    set: (main) => {
      fill(main)
      main.answers['imports/start'] = () => new Promise(() => {})
      main.answers['imports/progress'] = () => ({ done: 390, total: 812 })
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
        { name: 'holiday.jpg', mimeType: 'image/jpeg', buffer: Buffer.from('no') },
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
      await openNote(page, 'Bicycle')
      await command(page, 'move to trash')
      await page.getByText('Moved to Trash.').waitFor()
    },
  },
  {
    name: 'history',
    set: (main) => {
      fill(main)
      giveHistory(main, shoppingHistory, [])
    },
    go: async (page) => {
      await openNote(page, 'Sourdough')
      await command(page, 'history')
      await page.locator('.version-text .cm-changedText').first().waitFor()
    },
  },
  {
    name: 'history-sitting',
    set: (main) => {
      fill(main)
      giveHistory(main, shoppingHistory, [])
    },
    go: async (page) => {
      await openNote(page, 'Sourdough')
      await command(page, 'history')
      await page.getByRole('listbox', { name: 'Versions' }).press('End')
      await page.getByRole('slider').press('ArrowLeft')
      await page.getByText('Version 1 of 2').waitFor()
    },
  },
  {
    name: 'history-against-now',
    set: (main) => {
      fill(main)
      giveHistory(main, shoppingHistory, [])
    },
    go: async (page) => {
      await openNote(page, 'Sourdough')
      await command(page, 'history')
      await page.getByRole('listbox', { name: 'Versions' }).press('ArrowDown')
      await page.getByRole('button', { name: 'Compare with current' }).click()
      await page.getByRole('button', { name: 'Restore this part' }).first().waitFor()
    },
  },
  {
    name: 'not-saved',
    set: (main) => {
      fill(main)
      main.answers['notes/push'] = () => new Promise(() => {})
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
    set: (main) => {
      fill(main)
      giveHistory(main, shoppingHistory, [])
    },
    go: async (page) => {
      await openNote(page, 'Sourdough')
      await command(page, 'history')
      await page.getByRole('listbox', { name: 'Versions' }).press('ArrowDown')
      await page.getByRole('button', { name: 'Delete older versions…' }).click()
      await page.getByText('This can’t be undone.').waitFor()
    },
  },
  {
    name: 'history-first-version',
    set: (main) => {
      fill(main)
      giveHistory(main, shoppingHistory, [])
    },
    go: async (page) => {
      await openNote(page, 'Sourdough')
      await command(page, 'history')
      await page.getByRole('listbox', { name: 'Versions' }).press('End')
      await page.getByText('9 min ago').waitFor()
    },
  },
  {
    name: 'merged-apart',
    set: (main) => {
      fill(main)
      giveHistory(main, shoppingHistory, mergedShopping)
    },
    go: async (page) => {
      await openNote(page, 'Sourdough')
      await page.getByText('2 conflicts between two devices.').waitFor()
    },
  },
  {
    name: 'review',
    set: (main) => {
      fill(main)
      giveHistory(main, shoppingHistory, mergedShopping)
    },
    go: async (page) => {
      await openNote(page, 'Sourdough')
      await page.getByRole('button', { name: 'Review' }).click()
      await page.getByRole('button', { name: 'Keep both' }).waitFor()
    },
  },
  {
    name: 'review-edit',
    set: (main) => {
      fill(main)
      giveHistory(main, shoppingHistory, mergedShopping)
    },
    go: async (page) => {
      await openNote(page, 'Sourdough')
      await page.getByRole('button', { name: 'Review' }).click()
      await page
        .getByRole('group', { name: 'Conflict 1' })
        .getByRole('radio', { name: 'Edit' })
        .check()
    },
  },
  {
    name: 'review-title',
    set: (main) => {
      fill(main)
      giveHistory(main, shoppingHistory, renamed)
    },
    go: async (page) => {
      await openNote(page, 'Sourdough')
      await page.getByRole('button', { name: 'Review' }).click()
    },
  },
]
