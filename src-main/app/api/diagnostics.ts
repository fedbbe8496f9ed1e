import { textField } from '../../../src-shared/i18n/fields.ts'
import { msg } from '../../../src-shared/i18n/translate.ts'
import type { Diagnostics } from '../../../src-shared/ipc/contract.ts'
import { digestHex } from '../../../src-shared/notes/replicated/digest.ts'
import { storeFailureMessage } from '../../cluster/failure.ts'
import { snapshotEntries } from '../../replica/snapshots.ts'
import type { Member } from '../membership/membership.ts'

/** The first facts needed for troubleshooting. */
export function diagnosticsOf(member: Member): Diagnostics {
  const { machine, comparison, courier, filesExtent } = member
  const { index } = machine
  const { first, last, snapshot, store, storeFailure } = filesExtent
  return {
    disk: diskOf(member),
    log: { first, last, entries: Math.max(0, last - first + 1) },
    snapshot: {
      index: snapshot,
      entriesSince: Math.max(0, index - snapshot),
      entriesMax: snapshotEntries,
    },
    store: {
      ...store,
      behind: Math.max(0, index - store.index),
      ...(storeFailure === null ? {} : textField('failure', storeFailureMessage(storeFailure))),
    },
    outbox: courier.sizes,
    stateHash: { index, hash: digestHex(machine.state.digest), compared: comparison.last },
  }
}

function diskOf({ trouble, filesExtent }: Member): Diagnostics['disk'] {
  const kind = trouble?.kind ?? filesExtent.storeFailure?.failure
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

/** The diagnostics as labelled lines for a window. */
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
