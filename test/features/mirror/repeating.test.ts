/** [M6] Quire checks a repeating task, and Obsidian's plug-in checks it in the folder. */
import { describe, expect, test } from 'vitest'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

const path = `${root}/Day.md`
const open = (day: number) => `- [ ] Pills 🔁 every day 📅 2027-03-0${day}\n`
const done = (day: number, on: number) =>
  `- [x] Pills 🔁 every day 📅 2027-03-0${day} ✅ 2027-03-0${on}\n`

/** `isWritten`: Quire has written its checks to the file before the editor saves. */
async function afterChecks(inQuire: string, inFile: string, isWritten: boolean) {
  const device = await MirroredDesk.open()
  await device.choose(root)
  await device.files.save(path, `# Day\n${open(1)}`)
  await device.settle()
  const [id] = device.ids()
  await device.put(id, `# Day\n${inQuire}`)
  if (isWritten) await device.settle()
  await device.files.save(path, `# Day\n${inFile}`)
  await device.settle()
  const { body, conflicts } = device.desk.machine.state.notes.get(id)
  expect(device.files.text(path)).toBe(body)
  return { text: body.replace('# Day\n', ''), conflicts: conflicts.length }
}

describe.each([
  ['above', (...lines: string[]) => lines.join('')],
  ['below', (...lines: string[]) => lines.reverse().join('')],
])('the plug-in adds the next occurrence %s', (_, written) => {
  const twice = written(open(3), done(2, 2), done(1, 2))

  test.each([false, true])('for the same occurrence (over Quire’s file: %s)', async (isWritten) => {
    expect(await afterChecks(open(2) + done(1, 1), twice, isWritten)).toEqual({
      text: written(open(3), done(2, 2), done(1, 1)),
      conflicts: 0,
    })
  })

  test('in a stale editor that lacks later checks', async () => {
    const lines = [open(4), done(3, 3), done(2, 2), done(1, 1)]
    expect(await afterChecks(lines.join(''), written(open(2), done(1, 2)), true)).toEqual({
      text: written(...lines),
      conflicts: 0,
    })
  })
})

const once = open(2) + done(1, 1)

test('the same check in a stale editor removes no word that came with Quire’s', async () => {
  const text = `${once}\nRefill\n`
  expect(await afterChecks(text, once, true)).toEqual({ text, conflicts: 0 })
})

test.each([
  ['checks the next one', open(3) + done(2, 2) + done(1, 1)],
  ['moves it to an earlier day', open(1) + done(1, 1)],
  ['rewords both lines', once.replaceAll('Pills', 'Drops')],
])('an editor that has loaded the check %s', async (_, text) => {
  expect(await afterChecks(once, text, true)).toEqual({ text, conflicts: 0 })
})
