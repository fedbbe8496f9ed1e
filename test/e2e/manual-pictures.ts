/** The pictures of the manual. Each state becomes `docs/NAME.png`. */
import type { Page } from '@playwright/test'
import { addDays, localTimeOf } from '../../src-shared/time/local-time.ts'
import { zipOf } from '../features/import/exports.ts'
import type { BrowserPhone } from './phone/support/browser-phone.ts'
import { fill, openNote, type State } from './state-actions.ts'
import { states } from './states.ts'
import { someNotes } from './support/sample-library.ts'
import { sampleVault } from './support/sample-vault.ts'
import { shelf } from './support/sample-views.ts'
import type { SampleNote, TestDevice } from './support/test-device.ts'

export interface Picture extends State {
  /** Selects the part of the page that is shown; absent: all of it. */
  readonly part?: string
  /** Instead of `go`: each leads a paired phone to a screen. The screens stand side by side. */
  readonly onPhone?: readonly ((phone: BrowserPhone) => Promise<void>)[]
}

const dialog = 'dialog[open]'
const main = '[data-pane="main"]'

function designed(name: string): State {
  const state = states.find((each) => each.name === name)
  if (state === undefined) throw new Error(`there is no state “${name}”`)
  return state
}

const fillAnd = (notes: readonly SampleNote[]) => async (device: TestDevice) => {
  // A bare system has no font for emoji.
  await device.addAll(someNotes.map(({ icon: _, ...note }) => note))
  await device.addAll(notes)
  await device.synced()
}

const click = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).first().click()

const orchard: readonly SampleNote[] = [
  {
    body: '# Quince\n\nPlanted in 2019 by the north wall, next to the [[Plum tree]]. Prune it before the buds show, as in [[Garden, spring]].',
    notebook: 'House',
  },
  {
    body: '# Plum tree\n\nIt shades the [[Quince]] until noon. The fruit goes into [[Plum tart]].',
  },
  { body: '# Autumn jam\n\nBoil the [[Quince]] slowly, with one lemon.', age: 300 },
  { body: '# Plum tart\n\nA spoon of [[Autumn jam]] makes the glaze.', age: 400 },
]

const trip: SampleNote = {
  body: `---
place: Bergen
leaving: 2027-05-14
booked: true
---
# A weekend on the coast

We take the **early ferry**, and ==the cabin is ours from noon==. See [[Packing for the coast]].

- [x] Book the cabin
- [ ] Ask Mira about the car

If it rains on Sunday, we go to the aquarium`,
}

const dayIn = (days: number): string => addDays(localTimeOf(new Date()).date, days)

const chores: SampleNote = {
  body: `# House and garden

- [ ] Paint the fence due: ${dayIn(-3)}
- [ ] Water the quince due: ${dayIn(5)} 09:00
`,
}

const books: readonly SampleNote[] = [
  ['Piranesi', 'Susanna Clarke', 2020, 'Planned', 'Fantasy'],
  ['Middlemarch', 'George Eliot', 1871, 'Planned', 'Classic'],
  ['The Peregrine', 'J. A. Baker', 1967, 'Reading', 'Nature'],
  ['Solaris', 'Stanisław Lem', 1961, 'Reading', 'Science fiction'],
  ['Dune', 'Frank Herbert', 1965, 'Finished', 'Science fiction'],
  ['A Wizard of Earthsea', 'Ursula K. Le Guin', 1968, 'Finished', 'Fantasy'],
].map(([title, author, year, status, genre]) => ({
  body: `---\nauthor: ${author}\nyear: ${year}\nstatus: ${status}\ngenres: [${genre}]\ntags: [book]\n---\n# ${title}\n`,
  age: 60,
}))

function shelfPicture(name: string, view: readonly string[]): Picture {
  return {
    name,
    isAlone: true,
    part: '.base',
    set: (device) => device.addAll([...books, { body: shelf(view) }]),
    go: async (page) => {
      await page.keyboard.press('ControlOrMeta+2')
      await page.locator('.rows').getByText('Solaris').waitFor()
    },
  }
}

export const pictures: readonly Picture[] = [
  {
    name: 'writing',
    part: main,
    set: fillAnd([trip]),
    go: async (page) => {
      await openNote(page, 'A weekend on the coast')
      await page.locator('.cm-content').press('ControlOrMeta+End')
      await page.keyboard.press('ControlOrMeta+Shift+ArrowLeft')
      await page.getByRole('button', { name: /^Bold/ }).waitFor()
    },
  },
  {
    name: 'links',
    set: fillAnd(orchard),
    go: async (page) => {
      await page.getByRole('option', { name: /^Quince/ }).click()
      await page.keyboard.press('ControlOrMeta+2')
      await click(page, '2 backlinks')
      await click(page, 'Graph of this note')
      await page.locator('canvas').waitFor()
    },
  },
  {
    name: 'tasks',
    isAlone: true,
    part: main,
    set: (device) => device.addAll([chores]),
    go: async (page) => {
      await page.locator('.task-chip').last().click()
      await page.getByLabel('Repeat').selectOption('Every week')
    },
  },
  { ...designed('switcher'), name: 'organizing', set: fillAnd(orchard) },
  { ...designed('pdfs-found'), name: 'search', part: '[data-pane="list"]' },
  { ...designed('history'), part: dialog },
  { ...designed('review'), name: 'conflicts', part: dialog },
  { ...designed('attachments'), isAlone: true, part: main },
  shelfPicture('views', ['type: table', 'order: [file.name, author, year, status]']),
  shelfPicture('board', [
    'type: board',
    'order: [file.name, author, genres]',
    'groupBy: {property: status, direction: ASC}',
    'groupOrder: [Planned, Reading, Finished]',
  ]),
  designed('devices'),
  {
    name: 'import',
    isAlone: true,
    part: dialog,
    set: fill,
    go: async (page) => {
      const buffer = Buffer.from(zipOf(sampleVault))
      await page
        .getByLabel('Files to import')
        .setInputFiles({ name: 'Vault.zip', mimeType: 'application/zip', buffer })
      await page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).waitFor()
    },
  },
  { ...designed('settings-appearance'), name: 'settings', part: dialog },
  {
    name: 'phone',
    set: fillAnd([{ body: trip.body?.replace(/^---[^#]*/, '') }]),
    onPhone: [
      async (phone) => {
        await click(phone.page, 'OK')
        await phone.row('A weekend on the coast').waitFor()
      },
      async (phone) => {
        await phone.goOffline()
        await phone.openNote('A weekend on the coast')
        await phone.type(' instead.')
        await phone.badge.getByText('Only on this phone').waitFor()
      },
    ],
  },
]
