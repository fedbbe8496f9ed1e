/** Messages for the user of a device whose pairing is incomplete. */
import { listed } from '../cluster/status-sentence.ts'

export function notAnswered(host: string): string {
  return `${host} was adding this device, and does not answer. It goes on by itself when one of your other devices does; until then all stays here as it was.`
}

export function takenBack(host: string): string {
  return `${host} added this device and took that back, because nothing was heard from it. All notes are here as they were; show a new code to try again.`
}

/** `hosts`: the addresses from which the wrong codes came. */
export function burnt(hosts: readonly string[]): string {
  return `Wrong codes were tried three times, from ${listed(hosts)}. If that was not you, somebody in this network is guessing. This code is void; the next one has ten digits, and wrong tries do not use it up.`
}
