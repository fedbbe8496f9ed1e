import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { type StatusBody, until } from '../support/headless-device.ts'
import { seededRandom } from '../support/seeded-random.ts'
import { Chronicle, type Note } from './processes-chronicle.ts'
import { FaultInjector } from './processes-faults.ts'
import { Person } from './processes-people.ts'
import { type Box, Scene } from './processes-scene.ts'
import { Failures, type TortureOptions, type TortureResult } from './torture.ts'

const secondsOf = { short: 6, full: 60, long: 300 } as const
/** Once all is healed, everything must be everywhere within this. */
const restMsMax = 60_000

/**
 * Runs real devices under real faults (kill -9, stopped processes, cut and stalled links, full disks) while users write and read on
 * all of them. At the end every acknowledged write is on all devices exactly once, and the history is linearizable.
 */
export async function tortureProcesses(options: TortureOptions): Promise<TortureResult> {
  const { seed, effort, print, minutes } = options
  const random = seededRandom(seed)
  const failures = new Failures()
  const chronicle = new Chronicle()
  const scene = await Scene.open(['Laptop', 'Desktop', 'NAS'])
  if (!scene.hasDisks) print('full disks are not tried: no small disk can be mounted here')
  const fail = (message: string): void => {
    print(message)
    failures.add(message)
  }
  const injector = new FaultInjector({ scene, random, print, fail })
  const person = (name: string, box: Box): Person =>
    new Person(name, box, { chronicle, random: seededRandom(random.below(2 ** 31)) })
  const readers = scene.boxes.map((box) => person('reader', box))
  const writers = scene.boxes.flatMap((box) => [person('writer', box), person('second', box)])
  try {
    const seconds = minutes === undefined ? secondsOf[effort] : minutes * 60
    await live({ scene, injector, writers, readers }, seconds)
    print('healed')
    await comeToRest(scene, fail)
    for (const id of chronicle.ids) for (const reader of readers) await reader.readNote(id)
    const notes = await Promise.all(scene.boxes.map(notesOf))
    for (const error of unequal(notes)) fail(error)
    const lost = chronicle.lost(notes[0] ?? [])
    for (const message of lost) fail(message)
    const violations = chronicle.violations()
    for (const message of violations) fail(message)
    const { committed, saved, unknown, reads } = chronicle.counts()
    const verdict = `lost: ${lost.length}, linearizable: ${violations.length === 0}`
    print(`${injector.counts.kills} kills, ${committed + saved} acknowledged writes, ${verdict}`)
    return {
      counts: {
        ...injector.counts,
        notes: chronicle.ids.length,
        'linearizable reads': reads,
        'acknowledged writes': committed + saved,
        'of them committed': committed,
        'never answered': unknown,
        lost: lost.length,
        linearizable: violations.length === 0,
      },
      failures: failures.shown,
    }
  } finally {
    const isBad = failures.count > 0
    if (isBad) print(`what was written and told is kept in ${saveEvidence(scene, chronicle)}`)
    await scene.close()
  }
}

interface Actors {
  readonly scene: Scene
  readonly injector: FaultInjector
  readonly writers: readonly Person[]
  readonly readers: readonly Person[]
}

async function live({ scene, injector, writers, readers }: Actors, seconds: number): Promise<void> {
  const people = new AbortController()
  const faultControl = new AbortController()
  const activities = [
    ...writers.map((writer) => writer.write(people.signal)),
    ...readers.map((reader) => reader.read(people.signal)),
  ]
  const befalling = [
    injector.processes(faultControl.signal),
    injector.surroundings(faultControl.signal),
  ]
  await wait(seconds * 1_000)
  faultControl.abort()
  await Promise.all(befalling)
  for (const box of scene.boxes) if (!box.isUp) await box.start()
  people.abort()
  await Promise.all(activities)
}

/** Nothing waits in an outbox, nobody is in trouble, and all have applied the same. */
async function comeToRest(scene: Scene, fail: (message: string) => void): Promise<void> {
  let formatted = ''
  const isAtRest = async (): Promise<boolean> => {
    const statuses = await Promise.all(scene.boxes.map(statusOf))
    formatted = JSON.stringify(
      statuses.map(({ device, cluster, outbox, trouble }) => ({
        device,
        cluster,
        outbox,
        trouble,
      })),
    )
    const isOne = new Set(statuses.map(({ cluster }) => cluster.appliedIndex)).size === 1
    return isOne && statuses.every(({ outbox, trouble }) => outbox.pending === 0 && !trouble)
  }
  await until('rest', isAtRest, restMsMax).catch(() =>
    fail(`they do not come to rest: ${formatted}`),
  )
}

async function statusOf({ device }: Box): Promise<StatusBody & { readonly trouble: unknown }> {
  const { body } = await device.call<StatusBody & { trouble: unknown }>('GET', '/v1/status')
  return body
}

async function notesOf({ device }: Box): Promise<readonly Note[]> {
  const { body } = await device.call<{ notes: Note[] }>('GET', '/v1/notes?limit=10000')
  const notes: Note[] = []
  for (const { id } of body.notes) {
    notes.push((await device.call<Note>('GET', `/v1/notes/${id}`)).body)
  }
  return notes
}

function unequal(devices: readonly (readonly Note[])[]): string[] {
  const [first = [], ...others] = devices.map((notes) =>
    notes.map(({ id, rev, title, body }) => `${id} ${rev} ${title} ${body}`).sort(),
  )
  return others.flatMap((other, at) => {
    const differing = other.filter((note) => !first.includes(note))
    if (differing.length === 0 && other.length === first.length) return []
    return [`device ${at + 2} has ${differing.length} of ${other.length} notes unlike device 1`]
  })
}

/** Before the small disks go away with everything on them. */
function saveEvidence(scene: Scene, chronicle: Chronicle): string {
  const savedDir = `${scene.folder}-kept`
  cpSync(scene.folder, savedDir, { recursive: true, filter: (path) => !path.endsWith('filler') })
  writeFileSync(join(savedDir, 'history.jsonl'), chronicle.dump())
  return savedDir
}
