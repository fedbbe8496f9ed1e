/** [H31] A draft goes with the versions whose words it repeats. Any other is kept, and listed as a copy. */
import { expect, test } from 'vitest'
import { draftExcerptLengthMax } from '../../../src-main/app/device/deleted-data/texts.ts'
import type { Cast } from '../../sim/clashes/cast.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { create, rest, withGroup } from '../link-keeping/support.ts'
import { deleteOlderVersions, eraseNow, marker, markersOn, putReviewDraft } from './markers.ts'

const secret = marker.reviewdraft

async function noteWithSlip(cast: Cast, on: Computer): Promise<string> {
  const id = await create(on, 'Bank', `The PIN is ${secret}\nCall them on Monday\n`)
  await on.type(id, 'Call them on Monday\n')
  await rest(cast)
  return id
}

async function draftsOn(on: Computer): Promise<string[]> {
  return (await on.call('drafts/list', null)).map(({ text }) => text)
}

test('a draft of deleted words goes, also from its window, and the others stay', () =>
  withGroup(1, async (cast, on) => {
    const id = await noteWithSlip(cast, on)
    const kept = ['Call them on Friday', 'on Monday Call them', 'The PIN is new']
    for (const [at, text] of [`PIN ${secret}\nCall them`, ...kept].entries())
      await putReviewDraft(on, id, text, `${at}`.repeat(32))
    const title = { note: id, field: { kind: 'title', line: null }, text: 'The PIN', error: null }
    await on.call('drafts/put', { ...title, id: 'e'.repeat(32) })
    await putReviewDraft(on, await create(on, 'Other'), 'The PIN is', 'f'.repeat(32))
    const events = []
    on.device.subscribe(({ event }) => events.push(event), ['drafts'])
    await deleteOlderVersions(on, id)
    await rest(cast)
    await eraseNow(on)
    expect(markersOn(on)).toEqual({})
    expect(await draftsOn(on)).toEqual([...kept, 'The PIN', 'The PIN is'])
    expect(events).toContainEqual({ isErased: false, discarded: '0'.repeat(32) })
  }))

test.for([
  ['has words of its own', `${secret}, or ask Ann`, 0],
  ['is on another device', secret, 1],
] as const)('a draft that %s is listed after erasing, and deleted on request', ([, text, at]) =>
  withGroup(3, async (cast, on) => {
    const holder = cast.computers[at]
    const id = await noteWithSlip(cast, on)
    await putReviewDraft(holder, id, text)
    await putReviewDraft(holder, id, 'Still needed', 'e'.repeat(32))
    await deleteOlderVersions(on, id)
    await rest(cast)
    const left = await holder.call('POST /v1/deleted-data/erase', {})
    const copies = left.copies.filter(({ kind }) => kind !== 'former-group')
    expect(copies).toMatchObject([
      { kind: 'unsaved-draft', detail: `Unsaved draft: “${text}”`, mayBeOnlyCopy: true },
      { kind: 'unsaved-draft', detail: 'Unsaved draft: “Still needed”' },
    ])
    await holder.call('deleted-data/delete-copies', { confirm: [copies[0].id] })
    expect(markersOn(holder)).toEqual({})
    expect(await draftsOn(holder)).toEqual(['Still needed'])
  }),
)

test('the row of a long draft shows its start', () =>
  withGroup(1, async (_, on) => {
    const id = await create(on, 'Bank')
    const fitting = 'a'.repeat(draftExcerptLengthMax)
    await putReviewDraft(on, id, fitting)
    await putReviewDraft(on, id, `${fitting}b`, 'e'.repeat(32))
    const details = (await on.call('deleted-data/copies', null)).map(({ detail }) => detail)
    expect(details).toEqual([`Unsaved draft: “${fitting}”`, `Unsaved draft: “${fitting}…”`])
  }))
