/** A join skips a version only if the group has provably merged it, and all before it. */
import { expect, test } from 'vitest'
import {
  failedProofsMax,
  skipMergedVersions,
} from '../../../src-main/features/pairing/bringing/common-version.ts'
import { mergeEdit } from '../../../src-main/logic/edits/merge-edit.ts'
import { diff } from '../../../src-shared/merging/diff.ts'

type Version = { at: string; text: string }

/** Each version is its time, followed by its lines. Both sides start with bread. */
function baseOf(ours: string[], theirs: string[]): string {
  const parse = (version: string) => {
    const [at, ...lines] = version.split(' ')
    return { at, text: `${lines.join('\n')}\n` }
  }
  const text = baseAmong(['0 bread', ...ours].map(parse), ['0 bread', ...theirs].map(parse))
  return text.trim().replaceAll('\n', ' ')
}

/** Both lists begin with the common version. */
function baseAmong(ours: Version[], versions: Version[]): string {
  const local = ours.map(({ at, text }, position, all) => {
    const changes = diff(all[position - 1]?.text ?? '', text)
    return { rev: position + 1, at, author: null, changes }
  })
  const history = {
    note: { rev: versions.length, fields: {} },
    known: new Map(versions.map(({ at }, position) => [position + 1, { version: { at } }])),
    texts: new Map(versions.map(({ text }, position) => [position + 1, text])),
  }
  return skipMergedVersions(local, history, { count: 1, rev: 1, text: ours[0].text }).text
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

const monday = '- [x] pill\n- Monday\n'

// The last text of each row is what the merge of 0.8.0 gives.
test.each([
  [
    'fused entries',
    monday,
    `${monday}\n- [x] pill\n- Tuesday\n`,
    `${monday}\n- [x] pill\n- Wednesday\n`,
    `${monday}\n- [x] pill\n- Tuesday\n- Wednesday\n`,
  ],
  [
    'fused paragraphs',
    'Dear diary. Monday came.\n',
    'Dear diary. Monday came.\n\nDear diary. Rain fell.\n',
    'Dear diary. Monday came.\n\nDear diary. Ann called.\n',
    'Dear diary. Monday came.\n\nDear diary. Rain fell. Ann called.\n',
  ],
  ['joined quotes', 'Old.\n', '> One.\n\nOld.\n', '> Two.\n\nOld.\n', '> One.\n> Two.\n\nOld.\n'],
  [
    'one label for two footnotes',
    'Rain.\n\nSun.\n',
    'Rain.[^1]\n\nSun.\n\n[^1]: Smith\n',
    'Rain.\n\nSun.[^1]\n\n[^1]: Jones\n',
    'Rain.[^1]\n\nSun.[^1]\n\n[^1]: Smith\n\n[^1]: Jones\n',
  ],
  [
    'a sentence for each footnote',
    'Rain.\n',
    'Rain.[^a]\n\n[^a]: Smith\n',
    'Rain.[^b]\n\n[^b]: Jones\n',
    'Rain.[^a]\nRain.[^b]\n\n[^a]: Smith\n\n[^b]: Jones\n',
  ],
])('[E24] a merge by 0.8.0 proves its version: %s', (_name, base, theirs, mine, merged) => {
  const baseAfter = (text: string) =>
    baseAmong(
      [
        { at: '0', text: base },
        { at: '1', text: mine },
      ],
      [
        { at: '0', text: base },
        { at: '7', text: theirs },
        { at: '1', text },
      ],
    )
  expect(baseAfter(merged)).toBe(mine)
  expect(baseAfter(mergeEdit([base, theirs, mine], { kind: null, rewrites: [] }).text)).toBe(mine)
  expect(baseAfter(theirs)).toBe(base)
})
