/** The texts that `quire status` and `quire device` print. */

import { needsAdministrator } from '../../../src-shared/ipc/firewall.ts'
import type { ApiResult } from '../serve/api-client.ts'
import { formatBytes, formatCount, printableField, shellWord } from './printable.ts'

type Status = ApiResult<'GET /v1/status'>
type MemberStatus = Status['members'][number]

export function statusLines(status: Status): readonly string[] {
  const { sentence, voting, members, outbox, upgrade, trouble, loss } = status
  const lines = [
    sentence,
    ...members
      .filter(({ removed }) => !removed)
      .map((member) => memberLine(member, status.notes.total)),
    ...(status.queuedAdditions ?? []).map(({ detail }) => printableField(detail)),
    ...(status.waitingChanges ?? [])
      .flatMap(({ changes }) => changes)
      .map(({ detail }) => `Waits for a majority: ${printableField(detail)}`),
    voting.sentence,
    outbox.pending === 0
      ? null
      : `Saved here, not synced yet: ${formatCount(outbox.pending, 'edit')}`,
    outbox.carried ? `Of these, also on another device: ${outbox.carried}` : null,
    outbox.files
      ? `Changed here, not synced yet: ${formatCount(outbox.files, 'attachment')}`
      : null,
    status.missingFiles
      ? `Not on this device yet: ${formatCount(status.missingFiles, 'attachment')}`
      : null,
    trouble === sentence ? null : trouble,
    loss,
    upgrade,
    ...mirrorLines(status.mirror),
    status.backup?.error && `The last backup failed: ${printableField(status.backup.error)}`,
    status.backup?.missingFiles
      ? `The last backup lacks ${formatCount(status.backup.missingFiles, 'attachment')}.`
      : null,
  ]
  return lines.filter((line) => typeof line === 'string')
}

/** A device without a window has no sidebar to say this. */
function mirrorLines(mirror: Status['mirror']): readonly string[] {
  if (!mirror) return []
  const { folder, error, warning, isUpToDate, skipped, unconfirmed, encoding } = mirror
  const running =
    skipped.length > 0 ? 'skipped some files' : isUpToDate ? 'is up to date' : 'is updating'
  return [
    `The mirror in ${folder} ${error === null ? `${running}.` : `is paused. ${error}`}`,
    ...(unconfirmed === undefined ? [] : ['To import them, open Settings → Mirror.']),
    ...(warning === undefined ? [] : [`Warning: ${warning}`]),
    ...skipped.map(({ path, reason }) => `Skipped ${path}: ${reason}`),
    ...(encoding?.choices.some(({ sample }) => sample !== '')
      ? ['Choose the encoding in Settings → Mirror, or send "encoding" to PUT /v1/mirror.']
      : []),
  ].map((line) => printableField(line))
}

function memberLine(member: MemberStatus, total: number): string {
  // `holds` counts committed notes only, and a device that shares edits has more.
  const notes = member.isSelf ? total : member.isSharing ? null : member.holds
  const metadata = [
    connectionText(member),
    member.role === 'voter' ? 'voter' : 'non-voter',
    ...(member.isLeader ? ['leader'] : []),
    ...(member.isSelf ? ['this device'] : []),
    ...(member.isSharing ? ['sharing edits'] : []),
    ...(member.lacksRoom ? [member.lacksRoom.isFull ? 'disk full' : 'low on disk space'] : []),
    ...(notes === null ? [] : [formatCount(notes, 'note')]),
    ...(member.online || member.isJoining || member.lastSeen === null
      ? []
      : [`last seen ${member.lastSeen}`]),
  ]
  return `${printableField(member.name)} (${member.id}): ${metadata.join(', ')}`
}

function connectionText({ online, isApart, isJoining, needsUpdate }: MemberStatus): string {
  if (needsUpdate) return 'needs an update'
  if (isJoining) return 'joining'
  if (isApart) return 'online but blocked by a firewall'
  return online ? 'online' : 'offline'
}

export const mismatchAdvice =
  'To keep them apart, run quire collections new NAME on the device that should get the notes, and pair with --collection NAME there.'

/** The progress of a join; empty if there is none. */
export function joiningLines(pairing: ApiResult<'GET /v1/pairing'>): readonly string[] {
  const { stall } = pairing
  return [...progressLines(pairing), ...(stall === undefined ? [] : [printableField(stall)])]
}

function progressLines({
  state,
  detail,
  progress,
  collections,
  collectionsDiffer,
}: ApiResult<'GET /v1/pairing'>): readonly string[] {
  if (state === 'asking') {
    return [
      `${detail} Run quire device welcome, or quire device turn-away.`,
      ...(collections === undefined ? [] : [collections]),
      ...(collectionsDiffer ? [mismatchAdvice] : []),
    ]
  }
  if (state !== 'joining') return []
  const text = detail ?? 'Adding this device…'
  if (progress === null) return [text]
  const { unit, done, total } = progress
  return unit === 'bytes'
    ? [`${text} ${formatBytes(done)} of ${formatBytes(total)}.`]
    : [`${text} ${done} of ${formatCount(total, 'change')}.`]
}

export function nearbyLines({ devices }: ApiResult<'GET /v1/discovery'>): string[] {
  if (devices.length === 0)
    return ['No devices found nearby. You can still add one by its address.']
  return devices.map(({ name, address, ref, state }) =>
    printableField(
      `${name} at ${address} (--ref ${ref})${state === 'waiting' ? ', showing a code' : ''}`,
    ),
  )
}

const findingLabels = { good: '[ok]', warn: '[warning]', bad: '[error]' } as const

export function findingLines({ findings }: ApiResult<'GET /v1/doctor'>): readonly string[] {
  return findings.map(({ what, state, detail }) => `${findingLabels[state]} ${what}: ${detail}`)
}

export function outboxLines({ notes }: ApiResult<'GET /v1/outbox'>): readonly string[] {
  if (notes.length === 0) return ['All edits have synced.']
  return notes.map(({ id, title, pending, alsoOn }) => {
    const others = alsoOn ? `, saved here and on ${alsoOn.map(printableField).join(', ')}` : ''
    return `${printableField(title)} (${id}): ${formatCount(pending, 'edit')}${others}`
  })
}

/** Scripts read the first line. */
export function codeLines(pairing: ApiResult<'POST /v1/pairing'>): readonly string[] {
  const { code, address, expiresAt, otherAddresses = [], opening } = pairing
  return [
    `Code ${code}, address ${address}, until ${expiresAt}`,
    ...(otherAddresses.length === 0 ? [] : [`Other addresses: ${otherAddresses.join(', ')}`]),
    ...(opening === undefined ? [] : [firewallLine(opening)]),
  ]
}

export function confirmationText({
  lines,
  confirm,
}: Pick<ApiResult<'GET /v1/erase'>, 'lines' | 'confirm'>): string {
  const word = shellWord(confirm)
  const advice = `To continue, add: --confirm ${word === confirm ? `"${word}"` : word}`
  return [...lines, advice].join('\n')
}

export function recoveredLines({ backup }: { readonly backup?: string }): readonly string[] {
  return backup === undefined ? ['Done.'] : ['Done.', `The previous files are in ${backup}`]
}

export function erasedLines({ mirrorFolder }: ApiResult<'POST /v1/erase'>): readonly string[] {
  if (mirrorFolder === undefined) return ['Done.']
  return ['Done.', `The notes in the mirror folder were not deleted: ${mirrorFolder}`]
}

function firewallLine(command: string): string {
  const where = needsAdministrator(command) ? ', run in Command Prompt as administrator' : ''
  return `If a firewall blocks the other device${where}: ${command}`
}
