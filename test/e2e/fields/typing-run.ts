import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { readText } from '../../../src-main/entry/launch/read-text.ts'
import type { NewNote, NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed } from '../../support/volume.ts'
import type { TestDevice } from '../support/test-device.ts'
import type { Field } from './fields.ts'

/** A device, as far as these tests need one. */
export interface Notes {
  add(note: NewNote & Pick<Field, 'dataKind'>): Promise<string>
  /** Each by `describeNote`. */
  all(): Promise<readonly string[]>
}

export interface Case {
  readonly field: Field
  /** Null for the quick note. */
  readonly note: string | null
  readonly words: string
}

const vocabulary = ['milk', 'Küche', 'roof', '厨房', 'Anna', 'garden']

export function describeNote(note: Pick<NoteSummary, 'title' | 'tags'>, text: string): string {
  return `title=${note.title}\ntags=${note.tags.join()}\n${text}\n`
}

export function notesOf(device: TestDevice): Notes {
  const describe = async (note: NoteSummary) => describeNote(note, await device.text(note.id))
  return {
    add: (note) => device.add(note),
    all: async () => Promise.all((await device.notes()).map(describe)),
  }
}

/** Adds a note for each field. `SEED` decides the order of the fields, and their words. */
export async function addCases(notes: Notes, fields: readonly Field[]): Promise<Case[]> {
  const random = seededRandom(firstSeed())
  const word = () => vocabulary[random.below(vocabulary.length)]
  const cases: Case[] = []
  for (const [index, field] of fields.entries()) {
    const tag = `job${index}`
    const number = `${index + 10}${100_000 + random.below(900_000)}`
    const body = field.body?.(tag)
    if (body?.includes(tag))
      await notes.add({ body: `---\ntags: [${tag}]\nstatus: open\n---\nFix the sink.` })
    const note =
      body === undefined
        ? null
        : await notes.add({ title: `My ${field.name}`, body, dataKind: field.dataKind })
    const words = field.isNumber ? number : `${word()}-${number.slice(0, 3)}`
    cases.splice(random.below(cases.length + 1), 0, { field, note, words })
  }
  return cases
}

export async function showNote(page: Page, id: string, title: string): Promise<void> {
  await page.evaluate((hash) => location.assign(hash), `#note=${id}`)
  await expect(page.getByLabel('Title', { exact: true })).toHaveValue(title)
}

export async function typeWords(page: Page, { field, words }: Case): Promise<void> {
  await field.enter(page)
  await page.keyboard.type(words)
}

/** The names of the cases that fail the check, so that one run reports them all. */
function expectAll(
  what: string,
  cases: readonly Case[],
  read: () => Promise<readonly string[]>,
  holds: (each: Case, texts: readonly string[]) => boolean,
): Promise<void> {
  const failing = async () => {
    const texts = await read()
    return cases.filter((each) => !holds(each, texts)).map(({ field }) => field.name)
  }
  return expect.configure({ soft: true }).poll(failing, what).toEqual([])
}

const countIn = (texts: readonly string[], part: string): number =>
  texts.filter((text) => text.includes(part)).length

export function expectSaved(notes: Notes, cases: readonly Case[]): Promise<void> {
  return expectAll('saved once', cases, notes.all, ({ field, words }, texts) => {
    return countIn(texts, field.saved(words)) === 1
  })
}

export function expectNotApplied(notes: Notes, cases: readonly Case[]): Promise<void> {
  return expectAll('not applied', cases, notes.all, ({ words }, texts) => !countIn(texts, words))
}

export function storedDrafts(dataDir: string): string[] {
  const dir = join(dataDir, 'drafts')
  const names = existsSync(dir) ? readdirSync(dir).filter((name) => name.endsWith('.json')) : []
  return names.flatMap((name) => readText(join(dir, name)) ?? [])
}

export function expectStored(dataDir: string, cases: readonly Case[]): Promise<void> {
  const read = async () => storedDrafts(dataDir)
  return expectAll('stored', cases, read, ({ words }, texts) => countIn(texts, words) === 1)
}

export const offerIn = (page: Page) => page.locator('.offer')

/** Expects an offer of exactly these drafts, and saves each. */
export async function acceptOffers(
  page: Page,
  cases: readonly Pick<Case, 'words'>[],
): Promise<void> {
  await expect(offerIn(page)).toBeVisible()
  await offerIn(page).getByRole('button', { name: 'Show' }).click()
  const dialog = page.getByRole('dialog')
  const offered: string[] = []
  for (let left = cases.length; left > 0; left--) {
    await expect(dialog.getByRole('textbox')).toHaveCount(left)
    offered.push(await dialog.getByRole('textbox').first().inputValue())
    await dialog.getByRole('button', { name: 'Save', exact: true }).first().click()
  }
  await expect(dialog).toHaveCount(0)
  await expect(offerIn(page)).toHaveCount(0)
  expect(offered.sort()).toEqual(cases.map(({ words }) => words).sort())
}
