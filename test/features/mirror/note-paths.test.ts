import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { mirrorPaths } from '../../../src-main/features/mirror/note-paths.ts'
import { cases } from '../../support/volume.ts'

const title = fc.constantFrom('Meeting', 'meeting', 'Plan', 'Plan (2)', 'Why?', 'Work')
const notebook = fc.constantFrom(null, 'Work', 'work')
const step = fc.record({
  id: fc.constantFrom('a', 'b', 'c', 'd'),
  kind: fc.constantFrom('edit in Quire', 'edit the file', 'trash'),
  title,
  notebook,
})

test('[I6] only a change of a note in Quire changes its path, and no path changes its note', async () => {
  const run = (steps) => {
    const notes = new Map()
    const owners = new Map()
    let files = new Map()
    for (const { id, kind, title, notebook } of steps) {
      const note = notes.get(id)
      if (kind === 'trash') notes.delete(id)
      else if (kind === 'edit in Quire')
        notes.set(id, { id, title, notebook, body: '', origin: null, createdAt: id })
      else if (note !== undefined) {
        notes.set(id, { ...note, title })
        files.set(id, { ...files.get(id), title })
      }
      const present = [...files.values()]
      const former = [...owners.values()].filter(
        ({ path }) => !present.some((f) => f.path === path),
      )
      const placed = mirrorPaths(notes.values(), [...present, ...former], () => true)
      expect(placed).toHaveLength(notes.size)
      for (const { path, note } of placed) {
        if (note.id !== id || kind === 'edit the file') expect(path).toBe(files.get(note.id).path)
        expect(owners.get(path.toLowerCase())?.noteId ?? note.id).toBe(note.id)
        owners.set(path.toLowerCase(), { path, noteId: note.id, title: null, isFormer: true })
      }
      files = new Map(
        placed.map(({ path, note }) => [note.id, { path, noteId: note.id, title: note.title }]),
      )
    }
  }
  await fc.assert(fc.property(fc.array(step, { maxLength: 30, size: 'max' }), run), cases(500))
})

test('[I6] beside files that differ only in case, no rename gives two notes one path', async () => {
  const spellings = ['Plan', 'plan', 'PLAN', 'pLan']
  const found = fc.shuffledSubarray(spellings, { minLength: 1 })
  const renames = fc.array(fc.constantFrom(...spellings), { maxLength: 4 })
  const holds = (titles, renamed) => {
    const owned = titles.map((title) => ({ path: `${title}.md`, noteId: title, title }))
    const notes = titles.map((id, at) => {
      const title = renamed[at] ?? id
      return { id, title, notebook: null, body: '', origin: null, createdAt: id }
    })
    const placed = mirrorPaths(notes, owned, () => false)
    expect(new Set(placed.map(({ path }) => path)).size).toBe(notes.length)
    for (const { path, note } of placed)
      if (note.title === note.id || notes.length === 1) expect(path).toBe(`${note.title}.md`)
  }
  await fc.assert(fc.property(found, renames, holds), cases(200))
})
