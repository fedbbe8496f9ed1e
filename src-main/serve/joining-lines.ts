import { setTimeout as pause } from 'node:timers/promises'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { PairingState } from '../../src-shared/ipc/contract.ts'
import { joiningWords } from '../../src-shared/ipc/joining-words.ts'
import type { Call } from './api-call.ts'

const lookMs = 250

/** Describes the progress of a join; empty if there is none. */
export function joiningLines({ state, detail, progress }: PairingState): readonly string[] {
  if (state === 'asking') return [`${detail} (welcome, or turn-away)`]
  if (state !== 'joining') return []
  const figures = progress === null ? '' : ` ${joiningWords(progress)}.`
  return [`${detail ?? 'This device is being added.'}${figures}`]
}

/** Prints progress until this device has joined or pairing has failed. */
export async function followJoining(
  call: Call,
  say: (line: string) => void,
): Promise<Outcome<readonly string[], string>> {
  let said = ''
  for (;;) {
    const pairing = await call<PairingState>('GET', '/v1/pairing')
    if (!pairing.ok) return pairing
    const { state, detail } = pairing.value
    if (state === 'joined') return ok([detail ?? 'This device has joined.'])
    if (state !== 'waiting' && state !== 'joining') {
      return fail(detail ?? 'The code is not shown any more.')
    }
    const lines = state === 'joining' ? joiningLines(pairing.value) : [detail ?? '']
    const text = lines.join('\n')
    if (text !== said && text !== '') say(text)
    said = text
    await pause(lookMs)
  }
}
