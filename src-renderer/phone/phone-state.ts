import type { PairedGuest } from '../../src-shared/ipc/guest.ts'
import { createService } from '../ui/service.ts'
import type { Readable } from '../ui/store.ts'
import type { Picks } from './picked/picks.ts'
import type { Updates } from './updates.ts'

export interface PhoneState {
  readonly guest: Readable<PairedGuest>
  readonly unsentCount: Readable<number>
  /** The browser has refused to keep the storage for good. */
  readonly mayBeEvicted: Readable<boolean>
  readonly picks: Picks
  readonly updates: Updates
}

export const [usePhone, providePhone] = createService<PhoneState>()
