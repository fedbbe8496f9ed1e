/** The figures of `scale` as rows, each with the ratio that its target names. */
import { rounded } from '../editing/stats.ts'
import type { Named } from './turns.ts'

interface Figure {
  readonly label: string
  /** What the value of the largest size is divided by. */
  readonly base?: 'timesEmpty' | 'timesSmallest'
  readonly target?: string
}

export interface Row {
  readonly figure: string
  /** By build, then by the number of notes. */
  readonly values: Named<Named<number>>
  /** Of this build at the largest size. */
  readonly ratios: Named<number>
}

const search = { base: 'timesSmallest', target: '2 times the smallest' } as const
const figures: Named<Figure> = {
  restartSeconds: {
    label: 'restart until the API answers, s',
    base: 'timesEmpty',
    target: '1.5 times empty',
  },
  restartMiB: { label: 'memory just after it, MiB', target: '200' },
  searchedMiB: { label: 'memory after searching, MiB', target: '200' },
  commonMs: { label: 'search 30 s after the import, a common word, ms' },
  absentMs: { label: 'the same, a word that is nowhere, ms' },
  firstSearchMs: { label: 'first search after a restart, ms', base: 'timesSmallest' },
  restartedCommonMs: { label: 'a common word after a restart, ms', ...search },
  restartedAbsentMs: { label: 'a word that is nowhere after a restart, ms', ...search },
  rankedCommonMs: { label: 'the best 50 hits for a common word, ms' },
  rankedCommonCpuMs: { label: 'their processor time, ms' },
  rankedShortMs: { label: 'the best 50 hits for two letters, ms' },
  rankedShortCpuMs: { label: 'their processor time, ms' },
  rankedTitlesMs: { label: 'the best 50 hits for a word of every title, ms' },
  rankedTitlesCpuMs: { label: 'their processor time, ms' },
  rankedSeveralMs: { label: 'the best 50 hits for three words, ms' },
  rankedSeveralCpuMs: { label: 'their processor time, ms' },
  rankedRareMs: { label: 'the best 50 hits for a rare word, ms' },
  rankedRareCpuMs: { label: 'their processor time, ms' },
  rankedNewMs: { label: 'the best 50 hits for a word that was not sought before, ms' },
  rankedNewCpuMs: { label: 'their processor time, ms' },
  cacheMiB: { label: 'the search cache, MiB' },
  importSeconds: { label: 'import, s', base: 'timesSmallest', target: '12 times the smallest' },
  importCpuSeconds: { label: 'its processor time, s' },
  togetherMiB: { label: 'most memory of device and reader together, MiB', target: '700' },
  importMiB: { label: 'memory just after it, MiB' },
  settledMiB: { label: 'half a minute later, MiB' },
  backgroundSeconds: { label: 'until its background work has ended, s (at least 30)' },
  importPeakMiB: { label: 'most memory of the device until then, MiB' },
  secondImportSeconds: { label: 'second import of the same files, s' },
}

/** `sizes` ascend, and begin with 0. */
export function rowsOf(
  builds: readonly string[],
  sizes: readonly number[],
  measured: (build: string, notes: number) => Named<number>,
): Row[] {
  const smallest = sizes[1] ?? 0
  const largest = sizes.at(-1) ?? 0
  return Object.entries(figures).map(([figure, { base }]) => {
    const at = (build: string, notes: number) => measured(build, notes)[figure]
    const ours = at('quire', largest) ?? Number.NaN
    const ratios = {
      ...(base && { [base]: ours / (at('quire', base === 'timesEmpty' ? 0 : smallest) ?? 0) }),
      ...(builds.includes('against') && { timesAgainst: ours / (at('against', largest) ?? 0) }),
    }
    const valuesOf = (build: string) => allRounded(sizes.map((notes) => [notes, at(build, notes)]))
    const values = Object.fromEntries(builds.map((build) => [build, valuesOf(build)]))
    return { figure, values, ratios: allRounded(Object.entries(ratios)) }
  })
}

function allRounded(entries: readonly [string | number, number | undefined][]): Named<number> {
  return Object.fromEntries(
    entries.flatMap(([name, value]) =>
      value === undefined || Number.isNaN(value) ? [] : [[name, rounded(value)]],
    ),
  )
}

const ratioLabels: Named<string> = {
  timesEmpty: 'times empty',
  timesSmallest: 'times the smallest',
  timesAgainst: 'times the other build',
}

/** Markdown, with the other builds' values in parentheses, in the order of `--against`. */
export function tableOf(rows: readonly Row[], sizes: readonly number[]): string {
  const names = sizes.map((notes) => (notes > 0 ? `${notes.toLocaleString('en')} notes` : 'empty'))
  const head = ['', ...names, 'ratios', 'target at 50,000']
  const body = rows.map(({ figure, values: { quire, ...others }, ratios }) => [
    figures[figure]?.label ?? figure,
    ...sizes.map((notes) => {
      const theirs = Object.values(others).flatMap((values) => values[notes] ?? [])
      return `${quire?.[notes] ?? ''}${theirs.length > 0 ? ` (${theirs.join(', ')})` : ''}`
    }),
    Object.entries(ratios)
      .map(([name, ratio]) => `${ratio} ${ratioLabels[name]}`)
      .join(', '),
    figures[figure]?.target ?? '',
  ])
  const widths = head.map((_, at) =>
    Math.max(...[head, ...body].map((row) => row[at]?.length ?? 0)),
  )
  return [head, widths.map((width) => '-'.repeat(width)), ...body]
    .map((row) => `| ${row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join(' | ')} |`)
    .join('\n')
}
