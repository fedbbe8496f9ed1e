import type { DeviceId } from '../basics/ids.ts'

export interface NamedDevice {
  readonly id: DeviceId
  readonly name: string
}

/** The end of an id is used, because all phones' ids begin alike. */
const idDigitsMin = 4

/** People read these as one name. */
export function isSameName(one: string, other: string): boolean {
  return one.normalize().toLowerCase() === other.normalize().toLowerCase()
}

/** The name to show for a device among others. If another has it too, it gets as much of the id as tells them apart: "Phone (4821)". */
export function distinctName({ id, name }: NamedDevice, among: readonly NamedDevice[]): string {
  const namesakes = among.filter((other) => other.id !== id && isSameName(other.name, name))
  if (namesakes.length === 0) return name
  let digits = idDigitsMin
  while (namesakes.some((other) => other.id.slice(-digits) === id.slice(-digits))) digits++
  return `${name} (${id.slice(-digits)})`
}
