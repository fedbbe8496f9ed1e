import { expect, test } from 'vitest'
import { metricsText } from '../../../src-main/entry/serve/metrics.ts'
import type { MemberStatus, Status } from '../../../src-shared/ipc/status.ts'

const member = (id: string, more: Partial<MemberStatus> = {}): MemberStatus => ({
  id,
  name: id,
  role: 'voter',
  online: true,
  matchIndex: 7,
  holds: 2,
  isLeader: false,
  isSelf: false,
  removed: false,
  addresses: [],
  lastSeen: null,
  ...more,
})
const status = (members: readonly MemberStatus[]): Status => ({
  device: { id: '1', name: 'A', role: 'leader' },
  cluster: { id: 'c"1\\', term: 3, leaderId: '1', commitIndex: 9, appliedIndex: 8 },
  members,
  voting: { most: 3, sentence: null },
  notes: { total: 2 },
  outbox: { pending: 4, oldest: null },
  trouble: null,
  caution: null,
  loss: null,
  sentence: '',
  steady: { sentence: '', isWaiting: true, whole: [] },
  version: '1',
  details: [],
  diagnostics: {
    disk: 'full',
    log: { first: 2, last: 9, entries: 8 },
    snapshot: { index: 5, entriesSince: 4, entriesMax: 100 },
    store: { index: 8, behind: 1, waiting: 0 },
    outbox: { commands: 4, oldest: null },
    stateHash: { index: 8, hash: '', compared: null },
  },
})
const text = (members: readonly MemberStatus[]): string =>
  metricsText(status(members), { residentBytes: 1024, cpuSeconds: 1.5 })

test('every line is a comment or a sample, and each metric is explained once', () => {
  const lines = text([member('1'), member('2', { role: 'learner', online: false })]).split('\n')
  expect(lines.at(-1)).toBe('')
  const samples = lines.slice(0, -1).filter((line) => !line.startsWith('#'))
  for (const sample of samples)
    expect(sample).toMatch(/^[a-z_]+(\{([a-z]+="[^\n]*",?)+\})? [\d.]+$/)
  const helped = lines.filter((line) => line.startsWith('# HELP')).map((line) => line.split(' ')[2])
  expect(new Set(helped).size).toBe(helped.length)
  expect(samples).toEqual(
    expect.arrayContaining([
      'quire_info{version="1",device="1",cluster="c\\"1\\\\"} 1',
      'quire_role{role="leader"} 1',
      'quire_role{role="follower"} 0',
      'quire_members{role="learner"} 1',
      'quire_member_online{member="2"} 0',
      'quire_commit_index 9',
      'quire_log_first_index 2',
      'quire_snapshot_index 5',
      'quire_disk{state="full"} 1',
      'quire_disk{state="fine"} 0',
      'quire_outbox_commands 4',
      'quire_outbox_only_here_commands 4',
    ]),
  )
})

test('unknown values are omitted, and removed devices are not counted', () => {
  const formatted = text([
    member('1', { online: null, matchIndex: null }),
    member('2', { removed: true }),
  ])
  expect(formatted).not.toContain('quire_member_online')
  expect(formatted).not.toContain('member="2"')
  expect(formatted).toContain('quire_members{role="voter"} 1')
})
