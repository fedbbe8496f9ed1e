/** Finding, adding, diagnosing and removing devices. */

import { z } from 'zod'
import type { DeviceId } from '../basics/ids.ts'
import type { Text } from '../i18n/fields.ts'
import { dataKindSchema } from './note-schemas.ts'
import {
  boolean,
  int,
  namedObject,
  object,
  type Public,
  string,
  stringOrNull,
  strings,
  translation,
} from './public-schema.ts'

/** The result of one diagnostic check, worded for the user. */
export type Finding = Public<typeof finding>
const finding = object(() => ({
  what: string,
  whatI18n: translation,
  state: z.enum(['good', 'warn', 'bad']),
  detail: string,
  detailI18n: translation,
}))

/** `at` is ISO 8601 UTC. */
export type DoctorReport = Public<typeof doctorReport>
export const doctorReport = object(() => ({ at: string, findings: z.array(finding) }))

/** The result of trying a member at an address that the user typed. */
export type Reached = Public<typeof reached>
export const reached = object(() => ({ detail: string, detailI18n: translation }))

export type Nearby = Public<typeof nearby>
export const nearby = object(() => ({
  ref: string,
  name: string,
  state: z.enum(['waiting', 'other']),
  address: string,
}))

export const codeFields = () => ({
  code: stringOrNull,
  expiresAt: stringOrNull,
  address: stringOrNull,
  /** Other addresses of this device, best first. */
  otherAddresses: strings.optional(),
  /** The shell command that opens the firewall, if one is known to be active on this machine. */
  opening: string.optional(),
})

export const collectionsFields = () => ({
  /** Which collection joins which, in plain words. Absent until the code is proven, and if neither has a name. */
  collections: string.optional(),
  collectionsI18n: translation,
})
export type CollectionsText = Pick<PairingState, 'collections' | 'collectionsI18n'>

/** The snapshot comes first and is counted in bytes. The log entries after it are counted in changes. */
export type JoiningProgress = Public<typeof progress>
const progress = object(() => ({ unit: z.enum(['bytes', 'changes']), done: int, total: int }))

export type PairingState = Public<typeof pairingState>
export const pairingState = namedObject('Pairing', () => ({
  state: z.enum([
    'closed',
    'waiting',
    'asking',
    'joining',
    'queued',
    'joined',
    'burnt',
    'expired',
    'failed',
  ]),
  /** This device is a member and shows the code for a new device. In state `asking` the user must accept or reject. */
  isHost: z.literal(true).optional(),
  ...codeFields(),
  /** What happened last, in plain words. */
  detail: stringOrNull,
  detailI18n: translation,
  ...collectionsFields(),
  /** In state `asking`: the two collections have different names. */
  collectionsDiffer: z.literal(true).optional(),
  /** In any state: a pairing whose code is proven has had no connection for ten seconds. Names the addresses that were tried. */
  stall: string.optional(),
  stallI18n: translation,
  /** Null if no transfer is running or nothing has arrived yet. */
  progress: progress.nullable(),
}))

export type Consequences = Omit<DestructiveAction, 'confirm'>

/** An irreversible action. The user must type `confirm` first. */
export type DestructiveAction = Public<typeof destructiveAction>
export const destructiveAction = namedObject('Consequences', () => ({
  allowed: boolean,
  /** Sentences for the user, in order: the effect, the data that no other device holds, the reason for a refusal. */
  lines: strings,
  linesI18n: z.array(z.union([string, translation.unwrap()])).optional(),
  confirm: string,
  /** The mirror's last folder, whose files an erasure leaves. */
  mirrorFolder: string.optional(),
}))

/** What has become of a device. `meets`: it can be online together with this one. `apart`: it never meets this one. */
export type LossAnswer = 'lost' | 'meets' | 'apart'
export type LossAnswers = Readonly<Record<DeviceId, LossAnswer>>

/** The next step in shutting lost devices out. */
export interface LossPlan {
  readonly step: 'ask' | 'remove' | 'wait' | 'recover' | 'done'
  /** The devices that still need an answer. */
  readonly asked: readonly DeviceId[]
  /** What the user should know before the step, and after it. */
  readonly lines: readonly Text[]
  readonly after: readonly Text[]
}

/** A note with `pending` edits that only this device holds. */
export const unsent = object(() => ({
  id: string,
  title: string,
  dataKind: dataKindSchema,
  pending: int,
  updatedAt: string,
  /** The names of the other devices that hold these edits. Absent: none. */
  alsoOn: strings.optional(),
}))
