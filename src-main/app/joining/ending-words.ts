/** Message for the user of a device whose join is incomplete. */

export function notAnswered(host: string): string {
  return `${host} was adding this device, and does not answer. It goes on by itself when one of your other devices does; until then all stays here as it was.`
}

export function takenBack(host: string): string {
  return `${host} added this device and took that back, because nothing was heard from it. All notes are here as they were; show a new code to try again.`
}
