/** [P17] Pending changes on top of the files, against a plain model. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  ChangedFiles,
  type FileChange,
} from '../../../../src-main/core/attachments/changes/change.ts'
import { type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { FileNames } from '../../../../src-shared/files/links.ts'
import { cases } from '../../../support/volume.ts'

const paths = ['image.png', 'Image.png', 'a.png', 'b.png', 'Pics/image.png', 'Pics/a.png']
const links = paths.flatMap((path) => [path, `[[${path}]]`])
const homes = ['', 'Pics'].map((folder) => ({ source: '', folder }))

/** The size tells the files apart, because several may have the same content. */
const files = fc
  .uniqueArray(fc.tuple(fc.constantFrom(...paths), fc.constantFrom('cat', 'dog')), {
    minLength: 1,
    selector: ([path]) => path.toLowerCase(),
  })
  .map((all) =>
    all.map(
      ([path, hash], size) => ({ source: '', path, hash, size, state: 'active' }) as FileRecord,
    ),
  )
const actions = fc.oneof(
  fc.constantFrom(...paths).map((to) => ({ kind: 'rename', to }) as const),
  fc.constantFrom({ kind: 'trash' } as const, { kind: 'restore' } as const),
)

function applyChanges(records, changes) {
  return new ChangedFiles((key) => records.find((file) => fileKey(file) === key) ?? null, changes)
}

test('each file is shown once as it was last changed, and every link keeps its file', async () => {
  const story = fc.array(fc.tuple(fc.nat(), actions), { maxLength: 12 })
  await fc.assert(
    fc.property(files, story, (records, steps) => {
      const model = records.map((file) => ({ ...file }))
      const changes: FileChange[] = []
      for (const [pick, action] of steps) {
        const file = model[pick % model.length]
        const seen = [file.path, records[file.size].path]
        changes.push({ at: '', source: '', paths: seen, hashes: [file.hash], action })
        if (action.kind !== 'rename') file.state = action.kind === 'trash' ? 'trashed' : 'active'
        else if (file.state === 'active') {
          const other = model.find(({ path }) => path.toLowerCase() === action.to.toLowerCase())
          if (other === undefined || other === file) file.path = action.to
        }
      }
      const changed = applyChanges(records, changes)
      const after = records.map((file) => changed.shown.get(fileKey(file)) ?? file)
      expect(after).toMatchObject(model)
      for (const file of after) expect(changed.at(fileKey(file))).toBe(file)

      const namesBefore = new FileNames(records)
      const namesAfter = new FileNames(after)
      for (const home of homes) {
        for (const link of links) {
          const before = namesBefore.find(link, home)
          if (before !== null) expect(namesAfter.find(link, home), link).toBe(after[before.size])
        }
      }
    }),
    cases(200),
  )
})

test('a rename that was taken back takes no link from the file that has the name in between', () => {
  const records = ['Pics/image.png', 'Pics/a.png'].map((path) => ({
    source: '',
    path,
    hash: path,
    state: 'active',
  }))
  const rename = (from: string, to: string) => ({
    at: '',
    source: '',
    paths: [from, 'Pics/image.png'],
    hashes: ['Pics/image.png'],
    action: { kind: 'rename', to },
  })
  const changes = [rename('Pics/image.png', 'a.png'), rename('a.png', 'Pics/image.png')]
  const names = new FileNames([...applyChanges(records, changes).shown.values(), records[1]])
  expect(names.find('a.png', homes[0])).toBe(records[1])
})
