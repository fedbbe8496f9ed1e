/** Sync bugs that were reported in other notes apps, checked with real devices and their windows. */
import { cp } from 'node:fs/promises'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../src-main/app/device/open-device.ts'
import { recentChangesMax } from '../../src-shared/notes/replicated/limits.ts'
import { DeskWindow } from './support/desk-window.ts'
import { applied, Household, textOf, until, value, wait } from './support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

interface Two {
  readonly here: Device
  readonly there: Device
  readonly hereDir: string
  readonly thereDir: string
}

/** Two devices of one group: with one of them closed, the other is offline. */
async function twoDevices(): Promise<Two> {
  const hereDir = await house.newDir()
  const thereDir = await house.newDir()
  const here = await house.start('Here', hereDir)
  const there = await house.start('There', thereDir)
  await house.pair(here, there)
  await house.settled([here, there])
  return { here, there, hereDir, thereDir }
}

async function shared({ here, there }: Pick<Two, 'here' | 'there'>, body: string): Promise<string> {
  const { id } = applied(await here.notes.create({ body }, wait))
  await until('the other has the note', async () => (await textOf(there, id)) === body)
  return id
}

/** Each writes while the other is away; then both are there. */
async function editOffline(
  { here, there, hereDir, thereDir }: Two,
  id: string,
  write: { here(window: DeskWindow): void; there(window: DeskWindow): void },
): Promise<{ here: Device; there: Device }> {
  await house.stop(there)
  await writeIn(here, id, write.here)
  await house.stop(here)
  const thereAgain = await house.start('There', thereDir)
  await writeIn(thereAgain, id, write.there)
  const hereAgain = await house.start('Here', hereDir)
  return { here: hereAgain, there: thereAgain }
}

async function writeIn(device: Device, id: string, write: (window: DeskWindow) => void) {
  const window = await DeskWindow.open(device, id)
  write(window)
  await until('it is saved', async () => {
    return window.session.status.get().unsent === 0 && (await device.status()).outbox.pending > 0
  })
  window.close()
}

/** The text that both have once nothing is on its way. */
async function committed(
  { here, there }: Pick<Two, 'here' | 'there'>,
  id: string,
): Promise<string> {
  return until('both agree', async () => {
    const one = await textOf(here, id)
    const other = await textOf(there, id)
    return one !== null && one === other && one
  })
}

test('two devices that were offline edited the same line: no letter vanishes, both are equal (logseq/db-test#781)', async () => {
  const two = await twoDevices()
  const id = await shared(two, 'Milk and eggs\n')
  const merged = await editOffline(two, id, {
    here: (window) => window.goBehind('Milk').type(' (2 l)').goBehind('eggs').type(', bread'),
    there: (window) => window.goBehind('and ').type('12 ').goBehind('eggs').type(' from Ben'),
  })
  await until('both have both', async () => (await committed(merged, id)).length > 35)
  // Both went on at the end of the line, in other words: what each wrote stands whole.
  const lines = (await committed(merged, id)).trimEnd().split('\n')
  expect(lines).toHaveLength(2)
  // The first words of either may have been on their way before the others were typed: then they are merged alone.
  const both = expect.arrayContaining([
    expect.stringMatching(/^Milk \(2 l\) and (12 )?eggs, bread$/),
    expect.stringMatching(/^Milk (\(2 l\) )?and 12 eggs from Ben$/),
  ])
  expect(lines).toEqual(both)
  expect((await merged.here.notes.all()).length).toBe(1)
})

test('text typed while remote edits stream in is complete and in order (joplin#13531)', async () => {
  const two = await twoDevices()
  const id = await shared(two, 'mine: \ntheirs: ')
  const mine = await DeskWindow.open(two.here, id)
  const theirs = await DeskWindow.open(two.there, id)
  mine.goBehind('mine: ')
  theirs.goBehind(null)
  const letters = Array.from({ length: 150 }, (_, at) => String.fromCharCode(97 + (at % 26)))
  for (const letter of letters) {
    mine.type(letter)
    theirs.type(letter.toUpperCase())
    await new Promise((resume) => setTimeout(resume, 3))
  }
  const typed = letters.join('')
  const expected = `mine: ${typed}\ntheirs: ${typed.toUpperCase()}`
  await until('both windows show both', () => mine.text === expected && theirs.text === expected)
  expect(await committed(two, id)).toBe(expected)
})

test('the cursor keeps its position in the text while another device types before and after it (anytype-ts#1361)', async () => {
  const two = await twoDevices()
  const id = await shared(two, 'before | after')
  const mine = await DeskWindow.open(two.here, id)
  const theirs = await DeskWindow.open(two.there, id)
  mine.goBehind('|')
  theirs.goBehind('before ')
  for (let n = 0; n < 20; n++) {
    theirs.type('x')
    if (n === 10) theirs.goBehind(null)
    mine.type(String(n % 10))
    await new Promise((resume) => setTimeout(resume, 5))
  }
  const expected = `before ${'x'.repeat(11)}|01234567890123456789 after${'x'.repeat(9)}`
  await until('both show it', () => mine.text === expected && theirs.text === expected)
  expect(mine.text.slice(0, mine.cursor).endsWith('|01234567890123456789')).toBe(true)
  while (mine.undo());
  await until('only what was typed here is taken back', () => {
    return theirs.text === `before ${'x'.repeat(11)}| after${'x'.repeat(9)}`
  })
})

test('edits after days offline merge without dropping anybody’s additions (obsidian-livesync#994)', async () => {
  const two = await twoDevices()
  const third = await house.start('Third')
  await house.pair(two.here, third)
  await house.settled([two.here, two.there, third])
  const id = await shared(two, '# Log\n')
  await house.stop(two.there)
  // More changes than a note remembers: the sleeper does not find the way from its text to the newest one in them.
  for (let day = 1; day <= recentChangesMax + 6; day++) {
    const { body } = value(await two.here.notes.read(id, { linearizable: false }))
    applied(await two.here.notes.putText(id, { body: `${body}day ${day}\n`, baseRev: null }, wait))
  }
  const there = await house.start('There', two.thereDir)
  const sleeper = await DeskWindow.open(there, id)
  sleeper.goBehind('# Log\n').type('from the sleeper\n')
  const window = await DeskWindow.open(two.here, id)
  window.goBehind(null).type('one more\n')
  const text = await until('both have all', async () => {
    const both = await committed({ here: two.here, there }, id)
    return both.includes('one more') && both.includes('sleeper') && both
  })
  for (let day = 1; day <= recentChangesMax + 6; day++) {
    expect(text.split(`day ${day}\n`).length).toBe(2)
  }
  expect(text.split('from the sleeper\n').length).toBe(2)
})

test('edits made before the first connection do not overwrite unseen changes (obsidian-livesync#122)', async () => {
  const two = await twoDevices()
  const id = await shared(two, 'list:\n')
  const merged = await editOffline(two, id, {
    here: (window) => window.goBehind('list:\n').type('bread\n'),
    // The very first moment after the start: nobody was met, nothing was caught up with.
    there: (window) => window.goBehind('list:\n').type('appended at once\n'),
  })
  const text = await until('both have both', async () => {
    const both = await committed(merged, id)
    return both.includes('bread') && both.includes('appended') && both
  })
  expect([...text.split('\n')].sort()).toEqual(['', 'appended at once', 'bread', 'list:'])
})

test('checkboxes, lists, front matter and a table that both touched are neither doubled nor torn (logseq#10563)', async () => {
  const two = await twoDevices()
  const body = '---\ntags: [a]\n---\n- [ ] one\n- [ ] two\n\n| a | b |\n|---|---|\n| 1 | 2 |\n'
  const id = await shared(two, body)
  const merged = await editOffline(two, id, {
    here: (window) => window.goBehind('[a').type(', here').goBehind('- [ ] one').type(' done'),
    there: (window) =>
      window.goBehind('- [ ] two').type(' too').goBehind('| 2 |\n').type('| 3 | 4 |\n'),
  })
  const expected =
    '---\ntags: [a, here]\n---\n- [ ] one done\n- [ ] two too\n\n| a | b |\n|---|---|\n| 1 | 2 |\n| 3 | 4 |\n'
  await until('both have both', async () => (await committed(merged, id)) === expected)
})

test('a second install with a copied identity reports the problem and erases nothing (anytype-ts#2241)', async () => {
  const two = await twoDevices()
  const id = await shared(two, 'the only copy')
  await house.stop(two.there)
  const copyDir = await house.newDir()
  await cp(two.thereDir, copyDir, { recursive: true })
  const there = await house.start('There', two.thereDir)
  await house.settled([two.here, there])
  const copy = await house.start('There', copyDir)
  const seen = await until('the copy is told', async () => (await copy.status()).trouble)
  expect(seen).toMatch(/copy|twice|same/i)
  for (const device of [two.here, there, copy]) {
    const { body } = value(await device.notes.read(id, { linearizable: false }))
    expect(body).toBe('the only copy')
  }
  applied(await there.notes.putText(id, { body: 'and it goes on', baseRev: null }, wait))
  await until('the group goes on', async () => (await textOf(two.here, id)) === 'and it goes on')
})

test('a storm of renames on both sides ends in one title, one note and no conflict (siyuan#18906)', async () => {
  const two = await twoDevices()
  const id = await shared(two, 'untouched')
  const names = Array.from({ length: 40 }, (_, at) => at)
  await Promise.all(
    names.flatMap((n) => [
      two.here.notes.edit(id, { title: `here ${n % 5}` }, wait),
      two.there.notes.edit(id, { title: `there ${n % 7}` }, wait),
    ]),
  )
  const title = async (device: Device) => (await device.notes.all()).map((note) => note.title)
  await until('both have one title', async () => {
    const one = await title(two.here)
    const other = await title(two.there)
    return one.length === 1 && one[0] === other[0]
  })
  expect(await committed(two, id)).toBe('untouched')
})

test('reading notes and writing unchanged content add no log entry (siyuan#15329, siyuan#8518)', async () => {
  const two = await twoDevices()
  const id = await shared(two, 'as it is')
  const before = (await two.here.status()).cluster.commitIndex
  for (let n = 0; n < 5; n++) {
    const window = await DeskWindow.open(two.there, id)
    window.goBehind('as').goBehind(null)
    window.close()
  }
  const same = applied(await two.there.notes.putText(id, { body: 'as it is', baseRev: null }, wait))
  expect(same.rev).toBe(1)
  applied(await two.there.notes.edit(id, { tags: [], pinned: false }, wait))
  expect((await two.here.status()).cluster.commitIndex).toBe(before)
})

test('two edits within the same second are both kept: no time window decides a merge (notesnook#9763)', async () => {
  const two = await twoDevices()
  const id = await shared(two, 'one\n\ntwo\n')
  await Promise.all([
    two.here.notes.putText(id, { body: 'one, here\n\ntwo\n', baseRev: 1 }, wait),
    two.there.notes.putText(id, { body: 'one\n\ntwo, there\n', baseRev: 1 }, wait),
  ])
  await until(
    'both are in it',
    async () => (await committed(two, id)) === 'one, here\n\ntwo, there\n',
  )
})

test('uncommitted local edits stay visible, also after a restart (logseq#11362)', async () => {
  const two = await twoDevices()
  const id = await shared(two, 'agreed')
  await house.stop(two.there)
  const window = await DeskWindow.open(two.here, id)
  window.goBehind(null).type(' and mine')
  await until('it is saved', () => window.session.status.get().unsent === 0)
  await house.stop(two.here)
  const again = await house.start('Here', two.hereDir)
  const reopened = await DeskWindow.open(again, id)
  expect(reopened.text).toBe('agreed and mine')
})

test('an edit is not reported as safe or synced while no other device has it (logseq#8873, anytype-heart#1284)', async () => {
  const two = await twoDevices()
  const id = await shared(two, 'agreed')
  await house.stop(two.there)
  value(await two.here.notes.putText(id, { body: 'only here', baseRev: null }, { ms: 0 }))
  await until('the other is known to be away', async () => {
    return (await two.here.status()).cluster.leaderId === null
  })
  const { sentence } = await two.here.status()
  expect(sentence).toBe('There is offline. 1 edit is saved here. Syncing resumes when it is back.')
  const { summary } = value(await two.here.notes.read(id, { linearizable: false }))
  expect(summary.durability.state).toBe('saved')
})

test('a note is editable before the device connects to its group (joplin#11660)', async () => {
  const two = await twoDevices()
  const id = await shared(two, 'first')
  await house.stop(two.here)
  await house.stop(two.there)
  const here = await house.start('Here', two.hereDir)
  const window = await DeskWindow.open(here, id)
  window.goBehind(null).type(' words')
  await until('it is saved', () => window.session.status.get().unsent === 0)
  expect((await here.status()).cluster.leaderId).toBe(null)
})

test('one blocked note does not stop others from syncing (notesnook#3410)', async () => {
  const two = await twoDevices()
  const stuck = await shared(two, 'stuck')
  const free = await shared(two, 'free')
  const both = [two.here, two.there] as const
  await Promise.all(
    Array.from({ length: 30 }, (_, n) =>
      both[n % 2]?.notes.putText(stuck, { body: `stuck ${n}`, baseRev: 1 }, { ms: 0 }),
    ),
  )
  applied(await two.there.notes.putText(free, { body: 'free and written', baseRev: null }, wait))
  await until('it arrives', async () => (await textOf(two.here, free)) === 'free and written')
  await committed(two, stuck)
})
