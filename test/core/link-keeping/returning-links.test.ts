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
        const preview = await on.call('history/put-back-preview', { id, query: 'Discuss', pending })
        expect(preview.excerpt).toBe('Discuss [[Old]] first.')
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

test('the preview of a deleted card shows the link that comes back', () =>
  withGroup(1, async (_, on) => {
    const plan = await create(on, 'Plan')
    const kept = card('kept', { text: 'Monday' })
    const text = canvasText([card('words', { text: 'Discuss [[Plan]].' }), kept])
    await on.call('files/new-text', { kind: 'canvas', name: 'Board', notebook: null, text })
    await on.world.run(roundMs)
    const id = await idWith(on, '"words"')
    await write(on, id, canvasText([kept]))
    await reuseName(on, plan)

    const preview = await on.call('history/put-back-preview', { id, query: 'Discuss', pending })
    expect(preview.excerpt).toBe('Discuss [[Old]].')
  }))

test.for([
  ['is respelled', false, 'Discuss [[Old]].'],
  ['is reported if its target is in Trash', true, 'Discuss [[Plan]].'],
] as const)('a link in a single restored passage %s', ([, isTrashed, passage]) =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Plan')
    const id = await create(on, 'Agenda', 'Discuss [[Plan]].\n\nMonday\n')
    await write(on, id, 'Monday\n')
    const newPlan = await reuseName(on, plan)
    const before = 'Monday\n\nRead [[Plan]].\n'
    await write(on, id, before)
    if (isTrashed) await on.call('notes/trash', { ids: [plan] })

    const compared = await on.call('notes/restore-preview', { id, rev: 1, pending })
    expect(compared).toEqual({ text: `${passage}\n\nMonday\n`, hasMissingLinks: isTrashed })
    await write(on, id, `${passage}\n\n${before}`)
    if (isTrashed) await on.call('notes/passage-restored', { id, rev: 1, pending, before })
    await rest(cast)
    expect(await reportsOn(on)).toEqual(isTrashed ? [[id, 'Plan']] : [])

    if (isTrashed) await on.call('notes/restore', { ids: [plan] })
    await rest(cast)
    expect(await openedBy(on, id)).toEqual([plan, newPlan])
  }),
)

/** Returns a function that restores notes to this moment. */
async function markMoment(on: Computer) {
  const { machine, past } = await on.done('the member', on.device.member())
  const { index } = machine
  // Its code is loaded in real time, for which a simulated call would not wait.
  await past.load()
  return async (scope: object): Promise<void> => {
    const ids = (await on.call('past/changes', { index, scope })).map(({ id }) => id)
    await on.call('past/restore', { index, scope, ids, replacesWaiting: false })
    await on.world.run(roundMs)
  }
}

test.for([
  ['has a namesake there by now', true, 'See [[Old]].'],
  ['has a namesake only beside the note', false, 'See [[Plan]].'],
] as const)('a note that goes back to its notebook keeps a target that %s', ([, isReused, text]) =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Work/Plan')
    const id = await create(on, 'Work/Agenda', 'See [[Plan]].')
    const goBack = await markMoment(on)
    await write(on, id, 'Nothing to see.')
    await on.call('PATCH /v1/notes/{id}', { id, notebook: 'Home' })
    if (isReused) await on.call('links/rename', { id: plan, name: 'Old' })
    await create(on, isReused ? 'Work/Plan' : 'Home/Plan')
    await goBack({ kind: 'note', id })
    await rest(cast)

    expect([await on.textOf(id), await openedBy(on, id)]).toEqual([text, [plan]])
  }),
)

test('a restored notebook keeps the targets outside it, and the spelling of links within it', () =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Plan')
    const ideas = await create(on, 'Work/Ideas')
    const id = await create(on, 'Work/Agenda', 'See [[Plan]] and [[Ideas]].')
    const goBack = await markMoment(on)
    await write(on, id, 'Nothing to see.')
    await reuseName(on, plan)
    await on.call('links/rename', { id: ideas, name: 'Old ideas' })
    await create(on, 'Work/Ideas')
    await goBack({ kind: 'notebook', notebook: 'Work' })
    await rest(cast)

    expect(await on.textOf(id)).toBe('See [[Old]] and [[Ideas]].')
    expect(await openedBy(on, id)).toEqual([plan, ideas])
  }))

const views = {
  query: '```dataview\nLIST FROM [[Plan]]\n```\n',
  spec: '```base\nfilters: file.hasLink("[[Plan]]")\n```\n',
}

const steps = fc.array(
  fc.constantFrom('add', 'add', 'query', 'spec', 'delete', 'reuse', 'restore'),
  {
    minLength: 6,
    maxLength: 10,
  },
)

test('after any story, the links and views of each restored version open what they opened in it', () =>
  fc.assert(
    fc.asyncProperty(steps, (story) =>
      withGroup(1, async (_, on) => {
        let plan = await create(on, 'Plan')
        const id = await create(on, 'Agenda', 'See [[Plan]].\n')
        const opened = new Map([[1, [plan]]])
        for (const [at, step] of [...story, 'reuse'].entries()) {
          const text = await on.textOf(id)
          if (step === 'add') await write(on, id, `${text}See [[Plan]].\n`)
          if (step in views) await write(on, id, text + views[step])
          if (step === 'delete') await write(on, id, text.replace(/```[^`]*```\n|.*\n/, ''))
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
