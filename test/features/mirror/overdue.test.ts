/** [I23] The mirror gets up to date, or says which file keeps it from that. */
import { beforeEach, expect, test } from 'vitest'
import { overdueMs } from '../../../src-main/features/mirror/overdue-files.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

let device: MirroredDesk
const at = (path: string) => `${root}/${path}`
const listed = () => device.mirror.status.skipped.map(({ path, reason }) => `${path}: ${reason}`)
beforeEach(async () => {
  device = await MirroredDesk.open()
  await device.create('Plan\n')
  await device.choose(root)
  await device.settle()
})

test('a note that was imported from a hidden folder takes up its file there', async () => {
  const path = '.github/Guide.md'
  const body = 'Be kind to each other\n'
  const origin = { path, bom: false, imported: { source: 'Site', text: textHash(body), rev: 1 } }
  await device.choose(null)
  const note = { title: null, body, tags: [], fields: { notebook: '.github' }, origin }
  await device.desk.writes.create(note, { ms: 0 })
  device.files.save(at(path), `${body}And patient\n`)
  device.files.save(at('.github/Other.md'), 'Ignored\n')
  await device.choose(root)
  await device.settle()
  expect(device.ids().map((id) => device.note(id).text)).toEqual(['Plan\n', `${body}And patient\n`])
})

test('a file that never stops changing is listed when it is overdue, and read once it stops', async () => {
  let lines = 0
  const keepWriting = async (ms: number) => {
    for (let left = ms; left > 0; left -= 250) {
      device.files.save(at('Log.md'), 'Tick\n'.repeat(++lines))
      await device.pass(250)
    }
  }
  await keepWriting(overdueMs - 250)
  expect(listed()).toEqual([])
  await keepWriting(3_000)
  expect(listed()).toEqual([expect.stringContaining('Log.md: It is still being changed')])
  await device.settle()
  expect([listed(), device.ids().length]).toEqual([[], 2])
})

test('a hard link in the place of a note’s file is listed', async () => {
  device.files.port(() => false).linkSync(at('Plan.md'), at('Trip.md'))
  await device.create('Trip\n')
  await device.pass(overdueMs + 3_000)
  expect(listed()).toEqual(['Trip.md: A folder or a link already has this name.'])
  device.files.remove(at('Trip.md'))
  await device.settle()
  expect([listed(), device.files.text(at('Trip.md'))]).toEqual([[], 'Trip\n'])
})
