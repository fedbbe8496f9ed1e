/** [H32] Among nearly equal lines, the rival of a version is the one that was typed over the same line. */
import { expect, test } from 'vitest'
import { Devices, desk, laptop, phone, shapes, shownVersions, tablet } from './devices.ts'

const valuesIn = (text: string): string[] => text.match(/\d{3}/g) ?? []

test.each(
  ['lines', 'items', 'tasks'].flatMap((shape) => [2, 3].map((count) => [shape, count] as const)),
)('in %s, an earlier conflict does not shift the rivals of %i others', async (shape, count) => {
  const note = (values: string[]) => shapes[shape](values.map((value) => ['Rent', value]))
  const devices = new Devices(note(['100', '200', '900', '300', '910', '400']))
  const lines = ['2', '3', '4'].slice(0, count)
  devices.replace(laptop, '100', '110').replace(phone, '100', '120').meet(laptop, phone, tablet)
  for (const line of lines)
    devices.replace(tablet, `${line}00`, `${line}10`).replace(desk, `${line}00`, `${line}20`)
  const reviews = await devices.meet(tablet, desk, laptop).reviews()
  const rivals = reviews.flatMap((review) =>
    review.places.map((place) =>
      shownVersions(review, place).flatMap(({ text }) => valuesIn(text)),
    ),
  )
  expect(rivals.sort()).toEqual(['1', ...lines].map((line) => [`${line}10`, `${line}20`]))
})
