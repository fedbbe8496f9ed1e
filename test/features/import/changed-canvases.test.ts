/** Importing a vault again after its canvases and bases were changed in Quire. */

import { buffer } from 'node:stream/consumers'
import * as fc from 'fast-check'
import { pack } from 'tar-stream'
import { expect, test } from 'vitest'
import { readText, replaceText } from '../../../src-main/core/attachments/text-files.ts'
import { reportLists } from '../../../src-renderer/features/import/report-lists.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { until, value } from '../../app/support/devices.ts'
import { linksOn } from '../../app/support/operations.ts'
import { canvasText, card, nodeValues } from '../../support/canvases.ts'
import { noteAt } from '../../support/data-notes.ts'
import { holdConversion, releaseConversion } from '../../support/held-conversion.ts'
import { cases, scaled } from '../../support/volume.ts'
import { sha256, upload } from './exports.ts'
import { filesOn, household, importVault } from './vault.ts'

const forms = ['attachment', 'note']
const board = (ids: Iterable<string>) => canvasText([...ids].map((id) => card(id)))

async function opened(context: Parameters<typeof household>[0], form = 'attachment') {
  const device = await household(context).start('Laptop')
  if (form === 'attachment') holdConversion()
  const member = await device.member()
  const read = async (name: string) => {
    const file = await readText(member, `Vault/${name}`)
    if (file.kind !== 'text') throw new Error(`${name} is ${file.kind}`)
    return file
  }
  const settled = () => until('the commit', () => !member.attachments.pending.hasAny)
  return {
    device,
    read,
    async save(name: string, text: string) {
      const { hash: baseHash } = await read(name)
      value(await replaceText(member, { path: `Vault/${name}`, text, baseHash }))
    },
    async bring(name: string, text: string, others = {}) {
      const report = await importVault(device, { 'Soup.md': 'Tomatoes', ...others, [name]: text })
      expect(report.refused).toEqual([])
      if (form === 'note') await noteAt(device, `Vault/${name}`)
      return report.warnings.map(({ reason }) => reason).join()
    },
    async bringAndUndo(name: string, text: string, between = async () => {}) {
      const report = await importVault(device, { 'Soup.md': 'Tomatoes', [name]: text })
      expect(report).toMatchObject({ imported: 0, changedDataNotes: 1 })
      await between()
      return value(await (await device.transfer.importing()).undo(report.id))
    },
    async emptyTrash() {
      await settled()
      const { trash } = member.attachments.pending
      await until('the copies are in Trash', () =>
        [...member.machine.state.files.values()].every((file) => !trash.has(file)),
      )
      for (const file of await device.files.list({ note: null, unused: null }))
        if (file.isTrashed) value(await device.files.mark(file.path, 'purged'))
    },
  }
}

test('a report tells new files from those that Quire had, and counts no canvas as a note', async (context) => {
  const device = await household(context).start('Laptop')
  const vault = { 'Soup.md': 'Tomatoes', 'Board.canvas': board('a'), 'a.pdf': 'a', 'b.pdf': 'b' }
  expect(await importVault(device, vault)).not.toHaveProperty('unchangedAttached')
  await noteAt(device, 'Vault/Board.canvas')
  const report = await importVault(device, { ...vault, 'b.pdf': 'newer', 'c.pdf': 'c' })
  expect(reportLists(report)).toMatchObject({
    unchanged: ['Soup.md'],
    dataFiles: [],
    unchangedDataFiles: ['Board.canvas'],
    unchangedAttached: ['a.pdf'],
  })
  expect(reportLists(report).attached.toSorted()).toEqual(['b.pdf', 'c.pdf'])
  const ofPhone = { created: ['New.base'], changed: [], unchanged: ['Soup.md', 'Old.base'] }
  expect(
    reportLists({ ...report, files: { ...ofPhone, attached: [] }, unchangedAttached: [] }),
  ).toMatchObject({
    created: [],
    unchanged: ['Soup.md'],
    dataFiles: ['New.base'],
    unchangedDataFiles: ['Old.base'],
  })
})

test.for(forms)(
  '%s: a canvas that has changed on both sides is merged, and a card stays where Quire has it',
  async (form, context) => {
    const { device, read, save, bring } = await opened(context, form)
    const name = 'Board.canvas'
    await bring(name, board('a'))
    await save(name, canvasText([card('a', { x: 100 }), card('b')]))
    const changed = canvasText([card('a', { x: 200 }), card('c')])
    expect(await bring(name, changed)).toContain('were merged')
    expect(await bring(name, changed)).toContain('keeps its newer version')
    const { text } = await read(name)
    expect(nodeValues(text)?.toSorted()).toEqual(['a', 'b', 'c'])
    expect(nodeValues(text, 'x')).toContain(100)
    await until('only the canvas is listed', async () => (await filesOn(device)).length === 1)
  },
)

test.for([
  ['Board.canvas', board('a'), board('ab'), 'no canvas'],
  ['Books.base', 'filters: a', 'filters: b', 'filters: c'],
])(
  'after the trash was emptied, %s keeps Quire’s changes, and a file that cannot be merged is put beside it',
  async ([name, first, ours, theirs], context) => {
    const { device, read, save, bring, emptyTrash } = await opened(context)
    await bring(name, first)
    await save(name, ours)
    await emptyTrash()
    expect(await bring(name, first)).toContain('keeps its newer version')
    expect(await bring(name, theirs)).toContain('“conflict” in its name')
    await bring(name, theirs)
    expect((await read(name)).text).toBe(ours)
    const copies = (await filesOn(device)).filter((path) => path.includes('(conflict '))
    expect(copies).toHaveLength(1)
    expect((await read(copies[0].slice('Vault/'.length))).text).toBe(theirs)
  },
)

test.for(forms)(
  '%s: a base that has changed only in the vault is replaced each time',
  async (form, context) => {
    const { read, bring } = await opened(context, form)
    await bring('Books.base', 'filters: a')
    for (const text of ['filters: b', 'filters: c']) {
      expect(await bring('Books.base', text)).toContain(
        form === 'note' ? 'is in its history' : 'replaced the attachment',
      )
      expect((await read('Books.base')).text).toBe(text)
    }
  },
)

/**
 * Plays each history on a canvas of its own. All have the same cards, so the earlier ones stay in the vault: a file that has the cards of
 * one that is gone counts as that one, moved [I49].
 */
async function playHistories({ read, save, bring }, histories) {
  const cardsOf = async (name: string) => new Set(nodeValues((await read(name)).text))
  const earlierFiles: Record<string, string> = {}
  const expectedByName = new Map<string, Set<string>>()
  for (const [run, steps] of histories.entries()) {
    const name = `Board ${run}.canvas`
    const inVault = new Set(['first'])
    const expected = new Set(inVault)
    expectedByName.set(name, expected)
    await bring(name, board(inVault), earlierFiles)
    for (const [at, { isInQuire, deletes }] of steps.entries()) {
      const side = isInQuire ? expected : inVault
      const deleted = deletes ? [...side].at(-1) : undefined
      for (const cards of [side, expected]) {
        if (deleted !== undefined) cards.delete(deleted)
        cards.add(`card ${at}`)
      }
      await (isInQuire ? save(name, board(side)) : bring(name, board(side), earlierFiles))
      for (const [each, cards] of expectedByName) expect(await cardsOf(each), each).toEqual(cards)
    }
    earlierFiles[name] = board(inVault)
  }
}

test.for(forms)(
  '%s: repeated imports lose no card of either side, and bring no deleted one back',
  async (form, context) => {
    const step = fc.record({ isInQuire: fc.boolean(), deletes: fc.boolean() })
    const histories = await fc.sample(fc.array(step, { minLength: 5, maxLength: 5 }), cases(2))
    await playHistories(await opened(context, form), histories)
  },
)

test('[I49] a canvas whose only card is one that Quire has put on another canvas still updates its own note', async (context) => {
  const [vaultAdds, vaultSwaps, quireAdds, quireSwaps] = [false, true].flatMap((isInQuire) =>
    [false, true].map((deletes) => ({ isInQuire, deletes })),
  )
  await playHistories(await opened(context, 'note'), [
    [quireSwaps, vaultSwaps, vaultAdds, vaultAdds, quireAdds],
    [vaultSwaps, quireSwaps, vaultSwaps, quireAdds, vaultSwaps],
  ])
})

test('a canvas that was edited as an attachment and renamed as a note merges from the first import', async (context) => {
  const { device, read, save, bring } = await opened(context)
  const name = 'Board.canvas'
  await bring(name, board('ab'))
  await save(name, board('abc'))
  releaseConversion()
  value(await linksOn(device).rename(await noteAt(device, `Vault/${name}`), 'Plan'))
  expect(await bring(name, board('ab'))).toContain('keeps its newer version')
  expect(await bring(name, board('bd'))).toContain('were merged')
  expect(nodeValues((await read(name)).text).toSorted()).toEqual(['b', 'c', 'd'])
  expect(await filesOn(device)).toEqual(['Vault/Plan.canvas'])
})

test('a note lists a conflict with its file, and an unreadable file is put beside it', async (context) => {
  const { device, read, save, bring } = await opened(context, 'note')
  const name = 'Board.canvas'
  const dose = (mg: number) => canvasText([card('a', { text: `Dose ${mg} mg` })])
  await bring(name, dose(5))
  await save(name, dose(50))
  await bring(name, dose(15))
  const { text } = await read(name)
  expect(text).toMatch(/Dose 50 mg.*Dose 15 mg/)
  expect((await device.member()).view.summary(await noteAt(device, `Vault/${name}`)).reviews).toBe(
    1,
  )
  expect(await bring(name, '{"nodes":[')).toContain('“conflict” in its name')
  expect((await read(name)).text).toBe(text)
})

test('a canvas that has moved in the vault is there once, and an undo brings its note back', async (context) => {
  const { device, bring } = await opened(context, 'note')
  await bring('Board.canvas', board('a'))
  const { id } = await importVault(device, {
    'Soup.md': 'Tomatoes',
    'Work/Board.canvas': board('a'),
  })
  expect(await filesOn(device)).toEqual(['Vault/Work/Board.canvas'])
  value(await (await device.transfer.importing()).undo(id))
  expect(await filesOn(device)).toEqual(['Vault/Board.canvas'])
})

test('an undo trashes the new canvases and bases, except those that were changed since', async (context) => {
  const { device, save, bring } = await opened(context, 'note')
  await bring('Earlier.canvas', board('a'))
  const { id, newDataNotes } = await importVault(device, {
    'Earlier.canvas': board('a'),
    'Work/New.canvas': `\uFEFF${board('b')}`,
    'Books.base': 'filters: a\r\n',
    'Edited.canvas': board('c'),
    'Renamed.canvas': board('d'),
    'Invalid.canvas': '{"nodes":[',
  })
  expect(newDataNotes).toBe(4)
  value(await linksOn(device).rename(await noteAt(device, 'Vault/Renamed.canvas'), 'Plan'))
  await noteAt(device, 'Vault/Edited.canvas')
  await save('Edited.canvas', board('ce'))
  const { trashed, kept } = value(await (await device.transfer.importing()).undo(id))
  expect(trashed).toBe(2)
  expect(kept.map(({ path }) => path).sort()).toEqual(['Edited.canvas', 'Renamed.canvas'])
  expect(await filesOn(device)).toEqual(
    ['Earlier', 'Edited', 'Invalid', 'Plan'].map((name) => `Vault/${name}.canvas`),
  )
})

/** One of two devices, with the other off. */
async function alone(context: Parameters<typeof household>[0]) {
  const house = household(context)
  const dir = await house.newDir()
  const device = await house.start('Laptop', dir)
  const peerDir = await house.newDir()
  const peer = await house.start('Desktop', peerDir)
  await house.pair(device, peer)
  await importVault(device, { 'Earlier.canvas': board('a') })
  await noteAt(device, 'Vault/Earlier.canvas')
  await house.settled([device, peer])
  await house.stop(peer)
  const member = await device.member()
  await until('the peer is missed', () => !member.self.mayPropose)
  return { house, device, dir, peerDir, member }
}

test('with the other device off, an undo trashes the new canvases and bases too', async (context) => {
  const { house, device, peerDir, member } = await alone(context)
  const { id } = await importVault(device, {
    'Soup.md': 'Tomatoes',
    'New.canvas': board('b'),
    'Books.base': 'filters: a\n',
    'Edited.canvas': board('c'),
  })
  const edit = { path: 'Vault/Edited.canvas', text: board('ce'), baseHash: sha256(board('c')) }
  value(await replaceText(member, edit))
  const { trashed, kept } = value(await (await device.transfer.importing()).undo(id))
  expect(trashed).toBe(3)
  expect(kept.map(({ path }) => path)).toEqual(['Edited.canvas'])
  const left = ['Vault/Earlier.canvas', 'Vault/Edited.canvas']
  expect(await filesOn(device)).toEqual(left)

  const back = await house.start('Desktop', peerDir)
  await until('the commit', async () => (await device.status()).outbox.pending === 0)
  await noteAt(back, 'Vault/Edited.canvas')
  await house.settled([device, back])
  expect(await filesOn(device)).toEqual(left)
  await expect.poll(() => filesOn(back)).toEqual(left)
})

test('a canvas that is imported with the other device off is a note at once, and one with the other’s copy', async (context) => {
  const { house, device, dir, peerDir, member } = await alone(context)
  const vault = { 'New.canvas': board('b'), 'Broken.canvas': '{' }
  await importVault(device, vault)
  const { note } = member.attachments.dataFiles.at('vault/new.canvas')
  for (const cards of ['bcd', 'b']) {
    const baseHash = member.attachments.at('Vault/New.canvas').hash
    value(await replaceText(member, { path: 'Vault/New.canvas', text: board(cards), baseHash }))
  }
  const page = { limit: 10, cursor: null, pending: true }
  expect(value(await member.historyView.versions(note, page)).versions).toHaveLength(3)
  expect(member.attachments.at('Vault/Broken.canvas').note).toBeUndefined()
  await house.stop(device)

  const peer = await house.start('Desktop', peerDir)
  await importVault(peer, vault)
  const back = await house.start('Laptop', dir)
  for (const each of [back, peer])
    await until('the commit', async () => (await each.status()).outbox.pending === 0)
  const files = ['Vault/Broken.canvas', 'Vault/Earlier.canvas', 'Vault/New.canvas']
  await until('both to have all', async () => (await filesOn(peer)).length >= files.length)
  expect([await filesOn(back), await filesOn(peer)]).toEqual([files, files])
  expect(await readText(await back.member(), 'Vault/New.canvas')).toMatchObject({
    text: board('b'),
  })
})

test('after an undo, the same or a changed canvas is imported and undone again', async (context) => {
  const { device, read } = await opened(context, 'note')
  const importing = await device.transfer.importing()
  for (const text of [board('a'), board('a'), board('ab')]) {
    const { id } = await importVault(device, { 'Soup.md': 'Tomatoes', 'Board.canvas': text })
    expect(await filesOn(device)).toEqual(['Vault/Board.canvas'])
    expect((await read('Board.canvas')).text).toBe(text)
    expect(value(await importing.undo(id))).toEqual({ trashed: 2, reverted: 0, kept: [] })
    expect(await filesOn(device)).toEqual([])
    await noteAt(device, 'Vault/Board.canvas')
  }
})

test.for([
  ['Board.canvas', board('ab'), JSON.stringify(JSON.parse(board('bc')))],
  ['Books.base', 'filters: a\r\n', 'filters: b\nviews: []\n'],
])(
  '[I46] the update of %s is undone, and imported again',
  async ([name, first, second], context) => {
    const { read, bring, bringAndUndo, emptyTrash } = await opened(context, 'note')
    await bring(name, first)
    for (const between of [undefined, emptyTrash]) {
      expect(await bringAndUndo(name, second, between)).toEqual({
        trashed: 0,
        reverted: 1,
        kept: [],
      })
      expect((await read(name)).text).toBe(first)
    }
    await bring(name, second)
    expect(await bring(name, first)).toContain('keeps its newer version')
    expect((await read(name)).text).toBe(second)
  },
)

test('[I46] an undo keeps the cards from Quire, and the next import brings all of the vault’s changes', async (context) => {
  const { read, save, bring, bringAndUndo } = await opened(context, 'note')
  const name = 'Board.canvas'
  const cards = async () => new Set<string>(nodeValues((await read(name)).text))
  const step = fc.record({ deletes: fc.boolean(), edits: fc.boolean(), repeats: fc.boolean() })
  const steps = await fc.sample(step, { numRuns: scaled(10, 5) })
  const inVault = ['first']
  const inQuire: string[] = []
  let imported = [...inVault]
  await bring(name, board(inVault))
  for (const [at, { deletes, edits, repeats }] of steps.entries()) {
    if (deletes) inVault.shift()
    inVault.push(`vault ${at}`)
    await bringAndUndo(name, board(inVault), async () => {
      if (!edits) return
      inQuire.push(`own ${at}`)
      await save(name, board([...(await cards()), `own ${at}`]))
    })
    expect(await cards()).toEqual(new Set([...imported, ...inQuire]))
    if (!repeats) continue
    await bring(name, board(inVault))
    imported = [...inVault]
    expect(await cards()).toEqual(new Set([...imported, ...inQuire]))
  }
})

test('an undo names a canvas whose earlier file is gone, and leaves it', async (context) => {
  const { device, read, save, bring, bringAndUndo, emptyTrash } = await opened(context, 'note')
  const { attachments } = await device.member()
  const name = 'Board.canvas'
  await bring(name, board('a'))
  await save(name, board('ax'))
  await bring(name, board('ab'))
  await until('the imported file is gone', async () => {
    await emptyTrash()
    return (await attachments.read(textHash(board('ab')), 0, 1)) === null
  })
  expect(await bringAndUndo(name, board('abc'))).toMatchObject({
    reverted: 0,
    kept: [{ path: name }],
  })
  expect(nodeValues((await read(name)).text).toSorted()).toEqual([...'abcx'])
})

test('a new canvas or base has its file’s time, and comes back after a permanent deletion', async (context) => {
  const { device } = await opened(context, 'note')
  const { view } = await device.member()
  const files = [
    { name: 'Board.canvas', text: board('a'), time: '2020-03-04T05:06:07.000Z' },
    { name: 'Books.base', text: 'filters: a', time: '2021-01-01T00:00:00.000Z' },
  ]
  const tar = pack()
  for (const { name, text, time } of files) tar.entry({ name, mtime: new Date(time) }, text)
  tar.finalize()
  const bytes = await buffer(tar)
  value(await upload(device, 'Vault.tar', bytes, { source: 'Vault' }))
  for (const { name, time } of files) {
    const id = await noteAt(device, `Vault/${name}`)
    expect(view.summary(id)).toMatchObject({ createdAt: time, updatedAt: time })
  }
  value(await device.files.mark('Vault/Board.canvas', 'trashed'))
  value(await device.files.mark('Vault/Board.canvas', 'purged'))
  value(await upload(device, 'Vault.tar', bytes, { source: 'Vault' }))
  await noteAt(device, 'Vault/Board.canvas')

  value(await upload(device, 'Other.tar', bytes, { source: 'Other' }))
  const namesake = view.summary(await noteAt(device, 'Other/Books.base'))
  expect(namesake.createdAt > files[1].time, 'a namesake is the younger one').toBe(true)
})

test('[I46] undoing an import that conflicted leaves the text from Quire', async (context) => {
  const { read, save, bring, bringAndUndo } = await opened(context, 'note')
  const dose = (mg: number) => canvasText([card('a', { text: `Dose ${mg} mg` })])
  await bring('Board.canvas', dose(5))
  await save('Board.canvas', dose(50))
  await bringAndUndo('Board.canvas', dose(15))
  expect((await read('Board.canvas')).text).toBe(dose(50))
})
