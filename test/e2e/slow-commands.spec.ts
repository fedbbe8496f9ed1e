/**
 * Runs every command of the table on a slow device, and types at once. What is typed early must arrive intact where keys go once
 * loading has finished, and no other note may change. `SEED=7` tries other delays, `COMMAND=note.new` one command.
 * A run that is scaled down tries a selection of the commands.
 */
import { expect, type Page } from '@playwright/test'
import { type CommandId, commands, entryOf } from '../../src-shared/ipc/commands.ts'
import { scaledList } from '../support/volume.ts'
import { refetchLateCode, test } from './support/device-fixture.ts'
import { press } from './support/open-note.ts'
import { addTextConflict } from './support/sample-history.ts'
import { seed, slowDown } from './support/slow-device.ts'
import type { TestDevice } from './support/test-device.ts'
import { never } from './support/window-proxy.ts'

refetchLateCode()

/** No note has any of these letters. The first are typed at once, the next while things arrive, and the last when all is there. */
const parts = { early: 'QZJ', during: 'XQJZ', late: 'ZZ' }
const marker = parts.early + parts.during + parts.late
const markerLetters = /[QZJX]/

const notes = [
  { title: 'Plan', body: 'See [[Fresh]]', notebook: 'Work', tags: ['soon'], age: 1 },
  { title: 'Bread', body: 'rye', notebook: 'Work', age: 2 },
  { title: 'Meeting', body: 'agenda: ', notebook: 'Templates', age: 3 },
  { title: '2001-01-01', body: 'past', age: 4 },
  { title: '2999-01-01', body: 'future', age: 5 },
  { title: 'Old', body: 'gone', trashed: true, age: 6 },
]

interface Case {
  /** Brings the window into a state in which the command can run. It starts with the cursor at the end of "Plan". */
  readonly prepare?: (page: Page, device: TestDevice) => Promise<unknown>
  /** Typed between the command and the marker. */
  readonly answers?: string
  /** The title of the note that gets the marker, or the name of the field. Absent: wherever the last keys go. */
  readonly place?: RegExp
}

async function choose(page: Page, label: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.insertText(label)
  const option = page.getByRole('dialog').getByRole('option', { selected: true })
  await expect(option, 'the command can run: else its case needs `prepare`').toContainText(label)
}

async function run(page: Page, id: CommandId): Promise<void> {
  await choose(page, entryOf(id).label)
  await page.keyboard.press('Enter')
}

async function goTo(page: Page, title: string, key = 'Enter'): Promise<void> {
  await page.keyboard.press('ControlOrMeta+p')
  await page.keyboard.insertText(title)
  await page.keyboard.press(key)
  await expect(page).toHaveTitle(new RegExp(title))
  await expect(page.locator('.cm-content:focus')).toBeVisible()
}

const inSecondTab = (page: Page) => goTo(page, 'Bread', 'ControlOrMeta+Enter')
const inSidebar = (name: RegExp) => (page: Page) =>
  page.locator('[data-pane="sidebar"]').getByRole('button', { name }).first().click()
const searching = (page: Page) => page.getByRole('searchbox').fill('rye')
const inSavedSearch = async (page: Page): Promise<void> => {
  await searching(page)
  await run(page, 'search.save')
  await page.keyboard.press('Enter')
}
const inTrash = async (page: Page): Promise<void> => {
  await run(page, 'show.trash')
  await page.getByRole('option', { name: /^Old/ }).click()
  await expect(page.getByText('This note is in Trash.')).toBeVisible()
}

/** A command without a row here is run too, with the default of each field. */
const cases: { readonly [Id in CommandId]?: Case } = {
  'note.new': { place: /^note QZJ/ },
  'tab.new': { answers: 'Bread\n', place: /^note Bread$/ },
  'template.new': { answers: 'Meeting\nMonday\n', place: /^note Monday$/ },
  'template.insert': { answers: 'Meeting\n', place: /^note Plan$/ },
  'go.today': { place: /^note 20[2-9]/ },
  'go.week': { place: /^note 20\d\d-W/ },
  'go.day-before': { place: /^note 2001/ },
  'go.day-after': { place: /^note 2999/ },
  'note.switch': { answers: 'Bread\n', place: /^note Bread$/ },
  'note.duplicate': { place: /^note Plan./ },
  'note.extract': { prepare: (page) => press(page, 'Shift+Home'), place: /^field Title/ },
  'note.merge': { answers: 'Bread\n', place: /^note Bread$/ },
  'note.trash': { place: /^note Bread$/ },
  'note.archive': { place: /^note Bread$/ },
  'link.follow': { prepare: (page) => press(page, 'ArrowLeft'), place: /^note Fresh$/ },
  'find.here': { place: /^field Find/ },
  'find.all': { place: /^field Search all notes/ },
  'find.deleted': { place: /^field/ },
  'note.clip': { place: /^field Web address/ },
  'note.title': { place: /^field Title/ },
  'heading.rename': {
    prepare: (page) => page.keyboard.type('\n## Tools'),
    place: /^field Heading/,
  },
  'task.add': { place: /^field Task/ },
  'task.date': { place: /^field Date in words/ },
  'note.tags': { place: /^field New tag/ },
  'note.property': { place: /^field/ },
  'tab.close': { prepare: inSecondTab, place: /^note Plan$/ },
  'tab.close-others': { prepare: inSecondTab, place: /^note Bread$/ },
  'tab.next': { prepare: inSecondTab, place: /^note Plan$/ },
  'tab.previous': { prepare: inSecondTab, place: /^note Plan$/ },
  'tab.move': { prepare: inSecondTab, place: /^note Bread$/ },
  'tab.reopen': {
    prepare: (page) => inSecondTab(page).then(() => run(page, 'tab.close')),
    place: /^note Bread$/,
  },
  'go.back': { prepare: (page) => goTo(page, 'Bread'), place: /^note Plan$/ },
  'go.forward': {
    prepare: (page) => goTo(page, 'Bread').then(() => run(page, 'go.back')),
    place: /^note Bread$/,
  },
  'search.save': { prepare: searching, place: /^field Name/ },
  'search.rename': { prepare: inSavedSearch, place: /^field Name/ },
  'notebook.new-inside': { prepare: inSidebar(/^Work/), place: /^field/ },
  'notebook.rename': { prepare: inSidebar(/^Work/), place: /^field/ },
  'tag.rename': { prepare: inSidebar(/soon/), place: /^field/ },
  'note.purge': { prepare: inTrash },
  'note.review': {
    prepare: async (page, device) => {
      await device.addDevice('Desktop')
      await addTextConflict(device, { title: 'Shopping' })
      await expect(page.getByRole('option', { name: /^Shopping/ })).toBeVisible()
      await goTo(page, 'Shopping')
    },
  },
  'files.undo-import': {
    prepare: async (page) => {
      const file = { name: 'Soup.md', mimeType: 'text/markdown', buffer: Buffer.from('leek') }
      await page.getByLabel('Files to import').setInputFiles(file)
      await page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).click()
      await page.getByRole('button', { name: 'Done' }).click()
    },
  },
}

/** Commands that leave the focus where it is, or hand it to the system: a file picker, the printer, another window. */
const notMoving: readonly RegExp[] = [
  /^(?:sort|fold|line|show)\./,
  /^edit\.(?:undo|redo)$/,
  /^format\.(?:bold|italic|strikethrough|highlight|code|link|h\d|bullets|numbers|checklist|quote|callout|code-block|divider|task)$/,
  /^format\.sort-/,
  /^view\.(?:reading|source|sidebar|list|outline|compact)$/,
  /^(?:search|notebook|tag)\.(?:remove|pin|regex)$/,
  /^note\.(?:link|pin|restore|export|pdf|html|print|attach|window)$/,
  /^files\.(?:import-files|import-folder|open-folder|export)$/,
  /^list\.export$/,
  /^sidebar\.collapse$/,
  // A browser has none of these.
  /^collections\./,
  // Only an encrypted device has it: see lock.spec.ts.
  /^app\.lock$/,
]

/** The notes and the fields that have a letter of the marker, each with its text. */
async function placesOfMarker(page: Page, device: TestDevice): Promise<[string, string][]> {
  const inFields = await page.locator('input, textarea').evaluateAll((fields: HTMLInputElement[]) =>
    fields
      .filter((field) => !field.matches('.title-field:not(:focus)'))
      .map((field): [string, string] => {
        const name = field.ariaLabel ?? field.labels?.[0]?.textContent ?? field.placeholder
        return [`field ${name}`, field.value]
      }),
  )
  const inNotes = await Promise.all(
    (await device.notes()).map(
      async ({ id, title }): Promise<[string, string]> => [`note ${title}`, await device.text(id)],
    ),
  )
  return [...inFields, ...inNotes].filter(([, text]) => markerLetters.test(text))
}

/** Resolves when the page has asked for nothing and kept its focus over some frames. */
async function settled(page: Page, device: TestDevice): Promise<void> {
  const state = async (): Promise<string> => {
    const focused = await page.evaluate(async () => {
      for (let frame = 0; frame < 10; frame++) await new Promise(requestAnimationFrame)
      return document.activeElement?.className
    })
    return `${focused} ${device.proxy.requests('notes/open').length}`
  }
  await expect.poll(async () => new Set([await state(), await state()]).size).toBe(1)
  await expect(page.locator('.held-keys')).toHaveCount(0)
}

async function tryCommand(page: Page, device: TestDevice, id: CommandId): Promise<void> {
  const { prepare, answers = '', place } = cases[id] ?? {}
  await device.addAll(notes)
  // A busy machine is never idle, so dialogs load when they are needed.
  await page.addInitScript(() => Object.assign(window, { requestIdleCallback: () => 0 }))
  await page.goto(device.open)
  await page.locator('.cm-content[contenteditable="true"]').focus()
  await press(page, 'ControlOrMeta+End')
  await prepare?.(page, device)
  const before = await Promise.all(
    (await device.notes()).map(async (note) => ({ ...note, text: await device.text(note.id) })),
  )
  if (id !== 'app.commands') await choose(page, labels[id] ?? entryOf(id).label)

  const slow = slowDown(device, id)
  await page.keyboard.press(id === 'app.commands' ? 'ControlOrMeta+k' : 'Enter')
  await page.keyboard.type(answers + parts.early)
  await page.keyboard.type(parts.during, { delay: 300 })
  await slow.recover()
  await settled(page, device)
  await page.keyboard.type(parts.late)

  // A field for a date takes no letters, and they must then reach no other place.
  const takesText = await page.evaluate(() =>
    document.activeElement?.matches(':read-write:not([type="date"])'),
  )
  const expected = [place === undefined ? expect.anything() : expect.stringMatching(place), marker]
  const found = async () =>
    (await placesOfMarker(page, device)).map(([name, text]) => [
      name,
      text.includes(marker) ? text.replace(/[^QZJX]/g, '') : text,
    ])
  await expect.poll(found).toEqual(takesText || place !== undefined ? [expected] : [])
  const mayChange = entryOf(id).needs === 'text' || id === 'note.property' ? 'Plan' : null
  for (const { id: note, title, text } of before) {
    const now = await device.text(note)
    if (!now.includes(marker) && title !== mayChange) expect(now, title).toBe(text)
  }
}

/** Where the palette does not show the table's label. */
const labels: { readonly [Id in CommandId]?: string } = { 'note.archive': 'Archive' }

const moving = commands
  .map(({ id }) => id)
  .filter((id) => !notMoving.some((pattern) => pattern.test(id)))
const named = process.env.COMMAND?.split(',')
const tried = named === undefined ? scaledList(moving) : moving.filter((id) => named.includes(id))

for (const id of tried) {
  test(`keys typed at once follow ${id} (seed ${seed})`, ({ page, device }) =>
    tryCommand(page, device, id))
}

test('keys typed after a command are offered if the device stops responding before it ends', async ({
  page,
  device,
}) => {
  await device.addAll(notes)
  await page.goto(device.open)
  await page.locator('.cm-content[contenteditable="true"]').focus()
  const requested = new Promise<void>((resolve) => {
    device.proxy.responses['links/text'] = async () => {
      resolve()
      await page
        .getByText(/isn’t responding/)
        .first()
        .waitFor()
      return undefined
    }
  })
  await run(page, 'template.new')
  await page.keyboard.type(`Meeting\nMonday\n${marker}`)
  await requested
  device.proxy.responses['status/alive'] = never

  await expect(page.getByRole('dialog', { name: 'Typed text' })).toBeVisible()
  expect(await placesOfMarker(page, device)).toEqual([['field Typed text', marker]])
  expect(device.proxy.requests('notes/create')).toEqual([])
})
