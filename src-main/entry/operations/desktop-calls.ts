/** Answers the desktop app's windows. Their first screen needs few of the tables, so the others are loaded at their first use. */
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import type { Device } from '../../app/device/open-device.ts'
import type { Operation, WindowCall } from './operation.ts'
import { runWhenOpen } from './run-call.ts'
import { draftOperations } from './tables/drafts.ts'
import { encryptionOperations } from './tables/encryption.ts'
import { fileOperations } from './tables/files.ts'
import { noteOperations } from './tables/notes.ts'
import { openNoteOperations } from './tables/open-notes.ts'
import { pairingOperations } from './tables/pairing.ts'
import { statusOperations } from './tables/status.ts'

type CallsByName = ReadonlyMap<unknown, WindowCall>
type CallHandler = (name: unknown, request: unknown, window: WindowId) => Promise<unknown>

const firstCalls = callsOf([
  ...noteOperations,
  ...openNoteOperations,
  ...draftOperations,
  ...fileOperations,
  ...encryptionOperations,
  ...statusOperations,
  ...pairingOperations,
])

/** Calls run in the order of their arrival: while the tables load, all of them wait. */
export function desktopCalls(device: Device): CallHandler {
  let allCalls: Promise<CallsByName> | null = null
  return async (name, request, window) => {
    if (!firstCalls.has(name)) allCalls ??= loadAllCalls(device)
    const call = (await (allCalls ?? firstCalls)).get(name)
    if (call === undefined) throw new Error('no such call')
    return runWhenOpen(call, device, request, window)
  }
}

/** If they cannot be loaded, edits must still be saved. */
async function loadAllCalls({ log }: Device): Promise<CallsByName> {
  try {
    return callsOf((await import('./operations.ts')).operations)
  } catch (error) {
    log.error(`shell: cannot load the operations: ${String(error)}`)
    return firstCalls
  }
}

function callsOf(operations: readonly Operation[]): CallsByName {
  return new Map(operations.flatMap(({ call }) => (call ? [[call.name, call]] : [])))
}
