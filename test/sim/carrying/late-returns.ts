/**
 * A note is edited on a trip and purged, and its holders return late, by log or by snapshot. Unlike in world.ts, no fault hides
 * what each device has seen, so the notes that must be left are known exactly.
 */
import { loadedNote } from '../../../src-main/logic/replicated/state.ts'
import { id, now, Stage } from '../../core/notes/carrying/stage.ts'
import { Dice } from '../editing/dice.ts'
import type { Device } from './device.ts'
import type { CarryingOutcome } from './world.ts'

const lines = ['- [ ] milk', 'Take 5 mg.', 'We meet at six.', '']
const unseenLine = 'Nobody at home saw this.'
const unsharedLine = 'Only the last one has this.'
const notebook = 'Trips/Rome'

export async function lateReturns(seed: number): Promise<CarryingOutcome> {
  const dice = new Dice(seed)
  const story = {
    purgeFormat: dice.pick([2, 4, 4, 4]),
    purger: dice.pick(['carrier on the trip', 'carrier at home', 'home']),
    hasUnseenEdit: dice.chance(50),
    hasUnsharedEdit: dice.chance(30),
    rescuedNoteIs: dice.pick(['left', 'rewritten', 'trashed', 'purged']),
  }
  const counts = { purges: 1, rescues: 0, returnsByLog: 0, returnsBySnapshot: 0 }
  const { stage, a: carrier, b, home } = await Stage.withNote('# Rome\n', story.purgeFormat)
  const late = [b, await stage.add('4')]
  const travelers = [carrier, ...late]
  await home.writes.editMetadata(id, { kind: 'set', field: 'notebook', value: notebook }, now)
  await stage.lead(home, ...travelers)
  for (const device of travelers) device.setHasLeader(false)

  for (let turns = 1 + dice.below(4); turns > 0; turns--) {
    await stage.write(dice.pick(travelers), (text) => `${text}${dice.pick(lines)}\n`)
    await stage.meet(...travelers)
  }
  await dice.pick(travelers).writes.editMetadata(id, { kind: 'trash' }, now)
  await stage.meet(...travelers)
  if (story.purger === 'carrier on the trip') await stage.purge(carrier)
  if (story.hasUnseenEdit) {
    await stage.write(dice.pick(late), (text) => `${text}${unseenLine}\n`)
    await stage.meet(...late)
  }
  if (story.hasUnsharedEdit) await stage.write(late[1], (text) => `${text}${unsharedLine}\n`)
  const lateText = b.textOf(id)
  await stage.lead(dice.chance(30) ? await stage.restart(carrier) : carrier)
  if (story.purger !== 'carrier on the trip') {
    const purger = story.purger === 'home' ? home : (stage.devices.get(carrier.id) as Device)
    if (dice.chance(50)) await stage.write(purger, (text) => `${text}At home.\n`)
    await stage.lead(purger)
    await stage.purge(purger)
  }

  const notes = () =>
    [...stage.log.state.notes.keys()].map((each) => loadedNote(stage.log.state, each))
  const comeBack = async (away: Device) => {
    const device = dice.chance(30) ? await stage.restart(away) : away
    const bySnapshot = dice.chance(50)
    counts[bySnapshot ? 'returnsBySnapshot' : 'returnsByLog']++
    if (bySnapshot) device.install(stage.log.length)
    while (device.applied < stage.log.length) {
      device.learn(Math.min(stage.log.length, device.applied + 1 + dice.below(8)))
      await stage.pass(1)
    }
    await stage.lead(device)
  }
  const faults: string[] = []
  if (notes().length > 0) faults.push('the purge was withdrawn')
  await comeBack(late[0])
  const [rescued, ...others] = notes()
  // Where it cannot be known, a rescue is right.
  const isKnown = story.purgeFormat === 4 || counts.returnsBySnapshot === 0
  if (others.length > 0) faults.push('two notes were rescued')
  if (story.hasUnseenEdit && !rescued?.body.includes(unseenLine)) faults.push('an edit was lost')
  if (!story.hasUnseenEdit && isKnown && rescued) faults.push('a needless rescue')
  if (rescued) {
    counts.rescues++
    // On the way through the log, what was written at home may be merged in, also as a conflict.
    const isMerged = rescued.body.includes('At home.')
    const isWhole = isMerged ? hasLinesOf(rescued.body, lateText) : rescued.body === lateText
    if (!isWhole) faults.push('the text is not whole')
    if (rescued.fields.notebook !== notebook) faults.push('the rescue is not in its notebook')
    if (story.rescuedNoteIs === 'rewritten') await stage.write(home, () => 'Short.\n', rescued.id)
    if (story.rescuedNoteIs === 'trashed')
      await home.writes.editMetadata(rescued.id, { kind: 'trash' }, now)
    if (story.rescuedNoteIs === 'purged') await stage.purge(home, rescued.id)
    await stage.lead(home)
  }

  const shown = () => JSON.stringify(notes().map(({ id, body, trashed }) => [id, body, trashed]))
  const before = shown()
  await comeBack(late[1])
  if (story.hasUnsharedEdit) {
    const copies = shown().split(unsharedLine).length - 1
    // A rescue that was made only because nothing could be known may stand beside the needed one.
    const notesMax = rescued && !story.hasUnseenEdit ? 2 : 1
    if (copies !== 1 || notes().length > notesMax) faults.push(`the last edit ended in ${shown()}`)
  } else if (story.purgeFormat === 4 && shown() !== before) {
    faults.push(`the second return left ${shown()}`)
  }
  for (const device of stage.devices.values()) {
    if (device.proposer.sizes.commands > 0) faults.push(`${device.id} is stuck`)
    if (notes().length === 0 && (await stage.outboxOf(device)).includes('Rome')) {
      faults.push(`the outbox of ${device.id} holds deleted text`)
    }
  }
  return { counts, faults: faults.map((fault) => `${fault} in ${JSON.stringify(story)}`) }
}

/** In their order. */
function hasLinesOf(text: string, other: string): boolean {
  const missing = other.split('\n')
  for (const line of text.split('\n')) if (line === missing[0]) missing.shift()
  return missing.length === 0
}
