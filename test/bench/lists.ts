/** Questions that must not cost more with more notes, and the wait for links and tasks while a long note is parsed. */

import { type DeviceHost, type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { rounded, statsOf } from './editing/stats.ts'
import { buildsBeside, chosenParts, forEachOf, inTurns, noteCounts } from './speed/turns.ts'
import { cpuMsOf, quiet } from './speed/usage.ts'
import { importVault, vaultZip } from './speed/vault.ts'

type Print = (line: object) => void
type Request = readonly [method: string, path: string, body?: object]

const release = 'b384247'
const requestsMin = 9
const requestsMax = 60
const sampleMs = 200

let days = 0
const nextDay = () => new Date(Date.UTC(2030, 0, ++days)).toISOString().slice(0, 10)

const rows: Record<string, () => Request> = {
  'a note by its title': () => ['GET', '/v1/lookup?name=Note%20123'],
  tags: () => ['GET', '/v1/tags'],
  notebooks: () => ['GET', '/v1/notebooks'],
  'today’s note': () => ['POST', '/v1/daily', {}],
  'a new day’s note': () => ['POST', '/v1/daily', { date: nextDay() }],
  'list --limit 100': () => ['GET', '/v1/notes?limit=100'],
  'the first 100 tasks': () => ['GET', '/v1/tasks?limit=100'],
  'the first 100 tasks by date': () => ['GET', '/v1/tasks?limit=100&by=due'],
}

export async function benchLists(print: Print): Promise<void> {
  const builds = await buildsBeside(release)
  for (const part of chosenParts({ growth, longNote })) await part(builds, print)
}

function noteAt(n: number): Buffer {
  const due = `2027-${String((n % 12) + 1).padStart(2, '0')}-${(n % 19) + 10}`
  const tasks = n % 4 === 0 ? `- [ ] Call number ${n} 📅 ${due}\n- [ ] Write\n- [x] Read\n` : ''
  const prose = 'Some words, as people write them. '.repeat(8)
  return Buffer.from(`# Note ${n}\n\n${prose}[[Note ${n >> 1}]] #topic/t${n % 50}\n\n${tasks}`)
}

async function startWith(host: DeviceHost, notes: number) {
  const { device, close } = await startGroup(['Laptop'], host)
  await importVault(device(0), vaultZip(Array.from({ length: notes }, (_, n) => noteAt(n))), notes)
  const { id } = (await device(0).call('POST', '/v1/notes', { body: 'Edited' })).body
  await device(0).call('GET', '/v1/tasks')
  return { device: device(0), edited: `/v1/notes/${id}`, close }
}

async function growth(builds: Record<string, DeviceHost>, print: Print): Promise<void> {
  const sizes = noteCounts([2_000, 20_000])
  const starting = Object.entries(builds).map(async ([name, host]) => [
    name,
    await Promise.all(sizes.map((notes) => startWith(host, notes))),
  ])
  const started = Object.fromEntries(await Promise.all(starting))
  const all = Object.values(started).flat()
  try {
    await quiet(
      all.map(({ device }) => device.pid),
      2_000,
    )
    for (const [job, request] of Object.entries(rows)) {
      for (const isAfterEdit of [false, true]) {
        const medians = await inTurns(started, async (devices) => {
          const ms: number[] = []
          for (const { device, edited } of devices)
            ms.push(await medianCpuMs(device, request, isAfterEdit ? edited : null))
          const bySize = sizes.map((notes, at) => [`cpuMsAt${notes}`, ms[at]])
          return { ...Object.fromEntries(bySize), growth: rounded(ms.at(-1) / ms[0]) }
        })
        print({ job, isAfterEdit, ...medians })
      }
    }
  } finally {
    for (const { close } of all) await close()
  }
}

async function medianCpuMs(device: HeadlessDevice, request: () => Request, edited: string | null) {
  // The first request of its kind sorts all notes once.
  for (let warming = 0; warming < 3; warming++) await device.call(...request())
  const samples: number[] = []
  const end = performance.now() + sampleMs
  while (
    samples.length < requestsMin ||
    (samples.length < requestsMax && performance.now() < end)
  ) {
    if (edited !== null) await device.call('POST', `${edited}/append`, { text: 'more' })
    const before = cpuMsOf([device.pid])
    const { status } = await device.call(...request())
    if (status >= 300) throw new Error(`${request()[1]}: ${status}`)
    samples.push(cpuMsOf([device.pid]) - before)
  }
  return statsOf(samples).p50Ms
}

async function longNote(builds: Record<string, DeviceHost>, print: Print): Promise<void> {
  const line = 'Some *words* with a [[Note 7]] and `code`, as people write them. #tag\n\n'
  const body = `- [ ] Read it\n\n${line.repeat(7_000_000 / line.length)}`
  const waits = await forEachOf(builds, async (host) => {
    const { device, edited, close } = await startWith(host, 200)
    const timed = async (path: string) => {
      const began = performance.now()
      await device.call('GET', path)
      return rounded(performance.now() - began)
    }
    try {
      const { status } = await device.call('POST', '/v1/notes?wait=0', { title: 'Long', body })
      if (status >= 300) throw new Error(`the long note was refused: ${status}`)
      const [linksMs, tasksMs] = await Promise.all([`${edited}/links`, '/v1/tasks'].map(timed))
      const { unreadNotes = [] } = (await device.call('GET', '/v1/tasks')).body
      return { linksMs, tasksMs, unreadNotes: unreadNotes.length }
    } finally {
      await close()
    }
  })
  print({ job: 'while a note of 7 MB is parsed', ...waits })
}
