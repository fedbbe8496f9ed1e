import { textField } from '../../../../src-shared/i18n/fields.ts'
import { msg } from '../../../../src-shared/i18n/translate.ts'
import type { Diagnostics } from '../../../../src-shared/ipc/status.ts'
import { snapshotEntries } from '../../../consensus/replica/snapshots.ts'
import { storeFailureMessage } from '../../../core/cluster/failure.ts'
import { digestHex } from '../../../logic/replicated/digest.ts'
import type { StatusParts } from './status-parts.ts'

/** Storage diagnostics for troubleshooting: the log, the snapshot and the note files. */
export function diagnosticsOf(member: StatusParts): Diagnostics {
  const { machine, comparison, proposer, files } = member
  const { index } = machine
  const { storage, store } = files
  const first = storage.firstIndex()
  const last = storage.lastIndex()
  const snapshot = storage.snapshotMetadata().index
  const stored = store.durableIndex()
  const storeFailure = store.lastFailure()
  return {
    disk: diskOf(member),
    log: { first, last, entries: Math.max(0, last - first + 1) },
    snapshot: {
      index: snapshot,
      entriesSince: Math.max(0, index - snapshot),
      entriesMax: snapshotEntries,
    },
    store: {
      index: stored,
      waiting: store.waiting(),
      behind: Math.max(0, index - stored),
      ...(storeFailure === null ? {} : textField('failure', storeFailureMessage(storeFailure))),
    },
    outbox: proposer.sizes,
    stateHash: { index, hash: digestHex(machine.state.digest), compared: comparison.last },
  }
}

function diskOf({ self, files }: StatusParts): Diagnostics['disk'] {
  const kind = self.failure?.kind ?? files.store.lastFailure()?.failure
  switch (kind) {
    case 'full':
    case 'read-only':
    case 'busy':
      return kind
    case 'halted':
    case 'broken':
    case 'missing':
      return 'failed'
    default:
      return 'fine'
  }
}

/** The diagnostics as labeled lines for a window. */
export function diagnosticLines(diagnostics: Diagnostics): readonly [string, string][] {
  const { disk, log, snapshot, store, outbox, stateHash } = diagnostics
  const { compared } = stateHash
  const waiting = outbox.oldest === null ? 'nothing' : `${outbox.commands} since ${outbox.oldest}`
  return [
    [msg('Disk'), disk],
    [msg('Log'), `${log.first} to ${log.last}, ${log.entries} entries`],
    [msg('Snapshot'), `at ${snapshot.index}, ${snapshot.entriesSince} entries ago`],
    [msg('Note files'), `complete to ${store.index}, ${store.waiting} notes waiting`],
    [msg('Outbox'), waiting],
    [msg('State hash'), stateHash.hash],
    [
      msg('Compared'),
      compared === null
        ? 'not yet'
        : `${compared.verdict} at ${compared.index} with ${compared.with.join(', ')}, ${compared.at}`,
    ],
  ]
}
