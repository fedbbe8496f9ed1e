import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { ZipFile } from 'yazl'
import { HeadlessDevice, type StatusBody, until } from '../support/headless-device.ts'
import { seededRandom } from '../support/seeded-random.ts'
import { scaled } from '../support/volume.ts'
import { Failures, type TortureOptions, type TortureResult } from './torture.ts'

/** How often the joiner is killed, by the number of notes that it brings. */
const momentsOf = {
  short: { 0: scaled(2), 300: scaled(2) },
  full: { 0: 200, 300: 200, 5000: 20 },
  long: { 0: 400, 300: 400, 5000: 40 },
} as const
/** Generous, because the machine may be busy; but something that never happens is still a failure. */
const patienceMs = 120_000

type Titles = ReadonlyMap<string, string>

/**
 * Kills a joiner at moments spread over the whole join, and restarts it. Afterwards there are one or two groups, each can commit or
 * advises what to do, and every acknowledged note is there.
 */
export async function tortureJoining(options: TortureOptions): Promise<TortureResult> {
  const { seed, effort, print, moments } = options
  const scene = new Scene(mkdtempSync(join(tmpdir(), 'quire-joining-')))
  const random = seededRandom(seed)
  const failures = new Failures()
  const counts = { moments: 0, 'one group': 0, 'two groups': 0, stuck: 0, lost: 0 }
  try {
    for (const [notes, max] of Object.entries(momentsOf[effort])) {
      const many = moments ?? max
      const spec = await scene.specimen(Number(notes))
      const wholeMs = await scene.wholeJoining(spec)
      print(`${notes} notes: a joining takes ${Math.round(wholeMs)} ms; ${many} moments`)
      for (let at = 0; at < many; at++) {
        const ms = ((at + random.below(1_000) / 1_000) / many) * wholeMs
        const { groups, stuck, lost } = await scene.kill(spec, ms)
        counts.moments += 1
        counts[groups === 1 ? 'one group' : 'two groups'] += 1
        counts.stuck += stuck.length
        counts.lost += lost.length
        for (const message of [...stuck, ...lost]) {
          failures.add(`killed after ${Math.round(ms)} ms, ${notes} notes: ${message}`)
        }
        const verdict = `${groups} group(s), stuck: ${stuck.length}, lost: ${lost.length}`
        print(`${notes} notes, killed after ${Math.round(ms)} ms: ${verdict}`)
      }
    }
    return { counts, failures: failures.shown }
  } finally {
    await scene.close()
  }
}

/** The directory of a device that is alone, closed; and its notes. */
interface Specimen {
  readonly dir: string
  readonly titles: Titles
}

interface Outcome {
  readonly groups: 1 | 2
  /** Where somebody could not go on, and was not told how. */
  readonly stuck: readonly string[]
  readonly lost: readonly string[]
}

class Scene {
  readonly #folder: string
  /** Those that run. */
  #devices: readonly HeadlessDevice[] = []
  #pairs = 0
  #written = 0

  constructor(folder: string) {
    this.#folder = folder
  }

  async specimen(notes: number): Promise<Specimen> {
    const dir = join(this.#folder, `specimen-${notes}`)
    const device = await new HeadlessDevice('New', dir).start()
    this.#devices = [device]
    if (notes > 0) await importNotes(device, notes)
    const titles = await titlesOf(device)
    await device.end('SIGTERM')
    return { dir, titles }
  }

  /** From the code to two voters, undisturbed: the time over which the moments are spread. */
  async wholeJoining(spec: Specimen): Promise<number> {
    const [host, joiner] = await this.#two(spec)
    const begun = performance.now()
    await add(host, joiner)
    await until('two voters', async () => votersOf(await statusOf(host)) === 2, patienceMs)
    const ms = performance.now() - begun
    await this.#end([host, joiner])
    return ms
  }

  async kill(spec: Specimen, ms: number): Promise<Outcome> {
    const [host, joiner] = await this.#two(spec)
    const stuck: string[] = []
    const expected = new Map(spec.titles)
    const adding = add(host, joiner).catch(() => undefined) // of a joining that is cut short no answer counts
    await wait(ms)
    await joiner.end('SIGKILL')
    const there = await this.#write(host)
    if (typeof there === 'string') stuck.push(`while the newcomer is away ${there}`)
    await joiner.start()
    // Whichever group it is in now, what is written here comes along.
    const here = await this.#write(joiner)
    if (typeof here === 'string') stuck.push(`started again ${here}`)
    else expected.set(...here)
    const isOver = async () => isSettled(await statusOf(host), await statusOf(joiner), joiner)
    await until('an end', isOver, patienceMs).catch(() => stuck.push('it comes to no end'))
    const statuses = await Promise.all([host, joiner].map(statusOf))
    const groups = new Set(statuses.map(({ cluster }) => cluster.id)).size === 1 ? 1 : 2
    if (stuck.length > 0) stuck.push(statuses.map(({ sentence }) => sentence).join(' / '))
    const both = typeof there === 'string' ? [] : [there]
    const lost = [
      ...(await missing(host, groups === 1 ? new Map([...expected, ...both]) : new Map(both))),
      ...(await missing(joiner, groups === 1 ? new Map([...expected, ...both]) : expected)),
    ]
    await this.#end([host, joiner])
    await adding
    return { groups, stuck, lost }
  }

  async close(): Promise<void> {
    await Promise.all(this.#devices.map((device) => device.end('SIGKILL')))
    rmSync(this.#folder, { recursive: true, force: true })
  }

  /** A device that is alone, and another one with the specimen's notes. */
  async #two(spec: Specimen): Promise<[HeadlessDevice, HeadlessDevice]> {
    const at = ++this.#pairs
    cpSync(spec.dir, join(this.#folder, `new-${at}`), { recursive: true })
    const host = new HeadlessDevice('Host', join(this.#folder, `host-${at}`))
    const joiner = new HeadlessDevice('New', join(this.#folder, `new-${at}`))
    this.#devices = [host, joiner]
    await Promise.all([host.start(), joiner.start()])
    return [host, joiner]
  }

  async #end(devices: readonly HeadlessDevice[]): Promise<void> {
    await Promise.all(devices.map((device) => device.end('SIGKILL')))
    for (const { dataDir } of devices) rmSync(dataDir, { recursive: true, force: true })
  }

  /** Id and title of a note that was taken. Else what the device says, where it neither agrees nor names a way out. */
  async #write(device: HeadlessDevice): Promise<[string, string] | string> {
    const body = `written ${++this.#written}`
    let note: [string, string] | null = null
    let printed = 'nothing'
    const isGood = async (): Promise<boolean> => {
      if (note === null) {
        const path = '/v1/notes?wait=0'
        const response = await device.call<{ id: string; detail?: string }>('POST', path, { body })
        printed = response.body.detail ?? ''
        if (response.status !== 201 && response.status !== 202) return false // it changes groups just now
        note = [response.body.id, body]
      }
      const { cluster, sentence } = await statusOf(device)
      printed = sentence
      return cluster.leaderId !== null || (/wake/.test(sentence) && /Recover/.test(sentence))
    }
    await until('a way on', isGood, patienceMs).catch(() => {
      note = null
    })
    return note ?? `${device.name} says: ${printed}`
  }
}

async function add(host: HeadlessDevice, joiner: HeadlessDevice): Promise<void> {
  const code = await joiner.call('POST', '/v1/pairing')
  await host.call('POST', '/v1/devices', { ...code.body, notes: 'bring' })
}

/** Whether both devices are in sync in one group, or are in two groups with nothing pending between them. */
function isSettled(host: Standing, joiner: Standing, device: HeadlessDevice): boolean {
  const canAgree = host.cluster.leaderId !== null && joiner.cluster.leaderId !== null
  if (!canAgree || host.outbox.pending + joiner.outbox.pending > 0) return false
  if (host.cluster.id === joiner.cluster.id) {
    return host.cluster.appliedIndex === joiner.cluster.appliedIndex
  }
  return !existsSync(join(device.dataDir, 'joining', 'invitation.json'))
}

type Standing = Omit<StatusBody, 'cluster'> & {
  readonly cluster: StatusBody['cluster'] & { readonly id: string }
}

async function statusOf(device: HeadlessDevice): Promise<Standing> {
  return (await device.call<Standing>('GET', '/v1/status')).body
}

function votersOf({ members }: Standing): number {
  return members.filter(({ role, removed }) => role === 'voter' && !removed).length
}

async function titlesOf(device: HeadlessDevice): Promise<Titles> {
  const { body } = await device.call<{ notes: { id: string; title: string }[] }>(
    'GET',
    '/v1/notes?limit=10000',
  )
  return new Map(body.notes.map(({ id, title }) => [id, title]))
}

async function missing(device: HeadlessDevice, expected: Titles): Promise<string[]> {
  const there = await titlesOf(device)
  const lost = [...expected].filter(([id, title]) => there.get(id) !== title)
  return lost.map(([id, title]) => `“${title}” (${id}) is not on ${device.name}`)
}

async function importNotes(device: HeadlessDevice, notes: number): Promise<void> {
  const zip = new ZipFile()
  for (let at = 0; at < notes; at++) {
    zip.addBuffer(Buffer.from(`Note ${at}\nwith a few words of its own.\n`), `${at}.md`)
  }
  zip.end()
  const parts: Buffer[] = []
  for await (const part of zip.outputStream) parts.push(part as Buffer)
  const headers = {
    authorization: `Bearer ${device.apiFile().token}`,
    'content-type': 'application/zip',
  }
  const body = new Uint8Array(Buffer.concat(parts))
  const { status } = await device.call('POST', '/v1/import', undefined, { body, headers })
  if (status !== 200) throw new Error(`the import answered ${status}`)
}
