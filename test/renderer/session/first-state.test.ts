import { EditorState, Text } from '@codemirror/state'
import { expect, onTestFinished, test, vi } from 'vitest'
import { textOf } from '../../../src-renderer/session/difference.ts'
import { chunkLength, firstState } from '../../../src-renderer/session/first-state.ts'
import { Authority, View } from './session-scene.ts'

async function opened(text: string) {
  let pauses = 0
  const pause = async () => void pauses++
  const { doc } = await firstState(text, (doc) => EditorState.create({ doc }), pause)
  return { doc, pauses }
}

test('only a text above `chunkLength` takes several turns', async () => {
  expect((await opened('x'.repeat(chunkLength))).pauses).toBe(0)
  expect((await opened('x'.repeat(chunkLength + 1))).pauses).toBeGreaterThan(0)
})

test.each(['\n', '\r', '\r\n', '\n\n', '😀'])('a chunk may end at or inside %j', async (mark) => {
  for (const before of [chunkLength - 2, chunkLength - 1, chunkLength]) {
    const text = `${'x'.repeat(before)}${mark}`.repeat(3)
    expect((await opened(text)).doc.toJSON()).toEqual(textOf(text).toJSON())
  }
})

const long = 'a line\n'.repeat(chunkLength)

/** The device has answered, and the session has made its first pause. */
async function halfOpen() {
  const authority = new Authority(long)
  const session = authority.session('window-1')
  void session.resume()
  authority.waiting.pop()?.()
  await new Promise((resolve) => setImmediate(resolve))
  expect(session.status.get().phase).toBe('opening')
  return { authority, session }
}

test('remote edits made while a long text opens are not missed', async () => {
  const { authority, session } = await halfOpen()
  authority.elsewhere(0, 0, 'new ')
  await authority.settle()
  expect(session.text === `new ${long}`).toBe(true)
})

test('a device that restarts while a long text opens is asked for the text again', async () => {
  const { authority, session } = await halfOpen()
  authority.epoch = 'second'
  authority.text = textOf(`new ${long}`)
  void session.resume()
  await authority.settle()
  new View(session).type(0, '!')
  await authority.settle()
  expect(authority.text.toString() === `!new ${long}`).toBe(true)
})

test('a note that is deleted while its long text opens stays missing', async () => {
  const { authority, session } = await halfOpen()
  session.onPurged()
  const calls = vi.spyOn(authority, 'call')
  await authority.settle()
  expect(calls).not.toHaveBeenCalled()
  expect(session.status.get().phase).toBe('missing')
})

test.each(['', 'new '])(
  'a long early text is replaced by the real one, with %j before it',
  async (more) => {
    const authority = new Authority(long)
    const session = authority.session('window-1')
    void session.openEarly()
    authority.waiting.pop()?.()
    await new Promise((resolve) => setImmediate(resolve))
    if (more !== '') authority.elsewhere(0, 0, more)
    const splits = vi.spyOn(Text, 'of')
    onTestFinished(() => splits.mockRestore())
    void session.resume()
    await authority.settle()
    expect(splits.mock.calls.some(([lines]) => lines.length > chunkLength)).toBe(more !== '')
    new View(session).type(0, '!')
    await authority.settle()
    expect(authority.text.toString() === `!${more}${long}`).toBe(true)
  },
)
