/** [H30] Random renames, links and edits, then "Delete older versions" on the current version, online or apart. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Cast } from '../../sim/clashes/cast.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { filesWithWord } from '../../support/marker-words.ts'
import { cases } from '../../support/volume.ts'
import { create, openedBy, rest, withGroup } from '../link-keeping/support.ts'
import { deleteOlderVersions, eraseNow, shownTexts } from './markers.ts'

/** No link spells it. */
const secret = 'zqsecretxv'
const name = fc.constantFrom('Bank', 'Plan', 'Rent')
const note = fc.nat(2)
const step = fc.oneof(
  fc.record({ kind: fc.constant('title'), note, name }),
  fc.record({ kind: fc.constant('move'), note, notebook: fc.constantFrom(null, 'Work') }),
  fc.record({ kind: fc.constant('type'), note }),
  fc.record({
    kind: fc.constant('link'),
    name,
    form: fc.constantFrom('[[*]]', '[[Work/*]]', '[[* (2)]]'),
  }),
)
const story = fc.record({
  steps: fc.array(step, { minLength: 4, maxLength: 10 }),
  isApart: fc.boolean(),
  typesBefore: fc.boolean(),
  typesAfter: fc.boolean(),
  otherTypes: fc.boolean(),
})

const adding = (line: string) => (text: string) => `${text}${line}\n`

async function play(cast: Cast, on: Computer, steps): Promise<{ id: string; home: string }> {
  const ids = [await create(on, secret, 'Top\n\nMiddle\n\n')]
  await on.call('links/rename', { id: ids[0], name: 'Bank' })
  for (const title of ['Plan', 'Work/Bank']) ids.push(await create(on, title))
  const home = await create(on, 'Home')
  for (const each of steps) {
    const id = ids[each.note]
    if (each.kind === 'title') await on.call('notes/edit', { id, title: each.name })
    if (each.kind === 'move') await on.call('notes/edit', { id, notebook: each.notebook })
    if (each.kind === 'type') await on.typeIn(id, adding('Call them.'))
    if (each.kind === 'link') await on.typeIn(home, adding(each.form.replace('*', each.name)))
    await rest(cast)
  }
  return { id: ids[0], home }
}

test('links keep their targets, no text from the shown version on is deleted, and the name is gone', () =>
  fc.assert(
    fc.asyncProperty(story, ({ steps, isApart, typesBefore, typesAfter, otherTypes }) =>
      withGroup(3, async (cast, on, other) => {
        const { id, home } = await play(cast, on, steps)
        const links = { text: await on.textOf(home), targets: await openedBy(on, home) }
        if (isApart) cast.world.apart.add(on.machine)
        await cast.world.run(5_000)
        if (typesBefore) await on.typeIn(id, adding('Before'))
        const shown = await on.textOf(id)
        const isSafe = !typesBefore
        await deleteOlderVersions(on, id)
        if (otherTypes) await other.typeIn(id, (text) => text.replace('Top', 'Summit'))
        if (typesAfter) await on.typeIn(id, adding('After'))
        await rest(cast)

        const last = shown + (typesAfter ? 'After\n' : '')
        for (const each of cast.computers) {
          const texts = await shownTexts(each, id)
          // A version that was not safe yet may be merged with the other device's edit.
          const own = texts.map((text) => text.replace('Summit', 'Top'))
          expect([...new Set(own)]).toEqual([...new Set([shown, last])])
          if (isSafe) expect(texts[0]).toBe(shown)
          expect(texts.at(-1)).toBe(otherTypes ? last.replace('Top', 'Summit') : last)
          expect({ text: await each.textOf(home), targets: await openedBy(each, home) }).toEqual(
            links,
          )
          const { notes } = (await each.device.member()).machine.state
          expect(JSON.stringify(notes.get(id))).not.toContain(secret)
        }
        // The text before an edit that came first is kept, and with it the commands behind that text.
        if (otherTypes && isSafe) await deleteOlderVersions(on, id)
        await rest(cast)
        for (const each of cast.computers) {
          await eraseNow(each)
          expect(filesWithWord([...each.machine.disk.files()], secret)).toEqual([])
        }
      }),
    ),
    { ...cases(20), endOnFailure: true },
  ))
