/** [E39] [H14] After Go back in time a link opens what it opened then, and after its undo what it opened before. */
import { expect, test } from 'vitest'
// Loaded beforehand, because virtual time does not wait for a module.
import '../../../src-main/features/history/past/past.ts'
import { create, openedBy, reportsOn, rest, revOf, withGroup } from './support.ts'

async function goBack(on, index: number, scope: object) {
  const changes = await on.call('past/changes', { index, scope })
  const ids = changes.map(({ id }) => id)
  return on.call('past/restore', { index, scope, ids, replacesWaiting: false })
}

const indexOn = async (on) => (await on.done('the member', on.device.member())).machine.index

test.for([
  ['everything', { kind: 'all' }, '\nMore'],
  ['everything, and the text is as it was', { kind: 'all' }, ''],
  ['a notebook', { kind: 'notebook', notebook: 'Home' }, '\nMore'],
])('a spelling that has got another target since gets its own back: %s', ([, scope, added]) =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Home/Plan')
    const draft = await create(on, 'Home/Draft')
    const agenda = await create(on, 'Home/Agenda', 'See [[Plan]].')
    const shown = async () => [await on.textOf(agenda), await openedBy(on, agenda)]
    const index = await indexOn(on)
    await on.call('POST /v1/notes/{id}/rename', { id: plan, name: 'Old' })
    await on.call('POST /v1/notes/{id}/rename', { id: draft, name: 'Plan' })
    await on.call('PUT /v1/notes/{id}', { id: agenda, body: `See [[Plan]].${added}` })
    await rest(cast)
    expect(await shown()).toEqual([`See [[Plan]].${added}`, [draft]])

    const { undo } = await goBack(on, index, scope)
    await rest(cast)
    expect(await shown()).toEqual(['See [[Plan]].', [plan]])
    await on.call('past/undo', { undo })
    await rest(cast)
    expect(await shown()).toEqual([`See [[Plan]].${added}`, [draft]])
    expect(await reportsOn(on)).toEqual([])
  }),
)

test.for([
  ['its link was rewritten', null],
  ['its link was deleted', 'Nothing to see.'],
  ['its link has got another target', 'Read [[Plan]] now.'],
])('a note that is restored alone gets its link’s target back: %s', ([, body]) =>
  withGroup(1, async (cast, on) => {
    const plan = await create(on, 'Plan')
    const agenda = await create(on, 'Agenda', 'See [[Plan]].')
    const shown = async () => [await on.textOf(agenda), await openedBy(on, agenda)]
    const index = await indexOn(on)
    await on.call('POST /v1/notes/{id}/rename', { id: plan, name: 'Old' })
    await create(on, 'Plan')
    if (body !== null) await on.call('PUT /v1/notes/{id}', { id: agenda, body })
    await rest(cast)
    const before = await shown()

    const { undo } = await goBack(on, index, { kind: 'note', id: agenda })
    await rest(cast)
    expect(await shown()).toEqual(['See [[Old]].', [plan]])
    await on.call('past/undo', { undo })
    await rest(cast)
    expect(await shown()).toEqual(before)
  }),
)

test('a note that is as it was, with the same targets, is not written', () =>
  withGroup(1, async (cast, on) => {
    await create(on, 'Plan')
    const agenda = await create(on, 'Agenda', 'See [[Plan]].')
    const index = await indexOn(on)
    await create(on, 'Later')
    for (const body of ['See [[Plan]]. Soon.', 'See [[Plan]].'])
      await on.call('PUT /v1/notes/{id}', { id: agenda, body })
    await rest(cast)
    const rev = await revOf(on, agenda)
    expect(await goBack(on, index, { kind: 'all' })).toMatchObject({ restored: 1 })
    await rest(cast)
    expect(await revOf(on, agenda)).toBe(rev)
  }))
