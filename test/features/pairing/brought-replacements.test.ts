/** Two devices go on in groups of their own, and one or both replace an attachment. Then one joins the other. */
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'

type Step = 'replace' | 'back' | 'rename' | 'trash' | 'restore'

interface Story {
  /** Before the split. */
  readonly both?: readonly Step[]
  readonly group?: readonly Step[]
  readonly joiner?: readonly Step[]
  /** What every link to the file opens after the join. */
  readonly opens: string
  /** The other contents outside the trash. */
  readonly beside?: readonly string[]
}

const stories: Record<string, Story> = {
  a: { group: ['replace'], opens: 'a.png: group 0' },
  b: { both: ['replace'], group: ['replace', 'replace'], opens: 'b.png: group 1' },
  c: { group: ['replace', 'rename'], opens: 'c-group.png: group 0' },
  d: { group: ['rename', 'replace'], opens: 'd-group.png: group 1' },
  e: { group: ['replace', 'trash'], opens: 'e.png: group 0 (trashed)' },
  f: { group: ['replace'], joiner: ['trash'], opens: 'f.png: group 0' },
  g: { group: ['replace'], joiner: ['rename'], opens: 'g-joiner.png: group 0' },
  h: { both: ['replace'], group: ['back'], opens: 'h.png: first' },
  i: { joiner: ['replace'], opens: 'i.png: joiner 0' },
  j: { both: ['replace'], joiner: ['replace', 'replace'], opens: 'j.png: joiner 1' },
  k: { joiner: ['replace', 'rename'], opens: 'k-joiner.png: joiner 0' },
  l: { joiner: ['rename', 'replace'], opens: 'l-joiner.png: joiner 1' },
  m: { joiner: ['replace', 'trash'], opens: 'm.png: joiner 0 (trashed)' },
  n: { group: ['trash'], joiner: ['replace'], opens: 'n.png: joiner 0' },
  o: { group: ['rename'], joiner: ['replace'], opens: 'o-group.png: joiner 0' },
  p: { both: ['replace'], joiner: ['back'], opens: 'p.png: first' },
  q: { group: ['replace'], joiner: ['replace'], opens: 'q.png: joiner 0', beside: ['group 0'] },
  r: {
    both: ['replace'],
    group: ['replace'],
    joiner: ['back'],
    opens: 'r.png: first',
    beside: ['group 0'],
  },
  s: { group: ['replace'], joiner: ['replace', 'trash'], opens: 's.png: group 0' },
  t: { group: ['replace'], joiner: ['trash', 'restore'], opens: 't.png: group 0' },
}
const names = Object.keys(stories)
const house = new Household()
const written = new Set<string>()
const notes: string[] = []
let host: Device
let joiner: Device

const committed = (device) =>
  until('all is committed', async () => !(await device.member()).attachments.pending.hasAny)

async function put(device, path: string, content: string) {
  written.add(content)
  value(await device.files.put(path, [Buffer.from(content)], wait, true))
}

async function act(device, side: 'both' | 'group' | 'joiner') {
  for (const name of names) {
    let path = `${name}.png`
    for (const [number, step] of (stories[name][side] ?? []).entries()) {
      if (step === 'replace') await put(device, path, `${name} ${side} ${number}`)
      else if (step === 'back') await put(device, path, `${name} first`)
      else if (step === 'rename') {
        const to = `${name}-${side}.png`
        value(await run(device, 'files/rename', { path, to, queue: true }))
        path = to
      } else value(await device.files.mark(path, step === 'trash' ? 'trashed' : 'active'))
    }
  }
  await committed(device)
}

async function alone(name: string, dataDir: string) {
  const device = await house.start(name, dataDir)
  value(await device.group.recover(name))
  return device
}

async function contentOf({ path }): Promise<string> {
  const opened = value(await joiner.files.open(path))
  return String(await buffer(opened.stream(0, opened.info.size)))
}

beforeAll(async () => {
  const dirOfA = await house.newDir()
  const dirOfB = await house.newDir()
  const a = await house.start('A', dirOfA)
  const b = await house.start('B', dirOfB)
  await house.pair(a, b)
  await house.settled([a, b])
  for (const name of names) await put(a, `${name}.png`, `${name} first`)
  await act(a, 'both')
  const links = names.map((name) => `![](${name}.png)\n\n`).join('')
  for (const title of ['Edited', 'Untouched'])
    notes.push(applied(await a.notes.create({ body: `${title}\n\n${links}` }, wait)).id)
  await until('B has the notes', () => textOf(b, notes[1]))
  const hasAll = async (device) => (await device.member()).attachments.here.size === written.size
  await until('B has the bytes', () => hasAll(b))
  await Promise.all([house.stop(a), house.stop(b)])

  const home = await alone('A', dirOfA)
  await act(home, 'group')
  await house.stop(home)
  joiner = await alone('B', dirOfB)
  await act(joiner, 'joiner')
  const body = `${await textOf(joiner, notes[0])}A word\n`
  applied(await joiner.notes.putText(notes[0], { body, baseRev: null }, wait))
  host = await house.start('A', dirOfA)
  await house.pair(host, joiner, true)
  await committed(joiner)
  await until('B has all bytes', () => hasAll(joiner))
  await until('all is sent', async () => (await joiner.status()).outbox.pending === 0)
}, 120_000)
afterAll(() => house.close())

test.each(names)('[E25] links open the replacement, and no content is lost: %s', async (name) => {
  const { opens, beside = [] } = stories[name]
  const describe = async (file) =>
    `${file.path}: ${(await contentOf(file)).slice(2)}${file.isTrashed ? ' (trashed)' : ''}`
  const opened = async (note: string) => {
    const [, link] = new RegExp(`\\((${name}.*)\\)`).exec(await textOf(joiner, note))
    const [file] = await run(joiner, 'files/look', { note, links: [link] })
    return file && describe(file)
  }
  for (const note of notes) await expect.poll(() => opened(note)).toBe(opens)

  const all = await joiner.files.list({ note: null, unused: null })
  const files = all.filter(({ path }) => path.startsWith(name))
  const isOwn = (content: string) => content.startsWith(name)
  expect(new Set(await Promise.all(files.map(contentOf)))).toEqual(
    new Set([...written].filter(isOwn)),
  )
  const others = files.filter(({ path, isTrashed }) => !isTrashed && !opens.startsWith(path))
  expect(await Promise.all(others.map(contentOf))).toEqual(beside.map((each) => `${name} ${each}`))
})

test('Activity names the conflict copies on both devices', async () => {
  const files = await joiner.files.list({ note: null, unused: null })
  const copies = files.map(({ path }) => path).filter((path) => path.includes('(conflict'))
  expect(copies).toHaveLength(2)
  const reported = async (device) => {
    const { events } = await device.activity.list()
    const twice = events.filter(({ kind }) => kind === 'file-name-taken')
    return twice.flatMap(({ reason, path }) => (reason === 'file-changed' ? path : [])).sort()
  }
  for (const device of [host, joiner])
    await expect.poll(() => reported(device), { timeout: wait.ms }).toEqual(copies.toSorted())
})
