/** What a device may still hold of permanently deleted text, and the copies that it has put aside. */

import { z } from 'zod'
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

const copyKind = z.enum([
  'former-group',
  'before-recovery',
  'before-restore',
  'before-upgrade',
  'before-repair',
  'damaged-log',
  'damaged-notes',
  'damaged-history',
  'damaged-attachments',
  'damaged-edits',
  'interrupted-edits',
  'unsaved-texts',
  'unsaved-draft',
])
export type CopyKind = Public<typeof copyKind>

export type KeptCopy = Public<typeof keptCopy>
const keptCopy = namedObject('KeptCopy', () => ({
  /** Stands for exactly the files that the copy has now. */
  id: string,
  kind: copyKind,
  detail: string,
  detailI18n: translation,
  /** In the data folder; `*` stands for the part of the names that differs. */
  path: string,
  /** ISO 8601 UTC. Null: the disk does not tell. */
  at: stringOrNull,
  bytes: int,
  /** It is likely to have words that are nowhere else. */
  mayBeOnlyCopy: boolean,
  /** Its notes are still being taken over, so it cannot be deleted yet. */
  isInUse: boolean,
}))

export const keptCopies = z.array(keptCopy)

const statusFields = {
  /** Something that was deleted permanently may still be in this device's files. The copies do not count. */
  isDue: boolean,
  /** The notes whose deletion, or that of their older versions, has not taken effect yet. */
  waitingDeletions: int,
  /** The names of the devices and phones that are not connected. */
  offlineDevices: strings,
  /** What erasing on this device cannot reach. */
  outOfReach: z.array(object(() => ({ detail: string, detailI18n: translation }))),
}

export type ErasingStatus = Omit<Public<typeof deletedData>, 'copies'>
export const deletedData = namedObject('DeletedData', () => ({
  ...statusFields,
  copies: keptCopies,
}))
