/** Renames of notebooks and tags that a kill interrupts, and their progress. */
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { LinkIndex } from '../../../src-main/core/link-index/link-index.ts'
import { BulkRenames } from '../../../src-main/core/notes/renaming/bulk-renames.ts'
import { renameJobsMax } from '../../../src-main/core/notes/renaming/rename-job.ts'
import { RenameLog } from '../../../src-main/core/notes/renaming/rename-log.ts'
import { ViewSpecRenames } from '../../../src-main/features/views/view-spec-renames.ts'
import { applied, errorOf, Household, until, value, wait } from '../../app/support/devices.ts'
import { linksOn, notesOn } from '../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  vi.restoreAllMocks()
  await house.close()
  house = new Household()
})

async function start() {
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  const create = async (note) => applied(await device.notes.create(note, wait)).id
  const plan = await create({ title: 'Plan', notebook: 'Work', tags: ['trip'] })
  const home = await create({ title: 'Home', body: '[[Work/Plan]] #trip #idea' })
  const shown = async (on) => {
    const [{ notebook, tags }] = await notesOn(on).summaries([plan])
    return [notebook, tags.join(), await linksOn(on).text(home)]
  }
  return { dir, device, shown }
}

function signal() {
  let resolve = (): void => undefined
  const promise = new Promise<void>((settle) => {
    resolve = settle
  })
  return { promise, resolve }
}

/** Stops the next call of the method until `resume`. */
function pauseAt(prototype, method: string) {
  const reached = signal()
  const resumed = signal()
  const original = prototype[method]
  vi.spyOn(prototype, method).mockImplementationOnce(async function (...args) {
    reached.resolve()
    await resumed.promise
    return original.apply(this, args)
  })
  return { reached: reached.promise, resume: resumed.resolve }
}

function pauseWhenSaved() {
  const resumed = signal()
  const { update } = RenameLog.prototype
  vi.spyOn(RenameLog.prototype, 'update').mockImplementation(async function (...args) {
    const isStored = await update.apply(this, args)
    if (this.jobs[0]?.stage === 'saved') await resumed.promise
    return isStored
  })
  return { resume: resumed.resolve }
}

/** The data directory as a kill would leave it now. */
async function killed(dir: string): Promise<string> {
  const copy = await house.newDir()
  const isKept = (path: string) => !/^lock|\.tmp$/.test(basename(path))
  cpSync(dir, copy, { recursive: true, filter: isKept })
  return copy
}

async function finished(device): Promise<void> {
  const { renames, links } = await device.member()
  await links.settled()
  await until('the commit', async () => {
    return !renames.isRenaming && (await device.status()).outbox.pending === 0
  })
  await until('the jobs to end', () => renames.log.jobs.every(({ stage }) => stage === 'done'))
}

const steps = [
  ['reading the links', LinkIndex.prototype, 'read'],
  ['storing the plan', ViewSpecRenames.prototype, 'plan'],
  ['moving the notes', BulkRenames.prototype, 'rename'],
  ['rewriting the texts', RenameLog.prototype, 'updateEntry'],
] as const

// A rename into its own tree shows if any part of it is made twice.
const changes = [
  ['notebook', 'Work', 'Work/Old', ['Work/Old', 'trip', '[[Work/Old/Plan]] #trip #idea']],
  ['tag', 'trip', 'trip/old', ['Work', 'trip/old', '[[Work/Plan]] #trip/old #idea']],
  ['tag', 'idea', 'idea/old', ['Work', 'trip', '[[Work/Plan]] #trip #idea/old']],
] as const

for (const [step, prototype, method] of steps) {
  test.each(changes)(
    `a start finishes the rename of the %s %s that was killed before ${step}`,
    async (what, from, to, expected) => {
      const { dir, device, shown } = await start()
      const { reached, resume } = pauseAt(prototype, method)
      const renaming = notesOn(device).renameAll({ what, from, to }, wait)
      await reached
      const copy = await killed(dir)
      resume()
      value(await renaming)
      expect(await shown(device)).toEqual(expected)
      const restarted = await house.start('Laptop', copy)
      await finished(restarted)
      expect(await shown(restarted)).toEqual(expected)
    },
  )
}

test('a quit leaves the rename to the next start, where a new one waits for it', async () => {
  const { dir, device, shown } = await start()
  const { reached, resume } = pauseAt(LinkIndex.prototype, 'read')
  const renaming = notesOn(device).renameAll({ what: 'notebook', from: 'Work', to: 'Job' }, wait)
  await reached
  const { self } = await device.member()
  const stopping = house.stop(device)
  await until('the quit', () => self.isClosed)
  resume()
  await stopping
  expect((await renaming).ok).toBe(false)
  const restarted = await house.start('Laptop', dir)
  value(await notesOn(restarted).renameAll({ what: 'notebook', from: 'Job', to: 'Firm' }, wait))
  expect(await shown(restarted)).toEqual(['Firm', 'trip', '[[Firm/Plan]] #trip #idea'])
})

test('a rename that was refused is not made at the next start', async () => {
  const { dir, device, shown } = await start()
  const before = await shown(device)
  const rename = (what, from, to) => notesOn(device).renameAll({ what, from, to }, wait)
  expect(errorOf(await rename('tag', 'trip', 'two words')).kind).toBe('does-not-fit')
  expect((await device.member()).renames.log.jobs).toEqual([])
  const obstacle = join(dir, 'renames/2.json')
  mkdirSync(obstacle)
  expect(errorOf(await rename('notebook', 'Work', 'Job')).message).toContain('Nothing was renamed')
  await house.stop(device)
  rmSync(obstacle, { recursive: true })
  const restarted = await house.start('Laptop', dir)
  await finished(restarted)
  expect(await shown(restarted)).toEqual(before)
})

test('stored requests of version 1 are carried out in their order', async () => {
  const { dir, device, shown } = await start()
  await house.stop(device)
  const items = [
    { id: '00000000000000a1', what: 'notebook', from: 'Work', to: 'Job' },
    { id: '00000000000000a2', what: 'notebook', from: 'Job', to: 'Firm' },
  ]
  mkdirSync(join(dir, 'names'), { recursive: true })
  writeFileSync(join(dir, 'names/rename-requests.json'), JSON.stringify({ version: 1, items }))
  const restarted = await house.start('Laptop', dir)
  await finished(restarted)
  expect(await shown(restarted)).toEqual(['Firm', 'trip', '[[Firm/Plan]] #trip #idea'])
})

test('at most `renameJobsMax` renames wait for their plan', async () => {
  const { links, renames } = await (await house.start('Laptop')).member()
  const add = () => links.allRenames.rename({ what: 'tag', from: 'a', to: 'b' }, wait)
  const added = await Promise.all(Array.from({ length: renameJobsMax + 1 }, add))
  expect(added.filter(({ ok }) => !ok)).toMatchObject([{ error: { kind: 'not-now' } }])
  expect(renames.recent).toHaveLength(renameJobsMax)
})

test.each(changes)('the status has the progress of the %s %s', async (what, from, to) => {
  const { device } = await start()
  const pauses = [
    [0, pauseAt(LinkIndex.prototype, 'read')],
    [50, pauseAt(ViewSpecRenames.prototype, 'plan')],
    [100, pauseWhenSaved()],
  ] as const
  let status = null
  device.subscribe(({ event }) => (status = event), ['status'])
  const renaming = notesOn(device).renameAll({ what, from, to }, wait)
  for (const [percent, { resume }] of pauses) {
    await until(`${percent} %`, () => status?.renaming?.percent === percent)
    expect(status.renaming).toEqual({ what, from, to, percent })
    resume()
  }
  value(await renaming)
  await until('the end', () => status.renaming === undefined)
})
