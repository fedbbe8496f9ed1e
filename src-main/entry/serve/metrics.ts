import type { DeviceRole, Status } from '../../../src-shared/ipc/status.ts'
import { onlyHere } from '../../core/cluster/status-sentence.ts'

/** The media type of Prometheus' text format, version 0.0.4. */
export const metricsType = 'text/plain; version=0.0.4; charset=utf-8'

export interface ProcessStats {
  readonly residentBytes: number
  readonly cpuSeconds: number
}

type Sample = readonly [labels: Readonly<Record<string, string>>, value: number]

const roles: readonly DeviceRole[] = [
  'leader',
  'follower',
  'candidate',
  'precandidate',
  'learner',
  'removed',
]

const diskStates = ['fine', 'full', 'read-only', 'busy', 'failed'] as const

/** Unknown values are omitted, never reported as zero. */
export function metricsText(status: Status, { residentBytes, cpuSeconds }: ProcessStats): string {
  const { device, cluster, outbox, notes, trouble, version } = status
  const { log, snapshot, store, disk } = status.diagnostics
  const present = status.members.filter(({ removed }) => !removed)
  const ofMembers = (field: 'online' | 'matchIndex'): Sample[] =>
    present
      .filter((member) => member[field] !== null)
      .map((member) => [{ member: member.id }, Number(member[field])])
  const identity: Sample = [{ version, device: device.id, cluster: cluster.id }, 1]
  const byRole = roles.map((role): Sample => [{ role }, Number(role === device.role)])
  const byDiskState = diskStates.map((state): Sample => [{ state }, Number(state === disk)])
  const counts = ['voter', 'learner'].map(
    (role): Sample => [{ role }, present.filter((member) => member.role === role).length],
  )
  return [
    metric('quire_info', 'Always 1; the labels identify this device.', [identity]),
    metric('quire_role', '1 for the current role of this device.', byRole),
    one('quire_term', 'The term as this device knows it.', cluster.term),
    one('quire_commit_index', 'Last entry known to be committed.', cluster.commitIndex),
    one('quire_applied_index', 'Last entry in the notes of this device.', cluster.appliedIndex),
    one('quire_log_first_index', 'First entry still in the log.', log.first),
    one('quire_log_last_index', 'Last entry in the log.', log.last),
    one('quire_snapshot_index', 'The newest snapshot holds everything up to here.', snapshot.index),
    one('quire_store_behind', 'Notes whose files are not written yet.', store.behind),
    metric('quire_disk', '1 for the current state of the disk.', byDiskState),
    one('quire_has_leader', '1 while a leader is known.', Number(cluster.leaderId !== null)),
    metric('quire_members', 'Members of the group by role.', counts),
    metric('quire_member_online', '1 for each member that is here.', ofMembers('online')),
    metric(
      'quire_member_match_index',
      'Last entry that each member durably holds.',
      ofMembers('matchIndex'),
    ),
    one('quire_outbox_commands', 'Edits here that the group has not committed.', outbox.pending),
    one('quire_outbox_only_here_commands', 'Edits that only this device has.', onlyHere(outbox)),
    one('quire_notes', 'Notes, the trash included.', notes.total),
    one('quire_trouble', '1 while something is wrong on this device.', Number(trouble !== null)),
    one('process_resident_memory_bytes', 'Memory of the process.', residentBytes),
    one('process_cpu_seconds_total', 'Processor time of the process.', cpuSeconds, 'counter'),
  ].join('')
}

function one(name: string, help: string, value: number, type?: 'counter'): string {
  return metric(name, help, [[{}, value]], type)
}

function metric(name: string, help: string, samples: readonly Sample[], type = 'gauge'): string {
  if (samples.length === 0) return ''
  const lines = samples.map(([labels, value]) => {
    const pairs = Object.entries(labels).map(([label, text]) => `${label}="${escapeLabel(text)}"`)
    return `${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${value}\n`
  })
  return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.join('')}`
}

function escapeLabel(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n')
}
