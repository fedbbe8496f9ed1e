/** A reunion of two devices that have both written many versions of one note. */
import { type DeviceHost, type HeadlessDevice, until } from '../../support/headless-device.ts'
import { inTurns, type Named } from '../speed/turns.ts'
import { meter, quiet } from '../speed/usage.ts'
import { createNotes, leaveAlone, type StartGroup, statusOf, withGroups } from './groups.ts'
import { SocketWindow } from './socket-window.ts'
import { noteText, sentenceOf, writeVersions } from './versions.ts'

const versionsOnLaptop = 3_000
const versionsOnDesktop = 300

export async function measureBacklogs(hosts: Named<DeviceHost>): Promise<object> {
  const costs = await inTurns(hosts, (host) => withGroups((start) => reunionCost(start, host)))
  return { part: 'backlogs', versionsOnLaptop, versionsOnDesktop, ...costs }
}

async function reunionCost(start: StartGroup, host: DeviceHost): Promise<Named<number>> {
  const group = await start(host, ['Desktop', 'Laptop'])
  const desktop = group.device(0)
  const laptop = group.device(1)
  const [id = ''] = await createNotes(desktop, [noteText()])
  await until('the note on the laptop', async () => (await committedText(laptop, id)) !== '')
  const lastPlan = await writePlans(await leaveAlone(group), id)
  await desktop.end('SIGTERM')
  const window = await SocketWindow.connect(await laptop.start())
  const lastEntry = await writeVersions(window, await window.open(id), versionsOnLaptop)
  window.close()
  await quiet([laptop.pid])

  await desktop.start()
  const pids = [desktop.pid, laptop.pid]
  const used = meter(pids)
  for (const device of group.devices) {
    await until('the merged text', async () => {
      const text = await committedText(device, id)
      return text.includes(lastPlan) && text.includes(lastEntry)
    })
  }
  const textSeconds = used().seconds
  await until('nothing to be pending', async () => {
    const statuses = await Promise.all(group.devices.map(statusOf))
    const applied = new Set(statuses.map(({ cluster }) => cluster.appliedIndex))
    return applied.size === 1 && statuses.every(({ outbox }) => outbox.pending === 0)
  })
  const { seconds } = used()
  await quiet(pids)
  return { textSeconds, seconds, cpuMs: used().cpuMs, versions: await countVersions(desktop, id) }
}

/** Replaces the line at the note's top, each time. Resolves to the last one. */
async function writePlans(device: HeadlessDevice, id: string): Promise<string> {
  const window = await SocketWindow.connect(device)
  const editor = await window.open(id)
  let plan = 'A plan for Monday.'
  for (let n = 0; n < versionsOnDesktop; n++) {
    const next = sentenceOf(n).replace('Entry', 'Plan')
    await window.edit(editor, (text) => {
      const from = text.indexOf(plan)
      return [from, [plan.length, next], text.length - from - plan.length]
    })
    plan = next
  }
  window.close()
  return plan
}

async function committedText(device: HeadlessDevice, id: string): Promise<string> {
  return (await device.call<{ body?: string }>('GET', `/v1/notes/${id}`)).body.body ?? ''
}

async function countVersions(device: HeadlessDevice, id: string): Promise<number> {
  type Page = { versions: unknown[]; cursor: string | null }
  let count = 0
  for (let cursor: string | null = ''; cursor !== null;) {
    const path = `/v1/notes/${id}/history?limit=100&cursor=${cursor}`
    const page: Page = (await device.call<Page>('GET', path)).body
    count += page.versions.length
    cursor = page.cursor
  }
  return count
}
