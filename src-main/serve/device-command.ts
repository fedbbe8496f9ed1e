/**
 * `npm run device -- --data-dir DIR VERB …`: the devices screen as a command line. Finds the running device through
 * DIR/api.json; only `recover` also works on a stopped device.
 */
import { readFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type {
  DoctorReport,
  Drastic,
  MemberStatus,
  Nearby,
  PairingState,
  Status,
  Unsent,
} from '../../src-shared/ipc/contract.ts'
import { openDevice } from '../app/device/open-device.ts'
import { type Call, reach } from './api-call.ts'
import { importFile } from './import-command.ts'
import { followJoining, joiningLines } from './joining-lines.ts'
import { goOnWithNewKey } from './new-key.ts'

export const exitCodes = { done: 0, refused: 1, usage: 2, notRunning: 3 } as const

export const usage = `npm run device -- --data-dir DIR VERB
  status                     how the devices stand
  nearby                     devices in the network that are not in the group
  code [--wait]              on a new device: show the code that is typed on one of the group;
                             --wait: say how far it is until it is in
  invite                     the other way round, where a firewall keeps the group out of the new device:
                             show the code on one of the group, and \`add\` on the new one
  welcome | turn-away        who typed that code is let in, or not
  add --code CODE (--address HOST:PORT | --ref REF) [--bring]
                             on a device of the group: let the new one in; --bring: with its notes
  reach DEVICE HOST:PORT     a device of the group is at this address, which is kept and told the others
  rename DEVICE NAME         DEVICE is an id, or a name that only one has
  remove DEVICE [--by COPY]  for ever; COPY takes its place in the same change
  leave                      this device leaves the group
  lead DEVICE                let it lead
  vote DEVICE                a copy votes from now on, in the place of the device that is on least
  voters 3|5|all             how many may vote: two of three are enough to agree, three of five
  doctor                     what stands between this device and the others
  outbox                     edits that only this device has
  import FILE [--source NAME] [--code-page NAME] [--yes]
                             an export of another app, or a zip of Markdown; --yes: however much it unpacks to
  recover [--confirm NAME]   the others are lost for ever: go on with this copy
  erase [--confirm NAME]     wipe a device that was removed`

export interface CommandLine {
  readonly args: readonly string[]
  /** Base directory for relative paths. */
  readonly from: string
  say(line: string): void
}

interface Asked {
  readonly dir: string
  readonly verb: string
  readonly names: readonly string[]
  readonly options: ReturnType<typeof parse>['values']
  say(line: string): void
}

export async function runDeviceCommand(command: CommandLine): Promise<number> {
  const { args, from, say } = command
  let parsed: ReturnType<typeof parse>
  try {
    parsed = parse(args)
  } catch (error) {
    say(error instanceof Error ? error.message : String(error))
    say(usage)
    return exitCodes.usage
  }
  const { values: options, positionals } = parsed
  const [verb, ...names] = positionals
  const dataDir = options['data-dir']
  if (dataDir === undefined || verb === undefined) {
    say(usage)
    return exitCodes.usage
  }
  const asked = { dir: resolve(from, dataDir), verb, names, options, say }
  const call = await reach(asked.dir)
  if (call !== null && verb === 'import' && names.length === 1)
    return told(await importFile(asked.dir, resolve(from, ...names), options), say)
  if (call !== null) return told(await act(asked, call), say)
  if (verb === 'recover') return told(await recoverStopped(asked), say)
  say(`Quire does not run on ${asked.dir}. Start it: npm run serve -- --data-dir ${dataDir}`)
  return exitCodes.notRunning
}

function parse(args: readonly string[]) {
  return parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      'data-dir': { type: 'string' },
      code: { type: 'string' },
      address: { type: 'string' },
      ref: { type: 'string' },
      bring: { type: 'boolean', default: false },
      wait: { type: 'boolean', default: false },
      by: { type: 'string' },
      source: { type: 'string' },
      'code-page': { type: 'string' },
      yes: { type: 'boolean', default: false },
      confirm: { type: 'string' },
    },
  })
}

function told(answer: Outcome<readonly string[], string>, say: (line: string) => void): number {
  if (!answer.ok) {
    say(answer.error)
    return answer.error === usage ? exitCodes.usage : exitCodes.refused
  }
  for (const line of answer.value) say(line)
  return exitCodes.done
}

type Lines = Outcome<readonly string[], string>

async function act(asked: Asked, call: Call): Promise<Lines> {
  const { verb, names, options } = asked
  switch (verb) {
    case 'status':
      return status(call)
    case 'nearby':
      return lines(await call<{ devices: Nearby[] }>('GET', '/v1/discovery'), nearbyLines)
    case 'doctor':
      return lines(await call<DoctorReport>('GET', '/v1/doctor'), findingLines)
    case 'outbox':
      return lines(await call<{ notes: Unsent[] }>('GET', '/v1/outbox'), unsentLines)
    case 'code':
      return code(asked, call)
    case 'invite':
      return lines(await call<Shown>('POST', '/v1/pairing/host'), codeLines)
    case 'welcome':
    case 'turn-away':
      return answered(verb === 'welcome', call)
    case 'add':
      return add(options, call)
    case 'reach':
      return reachDevice(names, call)
    case 'rename':
      return onMember(names[0], call, async ({ id }) => {
        if (names[1] === undefined) return fail(usage)
        return call('PATCH', `/v1/devices/${id}`, { name: names[1] })
      })
    case 'remove':
      return onMember(names[0], call, ({ id }) => remove(id, options.by, call))
    case 'leave':
      return leave(call)
    case 'lead':
      return onMember(names[0], call, ({ id }) => call('POST', '/v1/leader', { deviceId: id }))
    case 'vote':
      return onMember(names[0], call, ({ id }) => call('POST', '/v1/voters', { deviceId: id }))
    case 'voters':
      return voters(names[0], call)
    case 'recover':
    case 'erase':
      return drastic(verb, options.confirm, call)
    default:
      return fail(usage)
  }
}

interface Shown {
  readonly code: string
  readonly address: string
  readonly expiresAt: string
  readonly otherAddresses?: readonly string[]
  readonly opening?: string
}

async function status(call: Call): Promise<Lines> {
  const [group, pairing] = [
    await call<Status>('GET', '/v1/status'),
    await call<PairingState>('GET', '/v1/pairing'),
  ]
  if (!pairing.ok) return pairing
  return lines(group, (known) => [...statusLines(known), ...joiningLines(pairing.value)])
}

async function code({ options, say }: Asked, call: Call): Promise<Lines> {
  const shown = lines(await call<Shown>('POST', '/v1/pairing'), codeLines)
  if (!shown.ok || !options.wait) return shown
  for (const line of shown.value) say(line)
  return followJoining(call, say)
}

async function answered(welcome: boolean, call: Call): Promise<Lines> {
  const asked = await call<PairingState>('GET', '/v1/pairing')
  if (!asked.ok) return asked
  if (asked.value.state !== 'asking') return fail('Nobody asks to be let in at this moment.')
  return lines(await call('POST', '/v1/pairing/answer', { welcome }), () => ['Done.'])
}

async function add(options: Asked['options'], call: Call): Promise<Lines> {
  const { code, address, ref, bring } = options
  if (code === undefined || (address === undefined) === (ref === undefined)) return fail(usage)
  const notes = bring ? { notes: 'bring' } : {}
  const added = await call<{ deviceId: string }>('POST', '/v1/devices', {
    code,
    ...(address === undefined ? { ref } : { address }),
    ...notes,
  })
  return lines(added, ({ deviceId }) => [`It is in the group, as ${deviceId}.`])
}

async function reachDevice([named, address]: readonly string[], call: Call): Promise<Lines> {
  if (address === undefined) return fail(usage)
  let said = ''
  const reached = await onMember(named, call, async ({ id }) => {
    const answer = await call<{ detail: string }>('POST', `/v1/devices/${id}/address`, { address })
    if (answer.ok) said = answer.value.detail
    return answer
  })
  return lines(reached, () => [said])
}

async function voters(most: string | undefined, call: Call): Promise<Lines> {
  if (most === undefined || !['3', '5', 'all'].includes(most)) return fail(usage)
  const wished = await call('PUT', '/v1/voters', { most: most === 'all' ? most : Number(most) })
  return lines(wished, () => ['Done.'])
}

function remove(id: string, by: string | undefined, call: Call): Promise<Outcome<unknown, string>> {
  if (by === undefined) return call('DELETE', `/v1/devices/${id}`)
  return onMember(by, call, (copy) => call('POST', `/v1/devices/${id}/replace`, { by: copy.id }))
}

async function leave(call: Call): Promise<Lines> {
  const status = await call<Status>('GET', '/v1/status')
  if (!status.ok) return status
  return lines(await call('DELETE', `/v1/devices/${status.value.device.id}`), () => ['Done.'])
}

/** Without --confirm, only prints the consequences. */
async function drastic(
  verb: 'recover' | 'erase',
  confirm: string | undefined,
  call: Call,
): Promise<Lines> {
  const would = await call<Drastic>('GET', `/v1/${verb}`)
  if (!would.ok) return would
  if (!would.value.allowed) return fail(would.value.lines.join('\n'))
  if (confirm === undefined) return fail(asksToConfirm(would.value))
  const done = await call<{ backup?: string }>('POST', `/v1/${verb}`, { confirm })
  return lines(done, doneLines)
}

/** Recovers a stopped device by opening it temporarily, listening on loopback and without discovery. */
async function recoverStopped({ dir, options }: Asked): Promise<Lines> {
  const known = await readFile(join(dir, 'identity', 'identity.json')).catch(() => null)
  if (known === null) return fail(`There are no notes of Quire in ${dir}.`)
  const alone = { dataDir: dir, listen: { host: '127.0.0.1', port: 0 }, discovery: false }
  const opened = await openDevice(alone)
  if (!opened.ok && opened.error.kind === 'locked') return goOnWithNewKey(alone, options.confirm)
  if (!opened.ok) return fail(opened.error.message)
  const device = opened.value
  try {
    const would = await device.group.recovering()
    if (!would.allowed) return fail(would.lines.join('\n'))
    if (options.confirm === undefined) return fail(asksToConfirm(would))
    const recovered = await device.group.recover(options.confirm)
    return recovered.ok ? ok(doneLines(recovered.value)) : fail(recovered.error.message)
  } finally {
    await device.close()
  }
}

function asksToConfirm({ lines: sentences, confirm }: Drastic): string {
  return [...sentences, `If that is what you want: --confirm ${JSON.stringify(confirm)}`].join('\n')
}

function doneLines({ backup }: { readonly backup?: string }): readonly string[] {
  return backup === undefined ? ['Done.'] : ['Done.', `The files as they were: ${backup}`]
}

async function onMember(
  named: string | undefined,
  call: Call,
  then: (member: MemberStatus) => Promise<Outcome<unknown, string>>,
): Promise<Lines> {
  if (named === undefined) return fail(usage)
  const status = await call<Status>('GET', '/v1/status')
  if (!status.ok) return status
  const members = status.value.members.filter(({ removed }) => !removed)
  const found = members.filter(({ id, name }) => id === named || name === named)
  const [member] = found
  if (member === undefined) return fail(`There is no device ${named} in the group.`)
  if (found.length > 1) {
    return fail(
      `${found.length} devices are called ${named}: ${found.map(({ id }) => id).join(', ')}`,
    )
  }
  return lines(await then(member), () => ['Done.'])
}

function lines<T>(answer: Outcome<T, string>, words: (value: T) => readonly string[]): Lines {
  return answer.ok ? ok(words(answer.value)) : answer
}

function statusLines({ sentence, voting, members, outbox, upgrade }: Status): readonly string[] {
  const rows = members
    .filter(({ removed }) => !removed)
    .map((member) => {
      const facts = [
        member.role === 'voter' ? 'counts' : 'copy',
        standingWords(member),
        ...(member.isLeader ? ['leads'] : []),
        ...(member.isSelf ? ['this device'] : []),
        ...(member.holds === null ? [] : [`holds ${member.holds} notes`]),
      ]
      return `${member.name} (${member.id}): ${facts.join(', ')}`
    })
  const unsent = outbox.pending === 0 ? [] : [`Only here: ${outbox.pending} edits`]
  const why = voting.sentence === null ? [] : [voting.sentence]
  return [sentence, ...rows, ...why, ...unsent, ...(upgrade === undefined ? [] : [upgrade])]
}

function standingWords({ online, isApart }: MemberStatus): string {
  if (isApart) return 'awake, behind a firewall'
  return online === null ? 'unknown' : online ? 'awake' : 'asleep'
}

function nearbyLines({ devices }: { readonly devices: readonly Nearby[] }): readonly string[] {
  if (devices.length === 0) return ['Nobody is nearby, or announcements do not get through.']
  return devices.map(
    ({ name, address, ref, state }) =>
      `${name} at ${address} (--ref ${ref})${state === 'waiting' ? ', shows a code' : ''}`,
  )
}

function findingLines({ findings }: DoctorReport): readonly string[] {
  return findings.map(({ what, state, detail }) => `${findingWords[state]} ${what}: ${detail}`)
}

const findingWords = { good: '[fine]', warn: '[look]', bad: '[fails]' } as const

function unsentLines({ notes }: { readonly notes: readonly Unsent[] }): readonly string[] {
  if (notes.length === 0) return ['Every edit has reached the others.']
  return notes.map(({ id, title, pending }) => `${title} (${id}): ${pending}`)
}

function codeLines(shown: Shown): readonly string[] {
  const { code, address, expiresAt, otherAddresses = [], opening } = shown
  return [
    `Code ${code}, address ${address}, until ${expiresAt}`,
    ...(otherAddresses.length === 0 ? [] : [`Or at ${otherAddresses.join(', ')}`]),
    ...(opening === undefined ? [] : [`If a firewall keeps the other device out: ${opening}`]),
  ]
}
