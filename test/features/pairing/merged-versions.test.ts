/** A join skips a version only if the group has provably merged it, and all before it. */
import { expect, test } from 'vitest'
import {
  failedProofsMax,
  skipMergedVersions,
} from '../../../src-main/features/pairing/bringing/common-version.ts'
import { diff } from '../../../src-shared/merging/diff.ts'

/** Each version is its time, followed by its lines. Both sides start with bread. */
function baseOf(ours: string[], theirs: string[]): string {
  const parse = (version: string) => {
    const [at, ...lines] = version.split(' ')
    return { at, text: `${lines.join('\n')}\n` }
  }
  const local = ['0 bread', ...ours].map(parse).map(({ at, text }, position, all) => {
    const changes = diff(all[position - 1]?.text ?? '', text)
    return { rev: position + 1, at, author: null, changes }
  })
  const versions = ['0 bread', ...theirs].map(parse)
  const history = {
    note: { rev: versions.length, fields: {} },
    known: new Map(versions.map(({ at }, position) => [position + 1, { version: { at } }])),
    texts: new Map(versions.map(({ text }, position) => [position + 1, text])),
  }
  const { text } = skipMergedVersions(local, history, { count: 1, rev: 1, text: 'bread\n' })
  return text.trim().replaceAll('\n', ' ')
}

const ours = ['1 bread jam', '2 bread jam rice', '3 bread jam rice oil']

test.each([
  ['one join', ['7 bread tea', '1 bread tea jam', '2 bread tea jam rice'], 'bread jam rice'],
  ['a join that reordered the lines', ['7 bread tea', '1 bread jam tea'], 'bread jam'],
  [
    'two joins',
    ['7 bread tea', '1 bread tea jam', '8 bread jam', '2 bread jam rice', '9 jam rice'],
    'bread jam rice',
  ],
  [
    'a join in which a version became empty',
    ['7 bread jam', '8 tea bread jam', '2 tea bread jam rice'],
    'bread jam rice',
  ],
  ['another edit at the same time', ['7 bread tea', '1 bread tea salt'], 'bread'],
  ['a version that arrived without the one before', ['7 bread tea', '2 bread tea rice'], 'bread'],
])('[E24] the base of the merge after %s', (_name, theirs, base) => {
  expect(baseOf(ours, theirs)).toBe(base)
})

test.each([
  [failedProofsMax - 1, 'bread jam'],
  [failedProofsMax, 'bread'],
])('after %i failed proofs, the base is "%s"', (count, base) => {
  const others = Array.from({ length: count }, () => '1 bread tea')
  expect(baseOf(ours, [...others, '7 bread salt', '1 bread salt jam'])).toBe(base)
})
