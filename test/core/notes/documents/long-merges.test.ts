import { Worker } from 'node:worker_threads'
import { expect, onTestFinished, test, vi } from 'vitest'
import { threads } from '../../../../src-main/app/threads/threads.ts'
import { longMerges, type Merging } from '../../../../src-main/core/notes/documents/long-merges.ts'
import { advance } from '../../../../src-main/logic/edits/advance.ts'
import { systemClock } from '../../../../src-main/storage/host/system-clock.ts'
import { Desk, FakeLog, turns } from '../../../app/support/desk.ts'
import { value } from '../../../app/support/devices.ts'

const now = { ms: 0 }
const page = 'One more line of a long note.\n'.repeat(1_000)

/** Two devices with one long note; `desk` merges when it is told to. */
async function offlinePair() {
  const desk = await Desk.open('1')
  const other = await Desk.open('2')
  const log = new FakeLog()
  const made = {
    title: null,
    body: `Call Ann\n${page}milk\n`,
    tags: [],
    fields: {},
    origin: null,
  }
  const { id } = value(await desk.writes.create(made, now))
  await turns()
  await desk.commit(log)
  await other.learn(log)
  const requests: { readonly merging: Merging; readonly finish: () => Promise<void> }[] = []
  desk.longMerges = (merging) =>
    new Promise((resolve) => {
      const { document, note, received, offlineUpTo } = merging
      const finish = () => {
        resolve(advance(document, note, received, offlineUpTo))
        return turns()
      }
      requests.push({ merging, finish })
    })
  const write = async (who: Desk, from: string, to: string) => {
    const body = (who.documents.get(id)?.text ?? who.machine.state.notes.get(id)?.body) as string
    value(await who.writes.putText(id, { body: body.replace(from, to), baseRev: null }, now))
    await turns()
  }
  return { desk, other, log, id, requests, write }
}

test('local and remote edits during a long merge each appear once', async () => {
  const { desk, other, log, id, requests, write } = await offlinePair()
  await write(desk, 'Ann', 'Ann today')
  desk.sent.length = 0
  await write(other, 'milk', 'fresh milk')
  await other.commit(log)
  await desk.learn(log)
  expect(requests).toHaveLength(1)
  expect(desk.documents.get(id)?.text).toBe(`Call Ann today\n${page}milk\n`)

  await write(desk, 'today', 'today, please')
  await write(other, 'fresh', 'fresh, cold')
  await other.commit(log)
  await desk.learn(log)
  expect(requests).toHaveLength(1)
  await requests[0]?.finish()
  expect(requests).toHaveLength(2)
  await requests[1]?.finish()
  const merged = `Call Ann today, please\n${page}fresh, cold milk\n`
  expect(desk.documents.get(id)?.text).toBe(merged)

  for (let round = 0; round < 4; round++) await desk.commit(log)
  expect(desk.machine.state.notes.get(id)?.body).toBe(merged)
  expect(desk.documents.get(id)?.pending.commands ?? []).toEqual([])
})

test('purging a note during its merge turns the local edits into a new note', async () => {
  const { desk, other, log, id, requests, write } = await offlinePair()
  await write(desk, 'Ann', 'Ann today')
  await write(other, 'milk', 'fresh milk')
  await other.commit(log)
  await desk.learn(log)
  value(await other.writes.editMetadata(id, { kind: 'purge' }, now))
  await turns()
  await other.commit(log)
  await desk.learn(log)
  await requests[0]?.finish()
  const left = [...desk.documents.withPending()].map(({ text }) => text)
  expect(left).toEqual([`Call Ann today\n${page}milk\n`])
  expect(desk.gaveUp).toHaveLength(1)
})

test('a long merge runs on the main thread when no worker is available', async () => {
  const { desk, other, log, requests, write } = await offlinePair()
  await write(desk, 'Ann', 'Ann today')
  await write(other, 'milk', 'fresh milk')
  await other.commit(log)
  await desk.learn(log)
  const { merging } = requests[0] ?? {}
  if (merging === undefined) throw new Error('nothing is merged')
  const posting = vi.spyOn(Worker.prototype, 'postMessage').mockImplementation(function () {
    void this.terminate()
  })
  onTestFinished(() => posting.mockRestore())
  const warned: string[] = []
  const logger = { debug: () => undefined, warn: (line: string) => warned.push(line) }
  const merged = await longMerges(threads(systemClock, logger))(merging)
  expect(merged.text).toBe(`Call Ann today\n${page}fresh milk\n`)
  expect(warned).toHaveLength(1)
})
