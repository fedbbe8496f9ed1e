/** The random input of the mirror's model. */
import * as fc from 'fast-check'

const inQuire = [
  'create',
  'edit',
  'edit',
  'edit',
  'type',
  'rename',
  'notebook',
  'trash',
  'stop',
  'crash',
  'crash',
]
const saves = [
  'save',
  'save by rename',
  'stale',
  'stale',
  'stale by rename',
  'slow',
  'append',
  'finish',
]
const others = ['open', 'open', 'new', 'move', 'move', 'copy', 'delete', 'back up', 'old copy']

const step = fc.record({
  op: fc.constantFrom(...inQuire, ...saves, ...others),
  // Mostly the same few notes, so that the steps meet.
  a: fc.oneof(fc.nat(1), fc.nat(7)),
  b: fc.nat(63),
  ms: fc.constantFrom(0, 0, 250, 500, 750, 1_500, 2_500, 2_500, 6_000, 35_000),
  race: fc.oneof(fc.constant(0), fc.nat(40)),
})
export const disk = fc.constantFrom('sensitive', 'blind', 'exfat')
/** A watcher that loses no notification, some, or all. */
export const watching = fc.record({
  kind: fc.constantFrom('folders', 'deep'),
  losses: fc.oneof(fc.constantFrom([false], [true]), fc.array(fc.boolean(), { minLength: 1 })),
})
const lengths = { minLength: 1, maxLength: 40, size: 'max' } as const
export const steps = fc.array(step, lengths)

const cloud = fc.constantFrom('', '', '', 'content', 'content', 'soon', 'all', 'folder', 'download')
/** After some steps, a file or a folder is only in the cloud. */
export const cloudSteps = fc.array(
  fc.tuple(step, cloud).map(([each, then]) => ({ ...each, cloud: then })),
  lengths,
)
