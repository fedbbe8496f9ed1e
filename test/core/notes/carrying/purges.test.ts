/** Permanent deletions that meet pending edits, with and without parcels. */
import { describe, expect, test } from 'vitest'
import { adoptPending } from '../../../../src-main/logic/edits/inherit.ts'
import { rescueIdOf } from '../../../../src-main/logic/edits/parcels/rescue.ts'
import { encodeRename } from '../../../../src-main/logic/replicated/command-codec.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import type { Device } from '../../../sim/carrying/device.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'
import { blank, id, now, parcelsOf, Stage } from './stage.ts'

const plan = '# Trip\n\nThe safe opens with 4711.\n'
const add = (line: string) => (text: string) => `${text}${line}\n`
const notesOf = ({ log }: Stage) => [...log.state.notes.values()]
const trash = (device: Device, noteId = id) =>
  device.writes.editMetadata(noteId, { kind: 'trash' }, now)
const file = (device: Device, value: string) =>
  device.writes.editMetadata(id, { kind: 'set', field: 'notebook', value }, now)

/** `a` and `b` have written in turn, and hold each other's edits. The note is in the notebook Travel. */
async function trip(purgeFormat?: number) {
  const { stage, a, b, home } = await Stage.withNote(plan, purgeFormat)
  await file(home, 'Travel')
  await stage.lead(home, a, b)
  a.setHasLeader(false)
  b.setHasLeader(false)
  await stage.write(a, add('One.'))
  await stage.meet(a, b)
  await stage.write(b, add('Two.'))
  await stage.meet(a, b)
  return { stage, a, b, home }
}

/** The group has applied `a`'s edit, and `a` lost its leader before it heard so. */
async function unconfirmed(purgeFormat?: number) {
  const { stage, a, home } = await Stage.withNote(plan, purgeFormat)
  a.setHasLeader(true)
  await stage.write(a, add('One.'))
  a.setHasLeader(false)
  await stage.pass(2)
  expect([stage.note.body, a.proposer.sizes.commands]).toEqual([`${plan}One.\n`, 1])
  return { stage, a, home }
}

const returns: Record<string, (stage: Stage, device: Device) => Promise<void>> = {
  'by log': (stage, device) => stage.lead(device),
  'entry by entry': async (stage, device) => {
    while (device.applied < stage.log.length) {
      device.learn(device.applied + 1)
      await stage.pass(1)
    }
    await stage.lead(device)
  },
  'by snapshot': (stage, device) => {
    device.install(stage.log.length)
    return stage.lead(device)
  },
}

describe.each(Object.entries(returns))('a device that returns %s', (_, comeBack) => {
  test('rescues nothing if the group had all its parcels', async () => {
    const { stage, a, b, home } = await trip()
    await stage.lead(a)
    await stage.write(a, add('At home.'))
    await trash(a)
    await stage.lead(a)
    await stage.purge(home)
    await comeBack(stage, b)
    expect([notesOf(stage), b.noteIds]).toEqual([[], []])
  })

  test('rescues nothing if a removed author’s parcels went under its alias', async () => {
    const { stage, a, b, home } = await trip()
    const third = await stage.add('4')
    await stage.meet(b, third)
    stage.log.append({ added: [], removed: [b.id] })
    await stage.lead(a)
    await stage.purge(home)
    await comeBack(stage, third)
    expect(notesOf(stage)).toEqual([])
  })

  test('rescues nothing if the group had an edit that it never confirmed', async () => {
    const { stage, a, home } = await unconfirmed()
    await stage.purge(home)
    await comeBack(stage, a)
    expect([notesOf(stage), a.noteIds]).toEqual([[], []])
  })

  test('rescues what was typed after an unconfirmed edit', async () => {
    const { stage, a, home } = await unconfirmed()
    await stage.write(a, add('Two.'))
    await stage.purge(home)
    await comeBack(stage, a)
    expect(notesOf(stage)).toMatchObject([{ body: `${plan}One.\nTwo.\n` }])
  })

  test('rescues the whole text into its notebook if one edit never arrived', async () => {
    const { stage, a, b, home } = await trip()
    await stage.write(b, add('Three.'))
    await stage.lead(a)
    await stage.purge(home)
    await comeBack(stage, b)
    expect(notesOf(stage)).toMatchObject([
      { body: `${plan}One.\nTwo.\nThree.\n`, fields: { notebook: 'Travel' }, trashed: false },
    ])
  })

  test('rescues an ordinary edit into its notebook, which was renamed meanwhile', async () => {
    const { stage, a, home } = await Stage.withNote(plan)
    await file(home, 'Travel')
    await stage.lead(home, a)
    a.setHasLeader(false)
    await stage.write(a, add('One.'))
    await stage.purge(home)
    const names = { what: 'notebook', from: 'Travel', to: 'Trips' } as const
    const header = { id: 'f'.repeat(16), client: home.id, at: '2026-12-02T00:00:00.000Z' }
    stage.log.append(encodeRename({ kind: 'names.rename', ...header, ...names }, 0))
    await comeBack(stage, a)
    expect(notesOf(stage)).toMatchObject([{ body: `${plan}One.\n`, fields: { notebook: 'Trips' } }])
  })

  test.each(['rewritten', 'trashed', 'purged'])(
    'adds nothing to a rescued note that was %s',
    async (fate) => {
      const { stage, a, b, home } = await trip()
      await stage.write(a, add('Three.'))
      await stage.purge(home)
      await stage.lead(a)
      const rescued = rescueIdOf(id)
      if (fate === 'rewritten') await stage.write(home, () => 'Short.', rescued)
      if (fate === 'trashed') await trash(home, rescued)
      if (fate === 'purged') await stage.purge(home, rescued)
      await stage.lead(home)
      const before = notesOf(stage)
      await comeBack(stage, b)
      expect(notesOf(stage)).toEqual(before)
    },
  )

  test('rescues its own new words although the rescued note was purged', async () => {
    const { stage, a, b, home } = await trip()
    await stage.write(b, add('Three.'))
    await stage.purge(home)
    await stage.lead(a)
    await stage.purge(home, rescueIdOf(id))
    await comeBack(stage, b)
    const body = `${plan}One.\nTwo.\nThree.\n`
    expect(notesOf(stage)).toMatchObject([{ body, fields: { notebook: 'Travel' } }])
  })

  test('rescues the edit of a restored folder, whose seq the note has counted', async () => {
    const { stage, a, b, home } = await Stage.withNote(plan)
    const known = a.applied
    for (const line of ['One.', 'Two.']) {
      await stage.write(a, add(line))
      await stage.lead(a)
    }
    a.stop()
    const restored = await stage.start(a.id, new LyingDisk(), known)
    await stage.write(restored, add('Anew.'))
    await stage.meet(restored, b)
    await stage.purge(home)
    await comeBack(stage, b)
    expect(notesOf(stage).map(({ body }) => body.includes('Anew.'))).toEqual([true])
  })

  test('completes a purge that it made after another device trashed the note [G12]', async () => {
    const { stage, a, b } = await trip()
    await trash(b)
    await stage.meet(a, b)
    await stage.purge(a)
    await stage.lead(b)
    expect(stage.note.trashed).toBe(true)
    await comeBack(stage, await stage.restart(a))
    expect([notesOf(stage), b.noteIds]).toEqual([[], []])
  })

  test('withdraws such a purge if the note was changed at home', async () => {
    const { stage, a, b, home } = await trip()
    await stage.purge(a)
    await stage.write(home, (text) => `Home.\n${text}`)
    await stage.lead(b)
    await comeBack(stage, a)
    expect(stage.note.body).toBe(`Home.\n${plan}One.\nTwo.\n`)
  })

  test('has no deleted text in its outbox, although it only carried it [O5]', async () => {
    const { stage, a, b, home } = await Stage.withNote(plan)
    await stage.write(a, add('One.'))
    await stage.meet(a, b)
    await stage.lead(a, b)
    b.setHasLeader(false)
    expect(await stage.outboxOf(b)).toContain('4711')
    await stage.purge(home)
    await comeBack(stage, b)
    for (const device of [a, b, home]) expect(await stage.outboxOf(device)).not.toMatch(/4711|One/)
  })

  test('has no deleted version in its outbox [O5]', async () => {
    const { stage, a, home } = await Stage.withNote(plan)
    await stage.write(a, () => 'Nothing.')
    await stage.lead(a)
    a.setHasLeader(false)
    expect(await stage.outboxOf(a)).toContain('4711')
    const forget = { kind: 'forget', before: 2, text: textHash('Nothing.') } as const
    await home.writes.editMetadata(id, forget, now)
    await stage.lead(home)
    await comeBack(stage, a)
    for (const device of [a, home]) expect(await stage.outboxOf(device)).not.toContain('4711')
  })
})

test('a rescue that comes second keeps the words that only its device had [G13]', async () => {
  const { stage, a, b, home } = await trip()
  await stage.write(b, add('Three.'))
  await stage.purge(home)
  b.learn(stage.log.length)
  await stage.lead(a)
  await stage.lead(b)
  expect(notesOf(stage)).toMatchObject([{ body: `${plan}One.\nTwo.\nThree.\n` }])
})

test('new words take a rescued note out of Trash', async () => {
  const { stage, a, b, home } = await trip()
  await stage.write(b, add('Three.'))
  await stage.purge(home)
  await stage.lead(a)
  await trash(home, rescueIdOf(id))
  await stage.lead(home)
  await stage.lead(b)
  expect(notesOf(stage)).toMatchObject([{ body: `${plan}One.\nTwo.\nThree.\n`, trashed: false }])
})

test('a device that is stopped as the purge arrives rescues nothing at its start', async () => {
  const ordinary = await unconfirmed()
  const carried = await trip()
  await carried.stage.lead(carried.a)
  for (const { stage, home, late } of [
    { ...ordinary, late: ordinary.a },
    { ...carried, late: carried.b },
  ]) {
    await stage.purge(home)
    await stage.lead(await stage.restart(late, stage.log.length))
    expect(notesOf(stage)).toEqual([])
  }
})

test('after a purge of format 2, committed edits are not rescued after a return by log, but are after a return by snapshot', async () => {
  for (const [way, rescues] of [
    ['by log', 0],
    ['by snapshot', 1],
  ] as const) {
    const ordinary = await unconfirmed(2)
    await ordinary.stage.purge(ordinary.home)
    await returns[way](ordinary.stage, ordinary.a)
    const { stage, a, b, home } = await trip(2)
    while (parcelsOf(a).length > 0) {
      stage.commitFirstOf(a)
      a.learn(stage.log.length)
      await stage.pass(1)
    }
    await stage.purge(home)
    await returns[way](stage, b)
    expect([notesOf(ordinary.stage).length, notesOf(stage).length]).toEqual([rescues, rescues])
    expect(stage.log.state.purged.get(id)?.seqs).toBeUndefined()
  }
})

test.each([2, 4])(
  'y trashes a note and x empties Trash on the trip, in format %i [G12]',
  async (purgeFormat) => {
    const { stage, a, b } = await trip(purgeFormat)
    await trash(b)
    await stage.meet(a, b)
    await stage.purge(a)
    await stage.meet(a, b)
    await stage.lead(a)
    await stage.lead(b)
    expect([notesOf(stage), a.noteIds, b.noteIds]).toEqual([[], [], []])
  },
)

test('a note that is created, trashed and purged on a trip stays deleted [G12]', async () => {
  const { stage, a, b } = await Stage.withNote(plan)
  const postcard = 'b'.repeat(32)
  await b.writes.create({ ...blank, body: 'Postcard' }, now, postcard)
  await trash(b, postcard)
  await stage.meet(a, b)
  await stage.purge(a, postcard)
  await stage.lead(a)
  await returns['by snapshot'](stage, b)
  expect([...stage.log.state.notes.keys()]).toEqual([id])
})

test('a purge does not cover a parcel that arrives after it, also after a restart [G12]', async () => {
  const { stage, a, b } = await trip()
  await stage.purge(a)
  await stage.write(b, add('Three.'))
  await stage.meet(a, b)
  await stage.lead(await stage.restart(a))
  expect(stage.note.body).toBe(`${plan}One.\nTwo.\nThree.\n`)
})

test('a device that has purged a note rescues only what arrived afterwards [G12]', async () => {
  for (const bodies of [[], [`${plan}One.\nTwo.\nThree.\n`]]) {
    const { stage, a, b, home } = await trip()
    await stage.purge(a)
    if (bodies.length > 0) await stage.write(b, add('Three.'))
    await stage.meet(a, b)
    await stage.purge(home)
    await stage.lead(a)
    expect(notesOf(stage).map(({ body }) => body)).toEqual(bodies)
  }
})

test('deleted text leaves the outbox at the next start, if the device stopped too soon [O5]', async () => {
  const { stage, a, home } = await Stage.withNote(plan)
  await stage.write(a, add('One.'))
  await stage.lead(a)
  a.setHasLeader(false)
  await stage.purge(home)
  expect(await stage.outboxOf(a)).toContain('4711')
  expect(await stage.outboxOf(await stage.restart(a, stage.log.length))).not.toContain('4711')
})

test('a note that is purged before it was ever sent leaves the outbox [O5]', async () => {
  const { stage, a } = await Stage.withNote(plan)
  const postcard = 'b'.repeat(32)
  const created = a.documents.create({ ...blank, body: 'Postcard' }, postcard)
  await a.proposer.saveOnly(created.value)
  expect(await stage.outboxOf(a)).toContain('Postcard')
  await stage.purge(a, postcard)
  expect(await stage.outboxOf(a)).not.toContain('Postcard')
})

test('edits from before a rejoining need a new note only if their text never arrived', async () => {
  const { stage, a, home } = await unconfirmed()
  const sent = a.documents.get(id).pending
  await stage.write(a, add('Two.'))
  const longer = a.documents.get(id).pending
  await stage.purge(home)
  const tombstone = stage.log.state.purged.get(id)
  const adopt = (pending) => adoptPending(pending, null, { before: a.id, now: home.id }, tombstone)
  expect([adopt(sent)?.commands, adopt(longer)]).toEqual([[], null])
})
