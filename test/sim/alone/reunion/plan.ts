/** Who takes part in a reunion, in which order they meet, and what goes wrong. */
import { Dice } from '../../editing/dice.ts'

/** The desk is the first device, and the phone's host. The first three computers vote. */
export type Role = 'desk' | 'laptop' | 'server' | 'carrier' | 'phone'

/** Devices that reach each other. One that is in no circle is alone. */
export type Circle = readonly Role[]

interface Cast {
  readonly roles: readonly Role[]
  readonly authors: readonly [Role, Role]
  /** A majority that stays together all along. */
  readonly home?: Circle
  /** Who meets after the writing, one circle after the other, before all do. */
  readonly visits?: readonly Circle[]
}

const trio: Circle = ['desk', 'laptop', 'server']
const withCarrier: Circle = [...trio, 'carrier']
const withPhone: Circle = ['desk', 'laptop', 'phone']
const authors = ['desk', 'laptop'] as const

export const casts = {
  pair: { roles: authors, authors },
  trio: { roles: trio, authors },
  'trio-with-home': { roles: trio, authors, home: ['desk', 'server'] },
  'trio-in-turns': {
    roles: trio,
    authors,
    visits: [
      ['laptop', 'server'],
      ['desk', 'server'],
    ],
  },
  'carrier-to-home': {
    roles: withCarrier,
    authors,
    home: ['desk', 'server'],
    visits: [
      ['laptop', 'carrier'],
      ['desk', 'server', 'carrier'],
    ],
  },
  'carrier-to-desk': {
    roles: withCarrier,
    authors,
    visits: [
      ['laptop', 'carrier'],
      ['desk', 'carrier'],
    ],
  },
  phone: { roles: ['desk', 'phone'], authors: ['desk', 'phone'], home: ['desk'] },
  'phone-and-lone-host': {
    roles: withPhone,
    authors: ['desk', 'phone'],
    visits: [['desk', 'phone']],
  },
  'phone-and-laptop': { roles: withPhone, authors: ['laptop', 'phone'] },
} satisfies Record<string, Cast>

export interface Fault {
  /** `cut`: the victim's links carry nothing for a while. `leave`: a visit ends early. `loss`: the victim is gone for good. */
  readonly kind: 'kill' | 'power-cut' | 'cut' | 'leave' | 'loss'
  readonly victim: Role
  /** Counts the visits, and then the meeting of all. */
  readonly meeting: number
  /** It strikes when so many flushes have begun in that meeting, on any device, and so many further events have passed. */
  readonly flushes: number
  readonly events: number
  /** Until the restart, or the end of the cut. */
  readonly ms: number
}

export interface Plan {
  readonly cast: keyof typeof casts
  /** What a flush and a message may take longer than usual, from the first meeting on. */
  readonly flushMsMax: number
  readonly delayMsMax: number
  readonly wallOffMs: Readonly<Partial<Record<Role, number>>>
  readonly faults: readonly Fault[]
  /** The first version is written before its device has noticed that it is cut off. */
  readonly isUnnoticed: boolean
  /** The group has committed something in the moment of such a cut. An author then takes a majority for granted, and proposes. */
  readonly isBusy: boolean
  /** `many`: more versions than are in flight at once. `huge`: a paste that is longer than an offer of parcels, and is taken back. */
  readonly backlog: 'few' | 'many' | 'huge'
}

/** Fast disks and links, right clocks, no faults and a small backlog. */
export const calm: Partial<Plan> = {
  flushMsMax: 0,
  delayMsMax: 0,
  wallOffMs: {},
  faults: [],
  isUnnoticed: false,
  isBusy: false,
  backlog: 'few',
}

const hourMs = 3_600_000
const wrongClocksMs = [-72 * hourMs, -hourMs, -20_000, 20_000, hourMs, 72 * hourMs]

export function castOf({ cast }: Pick<Plan, 'cast'>): Cast {
  return casts[cast]
}

/** `given` replaces what is drawn. */
export function drawPlan(seed: number, given: Partial<Plan> = {}): Plan {
  const dice = new Dice(seed)
  const drawn = dice.pick(['pair', 'pair', ...Object.keys(casts)]) as Plan['cast']
  const cast = given.cast ?? drawn
  const { roles } = castOf({ cast })
  // A huge paste costs several seconds, and matters only to parcels.
  const hasParcels = roles.includes('carrier') || roles.includes('phone')
  const wrongClocks = roles.filter(() => dice.chance(25))
  return {
    cast,
    flushMsMax: dice.pick([0, 100, 400, 2_000]),
    delayMsMax: dice.pick([0, 0, 100, 400, 2_000]),
    wallOffMs: Object.fromEntries(wrongClocks.map((role) => [role, dice.pick(wrongClocksMs)])),
    faults: drawFaults(dice, castOf({ cast })),
    isUnnoticed: dice.chance(15),
    backlog: dice.chance(85) ? 'few' : hasParcels && dice.chance(40) ? 'huge' : 'many',
    isBusy: dice.chance(50),
    ...given,
  }
}

function drawFaults(dice: Dice, { roles, authors, visits = [] }: Cast): Fault[] {
  const draw = (kind: Fault['kind'], victims: Circle): Fault => ({
    kind,
    victim: dice.pick(victims),
    meeting: dice.below(visits.length + 1),
    flushes: 1 + dice.below(dice.pick([6, 15, 40])),
    events: dice.below(10),
    ms: dice.pick([100, 3_000, 15_000]),
  })
  const kinds = ['kill', 'kill', 'power-cut', 'cut', 'cut'] as const
  const faults = Array.from({ length: dice.below(3) }, () =>
    draw(dice.pick(kinds), [...roles, ...authors]),
  )
  if (visits.length > 0 && dice.chance(40))
    faults.push({ ...draw('leave', roles), meeting: dice.below(visits.length) })
  // Where the others are no majority, the desk recovers.
  const mayBeLost = (role: Role) => role !== 'desk' || roles.includes('server')
  if (dice.chance(30)) faults.push(draw('loss', [...roles, ...authors].filter(mayBeLost)))
  // An author that has only just been started when the meetings begin.
  for (const author of authors.filter(() => dice.chance(30)))
    faults.push({ ...draw('kill', [author]), meeting: 0, flushes: 0, ms: 100 })
  return faults
}
