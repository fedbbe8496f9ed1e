import type { GuestRecord, GuestTable } from '../../src-main/features/guests/guest-table.ts'
import type { DeviceId } from '../../src-shared/basics/ids.ts'

export function guestTableInMemory(): GuestTable {
  const records = new Map<DeviceId, GuestRecord>()
  return {
    get: (id) => records.get(id),
    all: () => [...records.values()],
    put: async (record) => void records.set(record.id, record),
  }
}
