import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { FormerPaths, shownFiles } from '../../../src-main/core/attachments/former-paths.ts'
import { applyToFiles } from '../../../src-main/logic/replicated/files/apply.ts'
import { fileKey } from '../../../src-shared/files/file.ts'
import { cases } from '../../support/volume.ts'

const fileOf = (path: string, digit: number) => ({
  source: '',
  path,
  hash: String(digit).repeat(64),
  size: 1,
  type: 'image/png',
})

class Table extends Map {
  #index = 0

  commit(command): void {
    const header = { client: '1', at: String(++this.#index) }
    const { changed = [] } = applyToFiles(this, { ...header, ...command }, this.#index)
    for (const record of changed) this.set(fileKey(record), record)
  }
}

const adding = (...files) => ({ kind: 'files.add', files })
const purging = ({ source, path, changedAt: base }) => ({
  kind: 'files.mark',
  source,
  path,
  base,
  as: 'purged',
})

test('a marker of version 1 is read, and counts only while its file is there', () => {
  const table = new Table()
  table.commit(adding(fileOf('A/a.png', 1)))
  table.commit(
    adding(fileOf('B/b.png', 1), fileOf('.quire-renames/1/7/2/A/a.png/B/b.png/marker', 1)),
  )
  expect(shownFiles(table)).toMatchObject([{ path: 'B/b.png', formerPaths: ['A/a.png'] }])
  // Someone on an earlier release takes it for a duplicate.
  table.commit(purging(table.get('b/b.png')))
  table.commit(adding(fileOf('B/b.png', 2)))
  expect(shownFiles(table).map(({ path, formerPaths }) => [path, formerPaths])).toEqual([
    ['A/a.png', undefined],
    ['B/b.png', undefined],
  ])
})

test('[F30] after renames on two devices at once, each file is shown once', async () => {
  const rename = fc.tuple(fc.nat(1), fc.constantFrom('a', 'b', 'c', 'd', 'x/a'))
  const rounds = fc.array(fc.tuple(fc.array(rename, { maxLength: 2 }), fc.boolean()))
  const property = fc.property(rounds, (rounds) => {
    const table = new Table()
    table.commit(adding(fileOf('a', 0), fileOf('b', 1)))
    for (const [renames, isTidied] of rounds) {
      const paths = new FormerPaths(table)
      const shown = shownFiles(table)
      const commands = renames.flatMap(([digit, to]) => {
        if (shown.some(({ path }) => path === to)) return []
        const moved = fileOf(to, digit)
        const from = shown.find(({ hash }) => hash === moved.hash).path
        return [
          ...paths.leftovers.filter(({ path }) => path === to).map(purging),
          adding(moved, paths.markerFor(from, moved)),
        ]
      })
      const late = isTidied ? [...paths.markers, ...paths.leftovers].map(purging) : []
      for (const command of [...commands, ...late]) table.commit(command)
      expect(
        shownFiles(table)
          .map(({ hash }) => hash[0])
          .sort(),
      ).toEqual(['0', '1'])
    }
  })
  await fc.assert(property, cases(300))
})
