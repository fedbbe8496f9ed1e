import { expect, test } from 'vitest'
import { sequelOf, shortcutsOf } from '../../../../src-main/core/notes/renaming/sequels.ts'

/** Each rename is `FROM>TO`. Those of this device begin with `*`. */
const logOf = (renames: string) =>
  (renames.match(/\S+/g) ?? []).map((each, at) => {
    const [from, to] = each.replace('*', '').split('>')
    const client = each.startsWith('*') ? 'me' : 'other'
    return { id: `${at}`, client, index: at + 1, what: 'notebook' as const, from, to }
  })
const spell = (change) => change && `${change.from}>${change.to}`

test.each([
  ['a loser', 'Work>Job *Work>Office', {}, 'Office>Job'],
  ['a winner', '*Work>Office Work>Job', {}, null],
  ['the same rename', 'Work>Job *Work>Job', {}, null],
  ['a name that existed', 'Work>Job *Work>Office', { isMerge: true }, null],
  ['an entry of 0.8.0', 'Work>Job *Work>Office', { isMerge: undefined }, null],
  ['a name that was used again', 'Work>Job *Work>Office', { seen: 1 }, null],
  ['a winner that was renamed again', 'Work>Job *Work>Office Job>Gig', {}, 'Office>Gig'],
  ['a loser that was renamed again', 'Work>Job *Work>Office', {}, 'Desk>Job', 'Office>Desk'],
  ['a rival that was undone', 'Work>Job Job>Work *Work>Office', {}, null],
  ['the same rename, undone', 'Work>Job Job>Work *Work>Job', {}, 'Job>Work'],
  ['a change of case', '*work>Work', {}, null],
  [
    'a renamed parent',
    'Work>Job *Job/Roof>Job/Attic',
    { from: 'Work/Roof', to: 'Work/Attic' },
    null,
  ],
  ['a merge into a name that has gone', 'Job>Gig *Office>Job', { isMerge: true }, 'Job>Gig'],
])('the sequel of %s', (_what, renames, more, expected, waiting = '') => {
  const log = logOf(renames)
  const entry = { ...log.find(({ client }) => client === 'me'), seen: 0, isMerge: false, ...more }
  expect(spell(sequelOf(entry, log, logOf(waiting)))).toBe(expected)
})

test.each([
  ['Work>Job Job>Gig', ['Work>Gig', 'Job>Gig']],
  ['Work>Job Job>Work', ['Job>Work']],
  ['A/Roof>A/Attic A>B', ['A/Roof>B/Attic', 'B/Roof>B/Attic', 'A>B']],
])('the shortcuts of %s', (renames, expected) => {
  expect(shortcutsOf(logOf(renames)).map(spell)).toEqual(expected)
})
