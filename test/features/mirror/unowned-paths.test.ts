import * as fc from 'fast-check'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Session } from '../../../src-main/features/mirror/session.ts'
import { cases } from '../../support/volume.ts'
import { Model } from './support/model.ts'
import { disk, steps } from './support/model-steps.ts'

test('the kept list of unowned files is always the plain one', { timeout: 600_000 }, async () => {
  const { unownedPaths } = Session.prototype
  const wrong: unknown[] = []
  const spy = vi.spyOn(Session.prototype, 'unownedPaths').mockImplementation(function (
    this: Session,
  ) {
    const kept = unownedPaths.call(this)
    const plain = [...this.records.contents.keys()].filter((path) => !this.layout.has(path))
    if (kept.join('\n') !== plain.join('\n')) wrong.push({ kept, plain })
    return kept
  })
  onTestFinished(() => spy.mockRestore())
  await fc.assert(
    fc.property(disk, steps, (kind, all) => Model.run(kind, all)),
    cases(10),
  )
  expect(wrong).toEqual([])
})
