import { EditorState } from '@codemirror/state'
import * as fc from 'fast-check'
import { expect, onTestFinished, test, vi } from 'vitest'
import {
  matchPattern,
  type PatternRequest,
  patternMatchesMax,
} from '../../../src-renderer/editor/find/pattern-matches.ts'
import {
  createPatternRunner,
  patternMsMax,
} from '../../../src-renderer/editor/find/pattern-runner.ts'
import { cases } from '../../support/volume.ts'

const usual: PatternRequest = {
  text: '',
  pattern: '',
  replacement: '',
  caseSensitive: false,
  wholeWord: false,
}

function replaced(text: string, pattern: string, replacement: string, more = {}): string {
  const result = matchPattern({ ...usual, text, pattern, replacement, ...more })
  if (result.kind !== 'matches') return result.kind
  const state = EditorState.create({ doc: text, extensions: EditorState.lineSeparator.of('\n') })
  return state.update({ changes: result.matches }).newDoc.toString()
}

test.each([
  ['ann lee', '(\\w+) (\\w+)', '$2, $1', 'lee, ann'],
  ['5', '(?<n>\\d)', '$$$<n> $& $10 $2 $<x>', '$5 5 50 $2 $<x>'],
  ['a,b', ',', '\\n\\t\\\\', 'a\n\t\\b'],
  ['a\r\nb', '^', '- ', '- a\r\n- b'],
  ['a\r\nb', '$', '!', 'a!\r\nb!'],
  ['a\r\nb', '\\n', ' ', 'a b'],
  ['b', '(a)?b', '[$1]', '[]'],
  ['a', '(a', '', 'invalid'],
])('in %j, %j replaced with %j gives %j', (text, pattern, replacement, expected) => {
  expect(replaced(text, pattern, replacement)).toBe(expected)
})

test('case and whole words apply to a pattern', () => {
  expect(replaced('Tee tee', 't.e', 'x', { caseSensitive: true })).toBe('Tee x')
  expect(replaced('tür tü', 'tü|x', 'y', { wholeWord: true })).toBe('tür y')
  expect(replaced('ab', 'a)(b', '', { wholeWord: true })).toBe('invalid')
})

test('more matches than the limit are an error, so that Replace all never replaces only some', () => {
  expect(replaced('a'.repeat(patternMatchesMax), 'a', '')).toBe('')
  expect(replaced('a'.repeat(patternMatchesMax + 1), 'a', '')).toBe('too-many')
})

test('replacing gives what JavaScript gives, and splits no character', async () => {
  const text = fc.array(fc.constantFrom('a', 'b', ' ', '\n', '😀', 'é')).map((all) => all.join(''))
  const pattern = fc.constantFrom('(a*)', '(.)', '^(.)', '(\\s+)', '(b|)$', '([^a])\\1')
  await fc.assert(
    fc.property(text, pattern, fc.constantFrom('', '<$1>', '$&$&', '$$'), (doc, source, insert) => {
      expect(replaced(doc, source, insert)).toBe(doc.replace(new RegExp(source, 'gimu'), insert))
    }),
    cases(300),
  )
})

test('a pattern is stopped at the time limit, and a superseded one gives no result', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const workers = [0, 1].map(() => ({
    postMessage: vi.fn(),
    terminate: vi.fn(),
    onmessage: (_event: object) => {},
  }))
  const unused = [...workers]
  const runner = createPatternRunner(() => unused.shift() as unknown as Worker)
  const first = vi.fn()
  const second = vi.fn()
  runner.run(usual, first)
  runner.run(usual, second)
  workers[0]?.onmessage({ data: { kind: 'matches', matches: [] } })
  workers[1]?.onmessage({ data: { kind: 'started' } })
  vi.advanceTimersByTime(patternMsMax - 1)
  expect(second).not.toHaveBeenCalled()
  vi.advanceTimersByTime(1)
  expect(second.mock.calls).toEqual([[{ kind: 'too-slow' }]])
  expect(first).not.toHaveBeenCalled()
  for (const { terminate } of workers) expect(terminate).toHaveBeenCalledOnce()
})

test('a pattern finds the letters of a script', () => {
  const request = { replacement: '', caseSensitive: false, wholeWord: false }
  expect(matchPattern({ ...request, text: 'by 鲁迅.', pattern: '\\p{Script=Han}+' })).toEqual({
    kind: 'matches',
    matches: [{ from: 3, to: 5, insert: '' }],
  })
})
