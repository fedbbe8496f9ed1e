/** What waiting versions cost: for a key, for the start, and at the reunion. Each version replaces a sentence of twelve words. */
import { setTimeout as wait } from 'node:timers/promises'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import { type DeviceHost, type HeadlessDevice, until } from '../../support/headless-device.ts'
import { rounded, statsOf } from '../editing/stats.ts'
import { restartCost } from '../speed/restarts.ts'
import { forEachOf, inTurns, type Named, noteCounts, withRatios } from '../speed/turns.ts'
import { cpuMsOf, meter, quiet } from '../speed/usage.ts'
import {
  createNotes,
  inBatches,
  leaveAlone,
  type StartGroup,
  statusOf,
  withGroups,
} from './groups.ts'
import { type Editor, SocketWindow } from './socket-window.ts'

const versionsOfANote = 2_000
const editsAtStart = 20_000
const sentencesOfANote = 40
const keysOfATurn = 30
/** Between two keys: a quick typist, each of whose keys is saved by itself. */
const keyPauseMs = 60

const words = `morning garden letter window harbor winter coffee ticket bridge market river station
  pencil orange meeting kitchen weekend journey picture evening forest message holiday`.split(/\s+/)

export function sentenceOf(n: number): string {
  const chosen = Array.from({ length: 11 }, (_, at) => words[(n * 7 + at * 5) % words.length])
  return `Entry${n} ${chosen.join(' ')}.`
}

export function noteText(): string {
  const sentences = Array.from({ length: sentencesOfANote }, (_, n) => sentenceOf(n))
  return `# Journal\n\nA plan for Monday.\n\nEntries:\n\n${sentences.join('\n')}\n\nKeys: `
}

/** Replaces the oldest sentence, each time. Resolves to the last one that it has written. */
export async function writeVersions(
  window: SocketWindow,
  editor: Editor,
  count: number,
): Promise<string> {
  for (let n = 0; n < count; n++) {
    const oldest = sentenceOf(n)
    await window.edit(editor, (text) => {
      const from = text.indexOf(oldest)
      const after = text.length - from - oldest.length
      return [from, [oldest.length, sentenceOf(n + sentencesOfANote)], after]
    })
  }
  return sentenceOf(count - 1 + sentencesOfANote)
}

const typedKey = (text: string): Changes => [text.length, [0, 'x']]

/** Resolves to the time until each key was saved. */
async function typeUntil(window: SocketWindow, editor: Editor, isDone: (keys: number) => boolean) {
  const times: number[] = []
  while (!isDone(times.length)) {
    const pressed = performance.now()
    await window.edit(editor, typedKey)
    times.push(performance.now() - pressed)
    await wait(keyPauseMs)
  }
  return times
}

/** Both notes are on one device, which is as warm for the one as for the other. */
export function measureKey(hosts: Named<DeviceHost>): Promise<object> {
  return withGroups(async (start) => {
    const typists = await forEachOf(hosts, async (host) => {
      const group = await start(host)
      const ids = await createNotes(group.device(0), [noteText(), noteText()])
      const device = await leaveAlone(group)
      const window = await SocketWindow.connect(device)
      const none = await window.open(ids[0] ?? '')
      const many = await window.open(ids[1] ?? '')
      await writeVersions(window, many, versionsOfANote)
      await quiet([device.pid])
      const costOf = async (editor: Editor) => {
        const used = meter([device.pid])
        const times = await typeUntil(window, editor, (keys) => keys === keysOfATurn)
        return { ms: statsOf(times).p50Ms, cpuMs: used().cpuMs / keysOfATurn }
      }
      return async () => {
        const without = await costOf(none)
        const withVersions = await costOf(many)
        return {
          waitingEdits: (await statusOf(device)).outbox.pending,
          noneMs: without.ms,
          manyMs: withVersions.ms,
          timesNone: withVersions.ms / without.ms,
          noneCpuMs: without.cpuMs,
          manyCpuMs: withVersions.cpuMs,
          cpuTimesNone: withVersions.cpuMs / without.cpuMs,
        }
      }
    })
    return { part: 'key', versions: versionsOfANote, ...(await inTurns(typists, (turn) => turn())) }
  })
}

export function measureStart(hosts: Named<DeviceHost>): Promise<object> {
  const [notes = 1] = noteCounts([200])
  return withGroups(async (start) => {
    const devices = await forEachOf(hosts, async (host) => {
      const group = await start(host)
      const ids = await createNotes(group.device(0), Array(notes).fill(noteText()))
      const device = await leaveAlone(group)
      const window = await SocketWindow.connect(device)
      await inBatches(ids, async (id) => {
        await writeVersions(window, await window.open(id), Math.ceil(editsAtStart / notes))
      })
      window.close()
      await quiet([device.pid])
      await device.end('SIGTERM')
      return device
    })
    return { part: 'start', edits: editsAtStart, notes, ...(await inTurns(devices, startCost)) }
  })
}

async function startCost(device: HeadlessDevice): Promise<Named<number>> {
  const cost = await restartCost(device)
  const cpuMs = cpuMsOf([device.pid])
  const waitingEdits = (await statusOf(device)).outbox.pending
  await device.end('SIGTERM')
  return { ...cost, cpuMs, waitingEdits }
}

export function measureReunion(hosts: Named<DeviceHost>): Promise<object> {
  return withGroups(async (start) => ({
    part: 'reunion',
    versions: versionsOfANote,
    ...withRatios(await forEachOf(hosts, (host) => reunionCost(start, host))),
  }))
}

/** With a third device the other side's change is committed first, so the versions are what has to be merged. */
async function reunionCost(start: StartGroup, host: DeviceHost): Promise<Named<number>> {
  const group = await start(host, ['Laptop', 'Desktop', 'NAS'])
  const laptop = group.device(0)
  const desktop = group.device(1)
  const [id = ''] = await createNotes(laptop, [noteText()])
  await laptop.end('SIGTERM')
  const body = noteText().replace('Monday', 'Tuesday')
  await until('the other side’s change', async () => {
    return (await desktop.call('PUT', `/v1/notes/${id}`, { body })).status === 200
  })
  for (const other of group.devices.slice(1)) await other.end('SIGTERM')
  await laptop.start()
  const window = await SocketWindow.connect(laptop)
  const editor = await window.open(id)
  const last = await writeVersions(window, editor, versionsOfANote)
  const waitingEdits = (await statusOf(laptop)).outbox.pending
  await quiet([laptop.pid])
  await desktop.start()
  const used = meter([laptop.pid])
  let cost: ReturnType<typeof used> | undefined
  const arrive = async () => {
    await until('the last version to be committed', async () => {
      const path = `/v1/notes/${id}`
      const note = (await desktop.call<{ body: string; pending?: number }>('GET', path)).body
      return !note.pending && note.body.includes(last) && note.body.includes('Tuesday')
    })
    cost = used()
  }
  const [times] = await Promise.all([typeUntil(window, editor, () => cost !== undefined), arrive()])
  await group.close()
  const { p50Ms, maxMs } = statsOf(times)
  return {
    waitingEdits,
    seconds: rounded(cost?.seconds ?? Number.NaN),
    cpuMs: rounded(cost?.cpuMs ?? Number.NaN),
    keyP50Ms: p50Ms,
    keyMaxMs: maxMs,
  }
}
