import { expect, test } from 'vitest'
import { deriveText } from '../../../src-main/core/derived/derive-text.ts'
import type { LinkIndex } from '../../../src-main/core/link-index/link-index.ts'
import {
  usedPropertyNames,
  usedPropertyValues,
  usedValueLengthMax,
  valueNotesMax,
} from '../../../src-main/features/links/used-properties.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { textInfoOf } from '../../../src-shared/links/note-links.ts'

/** Notes with this front matter, the oldest first. One that says `trashed` is. */
function vault(...matters: readonly string[]) {
  const text = (id: string): string => `---\n${matters[Number(id)]}\n---\n`
  const all = matters.map((matter, at) => ({
    names: { id: String(at) },
    trashed: matter.includes('trashed'),
    updatedAt: new Date(at).toISOString(),
    text: textInfoOf(text(String(at))),
  }))
  const index = { read: async () => {}, all: () => all } as unknown as LinkIndex
  const values = (except: string | null = null) =>
    usedPropertyValues(
      index,
      { facts: (id) => deriveText(text(id)).facts },
      { name: 'Kind', except: except as NoteId | null },
    )
  return { index, values }
}

test('names and values come by frequency, without the trash and the note that asks', async () => {
  const { index, values } = vault(
    'Due: 1\nkind: [a, b]',
    'kind: b',
    'kind: trashed\nx: 1',
    'kind: c',
  )
  expect(await usedPropertyNames(index)).toEqual(['kind', 'Due'])
  expect(await values('3')).toEqual(['b', 'a'])
})

test('long values and the values of old notes are left out', async () => {
  const longest = 'a'.repeat(usedValueLengthMax)
  expect(await vault(`kind: ${longest}`, `kind: ${longest}a`).values()).toEqual([longest])
  const newer = Array<string>(valueNotesMax - 1).fill('kind: new')
  expect(await vault('kind: out', 'kind: in', ...newer).values()).toEqual(['new', 'in'])
})
