/** What `quire device phone` and its siblings do. */
import { setTimeout as wait } from 'node:timers/promises'
import { fingerprintRows } from '../../../src-shared/ipc/fingerprint.ts'
import type {
  PhoneListenerOptions,
  PhoneListenerState,
  PhonesState,
} from '../../../src-shared/ipc/phones.ts'
import { CommandError, usageError } from './command.ts'
import { type Options, pollMs, type Request } from './device-actions.ts'
import { formatTime, printableField, quoteTitle } from './printable.ts'
import { agrees, canAsk } from './prompt.ts'

/** A terminal is led through all steps. A script gets one step for each call. */
export async function addPhone(request: Request): Promise<void> {
  const { api, context, options } = request
  const { out } = context
  const isGuided = canAsk(context) && !out.isJson
  const before = await api.call('GET /v1/phones')
  let state = await api
    .call('POST /v1/phones/invitation', {}, listenerOptions(options))
    .catch(async (error: unknown) => {
      const { problem } = await api.call('GET /v1/phones')
      if (problem === null || problem === before.problem) throw error
      throw new CommandError(`${problem} To go on, run quire device phone again.`)
    })
  if (before.problem !== null) out.notice(`Until now: ${before.problem}`)
  const { listener } = state
  if (listener === null) throw new CommandError(state.problem ?? 'Phone access is off.')
  // A fingerprint that is new cannot have been compared.
  const isCompared = options.compared && before.listener?.fingerprint === listener.fingerprint
  const mustCompare = listener.fingerprint !== null && !isCompared
  if (mustCompare) state = await api.call('DELETE /v1/phones/invitation')
  out.result(state, [...(await setupLines(listener)), ...codeLines(state)])
  if (mustCompare) {
    if (!isGuided) return out.notice('If the fingerprints match, run quire device phone --compared')
    if (!(await agrees(context, 'Do the phone’s settings show the same fingerprint?'))) {
      throw new CommandError('No phone was added. If they differ, remove the certificate from it.')
    }
    state = await api.call('POST /v1/phones/invitation', {}, {})
    out.result(state, codeLines(state))
  }
  if (isGuided) return letIn(request)
  out.notice('Then check its name with quire device phones, and run quire device phone-welcome')
}

async function letIn({ api, context }: Request): Promise<void> {
  let state = await api.call('GET /v1/phones')
  for (let printed: string | null = null; state.invitation !== null;) {
    if (state.detail !== null && state.detail !== printed) context.out.notice(state.detail)
    printed = state.detail
    await wait(pollMs)
    state = await api.call('GET /v1/phones')
  }
  if (state.asking !== null) {
    const { name, collection } = state.asking
    const where = collection === undefined ? '' : ` in the collection ${quoteTitle(collection)}`
    const question = `Let ${quoteTitle(name)} in? It will get a copy of all your notes${where}.`
    const accept = await agrees(context, question)
    state = await api.call('POST /v1/phones/answer', {}, { accept })
  }
  const detail = printableField(state.detail ?? 'The code is no longer valid.')
  if (state.outcome !== 'paired') throw new CommandError(detail)
  context.out.result(state, [detail])
}

function listenerOptions({ proxy, port, host }: Options): PhoneListenerOptions {
  if (port !== undefined && !(/^\d+$/.test(port) && Number(port) <= 65_535)) {
    throw usageError('--port needs a number from 0 to 65535.')
  }
  return {
    proxy: proxy === 'none' ? null : proxy,
    port: port === undefined ? undefined : Number(port),
    host,
  }
}

async function setupLines({ setupUrl, fingerprint, port }: PhoneListenerState): Promise<string[]> {
  const { renderUnicodeCompact } = await import('uqr')
  const scan = [
    renderUnicodeCompact(setupUrl, { border: 4 }),
    `Scan this with the phone, or open ${setupUrl} there.`,
  ]
  if (fingerprint === null) {
    return [...scan, `Have your proxy forward to port ${port} of this device, with WebSockets.`]
  }
  return [
    ...scan,
    'Follow the guide, and compare this SHA-256 fingerprint:',
    '',
    ...fingerprintRows(fingerprint).map((row) => `  ${row}`),
    '',
    'Look in the phone’s own settings, never on a web page.',
    '  iPhone:  the profile’s More Details, which must hold just one certificate',
    '  Android: Trusted credentials, under User',
  ]
}

function codeLines({ invitation }: PhonesState): readonly string[] {
  if (invitation === null) return []
  return [
    'Add Quire to the phone’s home screen, open it from there, and enter this code.',
    `Code: ${invitation.code} (valid until ${formatTime(invitation.expiresAt)})`,
  ]
}

export async function listPhones({ api, context: { out } }: Request): Promise<void> {
  const state = await api.call('GET /v1/phones')
  const { listener, problem, asking, phones } = state
  const rows = phones.map(({ id, name, lastContact, isConnected, needsUpdate }) => {
    if (needsUpdate) return [id, 'needs an update', name]
    const contact = lastContact === null ? 'never connected' : formatTime(lastContact)
    return [id, isConnected ? 'connected' : contact, name]
  })
  out.table(state, rows)
  if (out.isJson) return
  const access = listener === null ? 'Phone access is off.' : `The app is at ${listener.appUrl}`
  out.notice(problem ?? access)
  for (const url of listener?.addressUrls ?? []) out.notice(`Also at ${url}`)
  for (const address of listener?.uncoveredAddresses ?? []) {
    out.notice(`For ${address}, phones need a new certificate. See quire device phone-certificate`)
  }
  if (asking !== null) out.notice(`${quoteTitle(asking.name)} is waiting to be let in.`)
}

export async function replaceCertificate({
  api,
  context: { out },
  options,
}: Request): Promise<void> {
  if (!options.replace) {
    throw new CommandError(
      'Every phone will stop syncing until you install the new certificate on it. Its notes and pairing stay. To go ahead, add --replace',
    )
  }
  const state = await api.call('POST /v1/phones/certificate')
  out.result(state, state.listener === null ? [] : await setupLines(state.listener))
  out.notice('On each phone, remove the old certificate and trust the new one. Keep the app.')
}

/** Accepts or declines the phone that has sent the code. */
export function answerPhone(accept: boolean) {
  return async ({ api, context }: Request): Promise<void> => {
    const { asking } = await api.call('GET /v1/phones')
    if (asking === null) throw new CommandError('No phone is waiting to be let in.')
    const state = await api.call('POST /v1/phones/answer', {}, { accept })
    const detail = printableField(state.detail ?? 'The code is no longer valid.')
    if (accept && state.outcome !== 'paired') throw new CommandError(detail)
    context.out.result(state, [detail])
  }
}

export async function revokePhone({ api, context, args: [named = ''] }: Request): Promise<void> {
  const { phones } = await api.call('GET /v1/phones')
  const [phone, ...others] = phones.filter(({ id, name }) => id === named || name === named)
  if (phone === undefined) {
    throw new CommandError(
      `There is no phone ${quoteTitle(named)}. Run quire device phones to see all.`,
    )
  }
  if (others.length > 0) {
    const ids = [phone, ...others].map(({ id }) => id).join(', ')
    throw new CommandError(`Several phones are named ${quoteTitle(named)}. Use an id: ${ids}`)
  }
  const state = await api.call('DELETE /v1/phones/{id}', { id: phone.id })
  context.out.result(state, [
    `Revoked ${quoteTitle(phone.name)}. It no longer syncs, but keeps the notes that it has.`,
  ])
}
