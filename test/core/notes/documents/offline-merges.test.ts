/** Merges between two real devices: after offline edits, and after identical simultaneous edits. */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { applied, Household, textOf, until, value, wait } from '../../../app/support/devices.ts'
import { scaled } from '../../../support/volume.ts'

const household = new Household()

afterAll(() => household.close())

/** Everyday edits with the results that people want. */
const file = resolve(import.meta.dirname, '../../../shared/merging/cases.json')

interface Case {
  readonly name: string
  readonly base: string
  readonly a: string
  readonly b: string
  readonly is?: readonly string[]
  readonly has?: readonly string[]
  readonly never?: readonly string[]
}

const everyday: readonly Case[] = JSON.parse(readFileSync(file, 'utf8')).cases

const twoDays = ['\n3 May\n- [x] pills\n- [ ] walk\n', '\n4 May\n- [ ] pills\n- [x] walk\n']
const appended: Case = {
  name: 'two appended entries stay whole',
  base: 'Log\n',
  a: `Log\n${twoDays[0]}`,
  b: `Log\n${twoDays[1]}`,
  is: [`Log\n${twoDays.join('')}`, `Log\n${twoDays.toReversed().join('')}`],
}
const cases = [...everyday, appended]

const now = { ms: 0 }

async function put(device: Device, id: string, body: string): Promise<void> {
  value(await device.notes.putText(id, { body, baseRev: null }, now))
}

/** The text of the note where both have it and nothing of it is pending. */
async function committed(devices: readonly Device[], id: string): Promise<string> {
  const found = await until(`the same text of ${id} on both`, async () => {
    const [one, other] = await Promise.all(devices.map((device) => textOf(device, id)))
    return typeof one === 'string' && one === other ? { text: one } : null
  })
  return found.text
}

function isAsExpected({ is, has = [], never = [] }: Case, text: string): boolean {
  if (is !== undefined) return is.includes(text)
  return has.every((part) => text.includes(part)) && !never.some((part) => text.includes(part))
}

test(`${cases.length} everyday cases come out as a person would have merged them`, async () => {
  expect(everyday).toHaveLength(56)
  const dirs = [await household.newDir(), await household.newDir()] as const
  let laptop = await household.start('Laptop', dirs[0])
  let desktop = await household.start('Desktop', dirs[1])
  await household.pair(laptop, desktop)
  await household.settled([laptop, desktop])
  const ids: string[] = []
  for (const { base } of cases)
    ids.push(applied(await laptop.notes.create({ body: base }, wait)).id)
  for (const id of ids)
    await until('the note is on both', () =>
      desktop.notes.read(id, { linearizable: false }).then(({ ok }) => ok),
    )

  await household.stop(desktop)
  for (const [at, { a }] of cases.entries()) await put(laptop, ids[at] as string, a)
  await household.stop(laptop)
  desktop = await household.start('Desktop', dirs[1])
  for (const [at, { b }] of cases.entries()) await put(desktop, ids[at] as string, b)
  laptop = await household.start('Laptop', dirs[0])
  await household.settled([laptop, desktop])

  const wrong: unknown[] = []
  for (const [at, one] of cases.entries()) {
    const text = await committed([laptop, desktop], ids[at] as string)
    if (!isAsExpected(one, text)) wrong.push({ name: one.name, text })
  }
  expect(wrong).toEqual([])
})

test('identical simultaneous replacements on two devices appear once, in each of many rounds', async () => {
  const devices = await household.group('Phone', 'Tablet')
  const [phone, tablet] = devices as [Device, Device]
  for (let round = 0; round < scaled(30); round++) {
    const { id } = applied(
      await phone.notes.create({ body: '- [ ] call Ann\nTotal 120 €\n' }, wait),
    )
    await until('the note is on both', () =>
      tablet.notes.read(id, { linearizable: false }).then(({ ok }) => ok),
    )
    const body = '- [x] call Ann\nTotal 135 €\n'
    await Promise.all(devices.map((device) => put(device, id, body)))
    expect(await committed(devices, id)).toBe(body)
  }
})
