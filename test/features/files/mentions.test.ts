import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { NoteLinks } from '../../../src-main/core/attachments/note-links.ts'
import { linkingTexts, mentionsOf } from '../../../src-main/features/files/mentions.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { FileNames, homeOf } from '../../../src-shared/files/links.ts'
import { create, Log, noteId } from '../../logic/replicated/commands.ts'
import { cases } from '../../support/volume.ts'

const home = homeOf('', '')
const files = ['a.png', 'b.png', 'LICENSE'].map((path): FileRecord => {
  const named = { source: '', path, hash: 'a'.repeat(64), size: 1, type: 'image/png' }
  return { ...named, state: 'active', client: '1', at: '', changedAt: 1 }
})

function noteWith(body: string) {
  const log = new Log()
  log.apply(create({ body }))
  return log.note
}

/** One note, of which `pending` is the text with its unsent edits. */
function collection(records: readonly FileRecord[]) {
  const names = new FileNames(records)
  const state = { note: noteWith(''), pending: null, parses: 0 }
  const links = new NoteLinks(
    () => true,
    () => names,
    () => [state.note],
  )
  links.reset()
  const shown = () => ({
    id: noteId,
    key: state.pending === null ? state.note.chain : '~1',
    text: state.pending ?? state.note.body,
    dataKind: null,
  })
  const each = (ids) => {
    state.parses += ids.length
    return ids.map(shown)
  }
  const parts = {
    attachments: { records: () => records, links },
    derived: { texts: { inMemory: shown, each } },
  }
  return {
    state,
    links,
    commit: (body: string) => {
      Object.assign(state, { note: noteWith(body), pending: null })
      links.onApplied(state.note)
    },
    listed: async () => {
      const texts = linkingTexts(parts as never, [noteId], () => home)
      const mentions = await mentionsOf(records, [noteId], texts)
      return records.filter((record) => mentions.get(record).length > 0)
    },
    parsed: () => records.filter((record) => names.filesUsedBy(shown().text, home).has(record)),
  }
}

test('the list of attachments does not parse a scanned text again', async () => {
  const { state, links, commit, listed } = collection(files)
  commit('![](a.png) and [[Plan]]')
  links.scanChanged()
  expect([await listed(), state.parses]).toEqual([[files[0]], 0])
})

test('a file is used exactly if the shown text links to it, whatever has been scanned', async () => {
  const line = fc.constantFrom(
    '![](a.png)',
    '![[b.png]]',
    '`![](a.png)`',
    '[[LICENSE]]',
    '[[Plan]]',
  )
  const text = fc.array(line, { maxLength: 3 }).map((lines) => lines.join('\n'))
  const step = fc.tuple(fc.constantFrom('commit', 'type', 'scan', 'use', 'reset'), text)
  const property = fc.asyncProperty(fc.subarray(files), fc.array(step), async (records, steps) => {
    const { state, links, commit, listed, parsed } = collection(records)
    for (const [kind, body] of steps) {
      if (kind === 'commit') commit(body)
      if (kind === 'type') state.pending = body
      if (kind === 'scan') links.scanChanged()
      if (kind === 'use') links.filesOf(noteId)
      if (kind === 'reset') links.reset()
      expect(await listed()).toEqual(parsed())
    }
  })
  await fc.assert(property, cases())
})
