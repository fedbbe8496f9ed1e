import type { TestDevice } from '../../support/test-device.ts'

export const weekend =
  'Weekend\n\nCall Anna about the keys.\n\nmilk\neggs\nmilk\n\nWe walk to the lake if it stays dry, and take the last boat home.'

/** After a permanent deletion, a new phone gets its notes as from a host with a long log: in a snapshot, without their history. */
export async function requireSnapshot(host: TestDevice): Promise<void> {
  const id = await host.add({ body: 'Gone' })
  await host.trash(id)
  await host.purge(id)
}
