/** The mirror's rules and limits, one at a time, on files in memory and in virtual time. */
import { beforeEach, describe, expect, test } from 'vitest'
import {
  isRunaway,
  runawayNotesMax,
  runawayNotesMin,
} from '../../../src-main/features/mirror/incoming.ts'
import { keptMs, keptNotesMax } from '../../../src-main/features/mirror/kept-files.ts'
import { pastMs } from '../../../src-main/features/mirror/records.ts'
import { emptyFileMs, shrunkFileMs } from '../../../src-main/features/mirror/scanner.ts'
import { reservedMs } from '../../../src-main/features/mirror/session.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { MirroredDesk, root } from './support/mirrored-desk.ts'

const list = 'List\n\nMilk and butter\n\nEggs from the farm\n'
const tea = 'Tea for two\n'
let device: MirroredDesk
let id = ''
const at = (path) => `${root}/${path}`
const names = () => device.files.paths(root)
const kept = () => device.files.paths(root, true).filter((path) => path.endsWith('.kept'))
const text = () => device.note(id).text
const settled = async (work) => {
  await work
  await device.settle()
}
const save = (content, path = 'List.md') => settled(device.files.save(at(path), content))
const start = async (kind) => {
  device = await MirroredDesk.open(kind)
  id = await device.create(list)
  await settled(device.choose(root))
}
beforeEach(() => start('sensitive'))

describe('[I7] the merge base', () => {
  test('typing, correcting and deleting older lines in the file lists no conflict', async () => {
    const ends = ['Bre', 'Bread adn', 'Bread and jam\n', 'Bread\n', 'Bread\nSalt\n']
    for (const saved of [...ends.map((end) => list + end), 'List\n\nBread\nSalt\n']) {
      await save(saved)
      expect([text(), device.conflicts(id)]).toEqual([saved, []])
    }
  })

  test('a line that Quire added can be edited in the file', async () => {
    await settled(device.put(id, `${list}Ask Ann about the green tea\n`))
    await save(`${list}Ask Bob about the green tea\n`)
    expect([text(), device.conflicts(id)]).toEqual([`${list}Ask Bob about the green tea\n`, []])
  })

  test('a file that returns to an earlier text is applied, and a conflict holds what it lacks', async () => {
    await settled(device.put(id, list + tea))
    await save(list)
    expect([text(), device.conflicts(id)]).toEqual([list, [`\n${tea}`]])
  })

  test.for([
    ['List\n\nMilk and bu', [expect.stringContaining('Eggs from the farm')]],
    ['List\n\nMilk and butter', []],
    ['List\n\nMilk and butter\n\nEggs from', []],
  ])('a file that breaks off after %j lists %j', async ([saved, conflicts]) => {
    await save(saved)
    expect([text(), device.conflicts(id)]).toEqual([saved, conflicts])
  })

  test('an old copy that is put back with its time changes nothing', async () => {
    const { mtimeMs } = device.files.inode(at('List.md'))
    await settled(device.put(id, list + tea))
    await settled(device.files.save(at('List.md'), list, mtimeMs))
    expect([device.files.text(at('List.md')), device.conflicts(id)]).toEqual([list + tea, []])
  })

  test.for([
    [pastMs - 60_000, `Shopping\n${list}${tea}`],
    [pastMs, `Shopping\n${list}`],
  ])(
    'the merge base survives a crash and a stop until it expires (%i ms)',
    async ([ms, result]) => {
      await settled(device.put(id, list + tea))
      device.crash()
      await device.choose(null)
      await device.jump(ms)
      await settled(device.choose(root))
      await save(`Shopping\n${list}`)
      expect(text()).toBe(result)
    },
  )
})

describe.for(['sensitive', 'exfat'])('[I8] kept files (%s)', (kind) => {
  beforeEach(() => start(kind))

  test.for([{ kind: 'title', title: 'Other' }, { kind: 'trash' }, null])(
    'a write to a file that was open is merged after %j',
    async (edit) => {
      const open = device.files.inode(at('List.md'))
      await settled(edit === null ? device.put(id, `Shopping\n${list}`) : device.edit(id, edit))
      await settled(device.files.rewrite(open, list + tea))
      expect(device.note(id)).toMatchObject({
        text: expect.stringContaining(list + tea),
        trashed: false,
      })
      expect([names().length, device.ids()]).toEqual([1, [id]])
    },
  )

  test('the oldest and the latest are kept until they expire', async () => {
    for (let n = 0; n <= keptNotesMax; n++) await settled(device.put(id, `${list}${n}\n`))
    const texts = kept().map((path) => device.files.text(at(path)))
    expect([texts.length, texts.includes(list), texts.includes(`${list}0\n`)]).toEqual([
      keptNotesMax,
      true,
      false,
    ])
    await settled(device.jump(keptMs - 600_000))
    expect(kept()).toHaveLength(keptNotesMax)
    await settled(device.jump(600_000))
    expect(kept()).toEqual([])
  })
})

describe.for([true, false])('[I9] permanent deletion (mirroring: %s)', (isOn) => {
  const places = (word) => [
    ...kept().filter((path) => device.files.text(at(path)).includes(word)),
    ...[...device.desk.disk.files()]
      .filter(([name, bytes]) => name.startsWith('mirror/') && bytes.includes(word))
      .map(([name]) => name),
  ]
  beforeEach(async () => {
    await settled(device.put(id, `${list}Secret\n`))
    await settled(device.put(id, list + tea))
    expect(places('Secret')).toHaveLength(2)
    if (!isOn) await device.choose(null)
  })

  test('purging removes the copies and the merge bases, and the note stays away', async () => {
    for (const kind of ['trash', 'purge']) await device.edit(id, { kind })
    await device.pass(3_000)
    expect(places('Milk')).toEqual([])
    await settled(device.choose(root))
    expect([places('Milk'), names(), device.ids()]).toEqual([[], [], []])
  })

  test('deleting versions removes their texts, and the file is still merged', async () => {
    await device.edit(id, { kind: 'forget', before: 3, text: textHash(list + tea) })
    await device.pass(3_000)
    expect(places('Secret')).toEqual([])
    await settled(device.choose(root))
    await save(`List\n\n${tea}`)
    expect([text(), device.conflicts(id)]).toEqual([`List\n\n${tea}`, []])
  })
})

test.for([
  ['', emptyFileMs],
  ['List\n', shrunkFileMs],
])('[I4] a file that shrinks to %j waits %i ms', async ([rest, ms]) => {
  device.files.save(at('List.md'), rest)
  await device.pass(ms - 250)
  expect([text(), device.mirror.status.isUpToDate]).toEqual([list, false])
  await device.pass(3_000)
  expect(text()).toBe(rest)
})

test.for([
  [reservedMs - 60_000, ['List (2).md']],
  [reservedMs, ['List.md']],
])('[I6] a former path is reserved for a limited time (%i ms)', async ([ms, result]) => {
  await settled(device.edit(id, { kind: 'trash' }))
  await device.jump(ms)
  await settled(device.create('List\n\nOther\n'))
  expect(names()).toEqual(result)
})

test.for([
  ['a new note', null, '', 'Trip\n'],
  ['a note with a file', 'Tr\n', 'Tr\n\nRome\n', 'Trip\n\nRome\n'],
  ['a change taken back', 'Trip\n', 'Tri\n', 'Trip\n'],
])(
  '[I6] a first line that is typed while another file is written names the file: %s',
  async ([, written, planned, typed]) => {
    const other = await device.create(written ?? planned)
    if (written !== null) {
      await device.settle()
      await device.put(other, planned)
    }
    // The latest edit is written first.
    await device.put(id, list + tea)
    device.files.before = (call) => {
      if (call !== 'write') return
      device.files.before = () => undefined
      void device.desk.writes.mergeText(other, { base: planned, body: typed }, { ms: 0 })
    }
    await device.settle()
    expect([names(), device.files.text(at('Trip.md'))]).toEqual([['List.md', 'Trip.md'], typed])
  },
)

test('two files that swap their names take their notes along', async () => {
  const other = await device.create('Plan\n\nDig the beds\n')
  await device.settle()
  for (const [from, to] of [
    ['List.md', 'x'],
    ['Plan.md', 'List.md'],
    ['x', 'Plan.md'],
  ])
    device.files.rename(at(from), at(to))
  await device.settle()
  expect([id, other].map((each) => device.note(each))).toMatchObject([
    { title: 'Plan', text: list },
    { title: 'List', text: 'Plan\n\nDig the beds\n' },
  ])
  expect([names(), device.files.text(at('Plan.md'))]).toEqual([['List.md', 'Plan.md'], list])
})

test('files that are moved one by one are one change', async () => {
  const moved = Array.from({ length: 20 }, (_, n) => `${n}.md`)
  for (const name of moved) device.files.save(at(`Trip/${name}`), `Day ${name}\n`)
  await device.settle()
  device.files.makeFolder(at('Japan'))
  for (const name of moved) {
    device.files.rename(at(`Trip/${name}`), at(`Japan/${name}`))
    await device.pass(250)
  }
  await device.settle()
  expect([device.moves, device.ids().length]).toEqual([[20], 21])
})

describe('while mirroring is off', () => {
  const whileOff = async (change) => {
    await device.choose(null)
    change()
    await device.choose(root)
  }

  test('a file is moved and rewritten, and another one takes its place', async () => {
    await whileOff(() => {
      device.files.rename(at('List.md'), at('Old.md'))
      device.files.save(at('Old.md'), tea)
      device.files.save(at('List.md'), 'Guests for the wedding\n')
    })
    await device.settle()
    expect([device.note(id), device.ids().length]).toMatchObject([{ title: 'Old', text: tea }, 2])
  })

  test('a file is moved by a program that takes a minute to write it', async () => {
    await whileOff(() => {
      device.files.remove(at('List.md'))
      device.files.save(at('Shop/Today.md'), 'List\n\nMilk and butter')
    })
    await device.pass(60_000)
    await save(list + tea, 'Shop/Today.md')
    expect([text(), device.ids(), names()]).toEqual([list + tea, [id], ['Shop/Today.md']])
  })
})

test('a file that is moved over another one loses neither note', async () => {
  await settled(device.create('Plan\n\nDig the beds\n'))
  await settled(device.files.rename(at('Plan.md'), at('List.md')))
  expect([text(), device.ids().length, names()]).toEqual([list, 2, ['List (2).md', 'List.md']])
})

test('a moved folder keeps its records; in another folder, a file of the same name is another note', async () => {
  device.files.rename(root, '/moved')
  device.files.save('/moved/List.md', 'All new\n')
  await settled(device.choose('/moved'))
  expect([text(), device.ids()]).toEqual(['All new\n', [id]])
  device.files.save('/other/List.md', 'Guests for the wedding\n')
  await settled(device.choose('/other'))
  expect([text(), device.files.paths('/other')]).toEqual(['All new\n', ['All new.md', 'List.md']])
})

test('a flood of new files pauses the mirror until it is confirmed or undone', async () => {
  const flood = (folder) => {
    for (let n = 0; n <= runawayNotesMin; n++)
      device.files.save(at(`${folder}/${n}.md`), `Note ${n}\n`)
    return device.pass(5_000)
  }
  await flood('Mistake')
  const { unconfirmed, isUpToDate, error } = device.mirror.status
  expect([unconfirmed, isUpToDate, error, device.ids()]).toEqual([
    201,
    false,
    expect.stringContaining('201 files'),
    [id],
  ])
  await settled(device.files.remove(at('Mistake')))
  await flood('Wanted')
  await settled(device.choose(root, true))
  expect(device.ids()).toHaveLength(202)
  await flood('Again')
  expect(device.mirror.status.unconfirmed).toBe(201)
  const edges = [
    [runawayNotesMin, 0],
    [201, 402],
    [201, 401],
    [runawayNotesMax, 1e6],
    [runawayNotesMax + 1, 1e6],
  ]
  expect(edges.map(([changed, total]) => isRunaway(changed, total))).toEqual([
    false,
    false,
    true,
    false,
    true,
  ])
})

describe('file systems', () => {
  test('a differently spelled folder duplicates no note where each spelling has its own inode', async () => {
    await start('exfat')
    device.files.makeFolder(at('work'))
    await device.rename({ id, notebook: 'Work' })
    await settled(device.pass(100_000))
    expect([device.ids(), names()]).toEqual([[id], ['work/List.md']])
  })

  test('an unreadable folder is listed and stops nothing; lost+found is left alone', async () => {
    for (const dir of ['lost+found', 'Private']) device.files.makeFolder(at(dir))
    device.files.before = (call, path) => {
      if (call === 'list' && /found|Private/.test(path))
        throw Object.assign(new Error(), { code: 'EACCES' })
    }
    await device.put(id, list + tea)
    await device.pass(3_000)
    expect(device.files.text(at('List.md'))).toBe(list + tea)
    expect(device.mirror.status).toMatchObject({
      isUpToDate: false,
      error: null,
      skipped: [{ path: 'Private' }],
    })
  })

  test('cloud placeholders, which are listed as links, are files and folders', async () => {
    device.files.listsLinks = true
    await save('From the cloud\n', 'Cloud/Note.md')
    expect([device.ids().length, device.mirror.status.skipped]).toEqual([2, []])
  })
})
