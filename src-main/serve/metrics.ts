import type { DeviceRole, Status } from '../../src-shared/ipc/contract.ts'

/** The media type of Prometheus' text format, version 0.0.4. */
export const metricsType = 'text/plain; version=0.0.4; charset=utf-8'

export interface ProcessStats {
  readonly residentBytes: number
  readonly cpuSeconds: number
}

interface Metric {
  readonly name: string
  readonly help: string
  readonly type: 'gauge' | 'counter'
  readonly samples: readonly {
    readonly labels?: Readonly<Record<string, string>>
    readonly value: number
  }[]
}

const roles: readonly DeviceRole[] = [
  'leader',
  'follower',
  'candidate',
  'precandidate',
  'learner',
  'removed',
]

/** Unknown values are omitted, never reported as zero. */
export function metricsText(status: Status, stats: ProcessStats): string {
  return metricsOf(status, stats)
    .filter(({ samples }) => samples.length > 0)
    .map(textOf)
    .join('')
}

function metricsOf(status: Status, { residentBytes, cpuSeconds }: ProcessStats): Metric[] {
  const { device, cluster, outbox, notes, trouble, version } = status
  const present = status.members.filter(({ removed }) => !removed)
  const known = present.filter(({ matchIndex }) => matchIndex !== null)
  const online = present.filter(({ online }) => online !== null)
  return [
    gauge('quire_info', 'Always 1; the labels identify this device.', [
      { labels: { version, device: device.id, cluster: cluster.id }, value: 1 },
    ]),
    gauge(
      'quire_role',
      '1 for the current role of this device.',
      roles.map((role) => ({ labels: { role }, value: Number(role === device.role) })),
    ),
    one('quire_term', 'The term as this device knows it.', cluster.term),
    one('quire_commit_index', 'Last entry known to be committed.', cluster.commitIndex),
    one('quire_applied_index', 'Last entry in the notes of this device.', cluster.appliedIndex),
    ...fileMetrics(status.diagnostics),
    one('quire_has_leader', '1 while a leader is known.', Number(cluster.leaderId !== null)),
    gauge(
      'quire_members',
      'Members of the group by role.',
      (['voter', 'learner'] as const).map((role) => {
        const value = present.filter((member) => member.role === role).length
        return { labels: { role }, value }
      }),
    ),
    gauge(
      'quire_member_online',
      '1 for each member that is here.',
      online.map(({ id, online }) => ({ labels: { member: id }, value: Number(online) })),
    ),
    gauge(
      'quire_member_match_index',
      'Last entry that each member durably holds.',
      known.map(({ id, matchIndex }) => ({ labels: { member: id }, value: matchIndex ?? 0 })),
    ),
    one('quire_outbox_commands', 'Edits that only this device has.', outbox.pending),
    one('quire_notes', 'Notes, the trash included.', notes.total),
    one('quire_trouble', '1 while something is wrong on this device.', Number(trouble !== null)),
    one('process_resident_memory_bytes', 'Memory of the process.', residentBytes),
    {
      name: 'process_cpu_seconds_total',
      help: 'Processor time of the process.',
      type: 'counter',
      samples: [{ value: cpuSeconds }],
    },
  ]
}

function fileMetrics({ log, snapshot, store, disk }: Status['diagnostics']): Metric[] {
  return [
    one('quire_log_first_index', 'First entry still in the log.', log.first),
    one('quire_log_last_index', 'Last entry in the log.', log.last),
    one('quire_snapshot_index', 'The newest snapshot holds everything up to here.', snapshot.index),
    one('quire_store_behind', 'Notes whose files are not written yet.', store.behind),
    gauge(
      'quire_disk',
      '1 for the current state of the disk.',
      (['fine', 'full', 'read-only', 'busy', 'failed'] as const).map((state) => {
        return { labels: { state }, value: Number(state === disk) }
      }),
    ),
  ]
}

function gauge(name: string, help: string, samples: Metric['samples']): Metric {
  return { name, help, type: 'gauge', samples }
}

function one(name: string, help: string, value: number): Metric {
  return gauge(name, help, [{ value }])
}

function textOf({ name, help, type, samples }: Metric): string {
  const lines = samples.map(({ labels = {}, value }) => {
    const pairs = Object.entries(labels).map(([label, text]) => `${label}="${escaped(text)}"`)
    return `${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${value}\n`
  })
  return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.join('')}`
}

function escaped(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n')
}
