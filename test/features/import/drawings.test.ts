/** An imported drawing, on real devices. */
import { expect, test } from 'vitest'
import { applied, textOf, value, wait } from '../../app/support/devices.ts'
import { linksOn, run, versionsOf } from '../../app/support/operations.ts'
import {
  adding,
  elementIn,
  label,
  namesIn,
  pluginFile,
  read,
  shape,
  stroke,
  textsIn,
} from '../../shared/drawings/scenes.ts'
import { agreed, household, importVault, noteOn } from './vault.ts'

const start = [
  shape('box', { link: '[[Plan]]' }),
  label('see', 'See [[Plan]]'),
  shape('photo', { type: 'image', fileId: 'f2' }),
]
const files = ['f1: $$x\n$$\nf2: [[Tent.png]]\nf3: $$y$$']
const vault = (elements = start) => ({
  'Plan.md': 'We leave on Monday.\n',
  'Sketch.md': pluginFile(elements, { files }),
  'Pictures/Tent.png': 'tent',
  'Pictures/Other.png': 'other',
})

test('its links and pictures count, and a rename reaches its elements', async (context) => {
  const device = await household(context).start('Laptop')
  await importVault(device, vault())
  expect((await noteOn(device, 'Sketch')).text).toBe(vault()['Sketch.md'])
  const unused = await device.files.list({ note: null, unused: true })
  expect(unused.map(({ path }) => path)).toEqual(['Vault/Pictures/Other.png'])
  const { id } = await noteOn(device, 'Plan')
  const backlinks = await run(device, 'links/backlinks', { id, limit: 9 })
  expect(backlinks.notes).toMatchObject([{ title: 'Sketch', count: 2 }])
  value(await linksOn(device).rename(id, 'Route'))
  const { text } = await noteOn(device, 'Sketch')
  expect([textsIn(text), elementIn(text, 'box')?.link]).toEqual([['See [[Route]]'], '[[Route]]'])
})

test('a review can undo a save that broke off, but never damages a readable scene', async (context) => {
  const device = await household(context).start('Laptop')
  const base = pluginFile(start)
  const reviewed = async (later: string | null) => {
    const { id } = applied(await device.notes.create({ body: base }, wait))
    const body = base.slice(0, -100)
    const { rev } = applied(
      await device.notes.mergeText(id, { base, body, listsRemoved: true }, wait),
    )
    if (later !== null)
      applied(await device.notes.putText(id, { body: later, baseRev: null }, wait))
    const { ok } = await versionsOf(device).resolve(id, { review: String(rev), as: 'theirs' }, wait)
    return { ok, text: await textOf(device, id) }
  }
  expect(await reviewed(null)).toEqual({ ok: true, text: base })
  const later = adding(base, stroke('line'))
  expect(read((await reviewed(later)).text ?? '')).toEqual(read(later))
})

test('a second import and a device that joins each add their strokes', async (context) => {
  const house = household(context)
  const laptop = await house.start('Laptop')
  const tablet = await house.start('Tablet')
  for (const [device, name] of [
    [laptop, 'laptop'],
    [tablet, 'tablet'],
  ] as const) {
    await importVault(device, vault())
    for (const step of [1, 2]) {
      const { id, text } = await noteOn(device, 'Sketch')
      const body = adding(text, stroke(name + step))
      applied(await device.notes.putText(id, { body, baseRev: null }, wait))
    }
  }
  const report = await importVault(laptop, vault([stroke('vault'), ...start]))
  expect(report.files).toMatchObject({ changed: ['Sketch.md'], created: [] })
  await house.pair(laptop, tablet, true)
  await agreed(laptop, tablet)
  const { id, text, rev } = await noteOn(tablet, 'Sketch')
  const drawn = ['laptop1', 'laptop2', 'tablet1', 'tablet2']
  expect(namesIn(text)).toEqual(['vault', 'box', 'see', 'photo', ...drawn])
  for (let each = 1; each <= rev; each++) {
    const version = value(await run(tablet, 'notes/version', { id, rev: each }))
    expect(namesIn(version.text)).toContain('box')
  }
})
