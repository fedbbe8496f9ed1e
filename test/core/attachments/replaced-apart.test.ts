/** Two file tables with a common past, in which files are replaced, renamed and trashed, and contents come back. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { FormerPaths } from '../../../src-main/core/attachments/former-paths.ts'
import { findReplacedFiles } from '../../../src-main/core/attachments/replaced-apart.ts'
import { applyToFiles } from '../../../src-main/logic/replicated/files/apply.ts'
import type { FileCommand, ReplaceFile } from '../../../src-shared/files/command.ts'
import { type FileRecord, fileKey } from '../../../src-shared/files/file.ts'
import { isFormerContent, replaceCommand } from '../../../src-shared/files/replacing.ts'
import { cases } from '../../support/volume.ts'

const hashOf = (content: number) => String(content).repeat(64)
const named = (path: string, content: number) => ({
  source: '',
  path,
  hash: hashOf(content),
  size: 1,
  type: 'image/png',
})

/** The table of one group. Files are numbered in the order of their addition. */
class Side {
  readonly client: string
  readonly table: Map<string, FileRecord>
  readonly paths: string[]
  /** For each file: the hashes that it has had. */
  readonly had: string[][]
  /** The files that this side has replaced since the split. */
  readonly replaced = new Set<number>()
  index: number

  constructor(client: string, past?: Side) {
    this.client = client
    this.table = new Map(past?.table)
    this.paths = [...(past?.paths ?? [])]
    this.had = structuredClone(past?.had ?? [])
    this.index = past?.index ?? 0
  }

  recordOf(file: number): FileRecord {
    return this.table.get(fileKey({ source: '', path: this.paths[file] }))
  }

  add(path: string, content: number): void {
    this.#apply({ kind: 'files.add', ...this.#header, files: [named(path, content)] })
    this.paths.push(path)
    this.had.push([hashOf(content)])
  }

  replace(file: number, content: number): void {
    const { path, hash: baseHash } = this.recordOf(file)
    if (baseHash === hashOf(content)) return
    const replacement = { ...this.#header, file: named(path, content), baseHash }
    this.#apply(replaceCommand(this.table, replacement))
    this.had[file].push(hashOf(content))
    this.replaced.add(file)
  }

  rename(file: number): void {
    const before = this.recordOf(file)
    const renamed = { ...before, path: `${file}-${this.client}-${this.index}.png` }
    const marker = new FormerPaths(this.table).markerFor(before.path, renamed)
    this.#apply({ kind: 'files.add', ...this.#header, files: [renamed, marker] })
    for (const each of [marker, before]) this.#mark(this.table.get(fileKey(each)), 'purged')
    this.paths[file] = renamed.path
  }

  trash(file: number): void {
    this.#mark(this.recordOf(file), 'trashed')
  }

  restore(file: number): void {
    this.#mark(this.recordOf(file), 'active')
  }

  purgeCopies(): void {
    for (const copy of [...this.table.values()].filter(isFormerContent)) this.#mark(copy, 'purged')
  }

  get #header() {
    return { client: this.client, at: new Date(this.index * 1_000).toISOString() }
  }

  #mark({ source, path, changedAt: base }: FileRecord, as: FileRecord['state']): void {
    this.#apply({ kind: 'files.mark', ...this.#header, source, path, base, as })
  }

  #apply(command: FileCommand | ReplaceFile): void {
    const result = applyToFiles(this.table, command, ++this.index)
    if (result.kind !== 'applied') throw new Error(`${command.kind} is ${result.kind}`)
    for (const record of result.changed) this.table.set(fileKey(record), record)
  }
}

type Story = (side: Side) => void

function play(before: Story, atJoiner: Story, atGroup: Story) {
  const past = new Side('1')
  past.add('a.png', 0)
  past.add('b.png', 1)
  before(past)
  const ours = new Side('2', past)
  const theirs = new Side('3', past)
  atJoiner(ours)
  atGroup(theirs)
  return { ours, theirs, found: findReplacedFiles(ours.table, theirs.table, past.index) }
}

const step = fc.record({
  name: fc.constantFrom('replace', 'replace', 'rename', 'trash', 'restore', 'purgeCopies'),
  file: fc.nat(1),
  content: fc.nat(3),
})
const steps = fc.array(step, { maxLength: 6 })
const storyOf =
  (all): Story =>
  (side) => {
    for (const { name, file, content } of all) side[name](file, content)
  }

test('[P24] a file is paired with itself, and a content gives way only to a side that has had it', async () => {
  const property = fc.property(steps, steps, steps, (before, atJoiner, atGroup) => {
    const { ours, theirs, found } = play(storyOf(before), storyOf(atJoiner), storyOf(atGroup))
    const differing = [0, 1].filter((at) => ours.recordOf(at).hash !== theirs.recordOf(at).hash)
    expect(found).toHaveLength(differing.length)
    for (const file of differing) {
      const pair = found.find((each) => each.ours.path === ours.paths[file])
      expect(pair.theirs.path).toBe(theirs.paths[file])
      if (!ours.replaced.has(file)) expect(pair.replacedBy).toBe('them')
      if (!theirs.replaced.has(file)) expect(pair.replacedBy).toBe('us')
      if (pair.replacedBy === 'them') expect(theirs.had[file]).toContain(pair.ours.hash)
      if (pair.replacedBy === 'us') expect(ours.had[file]).toContain(pair.theirs.hash)
    }
  })
  await fc.assert(property, cases(300))
})

test('[P24] the group may go back to the content that a file had when it was renamed', () => {
  const { found } = play(
    (past) => {
      past.rename(0)
      past.replace(0, 2)
    },
    (joiner) => joiner.rename(0),
    (group) => group.replace(0, 0),
  )
  expect(found).toMatchObject([{ replacedBy: 'them', isRenamed: true }])
})

test('[P24] a renamed file is not taken for the newer one that has its former path', () => {
  const { ours, found } = play(
    (past) => {
      past.rename(0)
      past.add('a.png', 4)
    },
    (joiner) => {
      joiner.replace(0, 2)
      joiner.replace(2, 5)
    },
    (group) => group.replace(0, 3),
  )
  expect(found).toMatchObject([
    { ours: { path: ours.paths[0] }, theirs: { path: ours.paths[0] }, replacedBy: 'both' },
    { ours: { path: 'a.png' }, theirs: { path: 'a.png' }, replacedBy: 'us' },
  ])
})
