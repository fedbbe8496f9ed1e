/** Whole simulated devices, of which one loses power just after its mirror has written another device's note. */
import { expect, test } from 'vitest'
import { rest, withGroup } from '../../core/link-keeping/support.ts'
import { mirrorOf } from '../../sim/clashes/folder.ts'

/** Longer than the mirror waits for the note of a record. */
const apartMs = 40_000

test('[I24] a note that has a file gets no duplicate after a power cut', () =>
  withGroup(2, async (cast, laptop, desktop) => {
    const { world } = cast
    await desktop.chooseMirror()
    await rest(cast)
    // The first note makes a round of the mirror due before the second one's commit index would be saved.
    await laptop.call('notes/create', { title: 'Plan', body: 'Call Ann' })
    await world.run(300)
    await laptop.call('notes/create', { title: 'Trip', body: 'Book the train' })
    while (!mirrorOf(desktop).has('Trip.md')) await world.step()
    world.apart.add(desktop.machine)
    desktop.kill()
    await desktop.start()
    await world.run(apartMs)
    await rest(cast)
    const notes = await laptop.call('notes/list', {})
    expect(notes.map(({ trashed }) => trashed)).toEqual([false, false])
  }))
