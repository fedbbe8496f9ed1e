/** The texts that the devices show as current. */
import type { Member } from '../../guests/writing.ts'
import { type Judge, quote } from './judge.ts'
import type { Circle } from './plan.ts'
import type { ReunionWorld } from './world.ts'

/** Undefined while the device is off, or has not read the note from its disk. */
function textOn(member: Member | null, id: string): string | undefined {
  if (member === null) return undefined
  const text = member.documents.get(id)?.text ?? member.machine.state.notes.get(id)?.body
  if (typeof text === 'string') return text
  void member.texts.loadAll()
  return undefined
}

export async function showTheSame(world: ReunionWorld, circle: Circle, ids: readonly string[]) {
  const roles = circle.filter((role) => !world.lost.has(role))
  const members = await Promise.all(roles.map((role) => world.memberAs(role)))
  return ids.every((id) => {
    const texts = members.map((member) => textOn(member, id))
    return texts.every((text) => text !== undefined && text === texts[0])
  })
}

/** Adds to `faults`, by id, the first text of each note that a device shows and may not. */
export async function checkScreens(
  world: ReunionWorld,
  judgesOfNotes: readonly (readonly Judge[])[],
  faults: Map<string, string>,
): Promise<void> {
  const hasRestarted = Boolean(world.counts.kill || world.counts['power-cut'])
  for (const role of world.survivors) {
    const member = await world.memberAs(role)
    for (const judges of judgesOfNotes) {
      const { id } = judges[0].note
      const text = textOn(member, id)
      if (text === undefined || faults.has(id)) continue
      if (judges.some((judge) => judge.mayShow(role, text, hasRestarted))) continue
      const fault = `replaced version shown: on the ${role}, ${quote(text)}`
      world.log(fault)
      faults.set(id, fault)
    }
  }
}
