import { expect, test, vi } from 'vitest'
import { UnreadLinks, unreadScannedMax } from '../../../src-main/core/link-index/unread-links.ts'
import { WorkQueue } from '../../../src-main/core/link-index/work-queue.ts'

function unreadNotes() {
  const texts = new Map<string, string | null>()
  const queue = new WorkQueue(() => null)
  const heldText = vi.fn((id: string) => texts.get(id) ?? null)
  const links = new UnreadLinks(queue, { heldText })
  const write = (id: string, text: string | null) => {
    texts.set(id, text)
    queue.add(id)
    links.forget(id)
  }
  return { links, queue, heldText, write }
}

test.each(['[[Garden]]', '[a](Garden.md)', '[a]: Garden.md', null])(
  'a note without links counts as possibly linking once its text is %s, until it is indexed',
  (text) => {
    const { links, queue, write } = unreadNotes()
    write('a', 'no [link]')
    expect(links.mayExist()).toBe(false)
    write('a', text)
    expect([links.mayExist(), links.mayExist()]).toEqual([true, true])
    void queue.finish('a')
    expect(links.mayExist()).toBe(false)
  },
)

test('only the texts that changed are scanned again, up to the limit of unread notes', () => {
  const { links, heldText, write } = unreadNotes()
  for (let n = 0; n < unreadScannedMax; n++) write(String(n), 'words')
  expect(links.mayExist()).toBe(false)
  heldText.mockClear()
  write('7', 'other words')
  expect(links.mayExist()).toBe(false)
  expect(heldText.mock.calls).toEqual([['7']])
  write('one more', 'words')
  expect(links.mayExist()).toBe(true)
})
