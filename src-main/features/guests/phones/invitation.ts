import type { Clock } from '../../../../src-shared/basics/clock.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import type { Random } from '../../../../src-shared/basics/random.ts'
import { type Text, textField } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { PhonesState } from '../../../../src-shared/ipc/phones.ts'
import { codeDigits, triesMax, windowMs } from '../../../network/identity/pairing.ts'
import type { Pairing, PairingRefusal } from '../link-protocol.ts'

/** From the right code to the user's answer. */
export const confirmMsMax = 120_000

/** A phone that asks to be paired. */
export interface Applicant {
  readonly name: string
  /** Called once, if its code was right. */
  answer(outcome: Outcome<Pairing, PairingRefusal>): void
}

type Stage =
  | { readonly kind: 'waiting'; readonly code: string; readonly expiresAt: string; wrong: number }
  | { readonly kind: 'asking'; readonly applicant: Applicant }
  | { readonly kind: 'admitting' }
  | {
      readonly kind: 'ended'
      readonly outcome: PhonesState['outcome']
      readonly detail: Text | null
    }

type InvitationState = Pick<PhonesState, 'invitation' | 'asking' | 'outcome' | 'detail'>

interface Ports {
  readonly clock: Clock
  readonly random: Random
  admit(name: string): Promise<Outcome<Pairing, Text>>
  /** The name that it got, which differs if another phone had its own. */
  nameOf(id: Pairing['id']): string | undefined
  revoke(id: Pairing['id']): Promise<unknown>
  changed(): void
}

const closed: Stage = { kind: 'ended', outcome: null, detail: null }

/** The code for a new phone: valid for one use, `windowMs` and `triesMax` attempts. It is never stored. */
export class Invitation {
  readonly #ports: Ports
  #stage: Stage = closed
  #stopTimer: () => void = () => undefined

  constructor(ports: Ports) {
    this.#ports = ports
  }

  get state(): InvitationState {
    const stage = this.#stage
    const isWaiting = stage.kind === 'waiting'
    return {
      invitation: isWaiting ? { code: stage.code, expiresAt: stage.expiresAt } : null,
      asking: stage.kind === 'asking' ? { name: stage.applicant.name } : null,
      outcome: stage.kind === 'ended' ? stage.outcome : null,
      ...textField('detail', detailOf(stage)),
    }
  }

  /** Replaces the former code. */
  open(): void {
    const { clock, random } = this.#ports
    const code = Array.from({ length: codeDigits }, () => random.below(10)).join('')
    const expiresAt = new Date(Date.parse(clock.wall()) + windowMs).toISOString()
    this.#refuseAndEnter('declined', { kind: 'waiting', code, expiresAt, wrong: 0 })
    this.#expireAfter(windowMs, message('phones.expired', 'The code has expired.'))
  }

  cancel(): void {
    this.#refuseAndEnter('declined', closed)
  }

  /** Null: the code is right and spent, and the user is asked. */
  apply(code: string, applicant: Applicant): PairingRefusal | null {
    const stage = this.#stage
    if (stage.kind !== 'waiting') {
      return stage.kind === 'ended' && stage.outcome === 'burnt' ? 'burnt' : 'no-code'
    }
    // The monotonic timer may stand still while this machine sleeps.
    if (this.#ports.clock.wall() > stage.expiresAt) return 'no-code'
    if (code === stage.code) {
      this.#enter({ kind: 'asking', applicant })
      const late = message('phones.unconfirmed', 'The phone wasn’t confirmed in time.')
      this.#expireAfter(confirmMsMax, late)
      return null
    }
    if (++stage.wrong < triesMax) {
      this.#ports.changed()
      return 'wrong-code'
    }
    const detail = message(
      'phones.burnt',
      'A wrong code was entered {count, number} times, so the code is no longer valid. If that wasn’t you, somebody else on this network is trying to connect.',
      { count: triesMax },
    )
    this.#enter({ kind: 'ended', outcome: 'burnt', detail })
    return 'burnt'
  }

  /** Its socket has closed. */
  withdraw(applicant: Applicant): void {
    if (this.#stage.kind !== 'asking' || this.#stage.applicant !== applicant) return
    const detail = message('phones.left', 'The phone disconnected before it was confirmed.')
    this.#enter({ kind: 'ended', outcome: 'failed', detail })
  }

  /** Does nothing if no phone asks. */
  async confirm(isAccepted: boolean): Promise<void> {
    if (this.#stage.kind !== 'asking') return
    const { applicant } = this.#stage
    const { name } = applicant
    if (!isAccepted) {
      const detail = message('phones.declined', '{name} wasn’t added.', { name })
      return this.#refuseAndEnter('declined', { kind: 'ended', outcome: 'declined', detail })
    }
    const admitting = { kind: 'admitting' } as const
    this.#stopTimer()
    this.#stage = admitting
    const admitted = await this.#ports.admit(name)
    // The user has canceled meanwhile.
    if (this.#stage !== admitting) {
      applicant.answer(fail('declined'))
      if (admitted.ok) await this.#ports.revoke(admitted.value.id)
      return this.#ports.changed()
    }
    applicant.answer(admitted.ok ? ok(admitted.value) : fail('failed'))
    const detail = admitted.ok
      ? message('phones.paired', '{name} was added.', {
          name: this.#ports.nameOf(admitted.value.id) ?? name,
        })
      : admitted.error
    this.#enter({ kind: 'ended', outcome: admitted.ok ? 'paired' : 'failed', detail })
  }

  #expireAfter(ms: number, detail: Text): void {
    this.#stopTimer = this.#ports.clock.after(ms, () =>
      this.#refuseAndEnter('expired', { kind: 'ended', outcome: 'expired', detail }),
    )
  }

  #refuseAndEnter(refusal: PairingRefusal, stage: Stage): void {
    const before = this.#stage
    this.#enter(stage)
    if (before.kind === 'asking') before.applicant.answer(fail(refusal))
  }

  #enter(stage: Stage): void {
    this.#stopTimer()
    if (stage === this.#stage) return
    this.#stage = stage
    this.#ports.changed()
  }
}

function detailOf(stage: Stage): Text | null {
  if (stage.kind === 'ended') return stage.detail
  if (stage.kind !== 'waiting' || stage.wrong === 0) return null
  return message(
    'phones.wrong-code',
    'A wrong code was entered. {count, plural, one {# attempt is} other {# attempts are}} left.',
    { count: triesMax - stage.wrong },
  )
}
