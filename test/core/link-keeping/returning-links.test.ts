/** [E39] A link that comes back from History opens what it opened in that version. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Computer } from '../../sim/clashes/computer.ts'
import { canvasText, card, fileCard } from '../../support/canvases.ts'
import { cases } from '../../support/volume.ts'
import {
  create,
  idWith,
  importFolder,
  openedBy,
  reportsOn,
  rest,
  roundMs,
  withGroup,
} from './support.ts'

const pending = true

async function newestOf(on: Computer, id: string): Promise<number> {
  return (await on.call('notes/history', { id, cursor: null, pending })).versions[0].rev
}

/** Resolves to the revision with this text. */
async function write(on: Computer, id: string, text: string): Promise<number> {
  await on.typeIn(id, () => text)
  await on.world.run(roundMs)
  return newestOf(on, id)
}

async function restore(on: Computer, id: string, rev: number): Promise<void> {
  await on.call('notes/restore-version', { id, rev, pending })
  await on.world.run(roundMs)
}

/** Resolves to the new note Plan. */
async function reuseName(on: Computer, id: string, name = 'Old'): Promise<string> {
  await on.call('links/rename', { id, name })
  await on.world.run(roundMs)
  return create(on, 'Plan')
}

test.for([
  ['in a window', 'notes/restore-version'],
  ['by a program', 'POST /v1/notes/{id}/history/{rev}/restore'],
])('a version that is restored %s keeps its link’s target, in one edit', ([, operation]) =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Plan')
    const id = await create(on, 'Agenda', 'See [[Plan]].')
    await reuseName(on, plan)
    const rev = await write(on, id, 'Nothing to see.')
    await on.call(operation, { id, rev: 1 })
    await rest(cast)

    expect([await on.textOf(id), await openedBy(on, id)]).toEqual(['See [[Old]].', [plan]])
    expect(await newestOf(on, id)).toBe(rev + 1)
    expect(await reportsOn(on)).toEqual([])
  }),
)

test('without a clash, a version comes back as it was spelled', () =>
  withGroup(1, async (_, on) => {
    const plan = await create(on, 'Plan')
    const id = await create(on, 'Agenda', 'See [[Plan]] and [[Ideas]].')
    await on.call('links/rename', { id: plan, name: 'Old' })
    const ideas = await create(on, 'Ideas')
    await restore(on, id, 1)

    expect(await on.textOf(id)).toBe('See [[Plan]] and [[Ideas]].')
    expect(await openedBy(on, id)).toEqual([plan, ideas])
  }))

test.for(['connected', 'apart', 'a phone', 'a phone that is apart'])(
  'two versions with one spelling each get their own target: %s',
  (where) =>
    withGroup(2, async (cast, laptop) => {
      const plan = await create(laptop, 'Plan')
      if (where.includes('phone')) await cast.addPhone()
      const on = cast.phones[0] ?? laptop
      await rest(cast)
      if (where.includes('apart')) cast.world.apart.add(on.machine)
      const id = await create(on, 'Agenda', 'See [[Plan]].')
      await write(on, id, 'Nothing to see.')
      const newPlan = await reuseName(on, plan)
      const later = await write(on, id, 'See [[Plan]].')

      await restore(on, id, 1)
      expect(await openedBy(on, id)).toEqual([plan])
      await restore(on, id, later)
      expect(await openedBy(on, id)).toEqual([newPlan])
      await restore(on, id, 1)
      await rest(cast)
      for (const each of cast.computers) expect(await openedBy(each, id)).toEqual([plan])
    }),
)

test.for([
  ['gets the target of its first rewrite', 'See [[Plan]]. Soon.', 'See [[Old]].'],
  ['stays as it is if it was deleted before the clash', 'See you.', 'See [[Plan]].'],
])('an imported link %s', ([, edited, restored]) =>
  withGroup(1, async (_, on) => {
    const plan = await create(on, 'Plan')
    await importFolder(on, 'Vault', { 'Agenda.md': 'See [[Plan]].' })
    const id = await idWith(on, 'See')
    await write(on, id, edited)
    await reuseName(on, plan)
    await write(on, id, 'Nothing to see.')
    await restore(on, id, 1)

    expect(await on.textOf(id)).toBe(restored)
  }),
)

test('the cards of a restored canvas keep their targets', () =>
  withGroup(1, async (_, on) => {
    const plan = await create(on, 'Plan')
    const text = canvasText([card('words', { text: 'See [[Plan]].' }), fileCard('file', 'Plan.md')])
    await on.call('files/new-text', { kind: 'canvas', name: 'Board', notebook: null, text })
    await on.world.run(roundMs)
    const id = await idWith(on, '"words"')
    await reuseName(on, plan)
    await restore(on, id, 1)

    const { nodes } = JSON.parse(await on.textOf(id))
    expect(nodes).toMatchObject([{ text: 'See [[Old]].' }, { file: 'Old.md' }])
  }))

test('a restored link whose target is in Trash is reported, and gets it back', () =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Plan')
    const id = await create(on, 'Agenda', 'See [[Plan]].')
    await write(on, id, 'Nothing to see.')
    await reuseName(on, plan)
    await on.call('notes/trash', { ids: [plan] })
    await restore(on, id, 1)
    await rest(cast)
    expect(await reportsOn(on)).toEqual([[id, 'Plan']])

    await on.call('notes/restore', { ids: [plan] })
    await rest(cast)
    expect(await openedBy(on, id)).toEqual([plan])
  }))

test.for(['undoing its deletion', 'putting it back'])(
  'a deleted link gets its target by %s, and a later link of that spelling keeps its own',
  (way) =>
    withGroup(1, async (cast, on) => {
      const plan = await create(on, 'Plan')
      const id = await create(on, 'Agenda', 'Monday\nDiscuss [[Plan]] first.\nTuesday\n')
      const to = await write(on, id, 'Monday\nTuesday\n')
      const newPlan = await reuseName(on, plan)
      await write(on, id, 'Monday\nTuesday\nRead [[Plan]].\n')
      const text = 'Monday\nDiscuss [[Old]] first.\nTuesday\nRead [[Plan]].\n'
      if (way === 'putting it back') {
        const range = await on.call('history/put-back', { id, query: 'Discuss', pending })
        expect(text.slice(range.from, range.to).trim()).toBe('Discuss [[Old]] first.')
      } else {
        expect(await on.call('notes/revert-preview', { id, from: 1, to })).toMatchObject({ text })
        await on.call('notes/revert', { id, from: 1, to })
      }
      await rest(cast)

      expect([await on.textOf(id), await openedBy(on, id)]).toEqual([text, [plan, newPlan]])
    }),
)

const steps = fc.array(fc.constantFrom('add', 'add', 'delete', 'reuse', 'restore'), {
  minLength: 6,
  maxLength: 10,
})

test('after any story, the links of each restored version open what they opened in it', () =>
  fc.assert(
    fc.asyncProperty(steps, (story) =>
      withGroup(1, async (_, on) => {
        let plan = await create(on, 'Plan')
        const id = await create(on, 'Agenda', 'See [[Plan]].\n')
        const opened = new Map([[1, [plan]]])
        for (const [at, step] of [...story, 'reuse'].entries()) {
          const text = await on.textOf(id)
          if (step === 'add') await write(on, id, `${text}See [[Plan]].\n`)
          if (step === 'delete') await write(on, id, text.replace(/.*\n/, ''))
          if (step === 'reuse') plan = await reuseName(on, plan, `Old ${at}`)
          if (step === 'restore') await restore(on, id, 1)
          opened.set(await newestOf(on, id), await openedBy(on, id))
        }
        for (const [rev, targets] of opened) {
          await restore(on, id, rev)
          expect(await openedBy(on, id)).toEqual(targets)
        }
      }),
    ),
    cases(10),
  ))
