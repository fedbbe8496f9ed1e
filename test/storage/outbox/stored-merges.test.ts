import { expect, test } from 'vitest'
import { advance } from '../../../src-main/logic/edits/advance.ts'
import { knownInputs } from '../../../src-main/logic/edits/earlier-merge.ts'
import { seal } from '../../../src-main/logic/edits/parcels/carrying.ts'
import { withCommands } from '../../../src-main/logic/edits/queue.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { Desk } from '../../logic/edits/desk.ts'
import { change, create, Log, noteId, one, two } from '../../logic/replicated/commands.ts'
import { WatchedDisk } from '../../support/watched-disk.ts'
import { opened, pendingNote, reopened } from './examples.ts'

const secret = 'The code is 4711.\n'
const body = `${secret}\n${'A line that nobody changes.\n'.repeat(1_000)}\nEnd\n`

/** An offline edit of a long note, merged with the deletion of its first line. `save` returns the bytes that it has written. */
async function merged() {
  const log = new Log()
  log.apply(create({ client: two, body }))
  const desk = Desk.open(log, one).type('End', ' of the day')
  const disk = new WatchedDisk()
  const { outbox } = await opened(disk)
  const save = async () => {
    const before = outbox.sizes().fileBytes
    await outbox.put(desk.pending, desk.document.baseChange)
    return outbox.sizes().fileBytes - before
  }
  const meet = (text: string) => {
    const { rev: base, body: before } = log.note
    log.apply(change({ client: two, seq: base + 1, base, changes: diff(before, text) }))
    desk.document = advance(desk.document, log.note, [], Number.POSITIVE_INFINITY)
    return save()
  }
  // With another note's merge, the file has the newest version already.
  const merges = [{ start: '', parts: [], isRemainder: false }]
  await outbox.put(pendingNote('f'.repeat(32), { merges }))
  desk.send()
  await save()
  const mergeBytes = await meet(body.replace(secret, ''))
  return { desk, disk, outbox, save, meet, mergeBytes }
}

test('a merge, its repetition and a keystroke after it write no copy of the text', async () => {
  const { desk, disk, outbox, save, meet, mergeBytes } = await merged()
  expect(mergeBytes).toBeLessThan(1_000)
  expect(await meet(`Top\n${desk.log.note.body}`)).toBeLessThan(1_000)
  desk.type('day', '.')
  expect(await save()).toBeLessThan(500)
  expect(desk.pending.merges?.[0]?.start).toBe(body)
  expect((await reopened(outbox, disk)).pending[1]).toEqual(desk.pending)
})

test('[D12] a merged command that was renumbered is still known as a result after a start', async () => {
  const { desk, disk, outbox } = await merged()
  await outbox.put(withCommands(desk.pending, desk.pending.commands, 5))
  const [, { commands, merges }] = (await reopened(outbox, disk)).pending
  expect(knownInputs(commands, merges)?.start).toBe(body)
})

test.each([
  ['a merge', false],
  ['parcels', true],
])(
  '[O5] deleted text that %s started from leaves the log when the edit is committed',
  async (_, isSealed) => {
    const { desk, disk, outbox, save } = await merged()
    if (isSealed) desk.document = seal(desk.document)
    outbox.erase(noteId)
    outbox.scrub()
    await save()
    await expect.poll(() => outbox.needsScrub).toBe(false)
    desk.settle()
    await save()
    outbox.flushDeferred()
    await expect.poll(() => outbox.needsScrub).toBe(true)
    await outbox.close()
    const contents = disk.fileNames().map((name) => Buffer.from(disk.get(name)).toString())
    expect(contents.join('')).not.toContain('4711')
  },
)
