/** What the verbs of `quire device` do. */
import { setTimeout as wait } from 'node:timers/promises'
import { type ApiClient, ApiError } from '../serve/api-client.ts'
import { CommandError, type Context, usageError } from './command.ts'
import { type ImportOptions, packImport, printReport, upload } from './commands/import.ts'
import {
  codeLines,
  confirmationText,
  erasedLines,
  joiningLines,
  recoveredLines,
  statusLines,
} from './device-lines.ts'
import { withConfirmations } from './join-questions.ts'
import { printableField, quoteTitle } from './printable.ts'

export interface Options extends ImportOptions {
  readonly wait?: boolean
  readonly code?: string
  readonly address?: string
  readonly ref?: string
  readonly bring?: boolean
  readonly recover?: boolean
  readonly queue?: boolean
  readonly mergeCollections?: boolean
  readonly leaveGroup?: boolean
  readonly by?: string
  readonly confirm?: string
  readonly compared?: boolean
  readonly replace?: boolean
  readonly proxy?: string
  readonly port?: string
  readonly host?: string
  readonly dataNotes?: boolean
}

export interface Request {
  readonly api: ApiClient
  readonly context: Context
  readonly args: readonly string[]
  readonly options: Options
}

export const pollMs = 250

export async function showStatus({ api, context, options }: Request): Promise<void> {
  const status = await api.call('GET /v1/status', { dataNotes: options.dataNotes })
  const pairing = await api.call('GET /v1/pairing')
  context.out.result(status, [...statusLines(status), ...joiningLines(pairing)])
}

export async function showCode({ api, context: { out }, options }: Request): Promise<void> {
  const pairing = await api.call('POST /v1/pairing')
  out.result(pairing, codeLines(pairing))
  if (out.isTerminal && !out.isJson) {
    const command = `quire device add --address ${pairing.address} --code ${pairing.code}`
    out.notice(`Enter the code on one of your other devices, or run there:\n  ${command}`)
  }
  if (!options.wait) return
  const print = (text: string): void => (out.isJson ? out.notice(text) : out.result(null, [text]))
  let named: string | undefined
  for (let printed = ''; ; await wait(pollMs)) {
    const pairing = await api.call('GET /v1/pairing')
    const { state, detail, collections } = pairing
    if (collections !== undefined && collections !== named) out.notice(collections)
    named = collections
    if (state === 'joined' || state === 'queued')
      return print(detail ?? 'This device has joined the group.')
    if (state !== 'waiting' && state !== 'joining') {
      throw new CommandError(detail ?? 'The code is no longer valid. Get a new one and try again.')
    }
    const text = state === 'joining' ? joiningLines(pairing).join('\n') : (detail ?? '')
    if (text !== printed && text !== '') print(text)
    printed = text
  }
}

export async function addDevice({ api, context, options }: Request): Promise<void> {
  const { code, address, ref, bring, recover, queue } = options
  if (code === undefined || (address === undefined) === (ref === undefined)) {
    throw usageError('Give --code, and either --address or --ref.')
  }
  const request = { code, address, ref, recover, queue, ...(bring && { notes: 'bring' as const }) }
  const { mergeCollections, leaveGroup } = options
  const adding = withConfirmations(context, { mergeCollections, leaveGroup }, (confirmed) =>
    api.call('POST /v1/devices', {}, { ...request, ...confirmed }),
  ).catch((error: unknown) => {
    if (!(error instanceof ApiError && error.kind === 'newcomer-has-notes')) throw error
    throw new CommandError(`${error.message}\nAdd --bring to include its notes.`)
  })
  const added = await reportingStalls({ api, context }, adding)
  if (added.collections !== undefined) context.out.notice(added.collections)
  if (added.reconnected)
    return context.out.result(added, [
      'Both devices were in this group already, and are connected again.',
    ])
  // The device is added, also if its name cannot be had.
  const status = await api.call('GET /v1/status').catch(() => null)
  if (added.queued) {
    const queued = status?.queuedAdditions?.find(({ id }) => id === added.deviceId)
    return context.out.result(added, [printableField(queued?.detail ?? 'The addition waits.')])
  }
  const name = status?.members.find(({ id }) => id === added.deviceId)?.name
  const device = name === undefined ? 'the device' : `the device ${quoteTitle(name)}`
  context.out.result(added, [`Added ${device} as ${added.deviceId}.`])
}

const stallPollMs = 2_000

/** The request stays open while a stalled pairing is retried, so the reason is read on the side. */
async function reportingStalls<T>(
  { api, context }: Pick<Request, 'api' | 'context'>,
  adding: Promise<T>,
): Promise<T> {
  let printed: string | undefined
  const timer = setInterval(async () => {
    // The request itself reports a device that has stopped.
    const pairing = await api.call('GET /v1/pairing').catch(() => null)
    if (pairing?.stall === undefined || pairing.stall === printed) return
    printed = pairing.stall
    context.out.notice(printableField(printed))
  }, stallPollMs)
  return adding.finally(() => clearInterval(timer))
}

export async function invite({ api, context, options: { queue } }: Request): Promise<void> {
  const pairing = await api.call('POST /v1/pairing/host', { queue })
  context.out.result(pairing, codeLines(pairing))
}

export async function cancelQueued({ api, args: [named = ''] }: Request): Promise<unknown> {
  const { queuedAdditions = [] } = await api.call('GET /v1/status')
  const id = findId(queuedAdditions, named)
  return api.call('DELETE /v1/pairing/queue/{id}', { id })
}

/** Accepts or declines the device that waits to join. */
export function decide(welcome: boolean) {
  return async ({ api, context, options: { mergeCollections } }: Request): Promise<unknown> => {
    const { state, collections, collectionsDiffer } = await api.call('GET /v1/pairing')
    if (state !== 'asking') throw new CommandError('No device is waiting to join.')
    // An unconfirmed difference is shown with its question.
    if (welcome && collections !== undefined && (!collectionsDiffer || mergeCollections))
      context.out.notice(collections)
    return withConfirmations(context, { mergeCollections }, (confirmed) =>
      api.call('POST /v1/pairing/answer', {}, { welcome, ...confirmed }),
    )
  }
}

export async function setAddress({
  api,
  context,
  args: [named, address = ''],
}: Request): Promise<void> {
  const id = await idOf(api, named)
  const result = await api.call('POST /v1/devices/{id}/address', { id }, { address })
  context.out.result(result, [result.detail])
}

export async function removeDevice({ api, args: [named], options }: Request): Promise<unknown> {
  const id = await idOf(api, named)
  if (options.by === undefined) return api.call('DELETE /v1/devices/{id}', { id })
  return api.call('POST /v1/devices/{id}/replace', { id }, { by: await idOf(api, options.by) })
}

export function setVoters({ api, args: [max = ''] }: Request): Promise<unknown> {
  const most = ([3, 5, 'all'] as const).find((each) => String(each) === max)
  if (most === undefined) throw usageError('The number of voters is 3, 5 or all.')
  return api.call('PUT /v1/voters', {}, { most })
}

/** Unlike `quire import`, this verb has always left a file's source unnamed. Its earlier imports are recognized by that. */
export async function importFile({ api, context, args, options }: Request): Promise<void> {
  const from = await packImport(context, args[0] ?? '')
  const isFolder = from.notes !== null
  const sent = isFolder ? from : { ...from, source: '' }
  printReport(context, await upload(context, api, sent, options))
}

/** Without `confirm`, only explains the consequences. */
export async function runIfConfirmed(
  verb: 'recover' | 'erase',
  api: ApiClient,
  { out }: Context,
  confirm: string | undefined,
): Promise<void> {
  const preview = await api.call(`GET /v1/${verb}`)
  if (!preview.allowed) throw new CommandError(preview.lines.join('\n'))
  if (confirm === undefined) throw new CommandError(confirmationText(preview))
  const result = await api.call(`POST /v1/${verb}`, {}, { confirm })
  out.result(result, 'backup' in result ? recoveredLines(result) : erasedLines(result))
}

export async function idOf(api: ApiClient, named = ''): Promise<string> {
  const { members } = await api.call('GET /v1/status')
  const present = members.filter(({ removed }) => !removed)
  return findId(present, named)
}

function findId(devices: readonly { id: string; name: string }[], named: string): string {
  const ids = devices.filter(({ id, name }) => id === named || name === named).map(({ id }) => id)
  const [id] = ids
  if (id === undefined) {
    throw new CommandError(
      `There is no device ${quoteTitle(named)}. Run quire status to see them all.`,
    )
  }
  if (ids.length === 1) return id
  throw new CommandError(
    `${ids.length} devices are named ${quoteTitle(named)}. Use an id: ${ids.join(', ')}`,
  )
}
