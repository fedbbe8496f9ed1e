/** One read or write of a backup holds hundreds of records, so waiting for the disk alone gives other work too few turns. [K9] */
import { setImmediate as turn } from 'node:timers/promises'
import { timeSlices } from '../../../src-shared/basics/time-slices.ts'

const sliceMs = 8

/** Passes the items on. The time that the consumer takes counts too. */
export async function* inSlices<T>(items: AsyncIterable<T> | Iterable<T>): AsyncGenerator<T> {
  const slice = timeSlices(performance, sliceMs, turn)
  for await (const item of items) {
    await slice()
    yield item
  }
}
