/** What one edit costs the views that are open. */
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { CatalogFile } from '../../../src-main/features/views/catalog-file.ts'
import { Scope } from '../../../src-main/logic/evaluator/scope.ts'
import { applied, Household, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { budgets } from '../../budgets/budgets.ts'
import { atRest, steppedClock } from '../history/past/support.ts'

const notes = 40
const pageRows = 5
const openViews = [
  {
    source:
      'filters: rating > 3\nviews: [{order: [file.name, rating], sort: [{property: rating}]}]',
  },
  { language: 'dataview', source: 'TABLE rating FROM #book WHERE rating > 3 SORT rating' },
  { language: 'tasks', source: 'not done' },
]
const textOf = (n: number) =>
  `---\nrating: ${n % 5}\n---\nBook ${n}\n\n- [ ] Read it #book\n\nSo far`

const house = new Household()
const ids: string[] = []
let device: Device

beforeAll(async () => {
  device = await house.start('Laptop', undefined, { clock: steppedClock() })
  for (let n = 0; n < notes; n++)
    ids.push(applied(await device.notes.create({ body: textOf(n) }, wait)).id)
})
afterEach(() => vi.restoreAllMocks())
afterAll(() => house.close())

/** Two pages of each, as in a window that is scrolled. */
async function refresh(): Promise<void> {
  await atRest(device)
  for (const view of openViews) {
    for (const offset of [0, pageRows]) {
      const { rows } = await run(device, 'views/query', { ...view, offset, limit: pageRows })
      expect(rows).not.toEqual([])
    }
  }
}

async function costOf(n: number, body: string) {
  await refresh()
  const read = vi.spyOn(CatalogFile.prototype, 'setContent')
  const enter = vi.spyOn(Scope.prototype, 'enter')
  applied(await device.notes.putText(ids[n], { body, baseRev: null }, wait))
  await refresh()
  const byRun = new Map<Scope, Set<unknown>>()
  for (const [at, [file]] of enter.mock.calls.entries()) {
    const scope = enter.mock.contexts[at]
    if (file !== null) byRun.set(scope, (byRun.get(scope) ?? new Set()).add(file))
  }
  const evaluated = [...byRun.values()].reduce((sum, files) => sum + files.size, 0)
  return { read: new Set(read.mock.contexts).size, evaluated }
}

test('after an edit of prose, only the rows on screen are evaluated', async () => {
  const { read, evaluated } = await costOf(4, `${textOf(4)}, so good`)
  expect(read).toBe(budgets.notesReadAfterEdit)
  expect(evaluated).toBeLessThanOrEqual(budgets.notesEvaluatedAfterProseEdit)
})

test('after an edit of a property, each view evaluates the notes once', async () => {
  const { read, evaluated } = await costOf(9, textOf(9).replace('rating: 4', 'rating: 5'))
  expect(read).toBe(budgets.notesReadAfterEdit)
  expect(evaluated).toBeGreaterThan(0)
  expect(evaluated).toBeLessThanOrEqual(budgets.notesEvaluatedAfterPropertyEdit)
})
