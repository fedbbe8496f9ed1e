import { expect, test } from 'vitest'
import type { WindowBridge } from '../../../../src-renderer/bridge/bridge.ts'
import { countEmbeds } from '../../../../src-renderer/features/outline/count-embeds.ts'
import { countDocument } from '../../../../src-renderer/features/outline/count-words.ts'
import { embedDepthMax, embeddedNotesMax } from '../../../../src-renderer/notes/embedded-notes.ts'
import { textOf } from '../../../../src-renderer/session/difference.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'

async function embeddedWords(text: string, others: Record<string, string>): Promise<number> {
  const notes: Record<string, string> = { ...others, Thesis: text }
  const device = {
    'files/look': ({ links }: { links: string[] }) =>
      links.map((link) => (link.includes('.png') ? { path: link } : null)),
    'links/resolve': ({ links }: { links: { name: string }[] }) =>
      links.map(({ name }) => (name in notes ? { id: name } : null)),
    'links/text': ({ id }: { id: string }) => notes[id] ?? null,
  }
  const call = async (name: keyof typeof device, request: never) => device[name](request)
  const { signal } = new AbortController()
  const embeds = (await countDocument(textOf(text), signal))?.embeds ?? []
  const note = { id: 'Thesis' as NoteId, text, embeds }
  return (await countEmbeds({ call } as Pick<WindowBridge, 'call'>, note, signal)).words
}

const notes = {
  Rye: '---\nkind: grain\n---\nSown in autumn',
  Oats: '## Harvest\n\nCut[^1]\n\n## Trade\n\nSold[^2] ^sale\n\n[^1]: Old diary\n[^2]: Ledger',
  Loop: 'Round ![[Loop]] ![[Thesis]] ![[Rye]]',
}

test.each([
  ['![[Rye]]\n\n![](Rye)', 6],
  ['![[Oats#Harvest]]', 4],
  ['![[Oats#Trade]]', 3],
  ['![[Oats#^sale]]', 2],
  ['![[Loop]]', 4],
  ['[[Rye]] `![[Rye]]` %%![[Rye]]%% ![[Gone]] ![[Rye#Gone]] ![[a.png]]', 0],
])('%j embeds %i words', async (text, words) => {
  expect(await embeddedWords(text, notes)).toBe(words)
})

test('embeds count as deep and as often as they are printed, and pictures take none of that', async () => {
  const chain = Array.from({ length: embedDepthMax + 1 }, (_, at) => [at, `Word ![[${at + 1}]]`])
  expect(await embeddedWords('![[0]]', Object.fromEntries(chain))).toBe(embedDepthMax)
  const many = '![[a.png]] ![[One]]\n\n'.repeat(embeddedNotesMax + 1)
  expect(await embeddedWords(many, { One: 'Word' })).toBe(embeddedNotesMax)
})
