/** What a device says while another is refused for its release [N19]. */
import { expect, test } from 'vitest'
import { removalConsequences } from '../../../src-main/core/cluster/removal.ts'
import { recoverAfterHours, sentence } from '../../../src-main/core/cluster/status-sentence.ts'
import { describeRecovery } from '../../../src-main/features/pairing/recovery.ts'
import { englishOf } from '../../../src-shared/i18n/fields.ts'

const off = { online: false, holdsAll: false, awayHours: recoverAfterHours }
const old = { ...off, needsUpdate: true, needsCode: true }
const update = 'Update Quire on Desktop to sync with it again.'

/** The first is this device. */
function group(changes: Record<string, object>, more = {}) {
  const members = Object.entries(changes).map(([name, change], at) => {
    const usual = { role: 'voter', online: true, holdsAll: true }
    return { id: name, name, isSelf: at === 0, ...usual, ...change }
  })
  return { members, leaderId: null, pending: 0, failure: null, removed: null, ...more }
}

test.each([
  [
    'the others are a majority',
    group({ Laptop: {}, NAS: {}, Desktop: old }, { leaderId: 'NAS' }),
    `${update} All notes are safe (2 of 3).`,
  ],
  [
    'it has cost the majority for a day',
    group({ Laptop: {}, Desktop: old }, { pending: 2 }),
    `${update} 2 edits are saved here.`,
  ],
  [
    'a third device has been off for a day',
    group({ Laptop: {}, NAS: off, Desktop: old }),
    `${update} NAS is offline. Your edits are saved here. Syncing resumes when one of them is back.`,
  ],
  [
    'it is a phone',
    group({ Laptop: {} }, { phonesToUpdate: [{ name: 'Pixel' }] }),
    'Update Quire on Pixel to sync with it again. All notes are saved on this device.',
  ],
  [
    'a phone is old too',
    group({ Laptop: {}, Desktop: old }, { phonesToUpdate: [{ name: 'Pixel' }] }),
    'Update Quire on Desktop and Pixel to sync with them again. Your edits are saved here.',
  ],
])('the status begins with the update if %s', (_, view, expected) => {
  expect(englishOf(sentence(view))).toBe(expected)
})

test('the update comes before the advice to recover, in both dialogs that give it', () => {
  const view = group({ Laptop: {}, Desktop: old })
  expect(describeRecovery(view, 'Laptop', []).lines[0]).toBe(update)
  const nothing = { heldNowhereElse: 0, filesNowhereElse: [] }
  expect(removalConsequences({ ...view, ...nothing, targetId: 'Desktop' })).toMatchObject({
    allowed: false,
    lines: [update, expect.stringContaining('This device is lost')],
  })
})
