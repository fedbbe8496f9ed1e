import { expect, test } from 'vitest'
import {
  forgetDisabledReason,
  listedNamesMax,
  lossSentence,
  recordSentences,
  retentionSentence,
} from '../../../../src-renderer/features/history/retained-history.ts'
import type { NoteVersion, RetainedHistory } from '../../../../src-shared/ipc/history.ts'

const everything: RetainedHistory = {
  from: 1,
  at: '2026-03-03T12:00:00.000Z',
  policy: 'everything',
}
const since: RetainedHistory = { from: 4, at: '2026-03-03T12:00:00.000Z', policy: 'since' }

function versionAt(rev: number): NoteVersion {
  return { rev, index: rev, term: 1, deviceId: '1', at: '2026-11-20T11:55:00.000Z', shrank: 0 }
}

test('retained history is summarized in one line, with the date since which it is kept', () => {
  expect(retentionSentence(everything)).toBe('All versions are kept on all your devices.')
  expect(retentionSentence(since)).toMatch(/^All versions since .*Mar.* are kept on all your/)
  expect(retentionSentence({ ...since, at: '2026-11-20T12:00:00.000Z' })).toMatch(/Nov.*\d\d:\d\d/)
  expect(retentionSentence({ ...since, at: null })).toMatch(/^Older versions were deleted/)
  expect(retentionSentence(null)).toBe('')
})

test('only versions older than the selected one can be deleted', () => {
  expect(forgetDisabledReason(versionAt(5), since, null)).toBeNull()
  expect(forgetDisabledReason(versionAt(4), since, null)).toMatch(/no older versions/)
  expect(forgetDisabledReason(versionAt(1), everything, null)).toMatch(/no older versions/)
  expect(forgetDisabledReason(undefined, since, null)).not.toBeNull()
  expect(forgetDisabledReason(versionAt(5), null, null)).not.toBeNull()
  expect(forgetDisabledReason(versionAt(5), since, 'Updating')).toBe('Updating')
})

test('the confirmation names the number of versions, the note, the dates and the devices', () => {
  const sentence = lossSentence({ title: 'Market' }, { version: versionAt(6), kept: since })
  expect(sentence).toMatch(
    /^2 versions of “Market” saved between .*Mar.* and .*Nov.* will be deleted from all your devices/,
  )
  const one = lossSentence({ title: '' }, { version: versionAt(5), kept: { ...since, at: null } })
  expect(one).toMatch(/^1 version of “Untitled” saved before .*Nov.* will be deleted/)
})

test('the history does not claim that pending versions are on all devices', () => {
  const kept = { from: 1, at: null, policy: 'everything' } as const
  expect(retentionSentence(kept, true)).toMatch(/^Versions that are not safe yet are saved here/)
  expect(retentionSentence(kept, false)).toBe('All versions are kept on all your devices.')
})

test('the only version can be chosen if the note has a former name to erase', () => {
  expect(forgetDisabledReason(versionAt(1), everything, null, true)).toBeNull()
})

test('the confirmation names what goes and what stays, and counts the rest of a long list', () => {
  const preview = {
    hasRecords: true,
    neededNames: ['Bank'],
    linkers: ['Home'],
    importedFrom: 'A/b.md',
  }
  expect(recordSentences({ ...preview, erasedNames: ['hunter2'] })).toEqual([
    'These former names are erased: “hunter2”.',
    'These former names stay, because links use them: “Bank”.',
    'Older versions of these notes may have a former name in a link: “Home”. To erase it there, delete their older versions too.',
    'The name of the imported file stays: “A/b.md”.',
  ])
  const erasing = (length: number) =>
    recordSentences({ ...preview, erasedNames: Array.from({ length }, () => 'a') })[0]
  expect(erasing(listedNamesMax)).toMatch(/ and “a”\.$/)
  expect(erasing(listedNamesMax + 1)).toMatch(/ and 1 more\.$/)
  expect(recordSentences(null)).toEqual([expect.stringContaining('on the current version')])
})
