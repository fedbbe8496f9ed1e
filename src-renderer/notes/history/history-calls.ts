import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { Outcome } from '../../../src-shared/base/outcome.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CallName, Calls } from '../../../src-shared/ipc/calls.ts'
import type {
  CallError,
  ConflictChoice,
  HistoryPage,
  Review,
  VersionWithText,
} from '../../../src-shared/ipc/contract.ts'
import type { WindowBridge } from '../../bridge.ts'

export type ResolvedAs = Calls['notes/resolve']['params']['as']

/** Calls for a note's history and pending reviews. A lost connection is returned as a refusal. */
export interface HistoryCalls {
  history(id: NoteId, cursor: string | null): Promise<Outcome<HistoryPage, CallError>>
  version(id: NoteId, rev: number): Promise<Outcome<VersionWithText, CallError>>
  forget(id: NoteId, before: number): Promise<Outcome<null, CallError>>
  reviews(id: NoteId): Promise<Outcome<readonly Review[], CallError>>
  /** `choices`: one choice per merged place. If absent, `as` applies to all places. */
  resolve(
    id: NoteId,
    review: string,
    as: ResolvedAs,
    choices?: readonly ConflictChoice[],
  ): Promise<Outcome<null, CallError>>
}

export function createHistoryCalls(bridge: WindowBridge): HistoryCalls {
  const call = async <N extends HistoryCall>(name: N, request: Calls[N]['params']) => {
    try {
      return await bridge.call(name, request)
    } catch {
      return lost as Calls[N]['result']
    }
  }
  return {
    history: (id, cursor) => call('notes/history', { id, cursor }),
    version: (id, rev) => call('notes/version', { id, rev }),
    forget: (id, before) => call('notes/forget', { id, before }),
    reviews: (id) => call('notes/reviews', { id }),
    resolve: (id, review, as, places) =>
      call('notes/resolve', { id, review, as, ...(places === undefined ? {} : { places }) }),
  }
}

type HistoryCall = Extract<
  CallName,
  'notes/history' | 'notes/version' | 'notes/forget' | 'notes/reviews' | 'notes/resolve'
>

const lost = {
  ok: false,
  error: { kind: 'lost', message: t('The connection to Quire was lost.') },
}
