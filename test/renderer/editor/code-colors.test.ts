import { Language } from '@codemirror/language'
import { languages } from '@codemirror/language-data'
import { EditorState } from '@codemirror/state'
import { expect, onTestFinished, test } from 'vitest'
import { boundedMarkdown } from '../../../src-renderer/editor/bounded-markdown.ts'

const fence = '```'
const doc = `Notes\n\n${fence}python\nreturn 1\n${fence}\n\nThe end`

test('code is parsed again when its language arrives between two steps of a parse', async () => {
  const python = languages.find(({ name }) => name === 'Python')!
  const support = await python.load()
  onTestFinished(() => {
    python.support = support
  })
  python.support = undefined
  const state = EditorState.create({ doc, extensions: boundedMarkdown() })
  // The editor's background parser works on this context. `scheduleOn` is the promise that wakes it.
  const { context } = state.field(Language.state)
  const nameOfKeyword = () => context.tree.resolveInner(doc.indexOf('return'), 1).name

  // While a parse goes on, the background parser is awake already, and a wake-up is lost.
  do context.scheduleOn = null
  while (!context.work(() => true))
  expect(nameOfKeyword()).not.toBe('return')
  expect(context.scheduleOn).toBeInstanceOf(Promise)

  python.support = support
  context.work(() => false)
  expect(nameOfKeyword()).toBe('return')
})
